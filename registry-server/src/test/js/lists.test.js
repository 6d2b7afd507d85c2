import assert from 'node:assert/strict';
import { beforeEach, test } from 'node:test';

import { closeGaps, findGaps, missingElements } from 'console/config/lists.js';
import { applyEvent, endpointsOf } from 'console/model.js';
import { parseRoute } from 'console/router.js';
import { filterRows, renderFilters } from 'console/services/filters.js';
import { renderHostList } from 'console/services/host-list.js';
import { sortByAddress } from 'console/services/search.js';
import * as services from 'console/services/services.js';
import { state } from 'console/store.js';
import { ago, HOUR } from './support/clock.js';
import { drained, instance, lost, reset, sendActivity, sendInstances } from './support/events.js';
import { draw, textsOf } from './support/page.js';

const times = (count, create) => Array.from({ length: count }, (_, i) => create(i));
const placesOf = (rows) => rows.map(({ place }) => place);

/** Returns a HostSummary. */
function host(address, fields) {
  return { host: address, ipAddresses: [], status: 'UP', instances: 2, up: 2, absent: 0, statusSettings: [], ...fields };
}

function open(hash) {
  state.route = parseRoute(hash);
  services.enter(state.route);
  return () => draw(services.view(state.route));
}

function drawFilters(hash) {
  state.route = parseRoute(hash);
  const rows = endpointsOf('bikes');
  return draw(renderFilters(rows, filterRows(rows, state.route.query), state.route.query));
}

function sendFindings(...rows) {
  const findings = rows.map(([kind, level, subject, values = {}]) => ({ kind, level, subject, arguments: values }));
  applyEvent('findings', { findings, pending: false });
}

beforeEach(reset);

test('a host has the colour of the finding that names it', () => {
  const plain = { hosts: ['10.0.0.1'], reason: { cause: 'LEFT' } };
  sendFindings(['down', 'CRITICAL', 'pay', { hosts: ['10.0.0.2'] }], ['reduced', 'NOTICE', 'plain', plain]);
  const departures = ['10.0.0.1', '10.0.0.2'].map((address) => ({ service: 'a', address, change: 'LEFT', cause: 'EXPIRED', mayBeStop: address === '10.0.0.1', at: ago(0) }));
  const pills = [...draw(renderHostList([], {}, departures)).querySelectorAll('tbody .pill')];
  assert.deepEqual(pills.map((pill) => [pill.textContent, pill.className]), [['last instance lost', 'pill bad'], ['stopped or died', 'pill ']]);
});

test('the page of a service names its dead instance, and its lane with a problem', () => {
  sendInstances(instance('bikes', '10.0.0.1'), instance('bikes', '10.0.0.2'));
  sendFindings(['degraded', 'WARNING', 'bikes', { died: 1, losses: [{ address: '10.0.0.3:80', at: ago(0) }] }]);
  const page = open('#/services/bikes');
  assert.deepEqual(textsOf(page(), 'h1 .pill, #instances small, .note.losses'), [
    '1 died', '10.0.0.3:80 left at 12:00:00 without deregistering, and has not been replaced.', '2 of 2 up, 1 died',
  ]);
  applyEvent('shares', { canary: 10 });
  sendFindings(['sick', 'WARNING', 'bikes@canary']);
  assert.deepEqual(textsOf(page(), 'h1 .pill.warn, .note a'), [
    'problem in the lane canary', 'The lane canary gets 10% of the requests, and needs attention.',
  ]);
  applyEvent('shares', {});
  services.leave();
});

test('services with problems come first, and those that stopped normally come last', () => {
  sendInstances(
    instance('up-b', '10.0.0.1'),
    instance('up-a', '10.0.0.2'),
    instance('planned', '10.0.0.3'),
    instance('planned', '10.0.0.4', drained('kernel')),
    instance('weak', '10.0.0.5'),
    instance('weak', '10.0.0.6', { status: 'OUT_OF_SERVICE' }),
    instance('without', '10.0.0.7', drained('kernel')),
  );
  sendActivity(lost('lost', { '10.0.0.8:8080': 1 }), lost('ended', { '10.0.0.9:8080': 1 }, { cause: 'CLOSED' }));
  sendFindings(['down', 'CRITICAL', 'lost'], ['down', 'CRITICAL', 'without'], ['degraded', 'WARNING', 'weak']);
  const page = open('#/services')();
  assert.deepEqual(textsOf(page, 'tbody th'), ['lost', 'without', 'weak', 'planned', 'up-a', 'up-b', 'ended']);
  assert.deepEqual(textsOf(page, 'tbody .pill'), [
    'last instance lost', 'none up', 'only 1 up', '1 drained', 'all up', 'all up', 'stopped normally',
  ]);
});

