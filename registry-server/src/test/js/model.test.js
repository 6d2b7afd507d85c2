import assert from 'node:assert/strict';
import { beforeEach, test } from 'node:test';

import {
  applyEvent,
  endpointsByService,
  endpointsOf,
  instanceCountsByMinute,
  isNew,
  liveData,
  locksBlockedAfterDeadlock,
  onStreamStart,
  parseLaneName,
  recentDepartures,
  vanishedServices,
} from 'console/model.js';
import { advance, ago, HOUR, MINUTE, SECOND } from './support/clock.js';
import * as events from './support/events.js';

const { activity, instance, lost, queue, sendActivity, sendInstances, sendLocks } = events;

const send = (change, changed) => applyEvent('instance', { change, revision: '2', instance: changed });
const statesOf = (service) => endpointsOf(service).map(({ place, state, up }) => [place, state, up]);

beforeEach(events.reset);

test('a snapshot replaces all services', () => {
  sendInstances(instance('bikes', '10.0.0.1'));
  sendInstances(instance('pay', '10.0.0.2'));
  assert.deepEqual([...liveData.services.keys()], ['pay']);
});

test('a server that has not read ZooKeeper yet does not empty the list', () => {
  sendInstances(instance('bikes', '10.0.0.1'));
  applyEvent('services', { loaded: false, revision: '0', stale: true, ageMs: 900, services: [] });
  assert.deepEqual([...liveData.services.keys()], ['bikes']);
  assert.equal(liveData.freshness.stale, true);
});

test('an event of a newer server changes nothing', () => {
  const before = structuredClone(liveData);
  applyEvent('weather', { sunny: true });
  assert.deepEqual(liveData, before);
});

test('a service appears with its first instance, and goes with its last', () => {
  const bikes = instance('bikes', '10.0.0.1');
  send('added', bikes);
  assert.deepEqual(statesOf('bikes'), [['10.0.0.1:8080', 'UP', true]]);
  send('updated', { ...bikes, status: 'DRAINING' });
  assert.deepEqual(statesOf('bikes'), [['10.0.0.1:8080', 'DRAINING', false]]);
  send('removed', bikes);
  assert.equal(liveData.services.has('bikes'), false);
});

test('arrivals and departures are highlighted for some seconds, and updates are not', async () => {
  const [updated, removed, added] = [1, 2, 3].map((n) => instance('bikes', '10.0.0.' + n));
  sendInstances(updated, removed);
  send('updated', updated);
  send('removed', removed);
  send('added', added);
  assert.deepEqual([isNew(added.id), isNew(updated.id)], [true, false]);
  assert.deepEqual(recentDepartures('bikes').map(({ place }) => place), ['10.0.0.2:8080']);
  assert.deepEqual(recentDepartures('pay'), []);
  await advance(10 * SECOND);
  assert.equal(isNew(added.id), false);
  assert.deepEqual(recentDepartures('bikes'), []);
});

test('a suspect, and an instance without an address, are listed but not up', () => {
  const job = instance('bikes', null);
  sendInstances(instance('bikes', '10.0.0.1', { suspect: true }), job);
  assert.deepEqual(statesOf('bikes'), [['10.0.0.1:8080', 'SUSPECT', false], [job.id, 'UP', false]]);
});

test('the activity has the newest line first, and follows changed and removed lines', () => {
  const first = activity('bikes', 'JOINED', { '10.0.0.1:8080': 1 }, { at: ago(3 * MINUTE) });
  const second = activity('pay', 'JOINED', { '10.0.0.2:8080': 1 }, { at: ago(2 * MINUTE) });
  const ids = () => liveData.activity.map(({ id }) => id);
  sendActivity(first, second);
  assert.deepEqual(ids(), [second.id, first.id]);
  sendActivity({ ...first, at: ago(0) });
  assert.deepEqual(ids(), [first.id, second.id]);
  applyEvent('activity', { changed: [], gone: [first.id] });
  assert.deepEqual(ids(), [second.id]);
  assert.deepEqual([...liveData.byService.keys()], ['pay']);
});

test('a new stream keeps the old activity only until it sends its own', () => {
  sendActivity(lost('bikes', { '10.0.0.1:8080': 1 }));
  onStreamStart();
  assert.equal(liveData.activity.length, 1);
  sendActivity(lost('pay', { '10.0.0.2:8080': 1 }));
  assert.deepEqual(liveData.activity.map(({ subject }) => subject), [['pay']]);
});

test('an instance that comes and goes is listed while it is away', () => {
  const flapping = { kind: 'flapping', level: 'WARNING', subject: 'bikes', arguments: { place: '10.0.0.1:8080' } };
  applyEvent('findings', { findings: [flapping], pending: false });
  assert.deepEqual(statesOf('bikes'), [['10.0.0.1:8080', 'FLAPPING', false]]);
});

