// Compares an edited text with the stored values, and writes the difference after confirmation.

import { html, nothing } from '../lib.js';
import { t, formatTime } from '../i18n.js';
import { WITH_MASKS, WITH_SECRETS, callApi, apiPath } from '../api.js';
import { openDialog, renderReasonField } from '../dialog.js';
import {
  byKey,
  nameKeys,
  renderChangeGroups,
  renderChangeLines,
  renderGapNote,
  renderStepKey,
  writerName,
} from './changes.js';
import { fitsIntoText, parseText } from './editor-text.js';
import { NO_VERSION, closeGaps, findGaps, listOf, missingElements, versionOfList } from './lists.js';

const TIMEOUT_MS = 20_000;

/** What can do the most harm comes first, so that a long list does not hide it. */
const EFFECTS = ['conflict', 'deleted', 'changed', 'added'];

function effectOf(before, value, isChangedMeanwhile) {
  if (isChangedMeanwhile) {
    return 'conflict';
  }
  if (value === undefined) {
    return 'deleted';
  }
  return before === undefined ? 'added' : 'changed';
}

/** Returns whether somebody has written a property since the editor was opened. */
function hasChanged({ opened, originals, properties }, stored, key) {
  const current = stored.get(key);
  const hasNewSecret = current?.masked && current.version !== properties[key]?.version;
  return hasNewSecret || current?.value !== opened.get(key) || current?.value !== originals.get(key);
}

/** Returns the lists that both the user and somebody else have changed. */
function findContestedLists(draft, stored, values) {
  const { opened, originals } = draft;
  const keys = [...opened.keys(), ...originals.keys(), ...values.keys(), ...stored.keys()];
  const isContested = ([list, members]) =>
    list !== undefined &&
    members.some((key) => key.startsWith(list + '[0]')) &&
    members.some((key) => values.get(key) !== originals.get(key)) &&
    members.some((key) => hasChanged(draft, stored, key));
  return [...Map.groupBy(keys.filter(fitsIntoText), listOf)].filter(isContested).map(([list]) => list);
}

/** Rejects a mask in one of the lists that stands for another secret by now. */
function requireMasksInPlace(draft, stored, values, lists) {
  for (const [key, { value, masked }] of stored) {
    const list = listOf(key);
    if (masked && lists.includes(list) && values.get(key) === value && hasChanged(draft, stored, key)) {
      throw new Error(t('editor.masked.list', { list }));
    }
  }
}

/**
 * Returns the stored values with the user's edits. Only what the user has edited replaces them. The
 * elements of a contested list may have moved, so the user's list replaces it as a whole.
 */
function applyEdits(stored, originals, values, contestedLists) {
  const result = new Map([...stored].map(([key, { value }]) => [key, value]));
  const keys = new Set([...originals.keys(), ...values.keys(), ...stored.keys()]);
  for (const key of [...keys].filter(fitsIntoText)) {
    if (values.get(key) === originals.get(key) && !contestedLists.includes(listOf(key))) {
      continue;
    }
    if (values.has(key)) {
      result.set(key, values.get(key));
    } else {
      result.delete(key);
    }
  }
  return result;
}

/**
 * Returns the changes that turn the stored values into the result. What others have written since
 * the editor was opened either stays, or is marked as a conflict.
 */
function compare(draft, stored, result, masks) {
  const { opened, originals } = draft;
  const changes = [];
  const keptKeys = [];
  const keys = new Set([...opened.keys(), ...originals.keys(), ...result.keys(), ...stored.keys()]);
  for (const key of [...keys].filter(fitsIntoText)) {
    const value = result.get(key);
    const current = stored.get(key);
    const before = current?.value;
    const isChangedMeanwhile = hasChanged(draft, stored, key);
    if (value !== before) {
      const effect = effectOf(before, value, isChangedMeanwhile);
      changes.push({ key, before, value, mask: masks.get(value), current, effect });
    } else if (isChangedMeanwhile) {
      keptKeys.push(key);
    }
  }
  const deleted = changes.filter(({ value }) => value === undefined).length;
  const isOutdated = keptKeys.some((key) => stored.get(key)?.value !== originals.get(key));
  return { changes: changes.sort(byKey), keptKeys, isOutdated, deleted, stored: stored.size };
}

/** Adds the changes of profiles, and the versions of the lists that the changes touch. */
function completeStep(comparison, config, profiles, masks) {
  const names = new Set(comparison.changes.map(({ key }) => listOf(key)));
  names.delete(undefined);
  const lists = [...names].map((name) => ({ name, version: versionOfList(config, name) }));
  const ofProfiles = profiles.changes.map(({ profile, key, before, value, version }) => {
    const effect = effectOf(before, value, false);
    return { profile, key, before, value, mask: masks.get(value), current: { version }, effect };
  });
  const byProfile = (a, b) => a.profile.localeCompare(b.profile) || byKey(a, b);
  const changes = [...comparison.changes, ...ofProfiles.sort(byProfile)];
  return { ...comparison, changes, lists: [...(config.lists ? lists : []), ...profiles.lists] };
}

/**
 * Returns the changes of a draft, with the notes about them. If the changes leave gaps in lists,
 * the review has missingKeys, and withoutGaps is the review of the renumbered lists.
 */
