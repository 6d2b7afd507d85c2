// Compares an edited text with the stored values, and writes the difference after confirmation.

import { html, nothing } from '../lib.js';
import { t, formatTime } from '../i18n.js';
import { WITH_MASKS, WITH_SECRETS, callApi, apiPath } from '../api.js';
import { openDialog, renderReasonField } from '../dialog.js';
import { redraw } from '../store.js';
import { renderDiffLines } from '../shared/diff.js';
import { byKey, renderChangeGroups, renderStepKey, writerName } from './changes.js';
import { fitsIntoText, parseText } from './editor-text.js';
import { closeGaps, findGaps, missingElements } from './lists.js';

const TIMEOUT_MS = 20_000;

/** The version of a property that does not exist, as a condition of a step. */
const NO_VERSION = '0';

/** What can do the most harm comes first, so that a long list does not hide it. */
const EFFECTS = ['conflict', 'deleted', 'changed', 'added'];

const MAX_NAMED_KEYS = 10;

function effectOf(before, value, isChangedMeanwhile) {
  if (isChangedMeanwhile) {
    return 'conflict';
  }
  if (value === undefined) {
    return 'deleted';
  }
  return before === undefined ? 'added' : 'changed';
}

/** Returns the stored values with the user's edits. Only what the user has edited replaces them. */
function applyEdits(stored, originals, values) {
  const result = new Map([...stored].map(([key, { value }]) => [key, value]));
  for (const key of new Set([...originals.keys(), ...values.keys()])) {
    if (!values.has(key)) {
      result.delete(key);
    } else if (values.get(key) !== originals.get(key) && fitsIntoText(key)) {
      result.set(key, values.get(key));
    }
  }
  return result;
}

/**
 * Returns the changes that turn the stored values into the result. What others have written since
 * the editor was opened either stays, or is marked as a conflict.
 */
function compare({ opened, originals, properties }, stored, result, masks) {
  const changes = [];
  const keptKeys = [];
  const keys = new Set([...opened.keys(), ...originals.keys(), ...result.keys(), ...stored.keys()]);
  for (const key of [...keys].filter(fitsIntoText)) {
    const value = result.get(key);
    const current = stored.get(key);
    const before = current?.value;
    const hasNewSecret = current?.masked && current.version !== properties[key]?.version;
    const isChangedMeanwhile =
      hasNewSecret || before !== opened.get(key) || before !== originals.get(key);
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

/**
 * Returns the changes of a draft, with the notes about them. If the changes leave gaps in lists,
 * the review has missingKeys, and withoutGaps is the review of the renumbered lists.
 */
export async function reviewDraft(draft) {
  const { application, originals, originalText, text, showsSecrets } = draft;
  const signal = AbortSignal.timeout(TIMEOUT_MS);
  const untouched = { values: originals, masks: new Map(), warnings: [], hasComments: false };
  const { values, masks, ...notes } =
    text === originalText ? untouched : await parseText(application, text, signal, showsSecrets);
  const headers = showsSecrets ? WITH_SECRETS : WITH_MASKS;
  const { properties } = await callApi('GET', apiPath`config/${application}`, { signal, headers });
  const stored = new Map(Object.entries(properties));
  const result = applyEdits(stored, originals, values);
  const review = { ...notes, ...compare(draft, stored, result, masks) };
  const gaps = findGaps(stored.keys(), result.keys());
  if (gaps.size === 0) {
    return review;
  }
  const renumbered = compare(draft, stored, closeGaps(result, gaps), masks);
  const withoutGaps = { ...notes, ...renumbered, isRenumbered: true };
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
    <div class="diff code">${renderDiffLines(before, mask ?? value, mask !== undefined)}</div>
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

function renderKeptNote({ keptKeys }) {
  if (keptKeys.length === 0) {
    return nothing;
  }
  return html`<p class="note">${t('editor.kept', { keys: nameKeys(keptKeys) })}</p>`;
}

function renderCommentsNote({ hasComments }) {
  return hasComments ? html`<p class="note">${t('editor.comments')}</p>` : nothing;
}

function renderGapNote({ missingKeys, isRenumbered }, onCloseGaps) {
  if (isRenumbered) {
    return html`<p class="note" role="status">${t('editor.gap.closed')}</p>`;
  }
  if (!missingKeys) {
    return nothing;
  }
  return html`<div class="note warn gap" role="alert">
    <span>${t('config.gap', { keys: nameKeys(missingKeys) })}</span>
    <button type="button" class="quiet small" @click=${onCloseGaps}>
      ${t('editor.gap.close', { count: missingKeys.length })}
    </button>
  </div>`;
}

function renderNotes(application, review) {
  const { deleted, stored, warnings } = review;
  const most = html`<p class="note bad">
    <strong>${t('config.undo.most', { deleted, stored, application })}</strong>
  </p>`;
  return html`${deletesMost(review) ? most : nothing} ${renderKeptNote(review)}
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
  const onCloseGaps = ({ target }) => {
    // The button disappears, and would take the focus with it.
    target.form.elements.reason.focus();
    review = review.withoutGaps ?? review;
    redraw();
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
      const body = { changes: review.changes.map(toStepChange), reason };
      try {
        const { version } = await callApi('POST', apiPath`config/${application}`, { body });
        onWritten({ version, keys: body.changes.map(({ key }) => key) });
      } catch (error) {
        if (error.status !== 412) {
          throw error;
        }
        const latest = await reviewDraft(draft);
        review = review.isRenumbered ? (latest.withoutGaps ?? latest) : latest;
        throw new Error(t('editor.outdated'), { cause: error });
      }
    },
  });
}
