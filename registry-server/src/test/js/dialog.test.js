import assert from 'node:assert/strict';
import { afterEach, test } from 'node:test';
import { ApiError } from 'console/api.js';
import { closeDialog, openDialog, renderDialog, renderError } from 'console/dialog.js';
import { advance } from './support/clock.js';
import { draw, textOf } from './support/page.js';

const { window } = globalThis;
globalThis.FormData = window.FormData;

const shown = () => textOf(draw(renderDialog()));

const refuse = (status, detail) => Promise.reject(new ApiError(status, { detail }));

async function confirm() {
  draw(renderDialog()).querySelector('form').dispatchEvent(new window.Event('submit'));
  await advance();
}

afterEach(closeDialog);

test('a dialog asks again about the new state', async () => {
  let count = 2;
  const deleted = [];
  openDialog({
    title: () => `Delete ${count} znodes?`,
    action: async () => (count === 5 ? deleted.push(count) : refuse(412, 'It has 5 znodes.')),
    reload: async () => {
      count = 5;
    },
  });
  await confirm();
  assert.match(shown(), /Delete 5 znodes\? Nothing was done.* It has 5 znodes\./);
  assert.deepEqual(deleted, []);
  await confirm();
  assert.deepEqual(deleted, [5]);
  assert.equal(shown(), '');
});

test('only a change without an answer may have been made', async () => {
  assert.doesNotMatch(textOf(draw(renderError(new ApiError(0, {})))), /may have been made/);
  openDialog({ title: 'Drain?', action: () => refuse(0) });
  await confirm();
  assert.match(shown(), /may have been made/);
  openDialog({ title: 'Drain?', action: () => refuse(412), reload: () => refuse(0) });
  await confirm();
  assert.match(shown(), /did not answer/);
  assert.doesNotMatch(shown(), /may have been made/);
});

test('a dialog closes when its page is left', () => {
  openDialog({ title: 'Drain?' });
  window.dispatchEvent(new window.Event('hashchange'));
  assert.match(shown(), /Drain/);
  window.location.hash = '#/locks';
  window.dispatchEvent(new window.Event('hashchange'));
  assert.equal(shown(), '');
});
