import assert from 'node:assert/strict';
import { afterEach, beforeEach, test } from 'node:test';

import { closeDialog } from 'console/dialog.js';
import { setLanguage } from 'console/i18n.js';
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
const PAGE = { parts: ['mail'], query: {} };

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
    const { lastRun } = list.find(({ id }) => request.url.endsWith('/' + id));
    request.answer(Response.json({ runs: lastRun ? [lastRun] : [] }));
  }
  await advance();
  return forRuns.length;
}

async function reply(body) {
  await advance();
  requests.pop().answer(Response.json(body));
  await advance();
}

/** Answers the request of the task's page, which has the given runs, the newest first. */
const answerPage = (runs, more) => reply(task('mail', runs[0], { runs, ...more }));

const pageText = () => textOf(draw(tasks.view(PAGE)));
const buttons = () => textsOf(draw(tasks.view(PAGE)), 'button');
const press = (label) => [...draw(tasks.view(PAGE)).querySelectorAll('button')].find((button) => textOf(button) === label).click();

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

test('a lost connection is explained in the language of the page, also if it breaks during the answer', async (context) => {
  context.after(() => setLanguage('en'));
  tasks.enter(LIST);
  await answer(task('mail', run('1', 'SUCCEEDED')));
  globalThis.fetch = () => Promise.reject(new TypeError('Failed to fetch'));
  await advance(3 * SECOND);
  assert.deepEqual(textsOf(draw(tasks.view(LIST)), '[role=alert]'), ['This is the last known state of the tasks. The server did not answer.']);
  setLanguage('zh');
  globalThis.fetch = async () => new Response(new ReadableStream({ pull: (body) => body.error(new TypeError('network error')) }));
  await advance(3 * SECOND);
  assert.deepEqual(textsOf(draw(tasks.view(LIST)), '[role=alert]'), ['以下是任务最后已知的状态。 服务器无响应。']);
});

test('an action on a task that was just forgotten gives no advice for programmers', async () => {
  tasks.enter(PAGE);
  await answerPage([run('1', 'SUCCEEDED')], { pause: { by: 'olga', at: ago(HOUR), reason: 'Repair' } });
  press('Resume');
  submit();
  await advance();
  const problem = { type: 'urn:roster:problem:not-found', title: 'There is nothing at this path', detail: 'See /swagger-ui.html.' };
  requests.pop().answer(Response.json(problem, { status: 404 }));
  await advance();
  assert.deepEqual(textsOf(form(), '[role=alert]'), ['Not found This item does not exist any more. Somebody may have just removed it.']);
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
  assert.match(first, /Shop\.b.*skipped.*earlier run has been in progress since 11:00:00.*No success since a lost run/);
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
  tasks.enter(PAGE);
  await answerPage([run('1', 'SUCCEEDED')]);
  press('Forget task');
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

test('the list has tasks without a run, and a missed task comes before a paused one that has failed', async () => {
  const failure = run('1', 'FAILED');
  tasks.enter(LIST);
  await advance();
  assert.match(requests.at(-1).url, /tasks\?reported=true$/);
  await answer(task('a', undefined, { reported: true }), task('b', failure, { failure, pause: { reason: 'audit' } }), task('c', undefined, { missed: { cause: 'NOT_STARTED' } }));
  assert.match(textsOf(draw(tasks.view(LIST)), 'tbody tr').join('|'), /^Shop\.c.*not started.*\|Shop\.b.*paused.*\|Shop\.a.*No run yet/);
});

test('the page of a task reads only that task, and says if it is unknown', async () => {
  tasks.enter(PAGE);
  await advance();
  assert.deepEqual(requests.map(({ url }) => url), ['api/v1/lock-service/tasks/mail']);
  await refuse(404);
  assert.match(pageText(), /may have been forgotten/);
});

test('the buttons follow the state of the task, and the role or the grant', async () => {
  tasks.enter(PAGE);
  await answerPage([], { reported: true });
  assert.deepEqual(buttons(), ['Run now', 'Pause']);
  await advance(3 * SECOND);
  await answerPage([run('1', 'RUNNING')], { pause: { by: 'ann', reason: '<b>audit</b>', at: ago(HOUR) } });
  assert.deepEqual(buttons(), ['Resume', 'Stop run', 'Forget task']);
  assert.match(pageText(), /Paused by ann since 11:00:03: <b>audit<\/b>/);
  state.caller = { principal: 'ci', role: 'viewer', credentials: true, applications: ['sh*'] };
  assert.deepEqual(buttons(), ['Resume', 'Stop run', 'Forget task']);
  state.caller.applications = ['billing'];
  assert.deepEqual(buttons(), []);
});

test('a requested run may be accepted after 30 s, and is followed to its result', async () => {
  tasks.enter(PAGE);
  await answerPage([], { reported: true });
  press('Run now');
  await submit();
  const request = requests.pop();
  assert.match(request.url, /tasks\/mail\/runs$/);
  await advance(31 * SECOND);
  request.answer(Response.json({ run: '7', owner: 'shop@one:12' }, { status: 202 }));
  await answerPage([]);
  assert.equal(form(), null);
  assert.match(pageText(), /shop@one:12 has accepted the run\. Waiting/);
  await advance(3 * SECOND);
  await answerPage([run('8', 'SUCCEEDED'), run('7', 'FAILED', { reason: 'ROLLED_BACK', requestedBy: 'olga' })]);
  assert.match(pageText(), /accepted the run\. failed The transaction was rolled back.*requested by olga/);
  await advance(3 * SECOND);
  await answerPage([run('9', 'SUCCEEDED')]);
  assert.match(pageText(), /accepted the run\. failed/);
});

test('stopping carries the run that was shown, and says that its method continues', async () => {
  const hanging = run('1', 'RUNNING', { owner: 'shop@one:12/Shop.mail#3' });
  tasks.enter(PAGE);
  await answerPage([run('2', 'SKIPPED'), hanging], { runningSince: hanging.start, missed: { cause: 'HANGING', since: ago(2 * HOUR) } });
  assert.match(pageText(), /A run has been in progress since 11:00:00, and is blocking/);
  press('Stop run');
  await submit();
  assert.match(textOf(form()), /on shop@one:12, so.*not interrupted, and still occupies its scheduler thread/);
  assert.match(requests.at(-1).url, /tasks\/mail\/stop\?run=1$/);
  await reply({ stopped: [hanging], freeWithinMs: 30 * SECOND });
  assert.match(pageText(), /The lock is free within 30 sec/);
});