test('a service is called lost only if its last instance cannot have stopped normally', () => {
  sendInstances();
  sendActivity(
    lost('killed', { '10.0.0.1:80': 1 }),
    lost('plain', { '10.0.0.2:80': 1 }, { mayBeStop: true }),
    lost('unseen', { '10.0.0.3:80': 1 }, { cause: 'UNSEEN' }),
  );
  sendFindings(...['killed', 'plain', 'unseen'].map((name) => ['down', 'CRITICAL', name]));
  const page = open('#/services')();
  assert.deepEqual(textsOf(page, 'tbody .pill.bad'), ['last instance lost', 'stopped or died', 'stopped or died']);
});

test('a long list of services grows on request, and is short again on the next visit', () => {
  sendInstances(...times(101, (i) => instance('service-' + i, '10.0.0.1')));
  const list = open('#/services');
  const page = list();
  assert.equal(textsOf(page, 'tbody th').length, 100);
  page.querySelector('button').click();
  const longer = list();
  assert.deepEqual([textsOf(longer, 'tbody th').length, textsOf(longer, 'button')], [101, []]);
  assert.equal(textsOf(open('#/services')(), 'tbody th').length, 100);
});

test('instances are sorted by the numbers of their address and port', () => {
  const sorted = [['10.0.0.9', 900], ['10.0.0.9', 8080], ['10.0.0.10', 80], ['node', 9000], ['node-2', 80], ['node-10', 80]];
  sendInstances(...sorted.map(([address, port]) => instance('bikes', address, { port })).reverse());
  assert.deepEqual(placesOf(sortByAddress(endpointsOf('bikes'))), sorted.map((pair) => pair.join(':')));
});

test('an instance must match all filters, and a chosen version must be equal', () => {
  sendInstances(
    instance('bikes', '10.0.0.1', { metadata: { zone: 'a', version: '2.1' } }),
    instance('bikes', '10.0.0.2', { metadata: { zone: 'a', version: '2.10' }, status: 'DRAINING' }),
    instance('bikes', '10.0.0.3', { metadata: { zone: 'b', version: '2.1' } }),
  );
  sendFindings(['flapping', 'WARNING', 'bikes', { place: '10.0.0.4:8080' }]);
  const found = (query) => placesOf(filterRows(endpointsOf('bikes'), query));
  assert.equal(found({}).length, 4);
  assert.deepEqual(found({ zone: 'a', version: '2.1' }), ['10.0.0.1:8080']);
  assert.deepEqual(found({ status: 'DRAINING' }), ['10.0.0.2:8080']);
  assert.deepEqual(found({ q: ' ZONE=A  10.0.0.2 ' }), ['10.0.0.2:8080']);
  assert.deepEqual(found({ q: '10.0.0.4' }), ['10.0.0.4:8080']);
  assert.deepEqual(found({ q: 'zone=b', zone: 'a' }), []);
});

test('a long list offers the values that differ, with their counts', () => {
  const versioned = (i) => instance('bikes', '10.0.0.' + i, { metadata: { zone: 'a', version: i < 3 ? '2.10' : '2.9' } });
  sendInstances(...times(9, versioned));
  assert.deepEqual(textsOf(drawFilters('#/services/bikes'), 'nav a'), []);
  sendInstances(...times(10, versioned));
  const page = drawFilters('#/services/bikes?version=2.10');
  assert.deepEqual(textsOf(page, 'nav a'), ['2.9 (7)', '2.10 (3)']);
  assert.deepEqual(textsOf(page, '[role=status]'), ['3 of 10 match']);
});

test('a chosen value that no instance has can still be removed', () => {
  sendInstances(instance('bikes', '10.0.0.1'));
  const choice = drawFilters('#/services/bikes?zone=gone&q=10').querySelector('[aria-current]');
  assert.equal(choice.getAttribute('href'), '#/services/bikes?q=10');
});

