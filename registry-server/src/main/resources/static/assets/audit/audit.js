// The view of the audit trail, which shows who changed what and why.

import { html, nothing, repeat } from '../lib.js';
import { t, formatTime } from '../i18n.js';
import { fieldValue } from '../focus.js';
import { redraw, state } from '../store.js';
import { replaceRoute } from '../router.js';
import { containsWords, wordsOf } from '../services/search.js';
import { principalName, renderAnonymousNote } from '../shared/author.js';
import {
  allRecords,
  changesError,
  completeSince,
  foldSteps,
  kindOf,
  loadRecords,
  lockAuditError,
} from './records.js';
import '../shared/service-messages.js';
import './messages.js';

const POLL_INTERVAL_MS = 5_000;
const PAGE_SIZE = 100;

const SHOW_OPTIONS = ['operators', 'EXPIRED', 'GRANTED', 'all'];
const AREAS = ['', 'LOCK', 'TASK', 'INSTANCE', 'CONFIGURATION', 'LANE', 'ZNODE'];
const TONE = {
  FORCED: 'warn',
  DELETED: 'warn',
  REMOVED: 'warn',
  REVOKED: 'warn',
  EXPIRED: 'warn',
  TASK_PAUSE: 'warn',
  TASK_STOP: 'warn',
  TASK_FORGET: 'warn',
  CREATED: 'good',
};

let loaded = false;
let rowLimit = PAGE_SIZE;
let timer = null;
/** The steps whose entries are shown. */
const openSteps = new Set();

async function reload() {
  await loadRecords();
  loaded = true;
  redraw();
}

export function enter() {
  rowLimit = PAGE_SIZE;
  reload();
  timer ??= setInterval(() => {
    if (!document.hidden) {
      reload();
    }
  }, POLL_INTERVAL_MS);
}

export function leave() {
  clearInterval(timer);
  timer = null;
}

export function onEvent(event) {
  if (event === 'changes' && state.route.view === 'audit') {
    reload();
  }
}

/** Returns the choices of the two lists. A URL may have others, which do not count. */
function selectionOf({ show, area }) {
  return {
    show: SHOW_OPTIONS.includes(show) ? show : 'operators',
    area: AREAS.includes(area) ? area : '',
  };
}

function isSelected(record, { show, area }) {
  return (show === 'all' || kindOf(record) === show) && (area === '' || record.area === area);
}

/** A search finds the words that a row shows, in the language of the page. */
function matches(record, words) {
  const { subject, detail, by, reason, what, area } = record;
  const status = area === 'INSTANCE' && detail ? t('status.' + detail) : '';
  return containsWords([subject, detail, status, by, reason, t('audit.did.' + what)], words);
}

function renderFilters(query) {
  const setFilter = (name) => (event) => {
    const { [name]: _, ...others } = query;
    rowLimit = PAGE_SIZE;
    const newQuery = event.target.value ? { ...others, [name]: event.target.value } : others;
    replaceRoute('audit', [], newQuery);
  };
  const renderSelect = (name, options, chosen) =>
    html`<label>
      ${t('audit.' + name)}
      <select @change=${setFilter(name)}>
        ${options.map(
          (option) =>
            html` <option value=${option} .selected=${option === chosen}>
              ${t('audit.' + name + '.' + (option || 'all'))}
            </option>`,
        )}
      </select>
    </label>`;
  return html`<div class="filters">
    ${renderSelect('show', SHOW_OPTIONS, selectionOf(query).show)}
    ${renderSelect('area', AREAS, selectionOf(query).area)}
    <label>
      ${t('audit.search')}
      <input
        type="search"
        autocomplete="off"
        .value=${fieldValue(query.q ?? '')}
        @input=${setFilter('q')}
      />
    </label>
  </div>`;
}

function renderReversal({ kind, step, before }) {
  const text = before ? t('audit.mark.before', { step: before }) : t('audit.mark.' + kind, { step });
  return html` <span class="pill reversal">${text}</span>`;
}

function renderRow(record) {
  const reason = record.operator ? (record.reason ?? t('author.noreason')) : '–';
  return html`<tr>
    <td class="brief" data-label=${t('audit.at')}>
      <time datetime=${new Date(record.at).toISOString()}>${formatTime(record.at)}</time>
    </td>
    <td class="brief" data-label=${t('audit.what')}>
      <span class="pill ${TONE[record.what] ?? ''}">${t('audit.did.' + record.what)}</span>
    </td>
    <td data-label=${t('audit.subject')}>
      <a href=${record.href}>${record.subject}</a> <small>${t('audit.area.' + record.area)}</small>
    </td>
    <td class=${record.detail ? '' : 'none'} data-label=${t('audit.detail')}>
      ${describeDetail(record)}
    </td>
    <td data-label=${t('audit.by')}>${record.operator ? principalName(record.by) : '–'}</td>
    <td class=${record.operator ? '' : 'none'} data-label=${t('audit.reason')}>
      ${reason}${record.reversal ? renderReversal(record.reversal) : nothing}
    </td>
  </tr>`;
}

