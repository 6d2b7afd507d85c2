import assert from 'node:assert/strict';
import { test } from 'node:test';

import { callApi } from 'console/api.js';
import { mayConfigure, mayConfigureAny, renderSignInForm, startSession } from 'console/session.js';
import { state } from 'console/store.js';
import { advance } from './support/clock.js';
import { draw } from './support/page.js';
import { recordRequests } from './support/requests.js';

test('the next user gets a new page, without what the views have loaded', async () => {
  const requests = recordRequests();
  const answer = async (body, status = 200) => {
    await advance();
    requests.at(-1).answer(Response.json(body, { status }));
    await advance();
  };
  const steps = [];
  globalThis.location = { href: 'http://localhost/', hash: '', search: '', reload: () => steps.push('reload') };
  startSession(() => steps.push('in'), () => steps.push('out'));
  await answer({ role: 'operator' });
  callApi('GET', 'znodes').catch(() => {});
  await answer({}, 401);

  const form = draw(renderSignInForm()).querySelector('form');
  form.elements.token.value = 'key-of-a-viewer';
  form.dispatchEvent(new globalThis.window.Event('submit'));
  await answer({ role: 'viewer' });
  assert.deepEqual(steps, ['in', 'out', 'reload']);
  assert.equal(state.caller, null);
});

test('a user may configure the named applications with their profiles', () => {
  const names = ['orders', 'orders,prod', 'orders-eu', 'apples,prod', 'application', 'application,prod'];
  const allowed = (role, applications) => {
    state.caller = { role, applications };
    return names.filter(mayConfigure);
  };
  assert.deepEqual(allowed('operator', []), names);
  assert.deepEqual(allowed('viewer', ['orders', 'app*']), ['orders', 'orders,prod', 'apples,prod']);
  assert.deepEqual(allowed('viewer', ['application']), ['application', 'application,prod']);
  assert.equal(mayConfigureAny(), true);
  assert.deepEqual(allowed('client'), []);
  assert.equal(mayConfigureAny(), false);
});
