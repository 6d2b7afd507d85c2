import assert from 'node:assert/strict';
import { beforeEach, test } from 'node:test';

import { setLanguage } from 'console/i18n.js';
import { applyEvent, onStreamLost } from 'console/model.js';
import { findProblems, loadWarnings } from 'console/overview/attention.js';
import { view } from 'console/overview/overview.js';
import { ensembleFindings } from 'console/shared/ensemble-findings.js';
import { state } from 'console/store.js';
import { advance, ago, HOUR, MINUTE, SECOND } from './support/clock.js';
import * as events from './support/events.js';
import { draw, textsOf } from './support/page.js';
import { recordRequests } from './support/requests.js';

const { activity, drained, instance, lost, queue, sendActivity, sendCalls, sendInstances, sendLocks } = events;

const RED = 'bad';
const YELLOW = 'warn';
const GREY = 'notice';

const texts = () => findProblems().map(({ text }) => text);
const tones = () => findProblems().map(({ tone }) => tone);
const lines = () => findProblems().map(({ tone, text }) => [tone, text]);

const reason = (cause, instances, detail = null) => ({ cause, instances, detail, since: ago(5 * MINUTE) });

function finding(service, level, fields) {
  return { service, level, registered: 0, up: 0, down: 0, died: 0, reason: null, ...fields };
}

const sendFindings = (...findings) => applyEvent('findings', { findings });

function sendEnsemble({ voters = 3, observers = 0, findings = [] }) {
  const members = Array.from({ length: voters + observers }, (_, i) => {
    const role = i < voters ? 'follower' : 'observer';
    return { id: i + 1, address: `zk${i + 1}:2181`, role, voter: i < voters, answers: true, state: role };
  });
  applyEvent('ensemble', { quorum: true, members, findings });
}

const MEMBER_DOWN = {
  code: 'member-down',
  severity: 'warning',
  detail: 'ZooKeeper member zk2:2181 is down: it refuses connections.',
  action: 'Read its log, and start it.',
  values: { member: 'zk2:2181' },
};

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
  events.reset();
  await loadAs('operator', { access: { findings: [] }, 'ensemble/limits': { usage: [] }, checks: { unreachable: [] } });
});

test('nothing needs attention before the first event, or while all is well', () => {
  assert.deepEqual(findProblems(), []);
  sendInstances(instance('bikes', '10.0.0.1'));
  sendEnsemble({});
  sendLocks(queue('orders', 'anna', SECOND));
  sendCalls({ calls: [{ caller: 'shop', service: 'bikes', instances: 1, state: 'WELL', failedPercent: 0 }] });
  assert.deepEqual(findProblems(), []);
});

test('the overview is calm only while it has the findings of the server', () => {
  const shown = () => textsOf(draw(view({ query: {} })), '.attention > li');
  const unknown = 'Whether services are down is not known yet.';
  sendInstances(instance('bikes', '10.0.0.1'));
  assert.deepEqual(shown(), [unknown]);
  sendFindings();
  assert.deepEqual(shown(), ['Nothing needs attention.']);
  onStreamLost();
  assert.deepEqual(shown(), [unknown]);
  sendEnsemble({ findings: [MEMBER_DOWN] });
  assert.equal(shown()[0], unknown);
  assert.match(shown()[1], /zk2:2181 is down/);
});

test('red comes before yellow, grey and planned work', () => {
  sendInstances(instance('pay', '10.0.0.1', drained('kernel')));
  sendEnsemble({ voters: 4, findings: [MEMBER_DOWN] });
  sendLocks();
  events.sendDeadlock(['anna', 'ben'], ['orders', 'stock']);
  assert.deepEqual(tones(), [RED, YELLOW, GREY, '']);
});

