import assert from 'node:assert/strict';
import { afterEach, beforeEach, test } from 'node:test';

import { closeDialog } from 'console/dialog.js';
import { applyEvent, toEndpoint } from 'console/model.js';
import 'console/overview/attention.js';
import { askHostChange } from 'console/services/host-drain.js';
import * as hosts from 'console/services/hosts.js';
import { view as servicesView } from 'console/services/services.js';
import { renderStatusButtons } from 'console/services/status-buttons.js';
import { state } from 'console/store.js';
import { advance } from './support/clock.js';
import { form, submit } from './support/dialog.js';
import { drained, instance, reset, sendInstances } from './support/events.js';
import { draw, textOf, textsOf } from './support/page.js';
import { recordRequests } from './support/requests.js';

let requests;

async function answer(body, status = 200) {
  await advance();
  requests.at(-1).answer(Response.json(body, { status }));
  await advance();
}

/** Confirms the dialog, and returns the query of its request. */
async function confirm() {
  await submit();
  return requests.at(-1).url.split('?')[1];
}

function choose(target, label) {
  const buttons = draw(renderStatusButtons(target.name, toEndpoint(target))).querySelectorAll('button');
  [...buttons].find((button) => textOf(button) === label).click();
}

beforeEach(() => {
  reset();
  state.caller = { principal: 'anna', role: 'operator', credentials: true };
  requests = recordRequests();
});

afterEach(closeDialog);

test('an instance that has become the last one is drained only after the warning', async () => {
  const first = instance('bikes', '10.0.0.1');
  sendInstances(first, instance('bikes', '10.0.0.2'));
  choose(first, 'Drain');
  sendInstances(first);
  assert.doesNotMatch(textOf(form()), /only instance/);
  assert.equal(await confirm(), 'ifStatus=UP&unlessLast=true');
  await answer({ current: first, last: true }, 412);
  assert.match(textOf(form()), /It is the only instance of bikes.*Nothing was done/);
  assert.equal(await confirm(), 'ifStatus=UP&unlessLast=false');
  await answer(first);
  assert.equal(form(), null);
});

test('only the status that was shown is taken back', async () => {
  const shown = instance('bikes', '10.0.0.1', drained('new disk'));
  sendInstances(shown);
  choose(shown, 'Send requests again');
  assert.equal(new URLSearchParams(await confirm()).get('ifSetAt'), shown.statusSetting.at);
  await answer({ current: { ...shown, ...drained('corrupt') }, last: false }, 412);
  assert.match(textOf(form()), /corrupt/);
  await confirm();
  await answer({ current: { ...shown, status: 'UP', statusSetting: null }, last: false }, 412);
  assert.match(textOf(form()), /already/);
  assert.equal(form().querySelector('.buttons button:last-child').disabled, true);
});

test('the drain of a host carries its preview, also after a refusal and after a failure', async () => {
  const result = (fingerprint, lastOf, outcome = 'CHANGED') =>
    ({ fingerprint, lastOf, dryRun: true, instances: [{ outcome, instance: instance('bikes', '10.0.0.1') }], absent: [] });
  askHostChange('10.0.0.1', 'drain');
  await answer(result('first', []));
  assert.equal(await confirm(), 'fingerprint=first');
  await answer({}, 412);
  await answer(result('second', ['bikes']));
  assert.match(textOf(form()), /no usable instance left: bikes.*Nothing was done/);
  assert.equal(await confirm(), 'fingerprint=second');
  await answer(result('second', ['bikes'], 'FAILED'));
  await answer(result('third', []));
  assert.match(textOf(form()), /Could not be changed: 1.*Will be drained: 1/);
  assert.equal(await confirm(), 'fingerprint=third');
  await answer(result('third', []));
  assert.equal(form(), null);
});

test('the share of a lane without an instance is listed, and can be taken back', async () => {
  sendInstances(instance('bikes', '10.0.0.1'));
  applyEvent('shares', { canary: 20 });
  const page = (q) => draw(servicesView({ parts: [], query: { q } }));
  assert.deepEqual(textsOf(page('bikes'), '[data-lane]'), []);
  assert.deepEqual(textsOf(page(''), '[data-lane]'), ['canary no instance baggage: lane=canary 20% Set the share']);
  page('').querySelector('[data-lane] button').click();
  form().querySelector('[name=percent]').value = '0';
  applyEvent('shares', { canary: 50 });
  assert.equal(await confirm(), 'ifPercent=20');
  await answer({ percent: 50 }, 412);
  assert.match(textOf(form()), /The share is now 50%/);
  assert.equal(await confirm(), 'ifPercent=50');
  assert.equal(JSON.parse(requests.at(-1).body).percent, 0);
  await answer({});
});

test('the list of hosts is loading, could not be loaded, or is empty', async () => {
  const route = { parts: [], query: {} };
  const shown = () => textOf(draw(hosts.view(route)));
  hosts.enter(route);
  assert.equal(shown(), 'Hosts Reading the hosts …');
  await answer({ detail: 'No quorum.' }, 503);
  assert.equal(shown(), 'Hosts This could not be loaded: No quorum.');
  await advance(1000);
  await answer({ hosts: [], departures: [] });
  assert.doesNotMatch(shown(), /could not|Reading/);
  hosts.leave();
});
