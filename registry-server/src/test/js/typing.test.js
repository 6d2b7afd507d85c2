import assert from 'node:assert/strict';
import { afterEach, beforeEach, test } from 'node:test';

import * as ensemble from 'console/ensemble/ensemble.js';
import { fieldValue } from 'console/focus.js';
import { html, render } from 'console/lib.js';
import * as overview from 'console/overview/overview.js';
import { isNewVisit, parseRoute, replaceRoute } from 'console/router.js';
import { state } from 'console/store.js';
import { lost, reset, sendActivity } from './support/events.js';
import { draw, textOf } from './support/page.js';

const { document, location } = globalThis;

let page;

function drawField(text) {
  render(html`<input .value=${fieldValue(text)} />`, page);
  return page.querySelector('input');
}

beforeEach(() => {
  reset();
  page = document.body.appendChild(document.createElement('div'));
});
afterEach(() => page.remove());

test('a redraw with an older text keeps what was typed since', () => {
  const field = drawField('o');
  assert.equal(field.value, 'o');
  field.focus();
  field.value = 'orde';
  assert.equal(drawField('or').value, 'orde');
});

test('a field gets its new text when it has lost the focus, and only once', () => {
  const field = drawField('old');
  field.focus();
  assert.equal(drawField('new').value, 'old');
  field.blur();
  assert.equal(drawField('new').value, 'new');
  field.value = 'typed';
  assert.equal(drawField('new').value, 'typed');
});

test('Back changes the text of a field that has the focus', () => {
  const field = drawField('');
  field.focus();
  field.value = 'orders';
  drawField('orders');
  state.visit++;
  assert.equal(drawField('').value, '');
});

test('the URL that a search sets is no new visit, unless the user returns to it', () => {
  replaceRoute('services', [], { q: 'a b' });
  const search = location.hash;
  assert.equal(isNewVisit(), false);
  location.hash = '#/services';
  assert.equal(isNewVisit(), true);
  location.hash = search;
  assert.equal(isNewVisit(), true);
});

test('a parameter keeps its question mark', () => {
  assert.deepEqual(parseRoute('#/services?q=/rides?id').query, { q: '/rides?id' });
});

test('the overview ignores a period or a kind that does not exist', () => {
  sendActivity(lost('pay', { '10.0.0.1:80': 1 }));
  const overviewAt = (hash) => textOf(draw(overview.view(parseRoute(hash))));
  for (const query of ['from=abc', 'from=1e99', 'from=99999999999999999', 'from=-', 'kind=none']) {
    assert.equal(overviewAt('#/?' + query), overviewAt('#/'), query);
  }
  assert.doesNotMatch(overviewAt('#/?from=600000'), /10.0.0.1/);
});

test('a part of the ensemble that does not exist is not waited for', () => {
  assert.equal(draw(ensemble.view(parseRoute('#/ensemble/none'))).querySelector('.reading'), null);
});
