import assert from 'node:assert/strict';
import { afterEach, beforeEach, mock, test } from 'node:test';

import { subscribe } from 'console/live.js';
import { redraw, setRenderer } from 'console/store.js';
import { advance, MINUTE, SECOND } from './support/clock.js';
import { recordRequests } from './support/requests.js';

const { document, window } = globalThis;

let requests, received, statuses, close;

beforeEach(async () => {
  requests = recordRequests();
  received = [];
  statuses = [];
  close = subscribe('console/stream', (...event) => received.push(event), (status) => statuses.push(status));
  await advance();
});

afterEach(() => {
  close();
  setHidden(false);
});

function setHidden(hidden) {
  Object.defineProperty(document, 'hidden', { value: hidden, configurable: true });
  document.dispatchEvent(new window.Event('visibilitychange'));
}

/** Answers the latest request with a stream, and returns the functions that write and end it. */
async function accept(heartbeatMs = MINUTE) {
  const { answer, signal } = requests.at(-1);
  let stream;
  const body = new ReadableStream({ start: (controller) => (stream = controller) });
  signal.addEventListener('abort', () => stream.error(signal.reason));
  answer(new Response(body, { headers: { 'Roster-Heartbeat-Ms': heartbeatMs } }));
  await advance();
  return {
    async write(chunk) {
      stream.enqueue(Buffer.from(chunk));
      await advance();
    },
    async end() {
      stream.close();
      await advance();
    },
  };
}

async function refuse(status) {
  requests.at(-1).answer(Response.json({ title: 'Refused', status }, { status }));
  await advance();
}

test('events arrive whole, wherever the network divides them', async () => {
  const { write } = await accept();
  for (const byte of Buffer.from('event:state\nid:7\ndata:{"at":"北京: 1"}\n\n:\n\nevent: shares\r\ndata: [1,\r\ndata: 2]\r\n\r\n')) {
    await write([byte]);
  }
  await write('data:1\n\ndata:2\n\ndata:3\n');
  assert.deepEqual(received, [
    ['state', { at: '北京: 1' }, '7'],
    ['shares', [1, 2], null],
    ['message', 1, null],
    ['message', 2, null],
  ]);
  assert.deepEqual(statuses, ['connecting', 'live']);
});

test('a lost stream continues after the last id', async () => {
  const { write, end } = await accept();
  await write('id:7\ndata:1\n\ndata:2\n\n');
  await end();
  assert.equal(statuses.at(-1), 'lost');
  await advance(SECOND);
  assert.deepEqual(requests.map(({ headers }) => headers['Last-Event-ID']), [undefined, '7']);
});

test('the end of a long stream is no loss', async () => {
  const { end } = await accept();
  await advance(MINUTE);
  await end();
  await accept();
  assert.deepEqual(statuses, ['connecting', 'live', 'live']);
});

test('heartbeats keep a stream, and two missed ones end it', async () => {
  const { write } = await accept(10 * SECOND);
  await advance(19 * SECOND);
  await write(':\n\n');
  await advance(19 * SECOND);
  assert.equal(statuses.at(-1), 'live');
  await advance(3 * SECOND);
  assert.equal(statuses.at(-1), 'lost');
});

test('the pause between attempts doubles up to five seconds', async () => {
  for (const pause of [500, 1_000, 2_000, 4_000, 5_000, 5_000]) {
    const attempts = requests.length;
    await refuse(503);
    await advance(pause - 1);
    assert.equal(requests.length, attempts);
    await advance(1);
    assert.equal(requests.length, attempts + 1);
  }
});

test('the pause is short again after a stream has delivered an event', async () => {
  for (const pause of [500, 1_000]) {
    await refuse(503);
    await advance(pause);
  }
  const { write, end } = await accept();
  await write('data:1\n\n');
  await end();
  await advance(500);
  assert.equal(requests.length, 4);
});

test('a role without the permission does not try again', async () => {
  await refuse(403);
  await advance(MINUTE);
  assert.deepEqual([requests.length, statuses.at(-1)], [1, 'lost']);
});

test('a closed stream frees its connection, and stays closed', async () => {
  await accept();
  close();
  await advance(MINUTE);
  assert.deepEqual(requests.map(({ signal }) => signal.aborted), [true]);
  assert.deepEqual(statuses, ['connecting', 'live']);
});

test('a tab that stays hidden frees its connection until it is shown', async () => {
  await accept();
  setHidden(true);
  await advance(10 * SECOND);
  assert.equal(requests[0].signal.aborted, false);
  await advance(MINUTE);
  assert.deepEqual(requests.map(({ signal }) => signal.aborted), [true]);
  setHidden(false);
  await advance();
  assert.equal(requests.length, 2);
  assert.equal(statuses.includes('lost'), false);
});

test('many changes before a frame are drawn once', async () => {
  const draw = mock.fn();
  setRenderer(draw);
  for (const frames of [1, 2]) {
    redraw();
    redraw();
    await advance(SECOND);
    assert.equal(draw.mock.callCount(), frames);
  }
});

test('a hidden page is drawn, although it gets no frames', async (context) => {
  context.mock.method(globalThis, 'requestAnimationFrame', () => {});
  const draw = mock.fn();
  setRenderer(draw);
  setHidden(true);
  redraw();
  await advance(SECOND);
  assert.equal(draw.mock.callCount(), 1);
});
