import assert from 'node:assert/strict';
import { test } from 'node:test';

import { nameKeys } from 'console/config/changes.js';
import { askWrite, renderEmptyReview, reviewDraft } from 'console/config/editor-review.js';
import { answerWith, confirm, dialog, fileWith, textsOf } from './support/editor.js';
import { draw, textOf } from './support/page.js';

const toMap = (values) => new Map(Object.entries(values));

function draftOf(originals, opened = originals) {
  const texts = { originalText: 'original', text: 'edited' };
  return { application: 'shop', originals: toMap(originals), opened: toMap(opened), ...texts };
}

/** Returns the server's answer for an application that has these values. */
function applicationWith(values, version = '7') {
  const toEntry = ([key, value]) => [key, { value, version, by: 'bob', at: '2027-01-02T03:04:05Z' }];
  return { properties: Object.fromEntries(Object.entries(values).map(toEntry)) };
}

function review({ originals, edited, stored = originals, opened = originals }) {
  answerWith(fileWith(edited), applicationWith(stored));
  return reviewDraft(draftOf(originals, opened));
}

async function openReview(values, onWritten = () => {}) {
  askWrite(draftOf(values.originals), await review(values), onWritten);
}

const effects = ({ changes }) => changes.map(({ key, effect }) => `${key} ${effect}`);

test('a review has the added, changed and deleted properties in the order of their keys', async () => {
  const result = await review({
    originals: { same: '1', k10: '1', k9: '1', emptied: '1' },
    edited: { same: '1', k10: '2', emptied: '', fresh: '' },
  });
  assert.deepEqual(effects(result), ['emptied changed', 'fresh added', 'k9 deleted', 'k10 changed']);
});

test("a colleague's change stays unless the user has edited the same property", async () => {
  const result = await review({
    originals: { mine: '1', theirs: '1', both: '1', dropped: '1', gone: '1' },
    stored: { mine: '1', theirs: 'bob', both: 'bob', dropped: 'bob', fresh: 'bob' },
    edited: { mine: '2', theirs: '1', both: '2', gone: '1' },
  });
  assert.deepEqual(effects(result), ['both conflict', 'dropped conflict', 'mine changed']);
  assert.deepEqual(result.keptKeys, ['theirs', 'gone', 'fresh']);
});

test('an old copy of the text conflicts with a change that the editor has followed', async () => {
  const result = await review({ opened: { a: '1' }, originals: { a: 'bob' }, edited: { a: '1' } });
  assert.deepEqual(effects(result), ['a conflict']);
});

test('a property that no file can contain is not deleted', async () => {
  const stored = { a: '1', 'spring.profiles': 'dev' };
  assert.deepEqual(effects(await review({ originals: { a: '1' }, stored, edited: {} })), ['a deleted']);
});

test("an untouched text is not parsed, and its review names a colleague's change", async () => {
  answerWith(applicationWith({ size: '7777' }));
  const result = await reviewDraft({ ...draftOf({ size: '20' }), text: 'original' });
  assert.deepEqual(result.changes, []);
  assert.match(textOf(draw(renderEmptyReview(result))), /stay: size .* edit the text again\.$/);
});

test('a gap in a list has a second review with the renumbered elements', async () => {
  const result = await review({
    originals: { 's[0]': 'a', 's[1]': 'b', 's[2]': 'c', 'errors[404]': 'x', 'errors[500]': 'y' },
    edited: { 's[0]': 'a', 's[2]': 'c', 'errors[500]': 'y' },
  });
  assert.deepEqual(result.missingKeys, ['s[1]']);
  assert.deepEqual(effects(result), ['errors[404] deleted', 's[1] deleted']);
  assert.deepEqual(effects(result.withoutGaps), ['errors[404] deleted', 's[1] changed', 's[2] deleted']);
  assert.equal(result.withoutGaps.changes[1].value, 'c');
});

test('the dialog lists the most harmful changes first', async () => {
  await openReview({
    originals: { b: '1', c: '1', d: '1' },
    stored: { b: '1', c: '1', d: 'bob' },
    edited: { a: '2', b: '2', d: '2' },
  });
  assert.deepEqual(textsOf(dialog(), 'li code'), ['d', 'c', 'b', 'a']);
  assert.match(textOf(dialog().querySelector('.conflict')), /Written by bob.*removed: bob.*added: 2/);
});

test('the dialog warns only if more than half of the values are deleted', async () => {
  await openReview({ originals: { a: '1', b: '1' }, edited: { a: '1' } });
  assert.deepEqual(textsOf(dialog(), '.note.bad, button.danger'), []);
  await openReview({ originals: { a: '1', b: '1', c: '1' }, edited: { a: '1' } });
  assert.deepEqual(textsOf(dialog(), '.note.bad, button.danger'), [
    'This deletes most values of shop: 2 of 3.',
    'Write the step',
  ]);
});