function renderStep(step, summary, renderEntry) {
  const onToggle = ({ target }) => {
    if (target.open) {
      openSteps.add(step.step);
    } else {
      openSteps.delete(step.step);
    }
    redraw();
  };
  const isOpen = openSteps.has(step.step);
  return html`<details class="audit-step" ?open=${isOpen} @toggle=${onToggle}>
    <summary>${summary}</summary>
    <ul>
      ${isOpen ? step.entries.map(renderEntry) : nothing}
    </ul>
  </details>`;
}

function renderConfigurationStep(step) {
  const otherSubject = (entry) => (entry.subject === step.subject ? '' : entry.subject);
  const renderEntry = (entry) =>
    html`<li>
      <a href=${entry.href}>${entry.detail}</a>${renderHiddenDifference(entry)}
      <small>${t('audit.did.' + entry.what)} ${otherSubject(entry)}</small>
    </li>`;
  const summaryKey = step.stepMayBeCut ? 'audit.step.cut' : 'audit.step';
  return renderStep(step, t(summaryKey, { count: step.entries.length }), renderEntry);
}

function renderHostChange(step) {
  const { detail, entries } = step;
  const mayBeCut = entries.some(({ stepMayBeCut }) => stepMayBeCut);
  const values = { status: t('status.' + detail), count: entries.length };
  const renderEntry = ({ href, subject }) => html`<li><a href=${href}>${subject}</a></li>`;
  return renderStep(step, t(mayBeCut ? 'audit.host.cut' : 'audit.host', values), renderEntry);
}

function describeDetail(record) {
  if (record.entries) {
    return record.area === 'HOST' ? renderHostChange(record) : renderConfigurationStep(record);
  }
  if (record.area === 'INSTANCE' && record.detail) {
    return t('status.' + record.detail);
  }
  return html`${record.detail ?? '–'}${renderHiddenDifference(record)}`;
}

function renderHiddenDifference({ hidesDifference }) {
  return hidesDifference ? html` <small>${t('audit.hidden')}</small>` : nothing;
}

const COLUMNS = ['at', 'what', 'subject', 'detail', 'by', 'reason'];

function renderTable(found) {
  return html`<div class="scroll" tabindex="0" role="region" aria-label=${t('view.audit')}>
      <table class="stack">
        <thead>
          <tr>
            ${COLUMNS.map((column) => html`<th scope="col">${t('audit.' + column)}</th>`)}
          </tr>
        </thead>
        <tbody>
          ${repeat(found.slice(0, rowLimit), recordKey, renderRow)}
        </tbody>
      </table>
    </div>
    ${renderMoreButton(found)}`;
}

function renderMoreButton(found) {
  if (found.length > rowLimit) {
    return html`<div class="buttons">
      <button class="quiet" @click=${showMore}>${t('audit.more')}</button>
    </div>`;
  }
  return nothing;
}

function showMore() {
  rowLimit += PAGE_SIZE;
  redraw();
}

function recordKey(record) {
  return record.revision + record.area + record.subject + record.what + record.detail;
}

export function view({ query }) {
  const selection = selectionOf(query);
  const words = wordsOf(query.q ?? '');
  const selected = allRecords().filter((record) => isSelected(record, selection));
  const matching = words.length > 0 ? selected.filter((each) => matches(each, words)) : selected;
  const found = foldSteps(matching);
  return html`<h1>${t('view.audit')}</h1>
    <p class="soft">${t('audit.about')}</p>
    ${renderAnonymousNote()} ${renderChangesError()} ${renderLockAuditError()}
    <div class="card">
      ${renderFilters(query)} ${renderDroppedNote(selection)} ${renderRecords(found)}
    </div>`;
}

function renderDroppedNote(selection) {
  const since = completeSince((record) => isSelected(record, selection));
  if (since === 0) {
    return nothing;
  }
  return html`<p class="soft">${t('audit.dropped', { at: formatTime(since) })}</p>`;
}

function renderChangesError() {
  if (!changesError) {
    return nothing;
  }
  const text = t('audit.nochanges', { reason: changesError.message });
  return html`<p class="note bad" role="alert">${text}</p>`;
}

function renderRecords(found) {
  if (!loaded) {
    return html`<p class="empty reading">${t('audit.reading')}</p>`;
  }
  if (found.length > 0) {
    return renderTable(found);
  }
  if (changesError) {
    return nothing;
  }
  return html`<p class="empty">${t(lockAuditError ? 'audit.none.nolocks' : 'audit.none')}</p>`;
}

function renderLockAuditError() {
  if (!lockAuditError) {
    return nothing;
  }
  return html`<p class="note warn" role="status">${describeLockAuditError()}</p>`;
}

function describeLockAuditError() {
  if (lockAuditError.status === 403) {
    return t('audit.operators');
  }
  return t('audit.nolocks', { reason: lockAuditError.message });
}
