import assert from 'node:assert/strict';
import { test } from 'node:test';

import { loadStepActivity } from 'console/config/step-activity.js';
import { loadHistory, renderEvents, summarizeEvents } from 'console/services/events.js';
import { advance, ago, MINUTE } from './support/clock.js';
import { draw, textOf } from './support/page.js';
import { recordRequests } from './support/requests.js';

const requests = recordRequests();

async function answer(body, status = 200) {
  await advance();
  requests.at(-1).answer(Response.json(body, { status }));
  await advance();
}

/** Opens a service without events, and leaves the request for its steps unanswered. */
async function open(name) {
  loadHistory(name);
  await answer({ events: [], more: false });
  await answer({ changes: [] });
  loadStepActivity(name);
}

const list = (name, place) => textOf(draw(renderEvents(name, [], place)).querySelector('section'));

test('the steps among the events load, could not be loaded, or are none', async () => {
  await open('shop');
  assert.match(list('shop'), /Reading the steps/);
  assert.doesNotMatch(list('shop'), /Nothing happened/);

  await answer({ detail: 'No quorum.' }, 503);
  assert.match(list('shop'), /could not be read: No quorum/);
  assert.doesNotMatch(list('shop'), /Reading|Nothing happened/);
  assert.equal(summarizeEvents('shop').count, undefined);
  assert.match(list('shop', '10.0.0.1:80'), /Nothing happened/);

  await advance(MINUTE);
  list('shop');
  await answer({ steps: [] });
  assert.match(list('shop'), /Nothing happened/);
  assert.doesNotMatch(list('shop'), /No quorum/);
  assert.equal(summarizeEvents('shop').count, 0);
});

test('the loaded steps stay beside a later failure', async () => {
  await open('pay');
  await answer({ steps: [{ version: '7', at: ago(MINUTE), by: 'ann', changes: [{ key: 'price' }] }] });
  loadStepActivity('pay');
  await answer({ detail: 'No quorum.' }, 503);
  assert.match(list('pay'), /No quorum.*price/);
});

test('a service whose name the configuration does not allow has no steps', async () => {
  await open('a b');
  await answer({ detail: 'No name of an application.' }, 400);
  assert.match(list('a b'), /Nothing happened/);
});
