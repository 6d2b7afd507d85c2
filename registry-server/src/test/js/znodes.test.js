import assert from 'node:assert/strict';
import { afterEach, beforeEach, test } from 'node:test';

import { closeDialog, restoreLineEndings } from 'console/dialog.js';
import { loadZnode, renderBranches } from 'console/tree/branches.js';
import { askDelete, askWrite } from 'console/tree/znode-changes.js';
import { deselect, renderZnode, select } from 'console/tree/znode.js';
import { advance, SECOND } from './support/clock.js';
import { form, submit } from './support/dialog.js';
import { draw, textOf } from './support/page.js';
import { recordRequests } from './support/requests.js';

let requests;

beforeEach(() => {
  requests = recordRequests();
});

afterEach(async () => {
  await advance(60 * SECOND);
  closeDialog();
  form();
});

function znode(data, encoding = 'utf-8', czxid = '7') {
  const at = '2026-01-05T11:00:00Z';
  const stat = { czxid, mzxid: czxid, pzxid: czxid, ctime: at, mtime: at, version: 0, ephemeralOwner: '0' };
  return { path: '/a', data, encoding, stat, children: [] };
}

/** Answers the newest request whose URL has the text, and returns that request. */
async function answer(text, body, status = 200) {
  await advance();
  const request = requests.findLast(({ url }) => url.includes(text));
  request.answer(Response.json(body, { status }));
  await advance();
  return request;
}

async function written() {
  await submit();
  const { data, encoding } = JSON.parse(requests.at(-1).body);
  return [data, encoding];
}

function choose(encoding) {
  form().elements.encoding.value = encoding;
  form().elements.encoding.dispatchEvent(new globalThis.window.Event('change'));
}

test('lines that nobody has edited keep their endings', () => {
  const original = 'a\r\nb\nc\rd\r\n';
  assert.equal(restoreLineEndings('a\nb\nc\nd\n', original), original);
  assert.equal(restoreLineEndings('a\nB\nc\nd\ne', original), 'a\r\nB\nc\rd\r\ne');
  assert.equal(restoreLineEndings('new\na\nnew\nb\nd\n', 'a\r\nb\nd\r\n'), 'new\r\na\r\nnew\r\nb\nd\r\n');
  assert.equal(restoreLineEndings('a\nb', null), 'a\nb');
});

test('a text keeps its bytes through Base64 and back', async () => {
  const text = '\ufeff雪\r\nb\nc\r';
  askWrite(znode(text));
  choose('base64');
  assert.equal(form().elements.data.value, btoa('\xef\xbb\xbf\xe9\x9b\xaa\r\nb\nc\r'));
  choose('utf-8');
  assert.deepEqual(await written(), [text, 'utf-8']);
});

test('binary data does not become the letters of its Base64', async () => {
  askWrite(znode('/wAB', 'base64'));
  choose('utf-8');
  assert.match(textOf(form()), /empty the field first/);
  assert.equal(form().elements.encoding.value, 'base64');
  assert.deepEqual(await written(), ['/wAB', 'base64']);
});

test('after a conflict, one button replaces the new znode with my data', async () => {
  askWrite(znode('old'));
  form().elements.data.value = 'mine';
  await submit();
  await answer('czxid=7', { detail: 'Created again.' }, 412);
  await answer('znodes?path', znode('theirs', 'utf-8', '9'));
  assert.match(textOf(form()), /created it again at .*theirs.* Replace it with my data$/);
  assert.deepEqual(await written(), ['mine', 'utf-8']);
  assert.match(requests.at(-1).url, /czxid=9/);
});

test('a deletion carries what was counted, and asks again if there is more', async () => {
  askDelete(znode(''));
  assert.ok(form().querySelector('button.danger').disabled);
  await answer('subtree', { descendants: 1, fingerprint: 'one' });
  assert.match(textOf(form()), /Delete 2 znodes/);
  await submit();
  await answer('fingerprint=one', { detail: 'It has 4 now.' }, 412);
  await answer('subtree', { descendants: 4, fingerprint: 'four' });
  await answer('znodes?path', znode(''));
  assert.match(textOf(form()), /Nothing was done.*Delete 5 znodes/);
  await submit();
  assert.match(requests.at(-1).url, /fingerprint=four/);
});

test('a deletion that could not be counted cannot be confirmed', async () => {
  askDelete(znode(''));
  await answer('subtree', { detail: 'No quorum.' }, 503);
  assert.match(textOf(form()), /could not be counted.*No quorum/);
  assert.ok(form().querySelector('button.danger').disabled);
});

test('the tree says that it loads, or could not be loaded', async () => {
  const shown = () => textOf(draw(renderBranches('/')));
  assert.match(shown(), /Reading/);
  loadZnode('/').catch(() => {});
  await answer('znodes', {}, 503);
  assert.match(shown(), /The children of \/ could not be loaded/);
  loadZnode('/');
  await answer('znodes', { children: [] });
  assert.equal(shown(), '/');
});

test('the error of a znode goes when it can be read again', async () => {
  const shown = () => textOf(draw(renderZnode('/a', {})));
  select('/a');
  await answer('znodes?path', { detail: 'No quorum.' }, 503);
  await answer('changes', {}, 503);
  assert.match(shown(), /No quorum/);
  await advance(2 * SECOND);
  await answer('znodes?path', znode('back'));
  await answer('changes', { changes: [] });
  assert.doesNotMatch(shown(), /No quorum|Changes by/);
  assert.match(shown(), /back/);
  deselect();
});
