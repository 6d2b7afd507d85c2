import assert from 'node:assert/strict';
import { afterEach, beforeEach, test } from 'node:test';

import { applyEvent } from 'console/model.js';
import { instancesOnHost, searchInstances } from 'console/services/search.js';
import { renderSearchResults, search as searchZnodes, stopSearch } from 'console/tree/search.js';
import { advance, SECOND } from './support/clock.js';
import { instance, reset, sendInstances } from './support/events.js';
import { draw, textOf, textsOf } from './support/page.js';
import { recordRequests } from './support/requests.js';

const found = (text) => searchInstances(text, 10, 10).instances.map(({ name, address }) => name + ' ' + address);

/** Searches for znodes, and returns the page after the server's response. */
async function znodesFound(text, response) {
  const requests = recordRequests();
  searchZnodes(text);
  await advance(SECOND);
  requests[0].answer(response);
  await advance();
  return draw(renderSearchResults());
}

beforeEach(reset);
afterEach(stopSearch);

test("an instance must match all words, and a service's name only narrows the search", () => {
  sendInstances(
    instance('bikes', '10.0.0.1', { metadata: { version: '2.1', zone: 'East' } }),
    instance('bikes', '10.0.0.2', { metadata: { version: '2.1', zone: 'west' } }),
    instance('pay', '10.0.0.3', { metadata: { version: '2.1', zone: 'East' } }),
  );
  assert.deepEqual(found('VERSION=2.1 zone=east'), ['bikes 10.0.0.1', 'pay 10.0.0.3']);
  assert.deepEqual(found('pay version=2.1'), ['pay 10.0.0.3']);
  assert.deepEqual(found('bikes'), []);
});

test('an instance is found by its whole id', () => {
  const wanted = instance('bikes', '10.0.0.2');
  sendInstances(instance('bikes', '10.0.0.1'), wanted);
  assert.deepEqual(found(wanted.id), ['bikes 10.0.0.2']);
});

test('a whole address finds only the instances of that host', () => {
  sendInstances(instance('pay', '10.0.0.1'), instance('bikes', '10.0.0.1'), instance('shop', '10.0.0.10'), instance('mail', '1.10.0.0.1'));
  assert.deepEqual(found('10.0.0.1'), ['bikes 10.0.0.1', 'pay 10.0.0.1']);
  const { exactHost, hosts } = searchInstances('10.0.0.1', 10, 10);
  assert.deepEqual([exactHost, hosts[0].host, hosts[0].count], ['10.0.0.1', '10.0.0.1', 2]);
  assert.equal(found('10.0.0.').length, 4);
});

test('the spelling of a host does not matter', () => {
  sendInstances(instance('bikes', 'Node-1.example'), instance('pay', '2001:db8:0:0:0:0:0:1'));
  assert.deepEqual(found('node-1.EXAMPLE.'), ['bikes Node-1.example']);
  assert.deepEqual(found('[2001:DB8::1]'), ['pay 2001:db8:0:0:0:0:0:1']);
  assert.deepEqual(found('[2001:db8:0:0:0:0:0:1]:8080'), ['pay 2001:db8:0:0:0:0:0:1']);
});

test('an address is found as Java prints it', () => {
  sendInstances(instance('bikes', '10.0.4.62'), instance('shop', '10.0.4.6'), instance('pay', 'node-1'), instance('mail', '2001:db8::1'));
  const printed = {
    'bikes 10.0.4.62': ['/10.0.4.62:8080', '/10.0.4.62', 'other/10.0.4.62:8080', '10.0.4.62:8080', '10.0.4.62/<unresolved>:8080'],
    'shop 10.0.4.6': ['/10.0.4.6', '10.0.4.6'],
    'pay node-1': ['node-1/10.9.9.9:8080', 'node-1/<unresolved>:8080'],
    'mail 2001:db8::1': ['/[2001:db8:0:0:0:0:0:1]:8080', 'other/[2001:db8:0:0:0:0:0:1%eth0]:8080', '/2001:db8:0:0:0:0:0:1'],
  };
  for (const [wanted, addresses] of Object.entries(printed)) {
    for (const text of addresses.flatMap((each) => [each, `"${each}"`, `'${each}',`, `[${each}]`, `(${each});`, each + ','])) {
      assert.deepEqual(found(text), [wanted], text);
    }
  }
  assert.deepEqual(found('10.0.4.62:8080.'), ['bikes 10.0.4.62']);
  assert.deepEqual(found('/10.0.4.62:9090'), []);
});

