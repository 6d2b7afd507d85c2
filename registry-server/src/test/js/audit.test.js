import assert from 'node:assert/strict';
import { test } from 'node:test';

import { view, enter, leave } from 'console/audit/audit.js';
import { state } from 'console/store.js';
import { advance, ago, HOUR, MINUTE } from './support/clock.js';
import { draw, textOf, textsOf } from './support/page.js';

state.caller = { principal: 'anna', role: 'operator', credentials: true };

const NO_LOCKS = { records: [], more: false };
let revision = 0;

function change(fields) {
  const about = { area: 'CONFIGURATION', action: 'CHANGED', name: 'bikes', detail: 'price', before: '1', value: '2' };
  return { revision: String(++revision), at: ago(MINUTE), path: '/config/bikes/price', by: 'anna', ...about, ...fields };
}

const lockRecord = (what, age) => ({ revision: String(++revision), at: ago(age), change: what, lock: 'invoices', owner: 'billing' });

/** Loads the trail once. A source without an answer fails. */
async function load(changes, locks) {
  globalThis.fetch = async (url) => {
    const answer = url.includes('lock-service') ? locks : changes;
    return answer ? Response.json(answer) : Response.json({ detail: 'No quorum.' }, { status: 503 });
  };
  enter();
  leave();
  for (let turn = 0; turn < 10; turn++) {
    await advance();
  }
}

const page = (query = {}) => draw(view({ query }));
const rows = (query) => textsOf(page(query), 'tbody tr');

test('the trail is being read, could not be read, or is empty', async () => {
  assert.match(textOf(page()), /Reading the audit trail/);
  await load(null, NO_LOCKS);
  assert.match(textOf(page()), /The audit trail cannot be read.*No quorum/);
  assert.doesNotMatch(textOf(page()), /matches/);
  await load({ changes: [] }, null);
  assert.match(textOf(page()), /locks were not searched/);
  await load({ changes: [] }, NO_LOCKS);
  assert.match(textOf(page()), /No entry matches/);
  assert.doesNotMatch(textOf(page()), /cannot be read|may lack/);
});

test('each word of a search may be in another column', async () => {
  await load({ changes: [change({ reason: 'summer sale' }), change({ by: 'ben' })] }, NO_LOCKS);
  const counts = ['ben bikes', 'Sale  anna ', 'changed price', 'ben sale'].map((q) => rows({ q }).length);
  assert.deepEqual(counts, [1, 1, 2, 0]);
  assert.equal(rows({ show: 'none', area: 'none' }).length, 2);
});

test('two values that look the same say why', async () => {
  await load({ changes: [change({ before: 'long…', value: 'long…' }), change({ before: '2' })] }, NO_LOCKS);
  assert.deepEqual(rows().map((row) => row.includes('masked or cut off')), [true, false]);
});

test('the trail says that older changes may have been dropped', async () => {
  await load({ changes: [change()], completeSince: ago(HOUR) }, NO_LOCKS);
  assert.match(textOf(page({ q: 'nothing' })), /may lack those before 11:00:00/);
  assert.doesNotMatch(textOf(page({ area: 'LOCK' })), /may lack/);
});

test('many grants do not displace what an operator did, which is listed without the changes', async () => {
  const records = [lockRecord('FORCED', 3 * HOUR), ...Array.from({ length: 2_500 }, () => lockRecord('GRANTED', 2 * HOUR))];
  await load(null, { records, more: false });
  assert.match(rows({ area: 'LOCK' })[0], /taken away/);
  assert.doesNotMatch(textOf(page({ area: 'LOCK' })), /may lack/);
  assert.match(textOf(page({ show: 'GRANTED' })), /may lack those before 10:00:00/);
});
