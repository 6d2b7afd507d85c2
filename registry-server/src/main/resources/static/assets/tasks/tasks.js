// The view Tasks: the list of all scheduled tasks, and the page of one task.

import { html, nothing } from '../lib.js';
import { t } from '../i18n.js';
import { fieldValue } from '../focus.js';
import { link, replaceRoute } from '../router.js';
import { displayLockName } from '../model.js';
import { claimNames, renderTasksCard } from '../locks/claims.js';
import { listedClaims } from '../locks/locks.js';
import { clearOutcome } from './actions.js';
import { TaskReader } from './reader.js';
import { PAGE_SIZE, renderTaskTable, renderWhenRead, worstFirst } from './table.js';
import { renderTask } from './task-page.js';
import './messages.js';

export const paged = true;

const reader = new TaskReader();

let rowLimit = PAGE_SIZE;
/** The task whose page is open, or undefined for the list. */
let openId;

const findTask = (id) => reader.tasks?.find((task) => task.id === id);

export const title = ({ parts: [id] }) => findTask(id)?.name;

function hasAllWords({ q = '' }, ...texts) {
  const text = texts.join(' ').toLowerCase();
  return q.toLowerCase().split(/\s+/).every((word) => text.includes(word));
}

function search(tasks, query) {
  return worstFirst(tasks.filter(({ name, application }) => hasAllWords(query, name, application)));
}

export function enter({ parts: [id], query }) {
  rowLimit = PAGE_SIZE;
  if (id !== openId) {
    leave();
    openId = id;
  }
  if (id) {
    reader.startWithOne(id);
  } else {
    reader.start((tasks) => search(tasks, query).slice(0, rowLimit));
  }
}

export function leave() {
  reader.stop();
  clearOutcome();
}

function showMore() {
  rowLimit += PAGE_SIZE;
  reader.refresh();
}

function onSearchInput({ target: { value } }) {
  replaceRoute('tasks', [], value ? { q: value } : {});
}

function renderList(tasks, query) {
  if (tasks.length === 0) {
    return html`<div class="card"><p class="empty">${t('task.none')}</p></div>`;
  }
  const found = search(tasks, query);
  const table = renderTaskTable(found.slice(0, rowLimit), reader);
  const more = html`<div class="buttons">
    <button class="quiet" @click=${showMore}>${t('locks.more')}</button>
  </div>`;
  return html`<div class="card">
    <label class="find">
      ${t('task.search')}
      <input
        type="search"
        .value=${fieldValue(query.q ?? '')}
        autocomplete="off"
        @input=${onSearchInput}
      />
    </label>
    <p class="soft" role="status">
      ${t(query.q ? 'task.found' : 'task.count', { found: found.length, count: tasks.length })}
    </p>
    ${found.length > 0 ? table : nothing} ${found.length > rowLimit ? more : nothing}
  </div>`;
}

/** A task has only claims if its client or the lock service records no runs. */
function renderUnrecorded(query) {
  if (reader.tasks === null && reader.error?.status !== 404) {
    return nothing;
  }
  const recorded = new Set(reader.tasks?.flatMap(claimNames));
  const claims = listedClaims().filter(({ task, application }) => {
    return !recorded.has(task.name) && hasAllWords(query, displayLockName(task.name), application);
  });
  return renderTasksCard(claims, claims.length, t('task.unrecorded'));
}

function renderPage(id) {
  const task = findTask(id);
  const unknown = html`<p class="empty">${t('task.unknown')}</p>`;
  return html`<p><a href=${link('tasks')}>← ${t('task.back')}</a></p>
    <h1>${task?.name ?? id}</h1>
    ${renderWhenRead(reader, () => (task ? renderTask(task, reader) : unknown))}`;
}

export function view({ parts: [id], query }) {
  if (id) {
    return renderPage(id);
  }
  return html`<h1>${t('view.tasks')}</h1>
    ${renderWhenRead(reader, (tasks) => renderList(tasks, query))}${renderUnrecorded(query)}`;
}
