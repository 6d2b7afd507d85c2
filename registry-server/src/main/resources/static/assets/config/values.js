// The table of an application's values: problems first, with a filter, and with details on request.

import { html, nothing, repeat } from '../lib.js';
import { t, formatTime } from '../i18n.js';
import { fieldValue } from '../focus.js';
import { redraw } from '../store.js';
import { link } from '../router.js';
import { mayConfigure } from '../session.js';
import { renderSecretsButton } from '../shared/secrets.js';
import { breakable } from './breakable.js';
import { askEdit, askRemove, byKey } from './changes.js';
import { isEditing, renderEditor, renderEditorButton, renderWrittenStep } from './editor.js';
import { renderWriter } from './history.js';
import { showLineBreaks } from './line-breaks.js';
import { renderUndoButton } from './undo-button.js';
import { STATES, renderUsageBadge, renderInstancesByState, worstState } from './usage.js';

/**
 * The states that come first. PENDING is left out: every write passes through it, so the row would
 * jump.
 */
const PROBLEMS = ['REFUSED', 'RESTART', 'OVERRIDDEN', 'UNREAD'];

/** The number of characters of a value that a closed row shows at most. */
const PREVIEW_LENGTH = 200;

/** The number of characters that a closed row shows before a late match of the filter. */
const MATCH_MARGIN = 40;

/** The filter and the open rows. They last until the user selects another application. */
let viewState = null;

/** Returns the sort position of a property's worst state. Problems have the lowest positions. */
function rank({ usage }) {
  const index = PROBLEMS.indexOf(worstState(usage));
  return index >= 0 ? index : PROBLEMS.length;
}

function problemsFirst(a, b) {
  return rank(a) - rank(b) || byKey(a, b);
}

function matches({ key, value, usage }) {
  if (viewState.state && viewState.state !== worstState(usage)) {
    return false;
  }
  const text = `${key}=${value}`.toLowerCase();
  return viewState.words
    .toLowerCase()
    .split(/\s+/)
    .every((word) => text.includes(word));
}

function updateFilter(change) {
  Object.assign(viewState, change);
  redraw();
}

function toggleRow(key) {
  if (!viewState.open.delete(key)) {
    viewState.open.add(key);
  }
  redraw();
}

function renderStateOption(state, all) {
  const count = all.filter(({ usage }) => worstState(usage) === state).length;
  return html`<option value=${state} .selected=${state === viewState.state}>
    ${t('config.state.' + state)} (${count})
  </option>`;
}

function renderFilters(config, all, found, onChanged) {
  return html`<div class="filters">
    <label>
      ${t('config.filter')}
      <input
        type="search"
        autocomplete="off"
        autocapitalize="off"
        spellcheck="false"
        .value=${fieldValue(viewState.words)}
        @input=${({ target }) => updateFilter({ words: target.value })}
      />
    </label>
    <label>
      ${t('config.state')}
      <select @change=${({ target }) => updateFilter({ state: target.value })}>
        <option value="" .selected=${!viewState.state}>${t('config.state.all')}</option>
        ${STATES.map((state) => renderStateOption(state, all))}
      </select>
    </label>
    <p class="soft" role="status">${t('config.found', { found: found.length, all: all.length })}</p>
    ${renderSecretsButton(all, onChanged, config.application)} ${renderEditorButton(config)}
  </div>`;
}

/** Returns where the preview begins, so that it shows the first word of the filter in the value. */
function previewStart(value) {
  const text = value.toLowerCase();
  const words = viewState.words.toLowerCase().split(/\s+/).filter(Boolean);
  const match = words.map((word) => text.indexOf(word)).find((index) => index >= 0) ?? 0;
  const lineStart = value.slice(0, match).lastIndexOf('\n') + 1;
  const start = match - lineStart > 2 * MATCH_MARGIN ? match - MATCH_MARGIN : lineStart;
  // Do not split a surrogate pair.
  return value.codePointAt(start - 1) > 0xffff ? start - 1 : start;
}

function renderValue(value, isOpen) {
  if (isOpen) {
    const renderLine = (line) => [breakable(line.slice(0, PREVIEW_LENGTH)), line.slice(PREVIEW_LENGTH)];
    return html`<code class="expanded" tabindex="0">${showLineBreaks(value, renderLine)}</code>`;
  }
  const from = previewStart(value);
  const to = from + PREVIEW_LENGTH;
  const text = (from > 0 ? '…' : '') + value.slice(from, to) + (to < value.length ? '…' : '');
  return html`<code class="preview">${showLineBreaks(text, breakable)}</code>`;
}

