// The dialogs of an undo and a rollback, the explanation of a refusal, and the difference of a step.

import { html, nothing } from '../lib.js';
import { t, formatTime } from '../i18n.js';
import { ApiError, callApi, apiPath } from '../api.js';
import { openDialog, renderError, renderReasonField } from '../dialog.js';
import { redraw } from '../store.js';
import {
  byKey,
  describeKey,
  renderChangeGroups,
  renderChangeLines,
  renderGapNote,
  renderStepKey,
  writerName,
} from './changes.js';
import { readInTime } from './read.js';

/** The problems that have a translation, besides those with a cause. */
const PROBLEMS = ['no-such-step', 'config-changed', 'deletes-most-values', 'too-large-for-zookeeper'];

/** Returns the text that marks an undo or a rollback. */
export function describeReversal({ kind, step, before }) {
  return before ? t('config.mark.before', { step: before }) : t('config.mark.' + kind, { step });
}

/** Returns the reason that the author gave, or null. The server fills in a missing one. */
export function givenReason({ reason, reversal }) {
  const isDefault = reversal && /^(Undo of|Rollback to( before)?) step \d+$/.test(reason);
  return isDefault ? null : reason;
}

/**
 * Explains a refused undo or rollback in the page's language. Returns null for other errors, of
 * which there is only the server's English text.
 */
export function explainRefusal({ problem = {} }) {
  const { cause, keys, total, oldestVersion, type = '' } = problem;
  const name = type.split(':').at(-1);
  let text;
  if (cause) {
    const names = keys
      .map(({ application, key }) => t('config.refusal.property', { application, key }))
      .join(t('config.refusal.comma'));
    const more = total - keys.length;
    text = t('config.refusal.' + cause, {
      properties: more > 0 ? t('config.refusal.more', { names, more }) : names,
    });
  } else if (PROBLEMS.includes(name)) {
    text = t('config.refusal.' + name);
  } else {
    return null;
  }
  return oldestVersion ? t('config.refusal.oldest', { text, version: oldestVersion }) : text;
}

function renderChange(change) {
  const unknown = html`<small>${t('config.diff.unknown')}</small>`;
  const hasLines = change.before != null || change.value != null;
  return html`<li>
    <div>${renderStepKey(change)} ${change.beforeKnown === false ? unknown : nothing}</div>
    <div class="diff code">
      ${hasLines ? renderChangeLines(change.before, change.value, change.masked) : t('config.gone')}
    </div>
  </li>`;
}

/** Renders what a step has changed. */
export function renderStepDiff({ changes, complete }) {
  return html`${complete ? nothing : html`<p class="note warn">${t('config.diff.partial')}</p>`}
    <div class="undo" role="group" aria-label=${t('diff.label')} tabindex="0">
      <ul>
        ${changes.toSorted(byKey).map(renderChange)}
      </ul>
    </div>`;
}

function effectOf({ before, value }) {
  if (value == null) {
    return 'deleted';
  }
  return before == null ? 'restored' : 'changed';
}

/** Renders what an undo or a rollback has written. */
export function renderOutcome(action, { version, changes }) {
  if (!version) {
    return t(`config.${kindOf(action)}.empty`);
  }
  const effects = [...Map.groupBy(changes, effectOf)].map(([effect, { length }]) =>
    t('config.done.' + effect, { count: length }),
  );
  return html`<strong>${t(`config.${kindOf(action)}.done`, { version })}</strong>
    ${effects.join(' · ')}`;
}

function renderPreview(changes) {
  const groups = [...Map.groupBy(changes.toSorted(byKey), effectOf)].map(([effect, members]) => ({
    effect,
    heading: t('config.undo.' + effect, { count: members.length }),
    items: members.map(renderChange),
  }));
  // Small groups come first, so that hundreds of changed values do not hide one deletion.
  return renderChangeGroups(groups.sort((a, b) => a.items.length - b.items.length));
}

