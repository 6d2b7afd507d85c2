import assert from 'node:assert/strict';
import { beforeEach, test } from 'node:test';

import { ApiError } from 'console/api.js';
import { renderServiceCalls } from 'console/calls/calls.js';
import { searchOwners } from 'console/locks/owners.js';
import { render as renderServiceLocks } from 'console/locks/service-locks.js';
import { applyEvent } from 'console/model.js';
import * as overview from 'console/overview/overview.js';
import { renderHostList } from 'console/services/host-list.js';
import * as services from 'console/services/services.js';
import { state } from 'console/store.js';
import { advance, ago, HOUR, SECOND } from './support/clock.js';
import { instance, lost, reset, sendActivity, sendInstances } from './support/events.js';
import { draw, textOf, textsOf } from './support/page.js';
import { recordRequests } from './support/requests.js';

globalThis.innerWidth = 1280;

function servicesAt(parts, query = {}) {
  state.route = { view: 'services', parts, query };
  return draw(services.view(state.route));
}

const search = (q) => servicesAt([], { q });
const firstColumn = (page) => textsOf(page, 'tbody th');
const departed = (page) => textsOf(page, '[aria-labelledby=departures] a');

beforeEach(() => {
  reset();
  state.caller = { principal: 'anna', role: 'viewer', credentials: true };
  state.connection = { status: 'live', since: Date.now() };
});

test('a lane finds its service', () => {
  sendInstances(instance('orders', '10.0.0.1'), instance('orders@green', '10.0.0.2'), instance('pay', '10.0.0.3'));
  for (const text of ['green', '@green', 'Orders@green ', 'orders green']) {
    assert.deepEqual(firstColumn(search(text)), ['orders @green'], text);
  }
  assert.deepEqual(firstColumn(search('pay@green')), []);
});

test('a URL from a log finds its instance, its host or its service', () => {
  sendInstances(instance('orders', '10.0.0.1'), instance('orders', '10.0.0.10'), instance('pay', '2001:db8::1'));
  for (const url of ['http://10.0.0.1:8080/orders/7?a=b@c', '"https://ann:pw@10.0.0.1:8080":', '[http://10.0.0.1/x]']) {
    assert.deepEqual(firstColumn(search(url)), ['10.0.0.1:8080'], url);
  }
  assert.deepEqual(firstColumn(search('http://[2001:db8::1]:8080/')), ['2001:db8::1:8080']);
  assert.deepEqual(firstColumn(search('lb://orders/7')), ['orders']);
  assert.deepEqual(firstColumn(servicesAt(['orders'], { q: 'http://10.0.0.10:8080/7 ' })), ['10.0.0.10:8080']);
  const left = { service: 'maps', address: '10.0.0.5', port: 80, change: 'LEFT', cause: 'EXPIRED', at: ago(SECOND) };
  assert.equal(draw(renderHostList([], { q: 'http://10.0.0.5:80/x' }, [left])).querySelectorAll('tbody tr').length, 1);
});

test('an address is found for an hour after it has left, unless it is back', () => {
  sendInstances(instance('orders', '10.0.0.1'));
  sendActivity(lost('orders', { '10.0.0.1:8080': 1, '10.0.0.12:8080': 1 }), lost('orders', { '10.0.0.3:8080': 1 }, { at: ago(2 * HOUR) }));
  for (const page of [search('10.0.0.12'), search('10.0.0.'), servicesAt(['orders'], { q: '10.0.0.12' })]) {
    assert.deepEqual(departed(page), ['10.0.0.12:8080 orders']);
  }
  assert.deepEqual([...departed(search('10.0.0.1')), ...departed(search('orders'))], []);
  assert.doesNotMatch(textOf(search('10.0.0.9')), /not all their addresses/);
  sendActivity(lost('orders', { '10.0.0.4:8080': 1 }, { count: 60, placeCount: 60 }));
  assert.match(textOf(search('10.0.0.9')), /not all their addresses/);
});

test('the events are found by several words, by a URL, and with a space at the end', () => {
  sendActivity(lost('pay', { '10.0.0.1:80': 1 }), lost('maps', { '10.0.0.2:80': 1 }));
  for (const q of ['pay ', '10.0.0 pay', 'http://10.0.0.1:80/pay']) {
    assert.equal(draw(overview.view({ query: { q } })).querySelectorAll('ol.events li').length, 1, q);
  }
});

test('a view of the stream is being read, could not be loaded, or is empty', () => {
  const views = () => [servicesAt([]), servicesAt(['pay']), draw(renderServiceCalls('pay')), draw(overview.view({ query: {} }))];
  const assertAll = (wanted, unwanted) =>
    views().map(textOf).forEach((text) => {
      assert.match(text, wanted);
      assert.doesNotMatch(text, unwanted);
    });
  assertAll(/Reading/, /could not be loaded|No events|Nothing happened/);
  state.connection = { status: 'lost', since: Date.now(), error: new ApiError(503, { detail: 'Too many streams.' }) };
  assertAll(/could not be loaded: Too many streams/, /Reading|No events|Nothing happened/);
  state.connection = { status: 'live', since: Date.now() };
  applyEvent('services', { loaded: false, stale: true, ageMs: 0, services: [] });
  sendActivity();
  assertAll(/cannot reach ZooKeeper/, /Reading|No events|Nothing happened/);
  sendInstances();
  assert.match(textOf(views()[0]), /No service is registered/);
  assert.match(textOf(views()[3]), /No events.*Nothing happened/);
});

test("a service's locks show a failed request until one succeeds", async () => {
  const requests = recordRequests();
  searchOwners('pay');
  await advance(SECOND);
  requests.at(-1).answer(Response.json({ detail: 'No quorum.' }, { status: 503 }));
  await advance(5 * SECOND);
  assert.match(textOf(draw(renderServiceLocks())), /No quorum/);
  requests.at(-1).answer(Response.json({ locks: [] }));
  await advance(SECOND);
  assert.doesNotMatch(textOf(draw(renderServiceLocks())), /No quorum/);
  searchOwners('');
});
