import assert from 'node:assert/strict';
import { test } from 'node:test';

import { fitsIntoText, parseText, toText } from 'console/config/editor-text.js';
import { setLanguage } from 'console/i18n.js';
import { answerWith, fileWith } from './support/editor.js';

const DUPLICATE = { status: 400, cause: 'DUPLICATE', key: 'ride.price', firstLine: 1, line: 3 };

const NESTED_YAML = { status: 400, cause: 'NESTED_YAML', line: 2 };

const PROFILE_TEXT = '# on-profile\na: 1\n---\nspring.config.activate.on-profile: dev\na: 2';

test('the text escapes what the parser or a text area would change', () => {
  const cases = [
    ['a', 'x=y: #z 价', 'a=x=y: #z 价'],
    ['m[a: b=c]', '', String.raw`m[a\:\ b\=c]=`],
    ['#a', ' x ', String.raw`\#a=\ x\u0020`],
    ['a', 'C:\\new\r\n\t', String.raw`a=C:\\new\r\n\t`],
    ['a', '\u00a0\u{e0001}', String.raw`a=\u00a0\udb40\udc01`],
  ];
  for (const [key, value, line] of cases) {
    assert.equal(toText([{ key, value }]), line + '\n');
  }
});

test('conditions and abbreviated lists do not fit into the text', () => {
  const fitting = ['a[0]', 'spring.profiles.active', 'spring.config.import'];
  const others = ['a[]', 'spring.profiles', 'Spring.Profiles[0]', 'spring.config.activate.on-profile'];
  assert.deepEqual([...fitting, ...others].filter(fitsIntoText), fitting);
});

test('the server gets the text unchanged, and chooses its format', async () => {
  for (const text of ['a=1\na=2', 'a: |\n  1']) {
    const calls = answerWith(fileWith({}));
    await parseText('shop', text);
    assert.equal(calls[0].request, 'POST config/shop/file/diff?checkProperties=true');
    assert.deepEqual(calls[0].body, { text });
  }
});

test('the refusal of a list with masks names the list', async () => {
  answerWith({ status: 400, cause: 'MASKED_LIST', key: 'users' });
  await assert.rejects(parseText('shop', 'users[0].password=******'), /users/);
});

test('the values are the changed and the unchanged lines, without deletions', async () => {
  answerWith({
    changes: [{ key: 'a', value: '' }, { key: 'b[1]', before: 'y' }],
    unchanged: [{ key: 'b[0]', value: 'x' }],
    warnings: ['Mind the order.'],
  });
  const { documents, warnings } = await parseText('shop', 'a=\nb[0]=x');
  assert.deepEqual([...documents.get(undefined).keys()], ['a', 'b[0]']);
  assert.deepEqual(warnings, ['Mind the order.']);
});

test('a mistake in properties is worded in the language of the page', async (context) => {
  context.after(() => setLanguage('en'));
  const cases = [
    ['en', DUPLICATE, /^Lines 1 and 3 both set ride\.price\. Remove/],
    ['zh', DUPLICATE, /^第 1 行和第 3 行都设置了 ride\.price。/],
    ['en', NESTED_YAML, /^Line 2 is YAML/],
    ['zh', NESTED_YAML, /^第 2 行是 YAML/],
  ];
  for (const [language, problem, message] of cases) {
    setLanguage(language);
    answerWith(problem);
    await assert.rejects(parseText('shop', 'text'), { message, line: problem.line });
  }
});

test('another error keeps the words and the line of the server', async () => {
  answerWith({ status: 400, field: 'text', detail: 'No good.', line: 4 });
  await assert.rejects(parseText('shop', 'text'), { message: 'No good.', line: 4 });
});

test('a new secret of a profile gets its own real value', async () => {
  const file = (own, dev, masked) => ({
    changes: [{ key: 'password', value: own, masked }, { profile: 'dev', key: 'password', value: dev, masked }],
    unchanged: [],
    profiles: ['dev'],
  });
  answerWith(file('******', '******', true), file('one', 'two'));
  const { documents } = await parseText('shop', PROFILE_TEXT);
  const passwords = [...documents.values()].map((properties) => properties.get('password'));
  assert.deepEqual(passwords.map(({ value, secret }) => [value, secret]), [['******', 'one'], ['******', 'two']]);
});

test('the text of a profile has no documents for profiles', async () => {
  answerWith({ status: 400, field: 'profile' });
  await assert.rejects(parseText('shop,prod', PROFILE_TEXT), { line: 4, belongsTo: 'shop' });
});

test('comments differ from values, names and separators that look like them', async () => {
  const cases = [
    ['PROPERTIES', '# one\na=1', { a: '1' }, true],
    ['PROPERTIES', 'a=1\n  ! two', { a: '1' }, true],
    ['PROPERTIES', '# "old" colour\ncolor=#fff', { color: '#fff' }, true],
    ['PROPERTIES', 'a=C:\\\\\n# the drive', { a: 'C:\\' }, true],
    ['PROPERTIES', 'a=x #y\\\n  # z', { a: 'x #y# z' }, false],
    ['PROPERTIES', 'm.a\\ #b=1', { 'm.a #b': '1' }, false],
    ['PROPERTIES', 'a=1\n#---\nb=1\n!---\nc=1', { a: '1', b: '1', c: '1' }, false],
    ['YAML', 'a: C:\\ # the drive', { a: 'C:\\' }, true],
    ['YAML', "a: 'x #y'\nb: |\n  # z", { a: 'x #y', b: '# z' }, false],
    ['YAML', 'a:\n  !!str 1', { a: '1' }, false],
  ];
  for (const [format, text, values, expected] of cases) {
    answerWith({ ...fileWith(values), format });
    assert.equal((await parseText('shop', text)).hasComments, expected, text);
  }
});
