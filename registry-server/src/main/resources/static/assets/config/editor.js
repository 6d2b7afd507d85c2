// Edits the values of one application or profile as text, and shows who uses the written step.

import { html, nothing, repeat } from '../lib.js';
import { t } from '../i18n.js';
import { secrets } from '../api.js';
import { openDialog, renderError } from '../dialog.js';
import { redraw } from '../store.js';
import { hasRole } from '../session.js';
import { hasMasks } from '../shared/secrets.js';
import { byKey } from './changes.js';
import { askWrite, nameKeys, renderEmptyReview, reviewDraft } from './editor-review.js';
import { fitsIntoText, toText } from './editor-text.js';
import { STATES, renderInstancesByState, renderUsageBadge, worstState } from './usage.js';
import './editor-messages.js';

/** The open editors by application. They outlast a visit to another view. */
const drafts = new Map();

/** The step that the editor has written last: {application, version, keys}, or null. */
let written = null;

const isEdited = ({ text, originalText }) => text !== originalText;

addEventListener('beforeunload', (event) => {
  if ([...drafts.values()].some(isEdited)) {
    event.preventDefault();
  }
});

/** Redraws, and then passes the element to the callback if the page has it. */
function redrawThen(id, callback) {
  redraw();
  requestAnimationFrame(() => {
    const element = document.getElementById(id);
    if (element) {
      callback(element);
    }
  });
}

/** Focuses the text, and brings the error and the buttons below it into view. */
function focusText(area) {
  area.focus();
  area.parentElement.scrollIntoView({ block: 'nearest' });
}

function selectLine(area, line) {
  const lines = area.value.split('\n');
  const start = lines.slice(0, line - 1).reduce((sum, { length }) => sum + length + 1, 0);
  focusText(area);
  area.setSelectionRange(start, start + (lines[line - 1]?.length ?? 0));
  area.scrollTo(0, (area.scrollHeight * (line - 1)) / lines.length - area.clientHeight / 2);
}

/** Replaces only the part of the text that differs, so that the cursor keeps its place. */
function patchText(area, text) {
  const old = area.value;
  const common = Math.min(old.length, text.length);
  let end = 0;
  while (end < common && old.at(-1 - end) === text.at(-1 - end)) {
    end++;
  }
  let start = 0;
  while (start < common - end && old[start] === text[start]) {
    start++;
  }
  area.setRangeText(text.slice(start, text.length - end), start, old.length - end, 'preserve');
}

/**
 * Gives an untouched draft the stored values as its originals. The first values are kept as opened,
 * because the user may have copied their text, and paste it later. An edit that is undone still
 * counts, because another text would end the browser's redo.
 */
function followStoredValues(draft, properties) {
  if (draft.isTouched || draft.busy || draft.properties === properties) {
    return;
  }
  const all = Object.entries(properties).map(([key, { value }]) => ({ key, value }));
  const shown = all.filter(({ key }) => fitsIntoText(key)).sort(byKey);
  const text = toText(shown);
  const area = document.getElementById('editor-text');
  if (text !== draft.text && area?.value === draft.text) {
    patchText(area, text);
  }
  const originals = new Map(shown.map(({ key, value }) => [key, value]));
  const showsSecrets = secrets.areShown() && !hasMasks(Object.values(properties));
  Object.assign(draft, {
    properties,
    showsSecrets,
    // Masks cannot be compared with secrets.
    opened: showsSecrets === draft.showsSecrets ? draft.opened : originals,
    originals,
    omittedKeys: Object.keys(properties).filter((key) => !fitsIntoText(key)),
    originalText: text,
    text,
  });
}

/** Adds an empty draft if there is none. The draft gets its values when it is rendered. */
function addDraft(application) {
  if (!drafts.has(application)) {
    const status = { isTouched: false, busy: false, error: null, emptyReview: null };
    drafts.set(application, { application, originalText: '', text: '', ...status });
  }
}

function openEditor({ application }) {
  addDraft(application);
  written = null;
  redrawThen('editor-text', (area) => {
    area.setSelectionRange(0, 0);
    focusText(area);
  });
}

function closeEditor({ application }) {
  drafts.delete(application);
  redrawThen('editor-open', (button) => button.focus());
}

function onCancel(draft) {
  if (!isEdited(draft)) {
    closeEditor(draft);
    return;
  }
  openDialog({
    title: t('editor.discard.title'),
    confirm: t('editor.discard'),
    danger: true,
    action: async () => closeEditor(draft),
  });
}

function showError(draft, error) {
  const isUnanswered = error.status === 0 || error.name === 'TimeoutError';
  draft.error = isUnanswered ? new Error(t('config.undo.unanswered')) : error;
  if (error.line) {
    redrawThen('editor-text', (area) => selectLine(area, error.line));
  }
}

