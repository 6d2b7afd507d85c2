import assert from 'node:assert/strict';
import { afterEach, beforeEach, test } from 'node:test';

import { closeDialog } from 'console/dialog.js';
import { renderDeadlock } from 'console/locks/deadlock.js';
import * as locks from 'console/locks/locks.js';
import { state } from 'console/store.js';
import { advance, SECOND } from './support/clock.js';
import { form, submit } from './support/dialog.js';
import { reset } from './support/events.js';
import { draw, textOf, textsOf } from './support/page.js';
import { recordRequests } from './support/requests.js';

function ringOf(owners) {
  const waits = owners.map((owner, i) => ({ owner, lock: 'nightly-invoice-run-' + i, for: [owners.at(i - 1)] }));
  return draw(renderDeadlock({ owners, waits }));
}

/** Opens the dialog for ann in a deadlock, and answers its request for the queue. */
async function askAboutAnn(queue) {
  const requests = recordRequests();
  ringOf(['ann', 'ben']).querySelector('button').click();
  await advance();
  requests[0].answer(Response.json({ permits: 1, holders: [], waiters: [], ...queue }));
  await advance();
  return requests;
}

beforeEach(() => {
  reset();
  state.caller = { principal: 'olga', role: 'operator', credentials: true };
});
afterEach(() => {
  closeDialog();
  locks.leave();
});

test('the names in a deadlock keep what tells them apart', () => {
  const ring = ringOf(['eu-production-7', 'eu-production-8', 'us-production-7', 'us-production-8'].map((end) => 'billing-service-' + end));
  assert.equal(new Set(textsOf(ring, 'text.owner')).size, 4);
  assert.equal(textsOf(ring, 'text.lock')[0], 'nightly-…n-0');
  assert.deepEqual(textsOf(ringOf(['ann', 'a-very-long-name-of-an-owner']), 'text.owner'), ['ann', 'a-very-long-nam…']);
});

test('a deadlock removes the place that it has found when the dialog opened', async () => {
  const requests = await askAboutAnn({ waiters: [{ owner: 'ann', state: 'WAITING', node: 'n1', lease: 'l1' }] });
  await submit();
  assert.match(requests[1].url, /waiters\/n1\?/);
  requests[1].answer(Response.json({}, { status: 404 }));
  await advance();
  assert.match(textOf(form()), /Nothing was removed. The server is too old/);
  assert.equal(requests.length, 2);
});

test('an owner that no longer waits cannot be removed', async () => {
  await askAboutAnn({ holders: [{ owner: 'ann', state: 'HELD', node: 'n1' }] });
  assert.match(textOf(form()), /ann no longer waits/);
  assert.ok(form().querySelector('button.danger').disabled);
});

test('a search says whether it runs, has failed or has found nothing', async () => {
  const requests = recordRequests();
  state.route = { view: 'locks', parts: [], query: { q: 'zoe' } };
  locks.onEvent('locks', { available: true, counts: { locks: 1 }, locks: [{ name: 'a', kind: 'MUTEX', holders: 1, waiters: 0 }] });
  locks.enter(state.route);
  const shown = () => textsOf(draw(locks.view(state.route)), '.empty, .note p');
  assert.deepEqual(shown(), ['Reading the locks …']);
  await advance(SECOND);
  requests.at(-1).answer(Response.json({ detail: 'No quorum.' }, { status: 503 }));
  await advance(5 * SECOND);
  assert.deepEqual(shown(), ['No quorum.']);
  requests.at(-1).answer(Response.json({ locks: [] }));
  await advance(SECOND);
  assert.deepEqual(shown(), ['No lock, holder or waiter matches the search.']);
});