function renderChangeButton(application, label, key, style, action) {
  if (!mayConfigure(application)) {
    return nothing;
  }
  return html`<button class="small ${style}" aria-label="${label}: ${key}" @click=${action}>
    ${label}
  </button>`;
}

function renderDetails(config, property, onChanged) {
  const { application } = config;
  const { key } = property;
  const onDelete = () => askRemove(config, key, onChanged);
  return html`<tr class="details">
    <td colspan="4">
      <div>
        <div>
          <dl class="facts">
            <dt>${t('config.by')}</dt>
            <dd>${renderWriter(property)}</dd>
            <dt>${t('config.at')}</dt>
            <dd>${formatTime(property.at)}</dd>
            <dt>${t('config.version')}</dt>
            <dd><code>${property.version}</code></dd>
          </dl>
          <div class="buttons">
            <a
              class="button quiet small"
              href=${link('config', [application, key])}
              aria-label="${t('config.history')}: ${key}"
              >${t('config.history')}</a
            >
            ${renderChangeButton(application, t('config.delete'), key, 'harm', onDelete)}
          </div>
        </div>
        ${renderInstancesByState(property.usage)}
      </div>
    </td>
  </tr>`;
}

function renderRow(config, property, onChanged) {
  const { application } = config;
  const { key, value, usage, refused } = property;
  const isOpen = viewState.open.has(key);
  const onEdit = () => askEdit(config, key, onChanged);
  return html`<tr class=${isOpen ? 'open' : nothing}>
      <th scope="row">
        <a href=${link('config', [application, key])}><code>${breakable(key)}</code></a>
      </th>
      <td class="value">
        ${renderValue(value, isOpen)}
        ${refused?.reasons.length ? html`<p class="reason">${refused.reasons[0]}</p>` : nothing}
      </td>
      <td>
        <button
          class="disclose"
          aria-expanded=${isOpen}
          title=${t('config.details')}
          @click=${() => toggleRow(key)}
        >
          ${renderUsageBadge(usage)}
        </button>
      </td>
      <td class="acts">
        ${renderUndoButton(application, property, onChanged)}
        ${renderChangeButton(application, t('config.edit'), key, 'quiet', onEdit)}
      </td>
    </tr>
    ${isOpen ? renderDetails(config, property, onChanged) : nothing}`;
}

function renderTable(config, found, onChanged) {
  return html`<table class="values" aria-label=${config.application}>
    <thead>
      <tr>
        <th scope="col">${t('config.key')}</th>
        <th scope="col">${t('config.value')}</th>
        <th scope="col">${t('config.state')}</th>
        <th scope="col"><span class="unseen">${t('config.actions')}</span></th>
      </tr>
    </thead>
    <tbody>
      ${repeat(
        found,
        ({ key }) => key,
        (property) => renderRow(config, property, onChanged),
      )}
    </tbody>
  </table>`;
}

/**
 * Renders the values of an application, or their editor if it is open. The filter begins with the
 * search that has led here, if any. Calls onChanged after the user has changed a value,
 * and linkTo for the URL of a profile.
 */
export function renderValues(config, search, onChanged, linkTo) {
  const { application } = config;
  const isNewSearch = search !== undefined && search !== viewState?.search;
  if (viewState?.application !== application || isNewSearch) {
    viewState = { application, search, words: search ?? '', state: '', open: new Set() };
  }
  if (isEditing(application)) {
    return renderEditor(config, onChanged, linkTo);
  }
  return html`${renderWrittenStep(config, linkTo, onChanged)}${renderStoredValues(config, onChanged)}`;
}

function renderStoredValues(config, onChanged) {
  const { application, properties } = config;
  const all = Object.entries(properties).map(([key, property]) => ({ ...property, key }));
  if (all.length === 0) {
    return html`<p class="soft">${t('config.empty', { application })}</p>
      ${renderEditorButton(config)}`;
  }
  const found = all.filter(matches).sort(problemsFirst);
  return html`${renderFilters(config, all, found, onChanged)}
  ${renderMatches(config, onChanged, found)}`;
}

function renderMatches(config, onChanged, found) {
  if (found.length) {
    return renderTable(config, found, onChanged);
  }
  return html`<p class="empty">${t('config.found.none')}</p>`;
}
