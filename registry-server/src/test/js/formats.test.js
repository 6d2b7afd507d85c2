import assert from 'node:assert/strict';
import { test } from 'node:test';

import { formatDuration } from 'console/i18n.js';
import { html } from 'console/lib.js';
import { draw, textOf } from './support/page.js';

test('a duration changes to the next unit at two of that unit', () => {
  assert.equal(formatDuration(119_000), '119 sec');
  assert.equal(formatDuration(120_000), '2 min');
});

test('markup in a value stays text', () => {
  assert.equal(textOf(draw(html`<p>${'<b>bold</b>'}</p>`)), '<b>bold</b>');
});
