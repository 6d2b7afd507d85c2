import assert from 'node:assert/strict';
import { test } from 'node:test';

import {
  askReversal,
  explainRefusal,
  givenReason,
  renderOutcome,
  renderStepDiff,
} from 'console/config/reversal.js';
import { answerWith, confirm, dialog, textsOf, until } from './support/editor.js';
import { draw, textOf } from './support/page.js';

const CHANGES = [
  { key: 'b', before: '1', value: '' },
  { key: 'a', before: '', value: '2' },
  { key: 'c', before: '1' },
  { key: 'd', value: '2' },
];

const PREVIEW = {
  application: 'shop',
  step: { at: '2027-01-02T03:04:05Z', by: 'bob', reason: 'release' },
  changes: CHANGES,
  stored: 3,
  deletesMost: false,
  fingerprint: 'first',
};

const ignore = () => {};

test("the server's default reason is not shown as the author's", () => {
  const reversal = { kind: 'ROLLBACK' };
  assert.equal(givenReason({ reason: 'Rollback to before step 7', reversal }), null);
  assert.equal(givenReason({ reason: 'Undo of step 7, as agreed', reversal }), 'Undo of step 7, as agreed');
  assert.equal(givenReason({ reason: 'Undo of step 7' }), 'Undo of step 7');
});

test('a refusal names its properties and the oldest version', () => {
  const problem = { cause: 'TRIMMED', keys: [{ application: 'shop', key: 'a' }], total: 3, oldestVersion: '5' };
  assert.equal(
    explainRefusal({ problem }),
    'The history no longer has the earlier values of a of shop and 2 more. ' +
      'The oldest version that the history can prove is 5.',
  );
});

test('only known problems are explained', () => {
  const explain = (name) => explainRefusal({ problem: { type: 'urn:roster:problem:' + name } });
  assert.equal(explain('no-such-step'), 'The history no longer has this step.');
  assert.equal(explain('forbidden'), null);
  assert.equal(explainRefusal(new Error('No answer')), null);
});

test('the outcome counts an empty value as a value', () => {
  assert.equal(
    textOf(draw(renderOutcome('before', { version: '9', changes: CHANGES }))),
    'Rolled back, as step 9. 2 changed · 1 deleted · 1 brought back',
  );
});

test('the difference of a step says what the history has lost', () => {
  const text = textOf(draw(renderStepDiff({ changes: [{ key: 'a', beforeKnown: false }], complete: false })));
  assert.match(text, /^The step may have changed more.* a The earlier value is no longer known\. deleted$/);
});

test('the preview lists small groups first', () => {
  askReversal('undo', '7', PREVIEW, ignore);
  assert.deepEqual(textsOf(dialog(), 'li code'), ['c', 'd', 'a', 'b']);
});

test('each action sends its step, and only a rollback with the warning is forced', async (context) => {
  const calls = answerWith({}, {}, {});
  for (const [action, deletesMost] of [['undo', false], ['rollback', false], ['before', true]]) {
    askReversal(action, '7', { ...PREVIEW, deletesMost }, ignore);
    assert.equal(textOf(dialog()).includes('This deletes most values'), deletesMost);
    await confirm(context, { reason: 'bad' });
  }
  assert.deepEqual(calls.map(({ request, body }) => [request, body]), [
    ['POST config/shop/history/undo', { version: '7', reason: 'bad', fingerprint: 'first' }],
    ['POST config/shop/history/rollback', { version: '7', reason: 'bad', fingerprint: 'first', force: false }],
    ['POST config/shop/history/rollback', { before: '7', reason: 'bad', fingerprint: 'first', force: true }],
  ]);
});

test('an outdated rollback shows the new preview, and needs a new confirmation', async (context) => {
  askReversal('before', '7', PREVIEW, ignore);
  const newPreview = { ...PREVIEW, changes: [{ key: 'e', before: '1' }], fingerprint: 'second' };
  const calls = answerWith({ status: 412 }, newPreview, {});
  await confirm(context);
  assert.equal(calls.at(-1).request, 'GET config/shop/history/rollback?before=7');
  assert.deepEqual(textsOf(dialog(), 'li code'), ['e']);
  assert.match(textOf(dialog()), /Nothing was done, because the state has changed/);
  await confirm(context);
  assert.equal(calls[2].body.fingerprint, 'second');
});

test('an undo asks about a gap, and the gap stays closed in a new preview', async (context) => {
  askReversal('undo', '7', { ...PREVIEW, gaps: [{ profile: 'dev', key: 's[1]' }] }, ignore);
  assert.match(textOf(dialog()), /This leaves a gap at s\[1] \(profile dev\)\./);
  const closed = (fingerprint) => ({ ...PREVIEW, changes: [{ key: 's[2]', before: 'c' }], fingerprint });
  const calls = answerWith(closed('second'), { status: 412 }, closed('third'), {});
  dialog().querySelector('.gap button').click();
  await until(() => !dialog().querySelector('.buttons button:last-child').disabled);
  assert.deepEqual(textsOf(dialog(), 'li code'), ['s[2]']);
  await confirm(context);
  await confirm(context);
  assert.equal(calls[2].request, 'GET config/shop/history/undo?version=7&closeGaps=true');
  assert.deepEqual(calls[3].body, { version: '7', reason: 'as agreed', fingerprint: 'third', closeGaps: true });
});