export async function reviewDraft(draft) {
  const { application, originals, originalText, text, showsSecrets } = draft;
  const signal = AbortSignal.timeout(TIMEOUT_MS);
  const untouched = { values: originals, masks: new Map(), profiles: { changes: [], lists: [] } };
  const { values, masks, profiles, warnings = [], hasComments } =
    text === originalText ? untouched : await parseText(application, text, signal, showsSecrets);
  const headers = showsSecrets ? WITH_SECRETS : WITH_MASKS;
  const config = await callApi('GET', apiPath`config/${application}`, { signal, headers });
  const stored = new Map(Object.entries(config.properties));
  const contestedLists = findContestedLists(draft, stored, values);
  requireMasksInPlace(draft, stored, values, contestedLists);
  const reviewOf = (wanted) => {
    const step = completeStep(compare(draft, stored, wanted, masks), config, profiles, masks);
    return { ...step, warnings, hasComments, contestedLists };
  };
  const result = applyEdits(stored, originals, values, contestedLists);
  const review = reviewOf(result);
  const gaps = findGaps(stored.keys(), result.keys());
  if (gaps.size === 0) {
    return review;
  }
  const withoutGaps = { ...reviewOf(closeGaps(result, gaps)), isRenumbered: true };
  return { ...review, missingKeys: missingElements(gaps), withoutGaps };
}

const deletesMost = ({ deleted, stored }) => deleted * 2 > stored;

function describeConflict(current) {
  if (!current) {
    return t('config.deleted');
  }
  return t('editor.meanwhile', { by: writerName(current), at: formatTime(current.at) });
}

function renderChange(change) {
  const { before, value, mask, current, effect } = change;
  const conflict = effect === 'conflict' ? html`<p>${describeConflict(current)}</p>` : nothing;
  return html`<li>
    <div>${renderStepKey(change)}${conflict}</div>
    <div class="diff code">${renderChangeLines(before, mask ?? value, mask !== undefined)}</div>
  </li>`;
}

function renderChanges(changes) {
  if (changes.length === 0) {
    return html`<p>${t('editor.same')}</p>`;
  }
  const byEffect = Map.groupBy(changes, ({ effect }) => effect);
  const groups = EFFECTS.filter((effect) => byEffect.has(effect)).map((effect) => ({
    effect,
    heading: t('editor.effect.' + effect, { count: byEffect.get(effect).length }),
    items: byEffect.get(effect).map(renderChange),
  }));
  return renderChangeGroups(groups);
}

function renderKeptNote({ keptKeys }) {
  if (keptKeys.length === 0) {
    return nothing;
  }
  return html`<p class="note">${t('editor.kept', { keys: nameKeys(keptKeys) })}</p>`;
}

function renderCommentsNote({ hasComments }) {
  return hasComments ? html`<p class="note">${t('editor.comments')}</p>` : nothing;
}

function renderListsNote({ contestedLists }) {
  if (contestedLists.length === 0) {
    return nothing;
  }
  const values = { lists: nameKeys(contestedLists), count: contestedLists.length };
  return html`<p class="note warn">${t('editor.lists', values)}</p>`;
}

function renderProfilesNote({ changes }) {
  const hasProfiles = changes.some(({ profile }) => profile);
  return hasProfiles ? html`<p class="note">${t('editor.profiles')}</p>` : nothing;
}

function renderNotes(application, review) {
  const { deleted, stored, warnings } = review;
  const most = html`<p class="note bad">
    <strong>${t('config.undo.most', { deleted, stored, application })}</strong>
  </p>`;
  return html`${deletesMost(review) ? most : nothing} ${renderListsNote(review)}
  ${renderKeptNote(review)} ${renderProfilesNote(review)}
  ${warnings.map((warning) => html`<p class="note warn" lang="en">${warning}</p>`)}
  ${renderCommentsNote(review)}`;
}

/** Renders a review without changes, which needs no dialog. */
export function renderEmptyReview(review) {
  const { keptKeys, isOutdated, hasComments } = review;
  const kept = html`<p>${t('editor.kept', { keys: nameKeys(keptKeys) })}</p>
    <p>${t(isOutdated ? 'editor.reopen' : 'editor.same')}</p>`;
  return html`<div class="note ${keptKeys.length > 0 ? 'warn' : ''}" role="status">
    ${keptKeys.length > 0 ? kept : html`<p>${t('editor.same')}</p>`}
    ${hasComments ? html`<p>${t('editor.comments')}</p>` : nothing}
  </div>`;
}

function toStepChange({ profile, key, value, current }) {
  const change = { profile, key, version: current?.version ?? NO_VERSION };
  return value === undefined ? { ...change, delete: true } : { ...change, value };
}

/**
 * Shows a review, and writes its changes as one step. If one of the values or its list has changed
 * since the review, writes nothing and shows a new review. Calls onWritten with the version and the
 * changes: {profile, key, isDeletion}.
 */
export function askWrite(draft, firstReview, onWritten) {
  const { application } = draft;
  let review = firstReview;
  const onCloseGaps = () => {
    review = review.withoutGaps ?? review;
  };
  openDialog({
    title: t('editor.write.title', { application }),
    text: t('config.undo.text'),
    confirm: t('editor.write'),
    danger: deletesMost(review),
    canConfirm: () => review.changes.length > 0,
    content: () =>
      html`${renderGapNote(review, onCloseGaps)}${renderNotes(application, review)}
      ${renderChanges(review.changes)} ${renderReasonField(true)}`,
    action: async ({ reason }) => {
      const { changes, lists } = review;
      const body = { changes: changes.map(toStepChange), reason, ...(lists.length > 0 && { lists }) };
      const { version } = await callApi('POST', apiPath`config/${application}`, { body });
      const toWritten = ({ profile, key, value }) => ({ profile, key, isDeletion: value === undefined });
      onWritten({ version, changes: changes.map(toWritten) });
    },
    reload: async () => {
      const latest = await reviewDraft(draft);
      review = review.isRenumbered ? (latest.withoutGaps ?? latest) : latest;
    },
  });
}
