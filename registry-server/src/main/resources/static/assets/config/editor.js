// Edits the values of one application or profile as text, and shows who uses the written step.

import { html, nothing, repeat } from '../lib.js';
import { t } from '../i18n.js';
import { apiPath, secrets } from '../api.js';
import { openDialog, renderError } from '../dialog.js';
import { redraw } from '../store.js';
import { navigateTo } from '../router.js';
import { mayConfigure } from '../session.js';
import { hasMasks } from '../shared/secrets.js';
import { byKey, nameKeys, renderApplicationField } from './changes.js';
import { askWrite, renderEmptyReview, reviewDraft } from './editor-review.js';
import { readProfiles } from './editor-sections.js';
import { fitsIntoText, toText } from './editor-text.js';
import { readInTime } from './read.js';
import { renderUndoButton } from './undo-button.js';
import { STATES, renderInstancesByState, renderUsageBadge, worstState } from './usage.js';
import './editor-messages.js';

/** The open editors by application. They outlast a visit to another view. */
const drafts = new Map();

/** The step that the editor has written last: {application, version, changes}, or null. */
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
 * Gives an untouched draft the stored properties. The first properties are kept as opened,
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
  Object.assign(draft, {
    properties,
    opened: draft.opened ?? properties,
    showsSecrets: secrets.areShown() && !hasMasks(Object.values(properties)),
    omittedKeys: Object.keys(properties).filter((key) => !fitsIntoText(key)),
    originalText: text,
    text,
  });
}

/**
 * Adds an empty draft if there is none. The draft gets its values when it is rendered. The profiles
 * are read now, to tell later what others have changed in them.
 */
function addDraft(application) {
  if (!drafts.has(application)) {
    const status = { isTouched: false, busy: false, error: null, emptyReview: null };
    const openedProfiles = readProfiles(application);
    drafts.set(application, { application, openedProfiles, originalText: '', text: '', ...status });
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

/** Asks for the name of an application, and opens its text. */
export function askNewApplication() {
  openDialog({
    title: t('editor.new'),
    text: t('editor.new.text'),
    confirm: t('editor.open'),
    onlyReads: true,
    content: renderApplicationField(),
    action: async (fields) => {
      const application = fields.application.trim();
      // The server checks the name.
      await readInTime(apiPath`config/${application}`);
      if (!mayConfigure(application)) {
        throw new Error(t('editor.new.refused', { application }));
      }
      addDraft(application);
      navigateTo('config', [application]);
    },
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
    onlyReads: true,
    action: async () => closeEditor(draft),
  });
}

function showError(draft, error) {
  const isUnanswered = error.status === 0;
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

function renderApplicationLink({ error }, linkTo) {
  const application = error?.belongsTo;
  if (!application) {
    return nothing;
  }
  return html`<p class="profile-links">
    <a href=${linkTo(application, false)} @click=${() => addDraft(application)}
      >${t('editor.profile.open', { application })}</a
    >
  </p>`;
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
    ${error ? renderError(error) : nothing} ${renderApplicationLink(draft, linkTo)}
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

export const isEditing = (application) => mayConfigure(application) && drafts.has(application);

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
  if (!mayConfigure(config.application)) {
    return nothing;
  }
  return html`<button id="editor-open" class="quiet" @click=${() => openEditor(config)}>
    ${t('editor.open')}
  </button>`;
}

/** Returns the usage of the step's changes that are still current, the worst first. */
function usagesOf(version, changes, { properties, deleted = {} }) {
  const stored = new Map(Object.entries(properties));
  const gone = new Map(Object.entries(deleted));
  const usageOf = ({ key, isDeletion }) => {
    if (isDeletion) {
      return gone.get(key);
    }
    return stored.get(key)?.version === version ? stored.get(key).usage : undefined;
  };
  const rank = ({ usage }) => STATES.indexOf(worstState(usage));
  const count = ({ usage }) => usage.states[0]?.count ?? 0;
  return changes
    .map((change) => ({ key: change.key, usage: usageOf(change) }))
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

/** Renders the state of the least used value. A step that is replaced in part is not in use. */
function renderUse(changes, config) {
  const usages = usagesOf(written.version, changes, config);
  const [worst] = usages;
  const count = changes.length - usages.length;
  // The first answer that is drawn may be older than the step.
  written.firstConfig ??= config;
  if (count === 0) {
    return worst ? renderStepUsage(worst) : nothing;
  }
  if (config === written.firstConfig || config.stale) {
    return nothing;
  }
  const hasProblem = worst && worstState(worst.usage) !== 'IN_USE';
  return html`${t('editor.replaced', { count })} ${hasProblem ? renderStepUsage(worst) : nothing}`;
}

/** The page has the usage of one profile only, so it leads to the others. */
function renderUseByProfile(config, linkTo) {
  const byProfile = Map.groupBy(written.changes, ({ profile }) => profile);
  if (byProfile.size === 1 && byProfile.has(undefined)) {
    return renderUse(written.changes, config);
  }
  const renderProfile = ([profile, changes]) => {
    if (!profile) {
      return html`<li>${t('config.profiles.none')}: ${renderUse(changes, config)}</li>`;
    }
    const href = linkTo(config.application + ',' + profile, false);
    return html`<li><a href=${href}>${t('editor.profile.use', { profile })}</a></li>`;
  };
  return html`<ul class="usage">
    ${[...byProfile].map(renderProfile)}
  </ul>`;
}

function renderUndoIfRefused({ application, properties }, onChanged) {
  const refused = Object.entries(properties)
    .map(([key, property]) => ({ ...property, key }))
    .find(({ version, usage }) => version === written.version && worstState(usage) === 'REFUSED');
  return refused ? renderUndoButton(application, refused, onChanged) : nothing;
}

/** Renders the step that the editor has written, and who uses it. */
export function renderWrittenStep(config, linkTo, onChanged) {
  if (written?.application !== config.application) {
    return nothing;
  }
  const onClose = () => {
    written = null;
    redrawThen('editor-open', (button) => button.focus());
  };
  return html`<div class="note editor-result">
    <div role="status">
      ${t('editor.written', { version: written.version, count: written.changes.length })}
      ${renderUseByProfile(config, linkTo)}
    </div>
    ${renderUndoIfRefused(config, onChanged)}
    <button class="quiet small" @click=${onClose}>${t('editor.close')}</button>
  </div>`;
}
