import assert from 'node:assert/strict';
import { beforeEach, test } from 'node:test';

import { addMessages, formatDuration, formatRange, formatTime, setLanguage, t } from 'console/i18n.js';
import { link, parseRoute } from 'console/router.js';
import { parseZxid } from 'console/shared/zxid.js';
import { bytesOf, hexDump, indentJson } from 'console/tree/bytes.js';
import { ago, HOUR, MINUTE, SECOND } from './support/clock.js';

addMessages({
  en: {
    'test.up': '{name}: {count} {count|instance is|instances are} up',
    'test.locks': '{count} locks',
    'test.locks.one': 'one lock',
    'test.english': 'only English',
  },
  zh: { 'test.locks': '{count} 把锁' },
});

beforeEach(() => setLanguage('en'));

test('only a count of one has the singular', () => {
  assert.deepEqual([0, 1, 2].map((count) => t('test.up', { name: 'pay', count })), [
    'pay: 0 instances are up',
    'pay: 1 instance is up',
    'pay: 2 instances are up',
  ]);
  assert.deepEqual([1, 2].map((count) => t('test.locks', { count })), ['one lock', '2 locks']);
});

test("a user's text is not searched for placeholders", () => {
  assert.equal(t('test.up', { name: '{count} $&', count: 2 }), '{count} $&: 2 instances are up');
});

test('Chinese takes no English singular, and falls back to English and then to the key', () => {
  setLanguage('zh');
  assert.deepEqual([t('test.locks', { count: 1 }), t('test.english'), t('test.none')], ['1 把锁', 'only English', 'test.none']);
  assert.equal(globalThis.document.documentElement.lang, 'zh-Hans');
});

test('a duration changes to the next unit at two of that unit, and is never negative', () => {
  const durations = [-5 * SECOND, 119 * SECOND, 2 * MINUTE, 2 * HOUR - SECOND, 2 * HOUR, 48 * HOUR - SECOND, 48 * HOUR];
  assert.deepEqual(durations.map(formatDuration), ['0 sec', '119 sec', '2 min', '119 min', '2 hr', '47 hr', '2 days']);
});

test('a duration follows a change of the language', () => {
  assert.equal(formatDuration(5 * MINUTE), '5 min');
  setLanguage('zh');
  assert.equal(formatDuration(5 * MINUTE), '5 分钟');
});

test('a time has 24 hours, and a date unless it is today', () => {
  assert.equal(formatTime(ago(12 * HOUR)), '00:00:00');
  assert.equal(formatTime(ago(-3 * HOUR), 'short'), '15:00');
  assert.equal(formatTime(ago(12 * HOUR + SECOND)), '1/4/26, 23:59:59');
});

test('a range has dates unless both ends are today', () => {
  assert.match(formatRange(Date.now() - HOUR, Date.now()), /^11:00\s?–\s?12:00$/);
  assert.match(formatRange(Date.now() - 13 * HOUR, Date.now()), /^1\/4\/26, 23:00\s–\s1\/5\/26, 12:00$/);
});

test('a zxid keeps all 64 bits', () => {
  assert.deepEqual(parseZxid('4294967311'), { hex: '0x10000000f', epoch: '1', counter: '15' });
  assert.deepEqual(parseZxid('9223372036854775807'), { hex: '0x7fffffffffffffff', epoch: '2147483647', counter: '4294967295' });
  assert.equal(parseZxid('-1').hex, '0xffffffffffffffff');
});

test('the data of a znode is decoded into its bytes', () => {
  assert.deepEqual([...bytesOf({ data: 'é', encoding: 'utf-8' })], [0xc3, 0xa9]);
  assert.deepEqual([...bytesOf({ data: 'AP+A', encoding: 'base64' })], [0x00, 0xff, 0x80]);
  assert.equal(bytesOf({ data: null, encoding: 'utf-8' }).length, 0);
});

test('a hex dump has sixteen bytes in a line, and a dot for what cannot be printed', () => {
  assert.deepEqual(hexDump(Buffer.from('0123456789abcdef\n ~\x7f')).split('\n'), [
    '00000000  30 31 32 33 34 35 36 37 38 39 61 62 63 64 65 66  0123456789abcdef',
    '00000010  0a 20 7e 7f                                      . ~.',
  ]);
});

test('JSON is indented without a change of its strings and numbers', () => {
  const value = { a: [1, { b: null }], empty: {}, none: [], text: 'x, "y": {z} \\' };
  assert.equal(indentJson(JSON.stringify(value)), JSON.stringify(value, null, 2));
  assert.equal(indentJson('[9223372036854775807,1.0]'), '[\n  9223372036854775807,\n  1.0\n]');
  assert.deepEqual(['{"a":', '42', 'null', 'text'].map(indentJson), [null, null, null, null]);
});

test('a link keeps any name, and a malformed one still opens', () => {
  const route = { view: 'locks', parts: ['a/b?c#d 100%', '锁'], query: { q: 'x=1&y?' } };
  assert.deepEqual(parseRoute(link(route.view, route.parts, route.query)), route);
  assert.deepEqual(parseRoute('#/locks/100%').parts, ['100%']);
  assert.equal(parseRoute('').view, 'overview');
});