test('a finding about a service says how many instances have failed, and why', () => {
  sendFindings(
    finding('bikes', 'CRITICAL', { reason: reason('DIED', 1, 'EXPIRED'), died: 1 }),
    finding('mail', 'CRITICAL', { registered: 1 }),
    finding('pay', 'WARNING', { registered: 3, up: 1, down: 2, reason: reason('CHECK_FAILED', 2, 'status 503') }),
    finding('shop', 'WARNING', { registered: 4, up: 3, down: 1, died: 2, reason: reason('DIED', 2) }),
    finding('maps', 'NOTICE', { registered: 9, up: 9, reason: reason('LEFT', 1) }),
  );
  assert.deepEqual(lines(), [
    [RED, 'bikes: 0 up since 11:55. The service has lost its last instance (session ended).'],
    [RED, 'mail: 0 of 1 instance up.'],
    [YELLOW, 'pay: 2 of 3 instances fail their health check (status 503).'],
    [YELLOW, 'shop: 3 of 6 instances are down or have died; 2 have died.'],
    [GREY, 'maps: 1 of 10 instances has stopped or died.'],
  ]);
  assert.equal(findProblems()[0].href, '#/services/bikes');
});

test('a large outage names the worst services, and counts all others', () => {
  sendFindings(...[...'abcdefgh'].map((name) => finding(name, 'CRITICAL')));
  assert.deepEqual(texts(), [
    'a: no instance is up.',
    'b: no instance is up.',
    'c: no instance is up.',
    '5 more services have no instance up: d, e, f, and 2 more',
  ]);
});

test('an instance that comes and goes is yellow, except in a lane', () => {
  sendActivity(lost('bikes', { '10.0.0.1:8080': 4 }), lost('bikes@anna', { '10.0.0.2:8080': 4 }));
  assert.deepEqual(lines(), [[YELLOW, 'bikes 10.0.0.1:8080 comes and goes: it left 4 times since 11:59:00 (session ended).']]);
});

test('several suspects of a service are a notice', () => {
  sendInstances(...['bikes', 'bikes', 'pay'].map((name, i) => instance(name, '10.0.0.' + i, { suspect: true })));
  assert.deepEqual(tones(), [GREY]);
  assert.match(texts()[0], /^bikes: 2 instances may be gone/);
});

test('a drained host is one line, and a drained instance beside a working one is named', () => {
  sendInstances(
    instance('bikes', '10.0.0.1', drained('kernel')),
    instance('pay', '10.0.0.1', drained('kernel')),
    instance('bikes', '10.0.0.2', drained(null)),
    instance('pay', '10.0.0.2'),
    instance('shop', '10.0.0.3', { status: 'DRAINING' }),
  );
  assert.deepEqual(texts(), [
    'bikes 10.0.0.2:8080: draining since 11:59:00, by anna (no reason given).',
    'Host 10.0.0.1 is drained: kernel',
  ]);
});

test('a host is not called drained while one of its instances is up', () => {
  sendInstances(instance('bikes', '10.0.0.1', drained('a')), instance('pay', '10.0.0.1', drained('b')), instance('shop', '10.0.0.1'));
  assert.deepEqual(texts(), ['Operators have stopped the requests to 2 instances: bikes 10.0.0.1:8080 (a), pay 10.0.0.1:8080 (b)']);
});

test('a share needs an instance that is up in its lane', () => {
  applyEvent('shares', { canary: 5, blue: 10, off: 0 });
  assert.deepEqual(texts(), []);
  sendInstances(instance('bikes@blue', '10.0.0.1'), instance('bikes@canary', '10.0.0.2', { status: 'OUT_OF_SERVICE' }));
  assert.deepEqual(lines(), [[YELLOW, 'The lane canary has a share of 5%, and no instance is up in it.']]);
});

test('a reserve in use needs attention only if the service ran here', () => {
  const services = ['bikes', 'remote'].map((name) => ({ name, instances: 2, inUse: true }));
  applyEvent('reserves', { centres: [{ name: 'west', staleSince: null, services }], failingImports: [] });
  sendActivity(lost('bikes', { '10.0.0.1:8080': 1 }));
  assert.deepEqual(tones(), [YELLOW]);
  assert.match(texts()[0], /^bikes lives on its reserve in west/);
});

test('a failing import and a stale reserve are yellow', () => {
  applyEvent('reserves', {
    centres: [{ name: 'west', staleSince: ago(HOUR), services: [] }],
    failingImports: [{ url: 'http://eureka:8761', service: '*', reason: 'status 503' }],
  });
  assert.deepEqual(tones(), [YELLOW, YELLOW]);
  assert.match(texts()[0], /all services from http:\/\/eureka:8761 fails: status 503/);
  assert.match(texts()[1], /west has not been updated since 11:00:00/);
});