async function onReview(draft, onChanged) {
  if (draft.busy) {
    return;
  }
  Object.assign(draft, { busy: true, error: null, emptyReview: null });
  redraw();
  try {
    const review = await reviewDraft(draft);
    if (review.changes.length === 0) {
      draft.emptyReview = review;
    } else {
      askWrite(draft, review, (step) => {
        written = { application: draft.application, ...step };
        closeEditor(draft);
        onChanged();
      });
    }
  } catch (error) {
    showError(draft, error);
  }
  draft.busy = false;
  redraw();
}

function renderProfileLinks({ application, error }, linkTo) {
  const nameOf = (profile) => application.split(',')[0] + ',' + profile;
  const others = (error?.profiles ?? []).filter((profile) => nameOf(profile) !== application);
  if (others.length === 0) {
    return nothing;
  }
  const renderLink = (profile) =>
    html`<a href=${linkTo(nameOf(profile), false)} @click=${() => addDraft(nameOf(profile))}
      >${t('editor.profile.open', { profile })}</a
    >`;
  return html`<p class="profile-links">${others.map(renderLink)}</p>`;
}

function renderDraft(draft, onChanged, linkTo) {
  const { application, omittedKeys, text, busy, error, emptyReview } = draft;
  const omitted = html`<p class="note">${t('editor.omitted', { keys: nameKeys(omittedKeys) })}</p>`;
  const maskNote = html`<p class="soft">${t('secrets.kept')}</p>`;
  const onInput = ({ target }) =>
    Object.assign(draft, { text: target.value, isTouched: true, emptyReview: null });
  return html`<div class="editor">
    <p id="editor-hint" class="soft">${t('editor.hint')}</p>
    ${hasMasks(Object.values(draft.properties)) ? maskNote : nothing}
    ${omittedKeys.length > 0 ? omitted : nothing}
    <textarea
      id="editor-text"
      aria-label=${t('editor.label', { application })}
      aria-describedby="editor-hint"
      wrap="off"
      autocapitalize="off"
      spellcheck="false"
      ?readonly=${busy}
      .value=${text}
      @input=${onInput}
    ></textarea>
    ${error ? renderError(error) : nothing} ${renderProfileLinks(draft, linkTo)}
    ${emptyReview ? renderEmptyReview(emptyReview) : nothing}
    <div class="buttons">
      <button class="quiet" ?disabled=${busy} @click=${() => onCancel(draft)}>
        ${t('dialog.cancel')}
      </button>
      <button aria-disabled=${busy} @click=${() => onReview(draft, onChanged)}>
        ${t('editor.review')}
      </button>
    </div>
  </div>`;
}

export const isEditing = (application) => hasRole('operator') && drafts.has(application);

/**
 * Renders the open editor of an application. Calls onChanged after it has written a step, and
 * linkTo for the URL of a profile.
 */
export function renderEditor({ application, properties }, onChanged, linkTo) {
  followStoredValues(drafts.get(application), properties);
  // Each draft gets its own text area, so that the browser's undo never brings another one's text.
  return repeat(
    [drafts.get(application)],
    (draft) => draft,
    (draft) => renderDraft(draft, onChanged, linkTo),
  );
}

export function renderEditorButton(config) {
  if (!hasRole('operator')) {
    return nothing;
  }
  return html`<button id="editor-open" class="quiet" @click=${() => openEditor(config)}>
    ${t('editor.open')}
  </button>`;
}

/** Returns the usage of the step's changes that are still current, the worst first. */
function usagesOf({ version, keys }, { properties, deleted = {} }) {
  const stored = new Map(Object.entries(properties));
  const gone = new Map(Object.entries(deleted));
  const usageOf = (key) =>
    stored.get(key)?.version === version ? stored.get(key).usage : gone.get(key);
  const rank = ({ usage }) => STATES.indexOf(worstState(usage));
  const count = ({ usage }) => usage.states[0]?.count ?? 0;
  return keys
    .map((key) => ({ key, usage: usageOf(key) }))
    .filter(({ usage }) => usage)
    .sort((a, b) => rank(a) - rank(b) || count(b) - count(a));
}

function renderStepUsage({ key, usage }) {
  if (usage.instances === 0 || worstState(usage) === 'IN_USE') {
    return renderUsageBadge(usage);
  }
  return html`${renderUsageBadge(usage)}
    <details ?open=${worstState(usage) === 'REFUSED'}>
      <summary><code>${key}</code></summary>
      ${renderInstancesByState(usage)}
    </details>`;
}

/** Renders the step that the editor has written, with the state of its least used value. */
export function renderWrittenStep(config) {
  if (written?.application !== config.application) {
    return nothing;
  }
  const [worst] = usagesOf(written, config);
  const onClose = () => {
    written = null;
    redrawThen('editor-open', (button) => button.focus());
  };
  return html`<div class="note editor-result">
    <div role="status">
      ${t('editor.written', { version: written.version, count: written.keys.length })}
      ${worst ? renderStepUsage(worst) : nothing}
    </div>
    <button class="quiet small" @click=${onClose}>${t('editor.close')}</button>
  </div>`;
}
