import assert from 'node:assert/strict';
import { test } from 'node:test';

import { nameKeys } from 'console/config/changes.js';
import { askWrite, renderEmptyReview, reviewDraft } from 'console/config/editor-review.js';
import { answerWith, confirm, dialog, fileWith, textsOf } from './support/editor.js';
import { draw, textOf } from './support/page.js';

const isSecret = (key) => key.endsWith('password');

/** Returns the properties with these values. Bob has written the value bob in version 8. */
function propertiesOf(values, version) {
  const toProperty = (value) => ({ value, version: version ?? (value === 'bob' ? '8' : '7') });
  const toEntry = ([key, value]) => [key, { ...toProperty(value), by: 'bob', at: '2027-01-02T03:04:05Z' }];
  return Object.fromEntries(Object.entries(values).map(toEntry));
}

function withMasks(properties) {
  const mask = ([key, property]) => [key, isSecret(key) ? { ...property, value: '******', masked: true } : property];
  return Object.fromEntries(Object.entries(properties).map(mask));
}

function draftOf(originals, opened = originals, profiles = {}) {
  return {
    application: 'shop',
    originalText: 'original',
    text: 'edited',
    properties: withMasks(propertiesOf(originals)),
    opened: withMasks(propertiesOf(opened)),
    openedProfiles: new Map(Object.entries(profiles).map(([name, values]) => [name, propertiesOf(values)])),
  };
}

const configOf = (properties, application = 'shop') => ({ application, properties });

const listingOf = (selected, ...profiles) => ({ selected, applications: profiles.map((name) => ({ name: 'shop,' + name })) });

/** Returns the server's answer for an application that has these values. */
const applicationWith = (values, version) => listingOf(configOf(propertiesOf(values, version)));

/** Answers the calls for a text and an application with passwords, first with masks. */
function answerWithSecrets(edited, stored) {
  const fileOf = (properties) => {
    const lines = Object.entries(properties).map(([key, { value, masked }]) => ({ key, value, masked }));
    const isStored = ({ key }) => edited[key] === stored[key]?.value;
    return { changes: lines.filter((line) => !isStored(line)), unchanged: lines.filter(isStored) };
  };
  const lines = propertiesOf(edited);
  answerWith(fileOf(withMasks(lines)), fileOf(lines), listingOf(configOf(withMasks(stored))), configOf(stored));
}

function fileWithProfile(profile, values) {
  return { changes: fileWith(values).changes.map((line) => ({ ...line, profile })), unchanged: [], profiles: [profile] };
}

function review({ originals, edited, stored = originals, opened = originals }) {
  answerWith(fileWith(edited), applicationWith(stored));
  return reviewDraft(draftOf(originals, opened));
}

async function openReview(values, onWritten = () => {}) {
  askWrite(draftOf(values.originals), await review(values), onWritten);
}

const effects = ({ changes }) => changes.map(({ key, effect }) => `${key} ${effect}`);

test('a review has the added, changed and deleted properties in the order of their keys', async () => {
  const result = await review({
    originals: { same: '1', k10: '1', k9: '1', emptied: '1' },
    edited: { same: '1', k10: '2', emptied: '', fresh: '' },
  });
  assert.deepEqual(effects(result), ['emptied changed', 'fresh added', 'k9 deleted', 'k10 changed']);
});

test("a colleague's change stays unless the user has edited the same property", async () => {
  const result = await review({
    originals: { mine: '1', theirs: '1', both: '1', dropped: '1', gone: '1' },
    stored: { mine: '1', theirs: 'bob', both: 'bob', dropped: 'bob', fresh: 'bob' },
    edited: { mine: '2', theirs: '1', both: '2', gone: '1' },
  });
  assert.deepEqual(effects(result), ['both conflict', 'dropped conflict', 'mine changed']);
  assert.deepEqual(result.keptKeys, ['theirs', 'gone', 'fresh']);
});

test('an old copy of the text conflicts with a change that the editor has followed', async () => {
  const result = await review({ opened: { a: '1' }, originals: { a: 'bob' }, edited: { a: '1' } });
  assert.deepEqual(effects(result), ['a conflict']);
});

test('a property that no file can contain is not deleted', async () => {
  const stored = { a: '1', 'spring.profiles': 'dev' };
  assert.deepEqual(effects(await review({ originals: { a: '1' }, stored, edited: {} })), ['a deleted']);
});

test("an untouched text is not parsed, and its review names a colleague's change", async () => {
  answerWith(applicationWith({ size: 'bob' }));
  const result = await reviewDraft({ ...draftOf({ size: '20' }), text: 'original' });
  assert.deepEqual(result.changes, []);
  assert.match(textOf(draw(renderEmptyReview(result))), /stay: size .* edit the text again\.$/);
});

