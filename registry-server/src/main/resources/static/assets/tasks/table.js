// The table of tasks, for the view Tasks and for the page of a service.

import { html, nothing, repeat } from '../lib.js';
import { formatTime, t } from '../i18n.js';
import { renderError } from '../dialog.js';
import { link } from '../router.js';
import { liveData } from '../model.js';
import { renderUnavailable } from '../locks/locks.js';
import {
  describeResult,
  formatRunDuration,
  renderChart,
  renderInstance,
  renderResult,
  renderTime,
} from './runs.js';
import './messages.js';

/** The number of rows that a table has at first. Each one needs a request for its runs. */
export const PAGE_SIZE = 50;

const COLUMNS = ['name', 'last', 'instance', 'duration', 'success', 'next', 'runs'];

/** Returns whether the task has a warning. A paused task has none. */
export const needsAttention = ({ failure, missed, pause }) => !pause && Boolean(failure ?? missed);

/** Puts tasks with a warning first, then overdue and paused ones. Keeps the server's order. */
export function worstFirst(tasks) {
  const rank = (task) => (needsAttention(task) ? 2 : Number(Boolean(task.overdue || task.pause)));
  return tasks.toSorted((a, b) => rank(b) - rank(a));
}

/**
 * Renders the tasks of a reader with the given function, or says that they are being read, or why
 * they could not be read.
 */
export function renderWhenRead({ tasks, error, isStale }, renderTasks) {
  if (liveData.locks?.available === false) {
    return renderUnavailable(liveData.locks);
  }
  if (error?.status === 404) {
    return html`<p class="note">${t('task.old')}</p>`;
  }
  if (tasks === null) {
    return error ? renderError(error) : html`<p class="empty reading">${t('task.reading')}</p>`;
  }
  const outdated = html`<p class="note warn" role="alert">${t('task.stale')} ${error?.message}</p>`;
  return html`${error || isStale ? outdated : nothing}${renderTasks(tasks)}`;
}

function renderState({ pause, missed, overdue }) {
  if (pause) {
    return html`<span class="pill">${t('task.paused')}</span>`;
  }
  if (missed) {
    return html`<span class="pill warn">${t('task.missed.' + missed.cause)}</span>`;
  }
  return overdue ? html`<span class="pill">${t('task.overdue')}</span>` : nothing;
}

export const renderNextDue = (task) => html`${renderTime(task.nextDue)} ${renderState(task)}`;

/** Renders the last run, and what it hides: an earlier run that goes on, and an earlier failure. */
export function renderLastRun({ lastRun, runningSince, failure }) {
  if (!lastRun) {
    return html`<span class="soft">${t('task.never')}</span>`;
  }
  const lines = [];
  if (runningSince && lastRun.result !== 'RUNNING') {
    lines.push(html`<div class="soft">${t('task.running', { at: formatTime(runningSince) })}</div>`);
  }
  if (failure && failure.id !== lastRun.id) {
    const earlier = t('task.earlier', { result: describeResult(failure) });
    lines.push(html`<div class="earlier">${earlier} ${renderTime(failure.start)}</div>`);
  }
  return html`${renderResult(lastRun)} ${renderTime(lastRun.start)}${lines}`;
}

function renderRow(task, runs) {
  return html`<tr>
    <th scope="row">
      <a href=${link('tasks', [task.id])}>${task.name}</a>
      <div class="soft">${task.application}</div>
    </th>
    <td data-label=${t('task.last')}>${renderLastRun(task)}</td>
    <td data-label=${t('task.instance')}>${renderInstance(task.lastRun ?? {})}</td>
    <td data-label=${t('task.duration')}>${formatRunDuration(task.lastRun ?? {})}</td>
    <td data-label=${t('task.success')}>${renderTime(task.lastSuccess?.start)}</td>
    <td data-label=${t('task.next')}>${renderNextDue(task)}</td>
    <td data-label=${t('task.runs')}>${runs?.length > 0 ? renderChart(runs) : nothing}</td>
  </tr>`;
}

export function renderTaskTable(tasks, reader) {
  return html`<div class="scroll" tabindex="0" role="region" aria-label=${t('task.list')}>
    <table class="stack task-table">
      <thead>
        <tr>
          ${COLUMNS.map((column) => html`<th scope="col">${t('task.' + column)}</th>`)}
        </tr>
      </thead>
      <tbody>
        ${repeat(
          tasks,
          ({ id }) => id,
          (task) => renderRow(task, reader.runsOf(task)),
        )}
      </tbody>
    </table>
  </div>`;
}