function renderWarnings(action, { application, step, changes, stored, deletesMost }) {
  const deleted = changes.filter((change) => effectOf(change) === 'deleted').length;
  const most = html`<p class="note bad">
    <strong>${t('config.undo.most', { deleted, stored, application })}</strong>
  </p>`;
  const again = () => html`<p class="note warn">${t('config.undo.again.' + step.reversal.kind)}</p>`;
  return html`${deletesMost ? most : nothing}${action === 'undo' && step.reversal ? again() : nothing}`;
}

/**
 * Loads what an undo or a rollback would change.
 * @param action 'undo', 'rollback', or 'before' for a rollback to just before the step
 * @param closeGaps whether an undo renumbers the lists in which it would leave a gap
 */
export async function loadPreview(action, application, version, closeGaps = false) {
  const path =
    action === 'before'
      ? apiPath`config/${application}/history/rollback?before=${version}`
      : apiPath`config/${application}/history/${action}?version=${version}`;
  return closeGaps ? { ...(await readInTime(path + '&closeGaps=true')), closeGaps } : readInTime(path);
}

function sendReversal(action, version, preview, reason) {
  const { application, deletesMost, fingerprint, closeGaps } = preview;
  if (action === 'undo') {
    const body = { version, reason, fingerprint, closeGaps };
    return callApi('POST', apiPath`config/${application}/history/undo`, { body });
  }
  const target = action === 'before' ? { before: version } : { version };
  // Only a user who has seen the warning lets a rollback delete most values.
  const body = { ...target, reason, fingerprint, force: deletesMost };
  return callApi('POST', apiPath`config/${application}/history/rollback`, { body });
}

/** Returns the name under which an action has the texts that all rollbacks share. */
export const kindOf = (action) => (action === 'before' ? 'rollback' : action);

/** Returns a refusal in the page's language, and any other error as it is. */
function translateRefusal(kind, error) {
  const detail = explainRefusal(error);
  const title = t(`config.${kind}.refused`);
  return detail ? new ApiError(error.status, { title, detail }) : error;
}

/**
 * Shows the server's preview, and writes the changes after confirmation. If the preview no longer
 * holds by then, nothing is written, and the dialog shows the new one.
 * @param onDone receives the server's result
 */
export function askReversal(action, version, firstPreview, onDone) {
  const { application, step } = firstPreview;
  const kind = kindOf(action);
  let preview = firstPreview;
  let isClosingGaps = false;
  let gapError = null;
  const rethrow = (error) => Promise.reject(translateRefusal(kind, error));
  const reload = async (closeGaps) => {
    preview = await loadPreview(action, application, version, closeGaps).catch(rethrow);
    gapError = null;
  };
  const onCloseGaps = async () => {
    isClosingGaps = true;
    redraw();
    try {
      await reload(true);
    } catch (error) {
      gapError = error;
    }
    isClosingGaps = false;
  };
  const renderChanges = () => {
    const { changes, gaps = [], closeGaps } = preview;
    if (changes.length === 0) {
      return html`<p>${t(`config.${kind}.empty`)}</p>`;
    }
    const note = { missingKeys: gaps.map(describeKey), isRenumbered: closeGaps };
    return html`${renderGapNote(note, onCloseGaps)}${gapError ? renderError(gapError) : nothing}
    ${renderWarnings(action, preview)}${renderPreview(changes)}`;
  };
  openDialog({
    title: t(`config.${action}.title`, { application, version }),
    text: t(`config.${action}.text`),
    confirm: t(`config.${kind}.confirm`),
    danger: preview.deletesMost,
    canConfirm: () => preview.changes.length > 0 && !isClosingGaps,
    content: () =>
      html`<p class="soft">
          ${formatTime(step.at)} · ${writerName(step)} ·
          ${givenReason(step) ?? t('author.noreason')}
        </p>
        ${renderChanges()} ${renderReasonField(true)}`,
    action: ({ reason }) => sendReversal(action, version, preview, reason).then(onDone, rethrow),
    reload: () => reload(preview.closeGaps),
  });
}