test('a gap in a list has a second review with the renumbered elements', async () => {
  const result = await review({
    originals: { 's[0]': 'a', 's[1]': 'b', 's[2]': 'c', 'errors[404]': 'x', 'errors[500]': 'y' },
    edited: { 's[0]': 'a', 's[2]': 'c', 'errors[500]': 'y' },
  });
  assert.deepEqual(result.missingKeys, ['s[1]']);
  assert.deepEqual(effects(result), ['errors[404] deleted', 's[1] deleted']);
  assert.deepEqual(effects(result.withoutGaps), ['errors[404] deleted', 's[1] changed', 's[2] deleted']);
  assert.equal(result.withoutGaps.changes[1].value, 'c');
});

test('the dialog lists the most harmful changes first', async () => {
  await openReview({
    originals: { b: '1', c: '1', d: '1' },
    stored: { b: '1', c: '1', d: 'bob' },
    edited: { a: '2', b: '2', d: '2' },
  });
  assert.deepEqual(textsOf(dialog(), 'li code'), ['d', 'c', 'b', 'a']);
  assert.match(textOf(dialog().querySelector('.conflict')), /Written by bob.*removed: bob.*added: 2/);
});

test('the dialog warns only if more than half of the values are deleted', async () => {
  await openReview({ originals: { a: '1', b: '1' }, edited: { a: '1' } });
  assert.deepEqual(textsOf(dialog(), '.note.bad, button.danger'), []);
  await openReview({ originals: { a: '1', b: '1', c: '1' }, edited: { a: '1' } });
  assert.deepEqual(textsOf(dialog(), '.note.bad, button.danger'), [
    'This deletes most values of shop: 2 of 3.',
    'Write the step',
  ]);
});

test('the step has the reviewed version of each property as its condition', async (context) => {
  const steps = [];
  await openReview({ originals: { a: '1', b: '1' }, edited: { a: '', c: '2' } }, ({ version }) => steps.push(version));
  const calls = answerWith({ version: '8' });
  await confirm(context);
  assert.equal(calls[0].request, 'POST config/shop');
  assert.deepEqual(calls[0].body, {
    changes: [
      { key: 'a', value: '', version: '7' },
      { key: 'b', delete: true, version: '7' },
      { key: 'c', value: '2', version: '0' },
    ],
    reason: 'as agreed',
  });
  assert.deepEqual(steps, ['8']);
});

test('a change after the review needs a new confirmation', async (context) => {
  await openReview({ originals: { a: '1' }, edited: { a: '2' } });
  const calls = answerWith({ status: 412 }, fileWith({ a: '2' }), applicationWith({ a: 'bob' }, '8'), {});
  await confirm(context);
  assert.match(textOf(dialog()), /by somebody else is overwritten.*Nothing was done/);
  assert.equal(calls.length, 3);
  await confirm(context);
  assert.deepEqual(calls[3].body.changes, [{ key: 'a', value: '2', version: '8' }]);
});

test('a closed gap stays closed in the new review', async (context) => {
  const originals = { 's[0]': 'a', 's[1]': 'b' };
  const edited = { 's[1]': 'b' };
  await openReview({ originals, edited });
  dialog().querySelector('.gap button').click();
  const calls = answerWith({ status: 412 }, fileWith(edited), applicationWith(originals, '8'), {});
  await confirm(context);
  await confirm(context);
  assert.deepEqual(calls[3].body.changes, [
    { key: 's[0]', value: 'b', version: '8' },
    { key: 's[1]', delete: true, version: '8' },
  ]);
});

test('an edited list that somebody has changed is a conflict as a whole', async () => {
  const originals = { 'r[0].id': 'a', 'r[1].id': 'b', 'r[1].timeout': '5', 'r[2].id': 'c', 'r[2].timeout': '5' };
  const stored = { 'r[0].id': 'b', 'r[0].timeout': '5', 'r[1].id': 'c', 'r[1].timeout': '5' };
  const properties = { ...propertiesOf(stored, '8'), ...propertiesOf({ 'r[1].timeout': '5' }) };
  answerWith(fileWith({ ...originals, 'r[1].timeout': '9' }), listingOf(configOf(properties)));
  askWrite(draftOf(originals), await reviewDraft(draftOf(originals)), () => {});
  assert.match(textOf(dialog()), /Somebody changed the list r while you were editing/);
  assert.deepEqual(textsOf(dialog(), '.conflict code'), ['r[0].id', 'r[0].timeout', 'r[1].id', 'r[2].id', 'r[2].timeout']);
  assert.deepEqual(textsOf(dialog(), '.changed code'), ['r[1].timeout']);
});

test("a colleague's change of another list, or of a map with numbers, stays", async () => {
  const originals = { 's[0]': 'a', 'errors[404]': 'x', 'errors[500]': 'y' };
  const stored = { ...originals, 's[0]': 'bob', 'errors[500]': 'bob' };
  const result = await review({ originals, stored, edited: { ...originals, 'errors[404]': 'z' } });
  assert.deepEqual(effects(result), ['errors[404] changed']);
});