test('the step has the reviewed version of each property as its condition', async (context) => {
  const steps = [];
  await openReview({ originals: { a: '1', b: '1' }, edited: { a: '', c: '2' } }, ({ version }) => steps.push(version));
  const calls = answerWith({ version: '8' });
  await confirm(context);
  assert.equal(calls[0].request, 'POST config/shop');
  assert.deepEqual(calls[0].body, {
    changes: [
      { key: 'a', value: '', version: '7' },
      { key: 'b', delete: true, version: '7' },
      { key: 'c', value: '2', version: '0' },
    ],
    reason: 'as agreed',
  });
  assert.deepEqual(steps, ['8']);
});

test('a change after the review needs a new confirmation', async (context) => {
  await openReview({ originals: { a: '1' }, edited: { a: '2' } });
  const calls = answerWith({ status: 412 }, fileWith({ a: '2' }), applicationWith({ a: 'bob' }, '8'), {});
  await confirm(context);
  assert.match(textOf(dialog()), /by somebody else is overwritten.*Nothing was done/);
  assert.equal(calls.length, 3);
  await confirm(context);
  assert.deepEqual(calls[3].body.changes, [{ key: 'a', value: '2', version: '8' }]);
});

test('a closed gap stays closed in the new review', async (context) => {
  const originals = { 's[0]': 'a', 's[1]': 'b' };
  const edited = { 's[1]': 'b' };
  await openReview({ originals, edited });
  dialog().querySelector('.gap button').click();
  const calls = answerWith({ status: 412 }, fileWith(edited), applicationWith(originals, '8'), {});
  await confirm(context);
  await confirm(context);
  assert.deepEqual(calls[3].body.changes, [
    { key: 's[0]', value: 'b', version: '8' },
    { key: 's[1]', delete: true, version: '8' },
  ]);
});

test('an edited list that somebody has changed is a conflict as a whole', async () => {
  const originals = { 'r[0].id': 'a', 'r[1].id': 'b', 'r[1].timeout': '5', 'r[2].id': 'c', 'r[2].timeout': '5' };
  const stored = { 'r[0].id': 'b', 'r[0].timeout': '5', 'r[1].id': 'c', 'r[1].timeout': '5' };
  await openReview({ originals, stored, edited: { ...originals, 'r[1].timeout': '9' } });
  assert.match(textOf(dialog()), /Somebody changed the list r while you were editing/);
  assert.deepEqual(textsOf(dialog(), '.conflict code'), ['r[0].id', 'r[0].timeout', 'r[1].id', 'r[2].id', 'r[2].timeout']);
  assert.deepEqual(textsOf(dialog(), '.changed code'), ['r[1].timeout']);
});

test("a colleague's change of another list, or of a map with numbers, stays", async () => {
  const originals = { 's[0]': 'a', 'errors[404]': 'x', 'errors[500]': 'y' };
  const stored = { ...originals, 's[0]': 'bob', 'errors[500]': 'bob' };
  const result = await review({ originals, stored, edited: { ...originals, 'errors[404]': 'z' } });
  assert.deepEqual(effects(result), ['errors[404] changed']);
});

test('a mask does not keep the secret of an element that has moved to its index', async () => {
  const originals = { 'u[0].name': 'a', 'u[0].password': '******' };
  const stored = applicationWith({ ...originals, 'u[0].name': 'b' }, '8');
  stored.properties['u[0].password'].masked = true;
  answerWith(fileWith({ ...originals, 'u[0].role': 'admin' }), stored);
  await assert.rejects(reviewDraft({ ...draftOf(originals), ...applicationWith(originals) }), /The list u has masks/);
});

test('a file with profiles has one review and one step, with the versions of its lists', async (context) => {
  const ofProfile = [{ profile: 'dev', key: 't[0]', value: 'x', version: '0' }, { profile: 'dev', key: 't[1]', before: 'y', version: '5' }];
  const lists = [{ profile: 'dev', name: 't', version: 'theirs' }];
  const file = { changes: [{ key: 's[0]', value: 'b' }, ...ofProfile], unchanged: [], lists };
  const calls = answerWith(file, { ...applicationWith({ 's[0]': 'a' }), lists: { s: 'own' } }, {});
  const draft = draftOf({ 's[0]': 'a' });
  askWrite(draft, await reviewDraft(draft), () => {});
  assert.deepEqual(textsOf(dialog(), 'li > :first-child'), ['t[1] profile dev', 's[0]', 't[0] profile dev']);
  await confirm(context);
  assert.deepEqual(calls[2].body.changes, [
    { key: 's[0]', value: 'b', version: '7' },
    ofProfile[0],
    { profile: 'dev', key: 't[1]', delete: true, version: '5' },
  ]);
  assert.deepEqual(calls[2].body.lists, [{ name: 's', version: 'own' }, ...lists]);
});

test('a sentence names at most ten keys', () => {
  assert.equal(nameKeys([...'abcdefghij']), 'a, b, c, d, e, f, g, h, i, j');
  assert.equal(nameKeys([...'abcdefghijkl']), 'a, b, c, d, e, f, g, h, i, j and 2 more');
});
