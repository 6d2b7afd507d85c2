// The page of one task: its state, its last runs, and the link to its claims.

import { html, nothing, repeat } from '../lib.js';
import { formatTime, t } from '../i18n.js';
import { link } from '../router.js';
import { liveData } from '../model.js';
import { claimNames } from '../locks/claims.js';
import { listedClaims } from '../locks/locks.js';
import { principalName } from '../shared/author.js';
import { renderActions, renderOutcome } from './actions.js';
import {
  formatRunDuration,
  renderCause,
  renderChart,
  renderDue,
  renderInstance,
  renderResult,
  renderTime,
} from './runs.js';
import { renderLastRun, renderNextDue } from './table.js';
import './messages.js';

const COLUMNS = ['start', 'result', 'due', 'duration', 'instance', 'cause'];

/** Links to the lock with the task's claims, or to a search if that lock is not certain. */
function renderClaimsLink({ name, application }, runs) {
  // ShedLock makes no claims, and its runs have no due time.
  if (!runs.some(({ due }) => due)) {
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
    <td data-label=${t('task.due')}>${renderDue(run)}</td>
    <td data-label=${t('task.duration')}>${formatRunDuration(run)}</td>
    <td data-label=${t('task.instance')}>${renderInstance(run)}</td>
    <td class=${cause === nothing ? 'none' : 'cause'} data-label=${t('task.cause')}>${cause}</td>
  </tr>`;
}

function renderRuns(runs) {
  if (runs.length === 0) {
    return html`<p class="empty">${t('task.never')}</p>`;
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

/** Explains why the task does not run. */
function renderHindrance({ pause, missed, runningSince }) {
  if (pause) {
    const values = { by: principalName(pause.by), at: formatTime(pause.at), reason: pause.reason };
    return html`<p class="note task-state">${t('task.paused.about', values)}</p>`;
  }
  if (missed) {
    const at = formatTime((missed.cause === 'HANGING' && runningSince) || missed.since);
    const text = t('task.missed.about.' + missed.cause, { at });
    return html`<p class="note warn task-state">${text}</p>`;
  }
  return nothing;
}

export function renderTask(task, reader) {
  const runs = reader.runsOf(task);
  return html`${renderHindrance(task)}
    <div class="card task-facts">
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
        ${renderClaimsLink(task, runs)} ${renderActions(task, runs, () => reader.refresh())}
      </div>
      <div class="task-outcome" role="status">${renderOutcome(runs)}</div>
    </div>
    <div class="card task-runs">
      <h2>${t('task.runs')}</h2>
      ${renderRuns(runs)}
    </div>`;
}