test('a mask does not keep the secret of an element that has moved to its index', async () => {
  const stored = { 'u[0].name': 'b', 'u[0].password': 'of-b' };
  answerWithSecrets({ ...stored, 'u[0].name': 'a', 'u[0].role': 'admin' }, propertiesOf(stored, '8'));
  await assert.rejects(reviewDraft(draftOf({ 'u[0].name': 'a', 'u[0].password': 'of-a' })), /The list u has masks/);
});

test('a pasted password conflicts with a rotation, and hides no other value', async () => {
  answerWithSecrets({ password: 'old', user: 'old' }, propertiesOf({ password: 'bob' }));
  const draft = draftOf({ password: 'bob' }, { password: 'old' });
  const result = await reviewDraft(draft);
  assert.deepEqual(effects(result), ['password conflict', 'user added']);
  assert.equal(result.changes[0].value, 'old');
  askWrite(draft, result, () => {});
  assert.deepEqual(textsOf(dialog(), '.plus'), ['+added: ******', '+added: old']);
});

test('a rotation stays if the text keeps the mask', async () => {
  answerWithSecrets({ password: 'bob', a: '2' }, propertiesOf({ password: 'bob' }));
  const result = await reviewDraft(draftOf({ password: 'old' }));
  assert.deepEqual([effects(result), result.keptKeys], [['a added'], ['password']]);
});

test('a closed gap moves the secret, and not its mask', async () => {
  const originals = { 'u[0].password': 'of-a', 'u[1].password': 'of-b' };
  answerWithSecrets({ 'u[1].password': 'of-b' }, propertiesOf(originals));
  const { changes } = (await reviewDraft(draftOf(originals))).withoutGaps;
  assert.deepEqual(changes.map(({ key, value, wanted }) => [key, value, wanted?.value]), [
    ['u[0].password', 'of-b', '******'],
    ['u[1].password', undefined, undefined],
  ]);
});

test("a document replaces its profile, except for a colleague's changes", async () => {
  const opened = { mine: '1', theirs: '1', both: '1', dropped: '1', gone: '1' };
  const stored = { mine: '1', theirs: 'bob', both: 'bob', dropped: '1', fresh: 'bob' };
  const file = fileWithProfile('prod', { mine: '2', theirs: '1', both: '2', gone: '1' });
  answerWith(file, listingOf(configOf({}), 'dev', 'prod'), configOf(propertiesOf(stored), 'shop,prod'));
  const result = await reviewDraft(draftOf({}, {}, { prod: opened }));
  assert.deepEqual(effects(result), ['both conflict', 'dropped deleted', 'mine changed']);
  assert.deepEqual(result.keptKeys, ['theirs (profile prod)', 'gone (profile prod)', 'fresh (profile prod)']);
  assert.deepEqual(result.keptProfiles, ['dev']);
});

test('a review without changes names the profiles that stay', async () => {
  answerWith(fileWith({}), listingOf(configOf({}), 'dev', 'prod'));
  const text = textOf(draw(renderEmptyReview(await reviewDraft(draftOf({})))));
  assert.match(text, /no document for the profiles dev, prod, so their values stay/);
});

test('a document is refused if the earlier values of the profiles are unknown', async () => {
  answerWith(fileWithProfile('dev', { a: '1' }), listingOf(configOf({})), configOf({}, 'shop,dev'));
  await assert.rejects(reviewDraft({ ...draftOf({}), openedProfiles: null }), /profiles could not be read/);
});

test('a file with profiles has one review and one step, with the versions of its lists', async (context) => {
  const file = fileWithProfile('dev', { 't[0]': 'x' });
  file.changes.push({ key: 's[0]', value: 'b' });
  const dev = { 't[0]': 'w', 't[1]': 'y' };
  const listing = listingOf({ ...configOf(propertiesOf({ 's[0]': 'a' })), lists: { s: 'own' } }, 'dev');
  const calls = answerWith(file, listing, { ...configOf(propertiesOf(dev), 'shop,dev'), lists: { t: 'theirs' } }, {});
  const draft = draftOf({ 's[0]': 'a' }, undefined, { dev });
  askWrite(draft, await reviewDraft(draft), () => {});
  assert.deepEqual(textsOf(dialog(), 'li > :first-child'), ['t[1] profile dev', 's[0]', 't[0] profile dev']);
  await confirm(context);
  assert.deepEqual(calls[3].body.changes, [
    { key: 's[0]', value: 'b', version: '7' },
    { profile: 'dev', key: 't[0]', value: 'x', version: '7' },
    { profile: 'dev', key: 't[1]', delete: true, version: '7' },
  ]);
  assert.deepEqual(calls[3].body.lists, [{ name: 's', version: 'own' }, { profile: 'dev', name: 't', version: 'theirs' }]);
});

test('a sentence names at most ten keys', () => {
  assert.equal(nameKeys([...'abcdefghij']), 'a, b, c, d, e, f, g, h, i, j');
  assert.equal(nameKeys([...'abcdefghijkl']), 'a, b, c, d, e, f, g, h, i, j and 2 more');
});