test('calls: a failing service is reported once, an ejection only if most callers agree, and a lane never', () => {
  const report = { applications: ['shop'], reason: '500', since: ago(5 * MINUTE) };
  const call = (caller, service, callState) => ({ caller, service, instances: 1, state: callState, failedPercent: 0 });
  sendCalls({
    calls: [call('shop', 'pay', 'FAILING'), call('shop', 'mail', 'NO_INSTANCE'), call('shop@anna', 'maps', 'NO_INSTANCE')],
    failures: [{ service: 'pay', failedPercent: 75, ...report }],
    ejections: [
      { service: 'bikes', address: '10.0.0.1:8080', ejectedBy: 3, callers: 4, sick: true, ...report },
      { service: 'bikes', address: '10.0.0.2:8080', ejectedBy: 1, callers: 4, sick: false, ...report },
    ],
  });
  assert.deepEqual(lines(), [
    [RED, 'About 75% of the requests to pay fail: status 500 for 5 min. Affected callers: shop.'],
    [YELLOW, 'bikes 10.0.0.1:8080 is up, but fails: status 500 for 5 min. Ejected by 3 of 4 callers: shop.'],
    [GREY, 'mail is called, but has no instance. Affected callers: shop.'],
  ]);
});

test('a caller that is cut off is a notice', () => {
  sendCalls({ cutOff: [{ application: 'shop', instance: '10.0.0.9:8080', since: ago(3 * MINUTE) }] });
  assert.deepEqual(tones(), [GREY]);
  assert.match(texts()[0], /^shop 10\.0\.0\.9:8080 is cut off: for 3 min/);
});

test('a lock service that is gone is red, another failure is yellow, and none is no finding', () => {
  events.sendLockTrouble('unreachable', true);
  assert.deepEqual(tones(), [RED]);
  events.sendLockTrouble('failed');
  assert.deepEqual(tones(), [YELLOW]);
  events.sendLockTrouble('none');
  assert.deepEqual(tones(), []);
});

test('waits of more than a minute are reported by holder, the longest first', () => {
  sendLocks(
    queue('short', 'carl', 59 * SECOND),
    { ...queue('leader', 'dora', HOUR), onlyStandbys: true },
    queue('orders%2F7', 'anna', 61 * SECOND),
    queue('stock', 'ben', 3 * MINUTE),
    queue('prices', 'ben', 9 * MINUTE),
  );
  assert.deepEqual(lines(), [
    [YELLOW, 'ben holds 2 locks that others wait for, the longest for 9 min.'],
    [YELLOW, 'anna holds orders/7. Others have waited for it for 61 sec.'],
  ]);
  assert.deepEqual(findProblems().map(({ href }) => href), ['#/locks?q=ben', '#/locks/orders%2F7']);
});

test('the waits of a deadlock are not reported again', () => {
  sendLocks(queue('orders', 'anna', HOUR), queue('stock', 'ben', HOUR));
  events.sendDeadlock(['anna', 'ben'], ['stock', 'orders']);
  assert.deepEqual(lines(), [[RED, 'Deadlock: anna, ben wait for each other.']]);
});

test('stale data is red, and its age grows without events', async () => {
  applyEvent('state', { revision: '1', stale: true, ageMs: 20 * SECOND });
  await advance(10 * SECOND);
  assert.deepEqual(tones(), [RED]);
  assert.match(texts()[0], /has not answered for 30 sec/);
});

test('only voting members make the size of the ensemble even', () => {
  sendEnsemble({ voters: 3, observers: 1 });
  assert.deepEqual(texts(), []);
  sendEnsemble({ voters: 4, observers: 1 });
  assert.match(texts()[0], /4 voting members, but survives no more failures than with 3/);
});

test('a lost quorum is a notice for an hour after its return', async () => {
  sendEnsemble({});
  sendActivity(
    activity('', 'QUORUM_AWAY', {}, { kind: 'ensemble', at: ago(5 * MINUTE) }),
    activity('', 'QUORUM_BACK', {}, { kind: 'ensemble', at: ago(MINUTE) }),
  );
  assert.deepEqual(tones(), [GREY]);
  assert.match(texts()[0], /no quorum from 11:55:00 to 11:59:00/);
  await advance(HOUR);
  assert.deepEqual(texts(), []);
});

