import assert from 'node:assert/strict';
import { test } from 'node:test';

import { renderBackupCard } from 'console/ensemble/backup.js';
import { state } from 'console/store.js';
import { advance, SECOND } from './support/clock.js';
import { form, submit } from './support/dialog.js';
import { draw, textOf } from './support/page.js';
import { recordRequests } from './support/requests.js';

state.caller = { role: 'operator' };
const requests = recordRequests();

const card = () => draw(renderBackupCard());

async function answer(body, status = 200) {
  await advance();
  requests.at(-1).answer(Response.json(body, { status }));
  await advance();
}

function plan(fingerprint, count, reasons = {}) {
  const some = (paths) => ({ count: paths.length, paths });
  const created = some(Array.from({ length: count }, (_, i) => '/n' + i));
  const refused = some(Object.keys(reasons));
  const writes = { created, changed: some([]), deleted: some(['/config/a/hosts[2]']) };
  return { fingerprint, znodes: 40, lastChange: '2026-01-05T11:00:00Z', ...writes, refused, reasons };
}

test('the error of a backup goes when ZooKeeper answers again', async () => {
  card().querySelector('button').click();
  await answer({ detail: 'No quorum.' }, 503);
  await advance(2 * SECOND);
  await answer({}, 503);
  assert.match(textOf(card()), /No quorum/);
  await advance(2 * SECOND);
  await answer({});
  assert.doesNotMatch(textOf(card()), /No quorum/);
  assert.match(textOf(card()), /No backup was saved/);
});

test('a restore lists all its znodes, and asks again if they have changed', async () => {
  card().querySelectorAll('button')[1].click();
  await submit();
  assert.match(requests.at(-1).url, /all=true&dryRun=true/);
  await answer(plan('first', 31));
  assert.match(textOf(form()), /will be created: 31 (\/n\d+ ){31}/);
  assert.match(textOf(form()), /will be deleted: 1 \/config\/a\/hosts\[2]/);
  await submit();
  assert.match(requests.at(-1).url, /fingerprint=first/);
  await answer({ detail: 'Other znodes.' }, 412);
  await answer(plan('second', 32));
  assert.match(textOf(form()), /will be created: 32 .*Nothing was done/);
  await submit();
  assert.match(requests.at(-1).url, /fingerprint=second/);
  await answer(plan('second', 31, { '/n31': 'the quota is full' }));
  assert.equal(form(), null);
  assert.match(textOf(card()), /restored, except .* \/n31: the quota is full/);
  assert.doesNotMatch(textOf(card()), /No backup was saved/);
});
