// Compares an edited text with the stored values, and writes the difference after confirmation.

import { html, nothing } from '../lib.js';
import { t, formatTime } from '../i18n.js';
import { callApi, apiPath } from '../api.js';
import { openDialog, renderReasonField } from '../dialog.js';
import {
  describeKey,
  nameKeys,
  renderChangeGroups,
  renderChangeLines,
  renderGapNote,
  renderStepKey,
  writerName,
} from './changes.js';
import { findListWithOutdatedMask, merge } from './editor-merge.js';
import { readSections } from './editor-sections.js';
import { NO_VERSION, listOf, versionOfList } from './lists.js';

/** What can do the most harm comes first, so that a long list does not hide it. */
const EFFECTS = ['conflict', 'deleted', 'changed', 'added'];

/** Returns the versions of the lists that the changes touch, as the condition of the step. */
function listVersionsOf({ profile, config, changes }) {
  const names = new Set(changes.map(({ key }) => listOf(key)));
  names.delete(undefined);
  return [...names].map((name) => ({ profile, name, version: versionOfList(config, name) }));
}

function countDeletions({ config, stored, changes }) {
  const deleted = changes.filter(({ wanted }) => !wanted).length;
  return { application: config.application, deleted, stored: stored.size };
}

function toReview({ sections, ...notes }, closesGaps) {
  const merged = sections.map((section) => ({ ...section, ...merge(section, closesGaps) }));
  const namesOf = (field) =>
    merged.flatMap((section) => section[field].map((key) => describeKey({ key, profile: section.profile })));
  return {
    ...notes,
    changes: merged.flatMap(({ changes }) => changes),
    lists: merged.flatMap(listVersionsOf),
    keptKeys: namesOf('keptKeys'),
    contestedLists: namesOf('contestedLists'),
    missingKeys: namesOf('missingKeys'),
    isOutdated: merged.some(({ isOutdated }) => isOutdated),
    mostlyDeleted: merged.map(countDeletions).filter(({ deleted, stored }) => deleted * 2 > stored),
    isRenumbered: closesGaps,
  };
}

/**
 * Returns the changes of a draft, with the notes about them. If the changes leave gaps in lists,
 * the review has missingKeys, and withoutGaps is the review of the renumbered lists.
 */
export async function reviewDraft(draft) {
  const content = await readSections(draft);
  const list = content.sections.map(findListWithOutdatedMask).find((name) => name !== undefined);
  if (list !== undefined) {
    throw new Error(t('editor.masked.list', { list }));
  }
  const review = toReview(content, false);
  return review.missingKeys.length === 0 ? review : { ...review, withoutGaps: toReview(content, true) };
}

function describeConflict(current) {
  if (!current) {
    return t('config.deleted');
  }
  return t('editor.meanwhile', { by: writerName(current), at: formatTime(current.at) });
}

function renderChange(change) {
  const { wanted, current, effect } = change;
  const conflict = effect === 'conflict' ? html`<p>${describeConflict(current)}</p>` : nothing;
  return html`<li>
    <div>${renderStepKey(change)}${conflict}</div>
    <div class="diff code">${renderChangeLines(current?.value, wanted?.value, wanted?.masked)}</div>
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

function describeKeptProfiles({ keptProfiles }) {
  return t('editor.profiles', { profiles: nameKeys(keptProfiles), count: keptProfiles.length });
}

function renderProfilesNote(review) {
  return review.keptProfiles.length > 0 ? html`<p class="note">${describeKeptProfiles(review)}</p>` : nothing;
}

function renderNotes(review) {
  const { mostlyDeleted, warnings } = review;
  const renderMost = (counts) => html`<p class="note bad"><strong>${t('config.undo.most', counts)}</strong></p>`;
  return html`${mostlyDeleted.map(renderMost)} ${renderListsNote(review)}
  ${renderKeptNote(review)} ${renderProfilesNote(review)}
  ${warnings.map((warning) => html`<p class="note warn" lang="en">${warning}</p>`)}
  ${renderCommentsNote(review)}`;
}

/** Renders a review without changes, which needs no dialog. */
export function renderEmptyReview(review) {
  const { keptKeys, keptProfiles, isOutdated, hasComments } = review;
  const kept = html`<p>${t('editor.kept', { keys: nameKeys(keptKeys) })}</p>
    <p>${t(isOutdated ? 'editor.reopen' : 'editor.same')}</p>`;
  return html`<div class="note ${keptKeys.length > 0 ? 'warn' : ''}" role="status">
    ${keptKeys.length > 0 ? kept : html`<p>${t('editor.same')}</p>`}
    ${keptProfiles.length > 0 ? html`<p>${describeKeptProfiles(review)}</p>` : nothing}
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
    danger: review.mostlyDeleted.length > 0,
    canConfirm: () => review.changes.length > 0,
    content: () =>
      html`${renderGapNote(review, onCloseGaps)}${renderNotes(review)}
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
