import assert from 'node:assert/strict';
import { beforeEach, test } from 'node:test';

import { setLanguage } from 'console/i18n.js';
import { applyEvent, onStreamLost } from 'console/model.js';
import { findProblems, loadWarnings } from 'console/overview/attention.js';
import { view } from 'console/overview/overview.js';
import { state } from 'console/store.js';
import { advance, ago, HOUR, MINUTE } from './support/clock.js';
import * as events from './support/events.js';
import { draw, textsOf } from './support/page.js';
import { recordRequests } from './support/requests.js';

const { activity, instance, sendActivity, sendInstances } = events;

const RED = 'bad';
const YELLOW = 'warn';
const GREY = 'notice';

const texts = () => findProblems().map(({ text }) => text);
const tones = () => findProblems().map(({ tone }) => tone);
const lines = () => findProblems().map(({ tone, text }) => [tone, text]);

const reason = (cause, instances, detail = null) => ({ cause, instances, detail, since: ago(5 * MINUTE) });

function finding(kind, level, subject, values = {}, text = 'The sentence of the server.') {
  return { kind, level, subject, arguments: values, text, plural: 'things fail' };
}

function ofService(kind, level, service, fields) {
  return finding(kind, level, service, { registered: 0, up: 0, down: 0, died: 0, ...fields });
}

const sendFindings = (...findings) => applyEvent('findings', { findings, pending: false });

/** Loads the warnings as a user with the role. A resource that is not given fails. */
async function loadAs(role, resources) {
  state.caller = { principal: 'anna', role, credentials: true };
  const requests = recordRequests();
  loadWarnings();
  await advance();
  for (const { url, answer } of requests) {
    const resource = resources[url.replace('api/v1/', '')];
    answer(resource ? Response.json(resource) : new Response('', { status: 503 }));
  }
  await advance();
  return requests.map(({ url }) => url);
}

beforeEach(async () => {
  setLanguage('en');
  events.reset();
  await loadAs('operator', { access: { findings: [] } });
});

test('the overview is calm only while it has all findings of the server', () => {
  const shown = () => textsOf(draw(view({ query: {} })), '.attention > li');
  const unknown = 'Whether anything needs attention is not known yet.';
  sendInstances(instance('bikes', '10.0.0.1'));
  applyEvent('findings', { findings: [], pending: true });
  assert.deepEqual(shown(), [unknown]);
  sendFindings();
  assert.deepEqual(shown(), ['Nothing needs attention.']);
  onStreamLost();
  assert.deepEqual(shown(), [unknown]);
});

test("a kind without a message keeps the server's sentence, with a local time and the tone of its level", () => {
  const since = ago(MINUTE);
  sendFindings(...['CRITICAL', 'WARNING', 'NOTICE', 'PLANNED'].map((level) => ({ ...finding('new', level, '', { since }, `Since ${since}.`), detail: 'Why.' })));
  assert.deepEqual(lines(), [RED, YELLOW, GREY, ''].map((tone) => [tone, 'Since 11:59:00. Why.']));
});

test('the translation of a finding about a service says how many instances have failed, and why', () => {
  setLanguage('zh');
  sendFindings(
    ofService('down', 'CRITICAL', 'bikes', { reason: reason('DIED', 1, 'EXPIRED'), died: 1 }),
    ofService('down', 'CRITICAL', 'mail', { registered: 1 }),
    ofService('degraded', 'WARNING', 'pay', { registered: 3, up: 1, down: 2, reason: reason('CHECK_FAILED', 2, 'status 503') }),
    ofService('degraded', 'WARNING', 'shop', { registered: 4, up: 3, down: 1, died: 2, reason: reason('DIED', 2) }),
    ofService('reduced', 'NOTICE', 'maps', { registered: 9, up: 9, reason: reason('LEFT', 1) }),
  );
  assert.deepEqual(lines(), [
    [RED, 'bikes：自 11:55 起无可用实例（会话结束）。'],
    [RED, 'mail：无可用实例（共 1 个）。'],
    [YELLOW, 'pay：3 个实例中有 2 个健康检查失败（状态码 503）。'],
    [YELLOW, 'shop：6 个实例中有 3 个不可用，其中 2 个异常下线。'],
    [GREY, 'maps：10 个实例中有 1 个已停止或异常下线。'],
  ]);
  assert.equal(findProblems()[0].href, '#/services/bikes');
});

test('a large outage names the worst services, and counts all others', () => {
  sendFindings(...[...'abcdefgh'].map((name) => ofService('down', 'CRITICAL', name)));
  assert.deepEqual(texts(), [...Array(3).fill('The sentence of the server.'), '5 more things fail: d, e, f, and 2 more']);
});

