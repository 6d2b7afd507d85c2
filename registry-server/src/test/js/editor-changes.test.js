import assert from 'node:assert/strict';
import { test } from 'node:test';

import { askAdd, askEdit, askRemove, askRollBack } from 'console/config/changes.js';
import { answerWith, confirm, dialog, textsOf } from './support/editor.js';
import { textOf } from './support/page.js';

const AT = '2027-01-02T03:04:05Z';

const ignore = () => {};

test('a new property does not replace a stored one', async (context) => {
  askAdd('shop', ignore);
  const calls = answerWith({});
  await confirm(context, { key: 'cors[/**]', value: '1' });
  assert.equal(calls[0].request, 'PUT config/shop/cors%5B%2F**%5D');
  assert.equal(calls[0].headers['If-None-Match'], '*');
});

test('an edit replaces only the shown version, and keeps its line endings', async (context) => {
  askEdit('shop', 'a', { value: 'x\r\ny', version: '7' }, ignore);
  const calls = answerWith({});
  await confirm(context, { value: 'x\nz' });
  assert.equal(calls[0].headers['If-Match'], '"7"');
  assert.equal(calls[0].body.value, 'x\r\nz');
});

test("an edit replaces a colleague's value only after the user has accepted that", async (context) => {
  askEdit('shop', 'a', { value: '1', version: '7' }, ignore);
  const now = { properties: { a: { value: '2', version: '8', by: 'bob', at: AT } } };
  const calls = answerWith({ status: 412 }, now, { status: 412 }, now, {});
  await confirm(context, { value: '3' });
  assert.match(textOf(dialog()), /bob wrote another value.*removed: 1.*added: 2/);
  await confirm(context, { value: '3' });
  dialog().querySelector('.note.warn button').click();
  await confirm(context, { value: '3' });
  const writes = calls.filter(({ request }) => request.startsWith('PUT'));
  assert.deepEqual(writes.map(({ headers }) => headers['If-Match']), ['"7"', '"7"', '"8"']);
});

test('a deletion warns about a gap, and deletes only the shown version', async (context) => {
  const config = { application: 'shop', properties: { 's[0]': { version: '7' }, 's[1]': { version: '8' } } };
  askRemove(config, 's[0]', ignore);
  assert.match(textsOf(dialog(), '[role=alert]')[0], /^This leaves a gap at s\[0]\./);
  askRemove(config, 's[1]', ignore);
  assert.deepEqual(textsOf(dialog(), '[role=alert]'), []);
  const calls = answerWith({});
  await confirm(context, { reason: 'old & unused' });
  assert.equal(calls[0].request, 'DELETE config/shop/s%5B1%5D?reason=old%20%26%20unused');
  assert.equal(calls[0].headers['If-Match'], '"8"');
});

test('an old value replaces only the shown version, or a deleted property', async (context) => {
  const calls = answerWith({}, {});
  for (const current of [{ value: '', version: '7' }, { value: null, version: '8' }]) {
    askRollBack('shop', 'a', { value: 'old', at: AT }, current, ignore);
    await confirm(context);
  }
  const conditions = calls.map(({ headers }) => [headers['If-Match'], headers['If-None-Match']]);
  assert.deepEqual(conditions, [['"7"', undefined], [undefined, '*']]);
  assert.deepEqual(calls.map(({ body }) => body.value), ['old', 'old']);
});
