// Describes the runs of a task: the result, the duration, the instance, and a chart of them all.

import { html, nothing, svg } from '../lib.js';
import { formatDuration, formatTime, t } from '../i18n.js';
import { link } from '../router.js';
import { principalName } from '../shared/author.js';
import './messages.js';

const TONES = { SUCCEEDED: 'good', FAILED: 'bad', LOST: 'bad', SKIPPED: 'warn', RUNNING: 'running' };

/** The chart has room for all runs that the lock service keeps. */
const SLOTS = 20;
const SLOT_WIDTH = 8;
const BAR_WIDTH = 6;
const MAX_BAR_HEIGHT = 24;
const MIN_BAR_HEIGHT = 3;
/** The room below the bars, for the marks that tell the results apart without colour. */
const MARK_HEIGHT = 9;
const MARKS = { FAILED: 'm1 3l4 4m0-4l-4 4', LOST: 'm1 3l4 4m0-4l-4 4', SKIPPED: 'm1 5h4' };

export const describeResult = ({ result }) => t('run.' + result);

export const renderTime = (at) => (at ? html`<time datetime=${at}>${formatTime(at)}</time>` : '–');

export function renderResult(run) {
  return html`<span class="pill ${TONES[run.result] ?? ''}">${describeResult(run)}</span>`;
}

/** Returns the milliseconds that a run has taken so far, or undefined if they are unknown. */
function durationOf({ result, start, durationMs }) {
  return result === 'RUNNING' && start ? Math.max(0, Date.now() - Date.parse(start)) : durationMs;
}

export function formatRunDuration(run) {
  const ms = durationOf(run);
  if (ms === undefined) {
    return '–';
  }
  return ms < 1000 ? t('run.ms', { ms }) : formatDuration(ms);
}

/** Removes the call from an owner such as billing@host:12/Billing.close#3. */
export const processOf = (owner) => owner?.replace(/\/[^/]*#\d+$/, '');

/** Names the process as a lock's holder does, and links to its instance if it is registered. */
export function renderInstance({ service, endpoint, owner }) {
  if (!service || !endpoint) {
    return processOf(owner) ?? '–';
  }
  return html`${processOf(owner)}
    <div><a href=${link('services', [service, endpoint])}><code>${endpoint}</code></a></div>`;
}

export function describeReason({ reason, holder }) {
  return t('run.reason.' + reason, { holder: processOf(holder) ?? t('run.somebody') });
}

/** Renders the cause of a result other than a success. */
export function renderCause(run) {
  const { result, exception, reason } = run;
  if (exception) {
    return html`<code>${exception}</code>`;
  }
  if (reason) {
    return describeReason(run);
  }
  return result === 'LOST' || result === 'ENDED' ? t('run.about.' + result) : nothing;
}

/** Renders the due time of a run, or who has asked for it. */
export function renderDue({ due, requestedBy }) {
  return requestedBy ? t('run.requested', { by: principalName(requestedBy) }) : renderTime(due);
}

/** Renders a bar for each run, the newest at the right. Its height is the duration. */
export function renderChart(runs) {
  const shown = runs.slice(0, SLOTS);
  const longest = Math.max(1, ...shown.map((run) => durationOf(run) ?? 0));
  const results = [...Map.groupBy(shown, describeResult)]
    .map(([result, same]) => `${same.length} ${result}`)
    .join(t('list.and'));
  const width = SLOTS * SLOT_WIDTH;
  return html`<svg
    class="runs"
    viewBox="0 0 ${width} ${MAX_BAR_HEIGHT + MARK_HEIGHT}"
    role="img"
    aria-label=${t('run.chart', { results })}
  >
    <path class="axis" d="M0 ${MAX_BAR_HEIGHT + 0.5}H${width}" />
    ${shown.map((run, age) => renderBar(run, width - (age + 1) * SLOT_WIDTH + 1, longest))}
  </svg>`;
}

function renderBar(run, x, longest) {
  const height = Math.max(MIN_BAR_HEIGHT, (MAX_BAR_HEIGHT * (durationOf(run) ?? 0)) / longest);
  const title = [run.start && formatTime(run.start), describeResult(run), formatRunDuration(run)];
  const mark = MARKS[run.result];
  return svg`<g class=${TONES[run.result] ?? ''}>
    <title>${title.filter(Boolean).join(' · ')}</title>
    <rect x=${x} y=${MAX_BAR_HEIGHT - height} width=${BAR_WIDTH} height=${height} rx="1" />
    ${mark ? svg`<path d="M${x} ${MAX_BAR_HEIGHT}${mark}" />` : nothing}
  </g>`;
}