test('a service without instances stays for an hour, but not before the instances are known', async () => {
  sendActivity(...['bikes', 'pay', 'pay@anna'].map((name) => lost(name, { '10.0.0.1:8080': 1 }, { at: ago(0) })));
  assert.equal(vanishedServices().size, 0);
  sendInstances(instance('pay', '10.0.0.2'));
  await advance(HOUR - SECOND);
  assert.deepEqual([...vanishedServices().keys()], ['bikes']);
  await advance(2 * SECOND);
  assert.equal(vanishedServices().size, 0);
});

test('a lane is no service of its own', () => {
  sendInstances(instance('bikes', '10.0.0.1'), instance('bikes@anna', '10.0.0.2'));
  assert.deepEqual([...endpointsByService().keys()], ['bikes']);
  assert.deepEqual({ ...parseLaneName('bikes@fix-12') }, { service: 'bikes', lane: 'fix-12' });
  assert.deepEqual(['bikes', 'bikes@', '@anna', 'bikes@a.b'].map(parseLaneName), [null, null, null, null]);
});

test('the curve of the last hour follows joins and losses', () => {
  sendInstances(instance('bikes', '10.0.0.1'), instance('bikes', '10.0.0.4'));
  sendActivity(
    lost('bikes', { '10.0.0.2:8080': 1, '10.0.0.3:8080': 1 }, { at: ago(30 * MINUTE) }),
    activity('bikes', 'JOINED', { '10.0.0.4:8080': 1 }, { at: ago(9 * MINUTE) }),
  );
  assert.deepEqual(instanceCountsByMinute('bikes'), [...Array(30).fill(3), ...Array(20).fill(1), ...Array(10).fill(2)]);
});

test('the curve shows an instance that has lived for less than a minute', () => {
  sendActivity(activity('job', 'JOINED', { '10.0.0.1:8080': 1 }), lost('job', { '10.0.0.1:8080': 1 }));
  assert.deepEqual(instanceCountsByMinute('job').slice(-3), [0, 1, 0]);
});

test('the totals of the locks change apart from their list, but not before it has arrived', () => {
  const counts = { locks: 900, holders: 900, waiters: 4, tasks: 0 };
  applyEvent('lock-counts', counts);
  applyEvent('lock', queue('orders', 'anna', 0));
  assert.equal(liveData.locks, null);
  sendLocks(queue('orders', 'anna', 0));
  applyEvent('lock-counts', counts);
  assert.deepEqual(liveData.locks.counts, counts);
});

test('a lock is listed while it has a holder or a waiter', () => {
  const holders = () => liveData.locks.locks.map(({ name, holder }) => [name, holder]);
  sendLocks(queue('orders', 'anna', 0));
  applyEvent('lock', queue('stock', 'ben', 0));
  applyEvent('lock', { ...queue('orders', 'carl', 0), waiters: 0 });
  assert.deepEqual(holders(), [['orders', 'carl'], ['stock', 'ben']]);
  applyEvent('lock', { name: 'orders', kind: 'EXCLUSIVE', holders: 0, waiters: 0 });
  applyEvent('lock', { name: 'unlisted', kind: 'EXCLUSIVE', holders: 0, waiters: 0 });
  assert.deepEqual(holders(), [['stock', 'ben']]);
});

test('a deadlock begins with its latest wait, and is forgotten when the locks cannot be read', () => {
  sendLocks(queue('orders', 'anna', 5 * MINUTE), queue('stock', 'ben', 2 * MINUTE), queue('other', 'carl', 0));
  events.sendDeadlock(['anna', 'ben'], ['stock', 'orders']);
  assert.deepEqual(liveData.activity.map(({ change, at }) => [change, at]), [['DEADLOCK', Date.now() - 2 * MINUTE]]);
  events.sendLockTrouble('unreachable');
  assert.deepEqual(liveData.deadlocks, []);
});

test('a lock stays blocked after a deadlock if its holder was removed from another queue', () => {
  sendLocks(queue('orders', 'anna', 20 * SECOND), queue('stock', 'ben', 20 * SECOND), queue('later', 'anna', SECOND));
  sendActivity(activity('stock', 'REMOVED', { anna: 1 }, { kind: 'locks', at: ago(10 * SECOND) }));
  assert.deepEqual(locksBlockedAfterDeadlock().map(({ lock }) => lock), ['orders']);
});

test('a change that a new stream repeats is listed once', () => {
  const share = (revision, value) => ({
    revision, at: ago(0), area: 'LANE', action: 'CHANGED', path: '/lanes', name: 'canary', value, by: 'anna',
  });
  applyEvent('changes', { changes: [share('7', '5')] });
  applyEvent('changes', { changes: [share('8', '20'), share('7', '5')] });
  assert.deepEqual(liveData.changes.map(({ revision }) => revision), ['8', '7']);
  assert.deepEqual(liveData.activity.map(({ change, value }) => [change, value]), [['SHARE', '20'], ['SHARE', '5']]);
});
