import assert from 'node:assert/strict';
import { test } from 'node:test';

import { askWrite, nameKeys, renderEmptyReview, reviewDraft } from 'console/config/editor-review.js';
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
  await openReview({ originals: { a: '1', b: '1' }, edited: { a: '', c: '2' } }, (step) => steps.push(step));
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
  assert.deepEqual(steps, [{ version: '8', keys: ['a', 'b', 'c'] }]);
});

test('a change after the review needs a new confirmation', async (context) => {
  await openReview({ originals: { a: '1' }, edited: { a: '2' } });
  const calls = answerWith({ status: 412 }, fileWith({ a: '2' }), applicationWith({ a: 'bob' }, '8'), {});
  await confirm(context);
  assert.match(textOf(dialog()), /by somebody else is overwritten.*Nothing was written/);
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

test('a sentence names at most ten keys', () => {
  assert.equal(nameKeys([...'abcdefghij']), 'a, b, c, d, e, f, g, h, i, j');
  assert.equal(nameKeys([...'abcdefghijkl']), 'a, b, c, d, e, f, g, h, i, j and 2 more');
});