test("the ensemble's findings are translated by their code, and an unknown one keeps the server's words", () => {
  const unknown = { code: 'of-a-newer-server', severity: 'critical', detail: 'It is new.', action: 'Act.', values: {} };
  sendEnsemble({ findings: [unknown, MEMBER_DOWN] });
  assert.deepEqual(lines(), [[RED, 'It is new. Act.'], [YELLOW, MEMBER_DOWN.detail + ' ' + MEMBER_DOWN.action]]);
  setLanguage('zh');
  assert.equal(texts()[0], 'It is new. Act.');
  assert.match(texts()[1], /^ZooKeeper 成员 zk2:2181 已停止.* 请查看它的日志/);
});

test('a certificate that expires soon is grey in the overview, and yellow on the page of the ensemble', () => {
  const values = { subject: 'CN=zk1', place: 'zk1:2281', date: '2026-02-01' };
  const findings = [{ code: 'certificate-expires', severity: 'notice', detail: 'It expires.', action: 'Renew it.', values }];
  sendEnsemble({ findings });
  assert.deepEqual(tones(), [GREY]);
  assert.equal(ensembleFindings({ findings })[0].tone, YELLOW);
});

test('refused values are counted by the server, which lists only the first', () => {
  const refused = (key, deleted) => ({ application: 'pay', key, deleted, instances: 2, reason: 'not a number' });
  applyEvent('refusals', { count: 1, properties: [refused('fee', false)] });
  assert.deepEqual(lines(), [[YELLOW, 'pay: fee is refused by 2 instances: not a number']]);
  applyEvent('refusals', { count: 40, properties: [refused('fee', false), refused('tax', true)] });
  assert.deepEqual(texts(), ['Instances refuse 40 changes of the configuration: pay: fee, pay: the deletion of tax, and 38 more']);
});

test('instances that have started without stored values are named for the restart', () => {
  const pay = { name: 'pay', instanceCount: 5, instances: ['a:1', 'b:1', 'c:1', 'd:1'], keyCount: 1, keys: ['fee'] };
  applyEvent('missed', { count: 1, applications: [pay] });
  assert.deepEqual(tones(), [YELLOW]);
  assert.match(texts()[0], /^pay: 5 instances have started .* for fee\. Restart a:1, b:1, c:1 and 2 more\.$/);
});

test('applications with missed values beyond the first three share a line', () => {
  const applications = [...'abcde'].map((name) => ({ name, instanceCount: 1, instances: [], keyCount: 1, keys: ['fee'] }));
  applyEvent('missed', { count: 30, applications });
  assert.match(texts()[2], /^c: 1 instance has started .* Restart it\.$/);
  assert.match(texts()[3], /^27 more applications .*: d, e, and 25 more$/);
});

test('a replica that cannot reach instances with a health check is yellow', async () => {
  await loadAs('viewer', { checks: { unreachable: [{ replica: 'registry-1', instances: 2, example: '10.0.0.1:8080' }] } });
  assert.deepEqual(tones(), [YELLOW]);
  assert.match(texts()[0], /^The replica registry-1 cannot reach 2 instances .* such as 10\.0\.0\.1:8080/);
});

test('a limit is not rounded up to 100%, and stays when the next request fails', async () => {
  const usage = { limit: 'locks', subject: null, principal: 'pay', used: 999, max: 1000, setting: null, text: 'Locks.' };
  await loadAs('viewer', { 'ensemble/limits': { usage: [usage, { ...usage, limit: 'new', text: 'A new limit.' }] } });
  await loadAs('viewer', {});
  assert.deepEqual(tones(), [YELLOW, YELLOW]);
  assert.match(texts()[0], /^The principal pay uses 999 of 1000 locks \(99%\)\..* Release locks/);
  assert.equal(texts()[1], 'A new limit.');
});

test('only operators see that access is not protected', async () => {
  const warning = { code: 'demo-key', severity: 'warning', detail: 'The key is public.', action: 'Replace it.' };
  const access = { findings: [warning, { ...warning, code: 'other', severity: 'notice' }] };
  await loadAs('operator', { access });
  assert.deepEqual(lines(), [[YELLOW, 'Open access: The key is public. Replace it.']]);
  assert.equal((await loadAs('viewer', { access })).includes('api/v1/access'), false);
  assert.deepEqual(texts(), []);
});
