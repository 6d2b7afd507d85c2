// The page of one task: its last runs, the link to its claims, and the button that forgets it.

import { html, nothing, repeat } from '../lib.js';
import { formatTime, t } from '../i18n.js';
import { apiPath, callApi } from '../api.js';
import { openDialog, renderReasonField } from '../dialog.js';
import { link, navigateTo } from '../router.js';
import { liveData } from '../model.js';
import { hasRole } from '../session.js';
import { claimNames } from '../locks/claims.js';
import { listedClaims } from '../locks/locks.js';
import {
  describeResult,
  formatRunDuration,
  renderCause,
  renderChart,
  renderInstance,
  renderResult,
  renderTime,
} from './runs.js';
import { renderLastRun, renderNextDue } from './table.js';
import './messages.js';

const COLUMNS = ['start', 'result', 'due', 'duration', 'instance', 'cause'];

function askToForget(task) {
  const path = apiPath`lock-service/tasks/${task.id}`;
  let shown = task.lastRun;
  openDialog({
    title: t('forget.title', task),
    text: () =>
      t('forget.text', {
        result: describeResult(shown),
        at: shown.start ? formatTime(shown.start) : '–',
      }),
    content: renderReasonField(),
    confirm: t('forget.do'),
    danger: true,
    action: async ({ reason }) => {
      await callApi('DELETE', path + '?' + new URLSearchParams({ lastRun: shown.id, reason }));
      navigateTo('tasks');
    },
    reload: async () => {
      shown = (await callApi('GET', path)).lastRun;
    },
  });
}

/** Links to the lock with the task's claims, or to a search if that lock is not certain. */
function renderClaimsLink({ name, application, lastRun }) {
  // ShedLock makes no claims, and its runs have no due time.
  if (!lastRun.due) {
    return nothing;
  }
  const names = claimNames({ name, application });
  const locks = listedClaims().filter(({ task }) => names.includes(task.name));
  const href = locks.length === 1 ? link('locks', [locks[0].name]) : link('locks', [], { q: name });
  return html`<a href=${href}>${t('claim.title')}</a>`;
}

function renderApplication({ application }) {
  if (liveData.services.has(application)) {
    return html`<a href=${link('services', [application], { tab: 'tasks' })}>${application}</a>`;
  }
  return application ?? '–';
}

function renderRun(run) {
  const cause = renderCause(run);
  return html`<tr>
    <th scope="row">${renderTime(run.start)}</th>
    <td data-label=${t('task.result')}>${renderResult(run)}</td>
    <td data-label=${t('task.due')}>${renderTime(run.due)}</td>
    <td data-label=${t('task.duration')}>${formatRunDuration(run)}</td>
    <td data-label=${t('task.instance')}>${renderInstance(run)}</td>
    <td class=${cause === nothing ? 'none' : 'cause'} data-label=${t('task.cause')}>${cause}</td>
  </tr>`;
}

function renderRuns(runs) {
  if (!runs) {
    return html`<p class="empty reading">${t('task.reading')}</p>`;
  }
  return html`${renderChart(runs)}
    <div class="scroll" tabindex="0" role="region" aria-label=${t('task.runs')}>
      <table class="stack task-table">
        <thead>
          <tr>
            ${COLUMNS.map((column) => html`<th scope="col">${t('task.' + column)}</th>`)}
          </tr>
        </thead>
        <tbody>
          ${repeat(runs, ({ id }) => id, renderRun)}
        </tbody>
      </table>
    </div>`;
}

export function renderTask(task, runs) {
  const forgetButton = html`<button class="harm" @click=${() => askToForget(task)}>
    ${t('forget.do')}
  </button>`;
  return html`<div class="card task-facts">
      <dl class="facts">
        <dt>${t('task.application')}</dt>
        <dd>${renderApplication(task)}</dd>
        <dt>${t('task.last')}</dt>
        <dd>${renderLastRun(task)}</dd>
        <dt>${t('task.success')}</dt>
        <dd>${renderTime(task.lastSuccess?.start)}</dd>
        <dt>${t('task.next')}</dt>
        <dd>${renderNextDue(task)}</dd>
      </dl>
      <div class="buttons">
        ${renderClaimsLink(task)} ${hasRole('operator') ? forgetButton : nothing}
      </div>
    </div>
    <div class="card task-runs">
      <h2>${t('task.runs')}</h2>
      ${renderRuns(runs)}
    </div>`;
}