test('hosts with problems come first, then drained ones, and then all others by their numbers', () => {
  const left = (service, address, cause) => ({ service, address, port: 8080, change: 'LEFT', cause, at: ago(HOUR / 2) });
  const departures = [left('bikes', '10.0.1.1', 'EXPIRED'), left('pay', '10.0.0.1', 'CLOSED')];
  const hosts = [host('10.0.0.10'), host('10.0.0.9'), host('10.0.0.20', { status: 'DRAINED', up: 0 }), host('10.0.0.30', { up: 1 })];
  const page = draw(renderHostList(hosts, {}, departures));
  assert.deepEqual(textsOf(page, 'tbody code'), ['10.0.1.1', '10.0.0.30', '10.0.0.20', '10.0.0.9', '10.0.0.10', '10.0.0.1']);
  assert.deepEqual(textsOf(page, '[role=status]'), ['6 hosts, 2 with problems, 1 drained']);
});

test('a drain does not hide a failed instance on the same host', () => {
  const working = [instance('bikes', '10.0.0.1'), instance('pay', '10.0.0.1', drained('kernel'))];
  const status = (instances) => {
    sendInstances(...instances);
    const summary = host('10.0.0.1', { status: 'PARTLY_DRAINED', instances: instances.length, up: 1 });
    return textsOf(draw(renderHostList([summary], {})), '.pill');
  };
  assert.deepEqual(status(working), ['partly drained']);
  assert.deepEqual(status([...working, instance('shop', '10.0.0.1', { status: 'OUT_OF_SERVICE' })]), ['some instances are not up']);
});

test('hosts are found by address, operator or reason', () => {
  const hosts = [
    host('node-1', { ipAddresses: ['10.0.0.1'] }),
    host('node-2', { status: 'DRAINED', up: 0, statusSettings: [drained('Kernel').statusSetting, drained(null).statusSetting] }),
  ];
  const found = (q) => textsOf(draw(renderHostList(hosts, { q })), 'tbody code');
  assert.deepEqual(['10.0.0.1', ' ANNA ', 'kernel', 'null'].map(found), [['node-1'], ['node-2'], ['node-2'], []]);
});

test('a host with a problem is on the first page of a long list', () => {
  const hosts = [...times(200, (i) => host('10.0.0.' + i)), host('10.0.9.9', { status: 'DOWN', up: 0 })];
  const page = draw(renderHostList(hosts, {}));
  const shown = textsOf(page, 'tbody code');
  assert.deepEqual([shown.length, shown[0]], [200, '10.0.9.9']);
  page.querySelector('button').click();
  assert.equal(textsOf(draw(renderHostList(hosts, {})), 'tbody code').length, 201);
});

test('deleting an element of a configured list leaves a gap, unless it is the last', () => {
  const stored = ['stops[0]', 'stops[1]', 'stops[2]'];
  const missing = (keys) => missingElements(findGaps(stored, keys));
  assert.deepEqual(missing(['stops[0]', 'stops[2]']), ['stops[1]']);
  assert.deepEqual(missing(['stops[1]', 'stops[2]']), ['stops[0]']);
  assert.deepEqual(missing(['stops[0]', 'stops[1]']), []);
  assert.deepEqual(missing([]), []);
});

test('a map has no gaps', () => {
  assert.equal(findGaps(['errors[404]', 'errors[500]'], ['errors[500]']).size, 0);
  assert.equal(findGaps([], ['errors[404]']).size, 0);
  assert.equal(findGaps(['codes[0]'], ['codes[0]', 'codes[other]']).size, 0);
});

test('closing a gap keeps the order of more than ten elements', () => {
  const stored = times(12, (i) => `stops[${i}]`);
  const values = new Map(stored.slice(1).map((key) => [key, 'was ' + key]));
  const closed = closeGaps(values, findGaps(stored, [...values.keys()]));
  assert.deepEqual([...closed], times(11, (i) => [`stops[${i}]`, `was stops[${i + 1}]`]));
});

test('gaps are closed in a list and in the lists of its elements', () => {
  const stored = ['routes[0].id', 'routes[1].id', 'routes[1].via[0]', 'routes[1].via[1]', 'errors[404]'];
  const values = new Map([['routes[1].id', 'b'], ['routes[1].via[1]', 'x'], ['errors[404]', 'gone']]);
  const closed = closeGaps(values, findGaps(stored, [...values.keys()]));
  assert.deepEqual([...closed], [['routes[0].id', 'b'], ['routes[0].via[0]', 'x'], ['errors[404]', 'gone']]);
});
