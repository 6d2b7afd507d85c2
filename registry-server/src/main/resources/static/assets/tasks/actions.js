// The actions on the page of a task: run now, pause, resume, stop and forget.

import { html, nothing } from '../lib.js';
import { formatDuration, formatTime, t } from '../i18n.js';
import { apiPath, callApi } from '../api.js';
import { openDialog, renderReasonField } from '../dialog.js';
import { navigateTo } from '../router.js';
import { hasRole, mayConfigure } from '../session.js';
import { describeResult, processOf, renderCause, renderResult } from './runs.js';
import './messages.js';

/** The lock service waits 30 s for an instance, and must have the time to say that none came. */
const RUN_TIMEOUT_MS = 45_000;

/** The answer to the last request to run, {run, owner}, or to stop, {freeWithinMs}. */
let outcome = null;

export function clearOutcome() {
  outcome = null;
}

const pathOf = (task) => apiPath`lock-service/tasks/${task.id}`;

/** Returns the query string for the parameters that have a value. */
function queryOf(parameters) {
  const given = Object.entries(parameters).filter(([, value]) => value);
  return given.length > 0 ? '?' + new URLSearchParams(given) : '';
}

function askToRun(task, refresh) {
  openDialog({
    title: t('task.run.title', task),
    text: t('task.run.text'),
    content: renderReasonField(),
    confirm: t('task.run.do'),
    wait: RUN_TIMEOUT_MS,
    action: async ({ reason }) => {
      outcome = await callApi('POST', pathOf(task) + '/runs' + queryOf({ reason }));
      refresh();
    },
  });
}

function askToPause(task, refresh) {
  openDialog({
    title: t('task.pause.title', task),
    text: t('task.pause.text'),
    content: renderReasonField(true),
    confirm: t('task.pause.do'),
    action: async ({ reason }) => {
      await callApi('PUT', pathOf(task) + '/pause', { body: { reason } });
      refresh();
    },
  });
}

function askToResume(task, refresh) {
  openDialog({
    title: t('task.resume.title', task),
    text: t('task.resume.text'),
    content: renderReasonField(),
    confirm: t('task.resume.do'),
    action: async ({ reason }) => {
      await callApi('DELETE', pathOf(task) + '/pause' + queryOf({ reason }));
      refresh();
    },
  });
}

function askToStop(task, run, refresh) {
  openDialog({
    title: t('task.stop.title', task),
    text: t('task.stop.text', { at: formatTime(run.start), process: processOf(run.owner) ?? '–' }),
    content: renderReasonField(),
    confirm: t('task.stop.do'),
    danger: true,
    action: async ({ reason }) => {
      outcome = await callApi('POST', pathOf(task) + '/stop' + queryOf({ run: run.id, reason }));
      refresh();
    },
  });
}

function askToForget(task) {
  const path = pathOf(task);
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

function renderButton(label, style, onClick) {
  return html`<button class=${style} @click=${onClick}>${t(label)}</button>`;
}

const mayControl = ({ application }) =>
  application ? mayConfigure(application) : hasRole('operator');

/**
 * Renders the buttons that the user may use in the present state of the task.
 * @param refresh reads the task again
 */
export function renderActions(task, runs, refresh) {
  if (!mayControl(task)) {
    return nothing;
  }
  const running = runs.findLast(({ result }) => result === 'RUNNING');
  const buttons = [
    task.reported && renderButton('task.run.do', '', () => askToRun(task, refresh)),
    task.pause
      ? renderButton('task.resume.do', 'quiet', () => askToResume(task, refresh))
      : renderButton('task.pause.do', 'quiet', () => askToPause(task, refresh)),
    running && renderButton('task.stop.do', 'harm', () => askToStop(task, running, refresh)),
    task.lastRun && renderButton('forget.do', 'harm', () => askToForget(task)),
  ];
  return buttons.map((button) => button || nothing);
}

/** Renders what has become of the last request to run or to stop the task. */
export function renderOutcome(runs) {
  if (outcome === null) {
    return nothing;
  }
  if (!outcome.run) {
    const span = formatDuration(outcome.freeWithinMs);
    return html`<p class="note">${t('task.stop.done', { span })}</p>`;
  }
  // The result stays when newer runs push the run out of the list.
  outcome.known = runs.find(({ id }) => id === outcome.run) ?? outcome.known;
  const { known, owner } = outcome;
  const result = known ? html`${renderResult(known)} ${renderCause(known)}` : t('task.run.waiting');
  return html`<p class="note">${t('task.run.accepted', { process: processOf(owner) })} ${result}</p>`;
}
