// The tab Tasks of a service's page.

import { html, nothing } from '../lib.js';
import { t } from '../i18n.js';
import { link } from '../router.js';
import { TaskReader } from './reader.js';
import { needsAttention, PAGE_SIZE, renderTaskTable, renderWhenRead, worstFirst } from './table.js';
import './messages.js';

const reader = new TaskReader();

/** The service whose page is open. */
let openService = null;
let isTabOpen = false;

/** An application may register under another name, and several applications may share a task. */
function ownTasks(tasks) {
  const isOwn = (each) => each?.application === openService || each?.service === openService;
  return worstFirst(
    tasks.filter((task) => [task, task.lastRun, task.lastSuccess, task.failure].some(isOwn)),
  );
}

export function enter(service, isShown) {
  if (service !== openService || isShown !== isTabOpen) {
    openService = service;
    isTabOpen = isShown;
    reader.start((tasks) => (isShown ? ownTasks(tasks).slice(0, PAGE_SIZE) : []));
  }
}

export function leave() {
  openService = null;
  reader.stop();
}

/** Returns the label of the tab: {count, tone}. */
export function summarize() {
  if (reader.tasks === null) {
    return {};
  }
  const own = ownTasks(reader.tasks);
  return { count: own.length, tone: own.some(needsAttention) ? 'warn' : '' };
}

function renderOwn(tasks) {
  const own = ownTasks(tasks);
  const table = renderTaskTable(own.slice(0, PAGE_SIZE), reader);
  const none = html`<p class="empty">${t('task.service.none', { name: openService })}</p>`;
  const more = html`<p>
    <a href=${link('tasks', [], { q: openService })}>${t('task.back')}</a>
  </p>`;
  return html`<div class="card">
    ${own.length > 0 ? table : none} ${own.length > PAGE_SIZE ? more : nothing}
  </div>`;
}

export const render = () => renderWhenRead(reader, renderOwn);
