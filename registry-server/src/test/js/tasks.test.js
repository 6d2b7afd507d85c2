import assert from 'node:assert/strict';
import { afterEach, beforeEach, test } from 'node:test';

import { closeDialog } from 'console/dialog.js';
import { state } from 'console/store.js';
import { renderChart } from 'console/tasks/runs.js';
import * as serviceTasks from 'console/tasks/service-tasks.js';
import * as tasks from 'console/tasks/tasks.js';
import { advance, ago, HOUR, SECOND } from './support/clock.js';
import { form, submit } from './support/dialog.js';
import { reset } from './support/events.js';
import { draw, textOf, textsOf } from './support/page.js';
import { recordRequests } from './support/requests.js';

const LIST = { parts: [], query: {} };

const run = (id, result, more) => ({ id, result, start: ago(HOUR), owner: 'ann', ...more });
const task = (id, lastRun, more) => ({ id, name: 'Shop.' + id, application: 'shop', lastRun, overdue: false, ...more });

let requests;

/** Answers the request for the list, and then those for the runs. Returns the number of the latter. */
async function answer(...list) {
  await advance();
  requests.pop().answer(Response.json({ tasks: list }));
  await advance();
  const forRuns = requests.splice(0);
  for (const request of forRuns) {
    request.answer(Response.json({ runs: [list.find(({ id }) => request.url.endsWith('/' + id)).lastRun] }));
  }
  await advance();
  return forRuns.length;
}

async function refuse(status) {
  await advance();
  requests.pop().answer(Response.json({ detail: 'It is broken.' }, { status }));
  await advance();
}

beforeEach(() => {
  reset();
  requests = recordRequests();
  state.caller = { principal: 'olga', role: 'operator', credentials: true };
});
afterEach(() => {
  closeDialog();
  tasks.leave();
  serviceTasks.leave();
});

test('the list is being read, then has failed, and only then is empty', async () => {
  tasks.enter(LIST);
  assert.match(textOf(draw(tasks.view(LIST))), /Reading the tasks/);
  await refuse(500);
  assert.match(textOf(draw(tasks.view(LIST))), /It is broken\.$/);
  await advance(3 * SECOND);
  await answer();
  assert.match(textOf(draw(tasks.view(LIST))), /No run is recorded/);
});

test('a failed request keeps the tasks, and says that they are old', async () => {
  tasks.enter(LIST);
  await answer(task('mail', run('1', 'SUCCEEDED')));
  await advance(3 * SECOND);
  await refuse(503);
  assert.match(textOf(draw(tasks.view(LIST))), /last known state.*It is broken.*Shop\.mail/);
});

test('an old lock service is named as the cause', async () => {
  tasks.enter(LIST);
  await refuse(404);
  assert.match(textOf(draw(tasks.view(LIST))), /does not record the runs/);
});

test('a failed task comes first, and a skip hides neither its failure nor a run that hangs', async () => {
  tasks.enter(LIST);
  await answer(task('a', run('1', 'SUCCEEDED')), task('b', run('3', 'SKIPPED'), { failure: run('2', 'LOST'), runningSince: ago(HOUR) }));
  const [first] = textsOf(draw(tasks.view(LIST)), 'tbody tr');
  assert.match(first, /Shop\.b.*skipped.*earlier run goes on since 11:00:00.*No success since a lost run/);
});

test('the runs of a task are read again only when it has changed', async () => {
  const same = task('a', run('1', 'SUCCEEDED'));
  tasks.enter(LIST);
  assert.equal(await answer(same, task('b', run('2', 'RUNNING'))), 2);
  await advance(3 * SECOND);
  assert.equal(await answer(same, task('b', run('2', 'FAILED'))), 1);
  tasks.leave();
  await advance(HOUR);
  assert.equal(requests.length, 0);
});

test('a bar is as high as its run was long, and a failure has a mark', () => {
  const chart = draw(renderChart([run('3', 'SKIPPED'), run('2', 'FAILED', { durationMs: 50 }), run('1', 'SUCCEEDED', { durationMs: 100 })]));
  assert.deepEqual([...chart.querySelectorAll('rect')].map((bar) => bar.getAttribute('height')), ['3', '12', '24']);
  assert.ok(chart.querySelector('g.bad path'));
  assert.match(chart.querySelector('svg').getAttribute('aria-label'), /1 skipped, 1 failed, 1 succeeded/);
});

test('a service has the tasks of its application, and those that its instances have run', async () => {
  serviceTasks.enter('store', true);
  const registered = run('1', 'FAILED', { service: 'store', endpoint: '10.0.0.1:80' });
  await answer(task('a', registered, { failure: registered }), task('b', run('2', 'ENDED')), task('c', run('3', 'ENDED'), { application: 'store' }));
  assert.deepEqual(serviceTasks.summarize(), { count: 2, tone: 'warn' });
  assert.ok(draw(serviceTasks.render()).querySelector('a[href="#/services/store/10.0.0.1%3A80"]'));
});

test('forgetting carries the run that was shown, and asks again about a newer one', async () => {
  const page = { parts: ['mail'], query: {} };
  tasks.enter(page);
  await answer(task('mail', run('1', 'SUCCEEDED')));
  draw(tasks.view(page)).querySelector('button.harm').click();
  await submit();
  assert.match(requests.at(-1).url, /tasks\/mail\?lastRun=1&/);
  await refuse(412);
  requests.pop().answer(Response.json(task('mail', run('2', 'FAILED'))));
  await advance();
  assert.match(textOf(form()), /Last run: failed.*the state has changed/);
  await submit();
  assert.match(requests.at(-1).url, /lastRun=2&/);
  requests.pop().answer(new Response(null, { status: 204 }));
  await advance();
  assert.equal(form(), null);
});
