import assert from 'node:assert/strict';
import { beforeEach, test } from 'node:test';

import { applyEvent, liveData } from 'console/model.js';
import * as overview from 'console/overview/overview.js';
import { renderServiceChart } from 'console/services/bars.js';
import { renderHostHistory } from 'console/services/host-history.js';
import { renderHostList } from 'console/services/host-list.js';
import { shareActivity } from 'console/services/lanes.js';
import { groupActivity, renderActivityList, toEntries, toneOf } from 'console/shared/activity.js';
import { ago, HOUR, MINUTE } from './support/clock.js';
import { activity, instance, lost, reset, sendActivity, sendDeadlock } from './support/events.js';
import { draw, textOf, textsOf } from './support/page.js';

beforeEach(reset);

test('the chart begins with the status that an instance had an hour ago', () => {
  const maps = instance('maps', '10.0.0.1');
  const changed = (status, age) => ({ instance: maps.id, address: maps.address, port: maps.port, change: 'UPDATED', status, at: Date.now() - age });
  const history = [changed('DRAINING', 2 * HOUR), changed('UP', 5 * MINUTE)];
  const chart = draw(renderServiceChart('maps', new Map([[maps.id, maps]]), history));
  assert.deepEqual([...chart.querySelectorAll('.bar rect')].map((rect) => rect.getAttribute('class')), ['out', 'there']);
});

test('a departure that no server saw has only the time at which it was noticed', () => {
  const left = { service: 'maps', address: '10.0.0.1', port: 80, change: 'LEFT', cause: 'UNSEEN', at: ago(MINUTE) };
  assert.match(textOf(draw(renderHostList([], {}, [left]))), /left before \d/);
  const page = draw(renderHostHistory({ events: [left], absent: [] }, []));
  assert.match(textOf(page.querySelector('tbody')), /noticed at this time/);
  assert.match(textOf(page.querySelector('ol.events')), /noticed at this time/);
});

test('the end of a client that never announces a stop is not called a loss', () => {
  const left = { service: 'maps', instance: 'a', address: '10.0.0.1', port: 80, change: 'LEFT', cause: 'EXPIRED', mayBeStop: true, at: Date.now() - MINUTE };
  const entries = toEntries([left], []);
  assert.equal(toneOf(entries[0]), 'warn');
  assert.match(textOf(draw(renderActivityList(entries))), /does not announce a normal stop/);
  assert.equal(draw(renderServiceChart('maps', new Map(), [left])).querySelector('.bar .gap'), null);
});

test('an instance that left while drained is neither a normal stop nor a loss', () => {
  const left = { service: 'maps', instance: 'a', address: '10.0.0.1', port: 80, change: 'LEFT', cause: 'DRAINED', at: Date.now() - MINUTE };
  const entries = toEntries([left], []);
  assert.equal(toneOf(entries[0]), '');
  assert.match(textOf(draw(renderActivityList(entries))), /left while drained/);
  assert.equal(draw(renderServiceChart('maps', new Map(), [left])).querySelector('.bar .gap'), null);
});

test('a host without instances claims only what happened to the last one', () => {
  const departures = ['EXPIRED', 'UNSEEN', 'DRAINED', 'CLOSED'].map((cause, i) => ({ service: 'maps', address: '10.0.0.' + i, change: 'LEFT', cause, at: ago(MINUTE) }));
  assert.deepEqual(textsOf(draw(renderHostList([], {}, departures)), 'tbody .pill'), [
    'last instance lost', 'stopped or died', 'last instance left while drained', 'last instance stopped normally',
  ]);
});

test('the changes of a share stay after the last instance of the lane has left', () => {
  const share = (revision, name) => ({ revision, at: ago(MINUTE), area: 'LANE', action: 'CHANGED', name, value: '5%', by: 'anna' });
  applyEvent('changes', { changes: [share('8', 'canary'), share('7', 'other')] });
  sendActivity(lost('maps@canary', { '10.0.0.1:80': 1 }), lost('pay@other', { '10.0.0.2:80': 1 }));
  assert.deepEqual(shareActivity('maps').map(({ subject }) => subject), [['canary']]);
});

test('the search does not deny the events of an address that a line leaves out', () => {
  const search = () => textOf(draw(overview.view({ query: { q: '10.0.0.60' } })));
  sendActivity(lost('pay', { '10.0.0.1:80': 1 }));
  assert.match(search(), /No event matches 10.0.0.60/);
  sendActivity(lost('maps', { '10.0.0.1:80': 1 }, { count: 60, placeCount: 60 }));
  assert.match(search(), /No line names 10.0.0.60, but/);
});

test('hosts are counted only from lines that name all their addresses', () => {
  const drain = (service, fields) => activity(service, 'UPDATED', { '10.0.0.1:80': 1 }, { cause: 'DRAINING', principal: 'anna', ...fields });
  sendActivity(drain('a'), drain('b'), drain('c'), drain('d'), drain('many', { count: 60, placeCount: 60 }));
  const text = textOf(draw(renderActivityList(groupActivity(liveData.activity))));
  assert.match(text, /Host 10.0.0.1 4 services/);
  assert.match(text, /many 60 instances/);
});

test('the time of a deadlock is called an estimate', () => {
  sendDeadlock(['anna', 'ben'], ['a', 'b']);
  assert.match(textOf(draw(renderActivityList(liveData.activity))), /the time is an estimate/);
});
