// Answers the API calls of the editor's modules, and operates their dialogs.

import assert from 'node:assert/strict';

import { renderDialog } from 'console/dialog.js';
import { draw, textOf } from './page.js';
import 'console/config/messages.js';
import 'console/config/editor-messages.js';

// The dialog passes a form of jsdom to FormData.
globalThis.FormData = globalThis.window.FormData;

/**
 * Answers the next calls with these bodies. A body with a status is a problem. Returns the list to
 * which the calls are added.
 */
export function answerWith(...bodies) {
  const calls = [];
  globalThis.fetch = async (url, { method, headers, body }) => {
    assert.ok(calls.length < bodies.length, `Unexpected call of ${url}`);
    const answer = bodies[calls.length];
    const request = `${method} ${url.replace('api/v1/', '')}`;
    calls.push({ request, headers, body: body && JSON.parse(body) });
    return new Response(JSON.stringify(answer), { status: answer.status ?? 200 });
  };
  return calls;
}

/** Returns the server's answer for a text that has these values. */
export function fileWith(values) {
  return { changes: Object.entries(values).map(([key, value]) => ({ key, value })), unchanged: [] };
}

export const textsOf = (element, selector) => [...element.querySelectorAll(selector)].map(textOf);

/** Returns the open dialog as it is now, or null. */
export const dialog = () => draw(renderDialog()).querySelector('dialog');

/** Fills in the fields of the open dialog, confirms it, and waits until its action has ended. */
export async function confirm(context, fields = { reason: 'as agreed' }) {
  const form = dialog().querySelector('form');
  for (const [name, value] of Object.entries(fields)) {
    form.elements[name].value = value;
  }
  // The dialog's timeouts would keep the process alive.
  const start = globalThis.setTimeout;
  const timers = context.mock.method(globalThis, 'setTimeout', (...values) => start(...values).unref());
  form.dispatchEvent(new globalThis.window.Event('submit'));
  await until(() => !dialog()?.querySelector('.buttons .quiet').disabled);
  timers.mock.restore();
}

/** Waits until a condition holds. */
export async function until(condition) {
  const deadline = Date.now() + 10_000;
  while (!condition()) {
    assert.ok(Date.now() < deadline, `This did not come true: ${condition}`);
    await new Promise(setImmediate);
  }
}
