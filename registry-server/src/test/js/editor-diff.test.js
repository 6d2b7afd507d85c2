import assert from 'node:assert/strict';
import { test } from 'node:test';

import { diffLines, renderDiff, renderDiffLines } from 'console/shared/diff.js';
import { textsOf } from './support/editor.js';
import { draw, textOf } from './support/page.js';

/** Compares two texts that have one character in each line. */
function diff(before, after) {
  const lines = diffLines([...before].join('\n'), [...after].join('\n'));
  return lines.map(({ sign, text }) => sign.trim() + text).join(' ');
}

test('a changed line is removed before it is added', () => {
  assert.equal(diff('abc', 'axc'), 'a -b +x c');
});

test('common lines between the changes stay', () => {
  assert.equal(diff('abcd', 'xbcy'), '-a +x b c -d +y');
  assert.equal(diff('abc', 'xyab'), '+x +y a b -c');
});

test('only the moved line changes', () => {
  assert.equal(diff('abcd', 'bcda'), '-a b c d +a');
  assert.equal(diff('abcd', 'dabc'), '+d a b c -d');
});

test('a repeated line belongs to either the common start or the common end', () => {
  assert.equal(diff('aa', 'aaa'), 'a a +a');
  assert.equal(diff('aaa', 'aa'), 'a a -a');
});

test('both texts can be read from their difference', () => {
  const extend = (texts) => texts.flatMap((text) => ['a', 'b', ''].map((line) => `${text}\n${line}`));
  const short = ['a', 'b', ''];
  const texts = [...short, ...extend(short), ...extend(extend(short))];
  for (const before of texts) {
    for (const after of texts) {
      const lines = diffLines(before, after);
      const without = (sign) => lines.filter((line) => line.sign !== sign).map(({ text }) => text);
      assert.equal(without('+').join('\n'), before);
      assert.equal(without('-').join('\n'), after);
    }
  }
});

test('a very large middle is shown as replaced', () => {
  const middle = Array.from({ length: 1000 }, (_, index) => index).join('\n');
  const lines = diffLines(`first\na\n${middle}\na\nlast`, `first\nb\n${middle}\nb\nlast`);
  assert.deepEqual(lines.filter(({ sign }) => sign === ' ').map(({ text }) => text), ['first', 'last']);
  assert.equal(lines.length, 2 + 2 * 1002);
});

test('a changed line has a sign and a word, and its markup stays text', () => {
  const element = draw(renderDiff('same\nold', 'same\n<b>new</b>'));
  assert.deepEqual(textsOf(element, '.minus, .plus'), ['-removed: old', '+added: <b>new</b>']);
});

test('equal texts have no difference', () => {
  assert.equal(textOf(draw(renderDiff('a', 'a'))), 'There is no difference.');
});

test('an absent text differs from an empty one', () => {
  const lines = (before, after) => textsOf(draw(renderDiffLines(before, after)), 'div');
  assert.deepEqual(lines(undefined, 'a\nb'), ['+added: a', '+added: b']);
  assert.deepEqual(lines('a', null), ['-removed: a']);
  assert.deepEqual(lines('', 'a'), ['-removed:', '+added: a']);
  assert.deepEqual(lines('a', ''), ['-removed: a', '+added:']);
});
