import assert from 'node:assert/strict';
import { test } from 'node:test';

import { callApi } from 'console/api.js';
import * as page from 'console/config/config.js';
import { askNewApplication, renderEditor, renderEditorButton, renderWrittenStep } from 'console/config/editor.js';
import { renderUndoButton } from 'console/config/undo-button.js';
import { closeDialog, openDialog } from 'console/dialog.js';
import { parseRoute } from 'console/router.js';
import { state } from 'console/store.js';
import { answerWith, confirm, dialog, fileWith, until } from './support/editor.js';
import { draw, textOf } from './support/page.js';

const usage = (name) => ({ instances: 2, states: [{ state: name, count: 2, examples: [] }] });

const shop = (properties, deleted = {}) => ({ application: 'shop', properties, deleted });

state.caller = { role: 'operator' };
globalThis.scrollTo = () => {};

test('a refused step that is undone is not shown as in use', async (context) => {
  answerWith({ applications: [] });
  draw(renderEditorButton(shop({}))).querySelector('button').click();
  const editor = draw(renderEditor(shop({}), () => {}));
  editor.querySelector('textarea').value = 'wait=soon';
  editor.querySelector('textarea').dispatchEvent(new globalThis.window.Event('input'));
  answerWith(fileWith({ wait: 'soon' }), { applications: [], selected: shop({}) }, { version: '8' });
  editor.querySelector('.buttons button:last-child').click();
  await until(dialog);
  await confirm(context);

  const banner = (config) => textOf(draw(renderWrittenStep(config)).querySelector('[role=status]'));
  assert.equal(banner(shop({})), 'Step 8 is written, with 1 change.');
  assert.match(banner(shop({ wait: { version: '8', usage: usage('REFUSED') } })), /refused by 2 of 2/);
  assert.equal(
    banner(shop({}, { wait: usage('IN_USE') })),
    'Step 8 is written, with 1 change. 1 of its changes has been undone or replaced since.',
  );
});

test('only a refused value of a step has an undo, which explains a refusal', async () => {
  const button = (property) => draw(renderUndoButton('shop,prod', property)).querySelector('button');
  const refused = { key: 'wait', version: '8', by: 'ann', usage: usage('REFUSED') };
  assert.equal(button({ ...refused, usage: usage('IN_USE') }), null);
  assert.equal(button({ ...refused, by: null }), null);
  const calls = answerWith({ status: 404, type: 'urn:roster:problem:no-such-step' });
  button(refused).click();
  await until(dialog);
  assert.equal(calls[0].request, 'GET config/shop/history/undo?version=8');
  assert.match(textOf(dialog()), /The history no longer has this step/);
  closeDialog();
});

test('a dialog names the installation unless it only reads', async () => {
  globalThis.fetch = async () => new Response('{}', { headers: { 'Roster-Installation': 'prod' } });
  await callApi('GET', 'caller');
  openDialog({ title: 'Stop the run?' });
  assert.equal(textOf(dialog().querySelector('.installation')), 'prod');
  askNewApplication();
  assert.equal(dialog().querySelector('.installation'), null);
  closeDialog();
});

test('the unanswered check of a new name is no change that may have been made', async (context) => {
  globalThis.fetch = () => Promise.reject(new TypeError('Failed to fetch'));
  askNewApplication();
  await confirm(context, { application: 'visits' });
  assert.match(textOf(dialog().querySelector('[role=alert]')), /The server did not answer\.$/);
  closeDialog();
});

test('the page loads, could not be loaded, or is empty', async (context) => {
  context.after(page.leave);
  const text = () => textOf(draw(page.view(state.route)));
  const open = (answer) => {
    answerWith(answer);
    state.route = parseRoute('#/config');
    page.enter(state.route);
  };
  open({ status: 503, detail: 'No quorum.' });
  assert.match(text(), /Reading the configuration/);
  await until(() => text().includes('No quorum.'));
  assert.doesNotMatch(text(), /Reading|No application/);

  open({ applications: [] });
  await until(() => text().includes('No application has configuration yet.'));
  assert.doesNotMatch(text(), /Reading|No quorum/);

  open({ status: 503, detail: 'No quorum.' });
  await until(() => text().includes('No quorum.'));
  assert.doesNotMatch(text(), /No application/);
});

test("a team stays on the list if the only application is another team's", async (context) => {
  context.after(() => {
    page.leave();
    state.caller = { role: 'operator' };
  });
  state.caller = { role: 'viewer', applications: ['orders'] };
  answerWith({ applications: [{ name: 'billing', properties: 1 }] });
  state.route = parseRoute('#/config');
  page.enter(state.route);
  await until(() => textOf(draw(page.view(state.route))).includes('billing'));
  assert.doesNotMatch(globalThis.location.hash, /billing/);
  assert.match(textOf(draw(page.view(state.route))), /New application Add property/);
});
