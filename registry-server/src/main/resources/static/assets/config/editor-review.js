// Compares an edited text with the stored values, and writes the difference after confirmation.

import { html, nothing } from '../lib.js';
import { t, formatTime } from '../i18n.js';
import { callApi, apiPath } from '../api.js';
import { openDialog, renderReasonField } from '../dialog.js';
import { renderDiffLines } from '../shared/diff.js';
import { byKey, renderChangeGroups, renderStepKey, writerName } from './changes.js';
import { fitsIntoText, parseText } from './editor-text.js';

const TIMEOUT_MS = 20_000;

/** The version of a property that does not exist, as a condition of a step. */
const NO_VERSION = '0';

/** What can do the most harm comes first, so that a long list does not hide it. */
const EFFECTS = ['conflict', 'deleted', 'changed', 'added'];

const MAX_NAMED_KEYS = 10;

function effectOf(original, before, value) {
  if (before !== original) {
    return 'conflict';
  }
  if (value === undefined) {
    return 'deleted';
  }
  return before === undefined ? 'added' : 'changed';
}

/**
 * Returns the changes of a draft. Only a value that the user has edited is a change, so what others
 * have written since the editor was opened either stays, or is marked as a conflict.
 */
export async function reviewDraft({ application, originals, text }) {
  const signal = AbortSignal.timeout(TIMEOUT_MS);
  const { values, warnings } = await parseText(application, text, signal);
  const { properties } = await callApi('GET', apiPath`config/${application}`, { signal });
  const stored = new Map(Object.entries(properties));
  const changes = [];
  const keptKeys = [];
  for (const key of new Set([...originals.keys(), ...values.keys(), ...stored.keys()])) {
    const original = originals.get(key);
    const value = values.get(key);
    const current = stored.get(key);
    const before = current?.value;
    if (value === before || !fitsIntoText(key)) {
      continue;
    }
    if (value === original) {
      keptKeys.push(key);
    } else {
      changes.push({ key, before, value, current, effect: effectOf(original, before, value) });
    }
  }
  const deleted = changes.filter(({ value }) => value === undefined).length;
  return { changes: changes.sort(byKey), keptKeys, warnings, deleted, stored: stored.size };
}

const deletesMost = ({ deleted, stored }) => deleted * 2 > stored;

function describeConflict(current) {
  if (!current) {
    return t('config.deleted');
  }
  return t('editor.meanwhile', { by: writerName(current), at: formatTime(current.at) });
}

function renderChange(change) {
  const { before, value, current, effect } = change;
  const conflict = effect === 'conflict' ? html`<p>${describeConflict(current)}</p>` : nothing;
  return html`<li>
    <div>${renderStepKey(change)}${conflict}</div>
    <div class="diff code">${renderDiffLines(before, value)}</div>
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

/** Returns the first keys as a list for a sentence. */
export function nameKeys(keys) {
  const names = keys.slice(0, MAX_NAMED_KEYS).join(t('config.refusal.comma'));
  const more = keys.length - MAX_NAMED_KEYS;
  return more > 0 ? t('config.refusal.more', { names, more }) : names;
}

function renderNotes(application, review) {
  const { deleted, stored, keptKeys, warnings } = review;
  const most = html`<p class="note bad">
    <strong>${t('config.undo.most', { deleted, stored, application })}</strong>
  </p>`;
  const kept = html`<p class="note">${t('editor.kept', { keys: nameKeys(keptKeys) })}</p>`;
  return html`${deletesMost(review) ? most : nothing} ${keptKeys.length > 0 ? kept : nothing}
  ${warnings.map((warning) => html`<p class="note warn" lang="en">${warning}</p>`)}`;
}

function toStepChange({ key, value, current }) {
  const version = current?.version ?? NO_VERSION;
  return value === undefined ? { key, delete: true, version } : { key, value, version };
}

/**
 * Shows a review, and writes its changes as one step. If one of the values has changed since the
 * review, writes nothing and shows a new review. Calls onWritten with the version and the keys.
 */
export function askWrite(draft, firstReview, onWritten) {
  const { application } = draft;
  let review = firstReview;
  openDialog({
    title: t('editor.write.title', { application }),
    text: t('config.undo.text'),
    confirm: t('editor.write'),
    danger: deletesMost(review),
    canConfirm: () => review.changes.length > 0,
    content: () =>
      html`${renderNotes(application, review)}${renderChanges(review.changes)}
      ${renderReasonField(true)}`,
    action: async ({ reason }) => {
      const body = { changes: review.changes.map(toStepChange), reason };
      try {
        const { version } = await callApi('POST', apiPath`config/${application}`, { body });
        onWritten({ version, keys: body.changes.map(({ key }) => key) });
      } catch (error) {
        if (error.status !== 412) {
          throw error;
        }
        review = await reviewDraft(draft);
        throw new Error(t('editor.outdated'), { cause: error });
      }
    },
  });
}
