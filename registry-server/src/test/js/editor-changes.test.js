import assert from 'node:assert/strict';
import { test } from 'node:test';

import { askAdd, askEdit, askRemove, askRollBack, renderChangeLines } from 'console/config/changes.js';
import { showLineBreaks } from 'console/config/line-breaks.js';
import { answerWith, confirm, dialog, textsOf } from './support/editor.js';
import { draw, textOf } from './support/page.js';

const AT = '2027-01-02T03:04:05Z';

const ignore = () => {};

const SIX = { value: '6', version: '6' };

/** Returns the server's answer for the application shop. */
const shop = (properties, lists = {}) => ({ application: 'shop', properties, lists });

const confirmLabel = () => textOf(dialog().querySelector('.buttons button:last-child'));

const writesOf = (calls) => calls.filter(({ request }) => !request.startsWith('GET'));

function type(name, value) {
  const field = dialog().querySelector(`[name=${name}]`);
  field.value = value;
  field.dispatchEvent(new globalThis.window.Event('input'));
  return field;
}

test('a new property has trimmed names, and does not replace a stored one', async (context) => {
  askAdd(null, ignore);
  const calls = answerWith({ status: 412 }, shop({ 'cors[/**]': SIX }));
  await confirm(context, { application: ' shop', key: 'cors[/**] ', value: '1' });
  assert.equal(calls[0].request, 'PUT config/shop/cors%5B%2F**%5D');
  assert.equal(calls[0].headers['If-None-Match'], '*');
  assert.match(textOf(dialog()), /shop has the property cors\[\/\*\*] already/);
});

test('a new element warns about a gap, and needs the shown list', async (context) => {
  askAdd(shop({ 's[0]': SIX }, { s: 'seen' }), ignore);
  type('key', 's[2]');
  assert.match(textOf(dialog()), /a gap at s\[1]/);
  const calls = answerWith({});
  await confirm(context, { key: 's[1]' });
  assert.equal(calls[0].request, 'PUT config/shop/s%5B1%5D?listVersion=seen');
});

test('an edit replaces only the shown version, and keeps its line endings', async (context) => {
  for (const [stored, typed, written] of [['x\r\ny', 'x\nz', 'x\r\nz'], ['x\r\ny\nz\r', 'x\ny\nz\n', 'x\r\ny\nz\r']]) {
    askEdit(shop({ a: { value: stored, version: '7' } }), 'a', ignore);
    const calls = answerWith({});
    await confirm(context, { value: typed });
    assert.equal(calls[0].headers['If-Match'], '"7"');
    assert.equal(calls[0].body.value, written);
  }
});

test('Enter adds a line break only with Shift, or to a value of several lines', () => {
  askEdit(shop({ a: SIX }), 'a', ignore);
  const addsBreak = (value, options) => {
    const event = new globalThis.window.KeyboardEvent('keydown', { key: 'Enter', cancelable: true, ...options });
    return type('value', value).dispatchEvent(event);
  };
  assert.deepEqual([addsBreak('2.75'), addsBreak('2.75', { shiftKey: true }), addsBreak('a\nb')], [false, true, true]);
});

test('line breaks are named in the dialog, and marked in a value', () => {
  askEdit(shop({ a: SIX }), 'a', ignore);
  const noteFor = (value) => type('value', value) && textsOf(dialog(), '[role=status]')[0];
  assert.deepEqual(['2.75', '2.75\n', 'a\nb'].map(noteFor), [
    '',
    'The value ends with a line break.',
    'The value has 1 line break.',
  ]);
  const value = draw(showLineBreaks('a\r\nb\n'));
  assert.deepEqual([value.querySelectorAll('.line-break').length, value.textContent], [2, 'a\r\nb\n']);
  assert.equal(textsOf(draw(renderChangeLines('2.75', '2.75\n')), '.plus')[0], '+added: 2.75↵');
});

test("after a conflict, the button replaces a colleague's value as it says", async (context) => {
  askEdit(shop({ a: { value: '1', version: '7' } }), 'a', ignore);
  const calls = answerWith({ status: 412 }, shop({ a: { value: '2', version: '8', by: 'bob', at: AT } }), {});
  await confirm(context, { value: '3' });
  assert.match(textOf(dialog()), /bob wrote another value.*removed: 1.*added: 2/);
  assert.equal(confirmLabel(), 'Replace it with my value');
  await confirm(context, { value: '3' });
  assert.deepEqual(writesOf(calls).map(({ headers }) => headers['If-Match']), ['"7"', '"8"']);
  assert.equal(dialog(), null);
});

test('an edit of an element shows how its list has changed, and asks again', async (context) => {
  const list = (id, version) => shop({ 'r[1].id': { value: id, version }, 'r[1].timeout': SIX }, { r: version });
  askEdit(list('b', '6'), 'r[1].timeout', ignore);
  const calls = answerWith({ status: 412 }, list('c', '8'), {});
  await confirm(context, { value: '9' });
  assert.match(textOf(dialog()), /The list r has changed.*removed: r\[1]\.id=b.*added: r\[1]\.id=c/);
  await confirm(context, { value: '9' });
  assert.deepEqual(writesOf(calls).map(({ request }) => request.split('?')[1]), ['listVersion=6', 'listVersion=8']);
});

test('a deletion warns about a gap, and deletes only the shown version', async (context) => {
  const config = shop({ 's[0]': { version: '7' }, 's[1]': { version: '8' } }, { s: 'seen' });
  askRemove(config, 's[0]', ignore);
  assert.match(textsOf(dialog(), '[role=alert]')[0], /^This leaves a gap at s\[0]\./);
  askRemove(config, 's[1]', ignore);
  assert.deepEqual(textsOf(dialog(), '[role=alert]'), []);
  const calls = answerWith({ status: 412 }, shop({ ...config.properties, 's[2]': SIX }, { s: 'longer' }));
  await confirm(context, { reason: 'old & unused' });
  assert.equal(calls[0].request, 'DELETE config/shop/s%5B1%5D?reason=old%20%26%20unused&listVersion=seen');
  assert.equal(calls[0].headers['If-Match'], '"8"');
  assert.match(textOf(dialog()), /This leaves a gap at s\[1]\./);
});

test('a property that somebody has deleted cannot be deleted again', async (context) => {
  askRemove(shop({ a: SIX }), 'a', ignore);
  answerWith({ status: 412 }, shop({}));
  await confirm(context);
  assert.match(textOf(dialog()), /Somebody deleted the property meanwhile/);
  assert.ok(dialog().querySelector('button.danger').disabled);
});

test('an old value replaces only the shown version, or a deleted property', async (context) => {
  askRollBack(shop({ a: { value: '', version: '7' } }), 'a', { value: 'old', at: AT }, ignore);
  const calls = answerWith({ status: 412 }, shop({}), {});
  await confirm(context);
  await confirm(context);
  const conditions = writesOf(calls).map(({ headers }) => [headers['If-Match'], headers['If-None-Match']]);
  assert.deepEqual(conditions, [['"7"', undefined], [undefined, '*']]);
  assert.deepEqual(writesOf(calls).map(({ body }) => body.value), ['old', 'old']);
});