test("each kind has the server's words in English, and fills all placeholders in Chinese", () => {
  const since = ago(5 * MINUTE);
  const report = { service: 'pay', address: 'a:1', failedPercent: 75, ejectedBy: 3, callers: 4, applications: ['shop'], reason: '500', since };
  const kinds = {
    ensemble: { code: 'member-down', detail: 'It is down.', action: 'Start it.', values: { member: 'zk2' } },
    even: { count: 4, fewer: 3 },
    stale: { spanMs: MINUTE },
    unloaded: {},
    unread: {},
    suspects: { suspects: 2 },
    flapping: { place: 'a:1', times: 3, since, cause: 'EXPIRED' },
    out: { address: 'a:1', status: 'DRAINING', since, by: 'anna' },
    failure: { report, since },
    sick: { report, since },
    cutoff: { address: 'a:1', since },
    failing: { callers: ['shop'] },
    missing: { callers: ['shop'] },
    reserve: { centre: 'west' },
    centre: { since },
    share: { percent: 5 },
    import: { url: 'http://b', reason: 'status 503' },
    'locks-gone': { reason: 'No answer.' },
    deadlock: { owners: ['anna', 'ben'], locks: ['a'] },
    wait: { locks: ['a'], spanMs: MINUTE },
    'task-failed': { id: 'a', instance: 'pay@one:1', lost: true, reason: 'MAX_HOLD' },
    'task-missed': { id: 'a', cause: 'NOT_STARTED' },
    'task-paused': { id: 'a', by: 'anna', reason: 'audit' },
    limit: { usage: { limit: 'locks', used: 999, max: 1000, text: 'Locks.' } },
    unreachable: { instances: 2, example: 'a:1' },
    missed: { application: { instanceCount: 1, instances: [], keyCount: 1, keys: ['fee'] } },
    refused: { key: 'fee', deleted: false, instances: 2 },
  };
  for (const [kind, values] of Object.entries(kinds)) {
    for (const count of [1, 6]) {
      sendFindings(...Array(count).fill(finding(kind, 'WARNING', 'pay', values)));
      setLanguage('en');
      assert.match(texts()[0], /^(The sentence of the server\.$|6 things fail: )/, kind);
      assert.doesNotMatch(texts().join(), /[{}]|undefined|NaN|attention\./, kind);
      setLanguage('zh');
      assert.doesNotMatch(texts().join(), /[{}]|undefined|NaN|attention\./, kind);
      assert.match(texts()[0], /\p{Script=Han}/u, kind);
    }
  }
});

test('the translation of a warning about a task names its cause', () => {
  setLanguage('zh');
  const about = (kind, name, values) => finding(kind, 'WARNING', name, { id: name, since: ago(MINUTE), ...values });
  sendFindings(
    about('task-missed', 'a', { cause: 'HANGING', instance: 'pay@one:1' }),
    about('task-missed', 'b', { cause: 'SKIPPED', reason: 'BUSY', holder: 'pay@two:2' }),
    about('task-failed', 'c', { lost: true, reason: 'REVOKED', instance: 'pay@one:1' }),
    about('task-failed', 'd', { lost: false, reason: 'ROLLED_BACK', instance: 'pay@one:1' }),
  );
  assert.deepEqual(texts(), [
    '任务 a 自 11:59:00 起一直在 pay@one:1 上执行，阻塞了后续执行。如已卡住，请停止本次执行。',
    '任务 b 自 11:59:00 起没有成功执行过，执行被跳过。锁被 pay@two:2 占用。',
    '任务 c 于 11:59:00 在 pay@one:1 上执行时被操作员停止。方法未被中断，可能仍在无锁状态下继续执行。',
    '任务 d 于 11:59:00 在 pay@one:1 上执行时回滚了事务。',
  ]);
});

test('a drained host is one line, and a drained instance beside a working one is named', () => {
  const out = (name, address, values) => finding('out', 'PLANNED', name, { address, status: 'DRAINING', since: ago(MINUTE), by: 'anna', ...values });
  const kernel = { reason: 'kernel', wholeHost: '10.0.0.1' };
  sendFindings(out('bikes', '10.0.0.1:8080', kernel), out('pay', '10.0.0.1:8080', kernel), out('bikes', '10.0.0.2:8080'));
  assert.deepEqual(texts(), [
    'The sentence of the server.',
    'Host 10.0.0.1 is drained: kernel',
  ]);
});

test('a long wait links to its lock, or to the locks of its holder', () => {
  sendFindings(
    finding('wait', 'WARNING', 'ben', { locks: ['prices', 'stock'], spanMs: 9 * MINUTE }),
    finding('wait', 'WARNING', 'anna', { locks: ['orders%2F7'], spanMs: 2 * MINUTE }),
  );
  assert.deepEqual(findProblems().map(({ href }) => href), ['#/locks?q=ben', '#/locks/orders%2F7']);
});

test('a lost quorum is a notice for an hour after its return', async () => {
  applyEvent('ensemble', { quorum: true, members: [], findings: [] });
  sendActivity(
    activity('', 'QUORUM_AWAY', {}, { kind: 'ensemble', at: ago(5 * MINUTE) }),
    activity('', 'QUORUM_BACK', {}, { kind: 'ensemble', at: ago(MINUTE) }),
  );
  assert.deepEqual(tones(), [GREY]);
  assert.match(texts()[0], /no quorum from 11:55:00 to 11:59:00/);
  await advance(HOUR);
  assert.deepEqual(texts(), []);
});

test('refused values are counted by the server, which lists only the first', () => {
  const refused = (key, deleted) => finding('refused', 'WARNING', 'pay', { key, deleted, instances: 2, total: 40 });
  sendFindings(refused('fee', false), refused('tax', true));
  assert.deepEqual(texts(), ['40 things fail: pay: fee, pay: the deletion of tax, and 38 more']);
});

test('only operators see that access is not protected', async () => {
  const warning = { code: 'demo-key', severity: 'warning', detail: 'The key is public.', action: 'Replace it.' };
  const access = { findings: [warning, { ...warning, code: 'other', severity: 'notice' }] };
  await loadAs('operator', { access });
  assert.deepEqual(lines(), [[YELLOW, 'Open access: The key is public. Replace it.']]);
  assert.equal((await loadAs('viewer', { access })).includes('api/v1/access'), false);
  assert.deepEqual(texts(), []);
});

test('warnings about access that cannot be read are not taken for none', async () => {
  await loadAs('operator', {});
  assert.deepEqual(lines(), [[GREY, 'Whether access is protected could not be checked: HTTP 503']]);
  await loadAs('operator', { access: { findings: [] } });
  assert.deepEqual(texts(), []);
});