test('a text with slashes, quotes or brackets is still found as it is', () => {
  const metadata = { path: '/api/v1', list: '["a","b"],', peer: 'db/<unresolved>:5432' };
  sendInstances(instance('bikes', '10.0.0.1', { metadata }), instance('pay', '10.0.0.2', { metadata: { version: 'v1' } }));
  for (const text of [...Object.values(metadata), '"', ',']) {
    assert.deepEqual(found(text), ['bikes 10.0.0.1'], text);
  }
});

test('a client of Eureka is found by its IP address, too', () => {
  sendInstances(instance('bikes', 'node-1', { registeredBy: 'eureka', ipAddress: '10.0.0.1' }));
  assert.deepEqual(found('10.0.0.1:8080'), ['bikes node-1']);
  assert.equal(instancesOnHost('10.0.0.1').length, 1);
});

test('an imported instance is found, but belongs to no host', () => {
  sendInstances(instance('bikes', '10.0.0.1', { registeredBy: 'import' }), instance('job', null));
  assert.deepEqual(found('10.0.0.1'), ['bikes 10.0.0.1']);
  assert.equal(searchInstances('10.0.0.1', 10, 10).hostCount, 0);
});

test('a search with many results returns the first by address, and counts all', () => {
  // 37 and 100 have no common divisor, so each number from 0 to 99 appears once.
  sendInstances(...Array.from({ length: 100 }, (_, i) => instance('bikes', '10.0.0.' + ((i * 37 + 50) % 100))));
  const { hosts, hostCount, instances, instanceCount } = searchInstances('10.0.', 2, 12);
  assert.deepEqual(hosts.map(({ host }) => host), ['10.0.0.0', '10.0.0.1']);
  assert.deepEqual(instances.map(({ address }) => address), Array.from({ length: 12 }, (_, i) => '10.0.0.' + i));
  assert.deepEqual([hostCount, instanceCount], [100, 100]);
});

test('the search follows a change of the metadata', () => {
  const bikes = instance('bikes', '10.0.0.1', { metadata: { version: '1' } });
  sendInstances(bikes);
  assert.equal(found('version=1').length, 1);
  applyEvent('instance', { change: 'updated', revision: '2', instance: { ...bikes, metadata: { version: '2' } } });
  assert.deepEqual([found('version=1').length, found('version=2').length], [0, 1]);
});

test('the search for znodes asks the server once, after the typing', async () => {
  const requests = recordRequests();
  for (const text of ['a', 'a&', 'a&b']) {
    searchZnodes(text);
    await advance(100);
  }
  await advance(SECOND);
  searchZnodes('a&b');
  await advance(SECOND);
  assert.deepEqual(requests.map(({ url }) => url), ['api/v1/znodes/search?text=a%26b']);
});

test('a new search for znodes cancels the old one, and shows no error for it', async () => {
  const requests = recordRequests();
  searchZnodes('old');
  await advance(SECOND);
  searchZnodes('new');
  await advance(SECOND);
  assert.deepEqual(requests.map(({ signal }) => signal.aborted), [true, false]);
  assert.equal(textOf(draw(renderSearchResults())), 'Searching …');
});

test('a found path is text, with the match marked in its own case', async () => {
  const page = await znodesFound('bill', Response.json({ paths: ['/<b>/Billing'], searched: 12, complete: true }));
  assert.deepEqual(textsOf(page, 'a'), ['/<b>/Billing']);
  assert.deepEqual(textsOf(page, 'mark'), ['Bill']);
  assert.equal(page.querySelector('a').getAttribute('href'), '#/tree/%3Cb%3E/Billing?find=bill');
  assert.doesNotMatch(textOf(page), /may be more/);
});

test('a search for znodes says that it was incomplete', async () => {
  const page = await znodesFound('bill', Response.json({ paths: [], searched: 5000, complete: false }));
  assert.match(textOf(page), /There may be more: 5000 znodes were searched/);
});

test('a search for znodes that fails shows the reason', async () => {
  const problem = { title: 'Unavailable', detail: 'ZooKeeper does not answer.' };
  const page = await znodesFound('bill', Response.json(problem, { status: 503 }));
  assert.match(textsOf(page, '[role=alert]')[0], /ZooKeeper does not answer/);
});
