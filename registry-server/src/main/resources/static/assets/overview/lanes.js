// A chart of the last hour, with one track each for instances, the ensemble, locks and
// configuration. The user can zoom in on ten minutes.

import { html, nothing, svg } from '../lib.js';
import { addMessages, formatClock, formatRange, t, formatTime } from '../i18n.js';
import { link } from '../router.js';
import { displayLockName, findRecovery, knowsActivity, liveData } from '../model.js';
import { renderLegend, toneOf, worstTone } from '../shared/activity.js';
import { renderPending } from '../shared/pending.js';

addMessages({
  en: {
    'lanes.title': 'The last hour',
    'lanes.none': 'No events.',
    'lanes.hour': 'Show the last hour',
    'lanes.zoom': 'Show the ten minutes from {from}',
    'lanes.count': '{at}: {count} events',
    'lanes.count.one': '{at}: 1 event',
    'lanes.lane': '{name}: {count} events',
    'lanes.lane.one': '{name}: 1 event',
    'lanes.waits': '{name}: a client has been waiting for this lock since {at}',
    'lanes.bad': 'lost or failed',
    'lanes.warn': 'changed, or a failure that has ended',
    'lanes.good': 'joined or recovered',
    'lanes.closed': 'stopped normally, or drained',
    'lanes.lasts': 'thin line: a long wait for a lock, or a ZooKeeper member that does not answer',
  },
  zh: {
    'lanes.title': '最近一小时',
    'lanes.none': '没有事件。',
    'lanes.hour': '显示最近一小时',
    'lanes.zoom': '显示从 {from} 开始的十分钟',
    'lanes.count': '{at}：{count} 个事件',
    'lanes.lane': '{name}：{count} 个事件',
    'lanes.waits': '{name}：自 {at} 起有等待者',
    'lanes.bad': '掉线或故障',
    'lanes.warn': '变更，或故障已恢复',
    'lanes.good': '上线或恢复',
    'lanes.closed': '正常停止或排空',
    'lanes.lasts': '细线：长时间等锁，或 ZooKeeper 成员无响应',
  },
});

const MINUTE = 60_000;
const TEN_MINUTES = 10 * MINUTE;
const KINDS = ['services', 'ensemble', 'locks', 'config'];

/** Returns the period to show: the ten minutes that begin at query.from, or else the last hour. */
export function selectedPeriod({ from }) {
  const end = Math.ceil(Date.now() / TEN_MINUTES) * TEN_MINUTES;
  if (from) {
    return { from: Number(from), to: Number(from) + TEN_MINUTES };
  }
  return { from: end - 7 * TEN_MINUTES, to: end };
}

/**
 * Returns the number of events of a kind and their worst tone for each minute, as [time,
 * {count, tone}].
 */
function marksByMinute(kind, { from, to }) {
  const found = new Map();
  for (const entry of liveData.activity.filter((candidate) => candidate.kind === kind)) {
    for (const [minute, count] of Object.entries(entry.minutes)) {
      const at = Number(minute) * MINUTE;
      if (at >= from && at < to) {
        const mark = found.get(at) ?? { count: 0, tone: '' };
        found.set(at, { count: mark.count + count, tone: worstTone([mark.tone, toneOf(entry)]) });
      }
    }
  }
  return [...found];
}

/**
 * Returns the intervals of long lock waits or of outages in the ensemble, depending on the kind:
 * {from, to, title}.
 */
function lastingProblems(kind) {
  if (kind === 'locks') {
    const named = new Set(liveData.findings.flatMap((finding) => finding.arguments.locks ?? []));
    return (liveData.locks?.locks ?? [])
      .filter((entry) => entry.waitingSince && named.has(entry.name))
      .map((entry) => ({
        from: entry.waitingSince,
        to: Date.now(),
        title: t('lanes.waits', {
          name: displayLockName(entry.name),
          at: formatTime(entry.waitingSince, 'short'),
        }),
      }));
  }
  if (kind !== 'ensemble') {
    return [];
  }
  return liveData.activity
    .filter((entry) => entry.kind === kind && entry.change.endsWith('AWAY'))
    .map((entry) => ({
      from: entry.since,
      to: findRecovery(entry)?.since ?? Date.now(),
      title: t('change.' + entry.change),
    }));
}

function isTrackEmpty(kind, period) {
  const hasLastingProblem = lastingProblems(kind).some(({ to }) => to > period.from);
  return !hasLastingProblem && marksByMinute(kind, period).length === 0;
}

function renderTrack(kind, period) {
  const x = (at) => 100 * Math.min(1, Math.max(0, (at - period.from) / (period.to - period.from)));
  const width = (from, to) => x(to) - x(from);
  const marks = marksByMinute(kind, period);
  const name = t('view.' + kind);
  const total = marks.reduce((sum, [, { count }]) => sum + count, 0);
  const renderBar = ({ from, to, title }) =>
    svg`<rect class="lasts" x="${x(from)}%" width="${width(from, to)}%" y="8" height="6"
      ><title>${title}</title></rect
    >`;
  const intervals = lastingProblems(kind)
    .filter(({ from, to }) => width(from, to) > 0)
    .map(renderBar);
  const renderMark = ([at, mark]) => {
    const title = t('lanes.count', { at: formatTime(at, 'short'), count: mark.count });
    return svg`<rect
      class="mark ${mark.tone}"
      x="${x(at)}%"
      width="${width(at, at + MINUTE)}%"
      y="2"
      height="18"
      rx="2"
      ><title>${title}</title></rect
    >`;
  };
  const future = svg`<rect
    class="ahead"
    x="${x(Date.now())}%"
    width="${width(Date.now(), period.to)}%"
    height="22"
  ></rect>`;
  return html`<dt>${name}</dt>
    <dd>
      <svg
        width="100%"
        height="22"
        role="img"
        aria-label=${t('lanes.lane', { name, count: total })}
      >
        ${intervals} ${marks.map(renderMark)} ${future}
      </svg>
    </dd>`;
}

function renderAxis(query, { from, to }) {
  const zoomed = to - from === TEN_MINUTES;
  const step = zoomed ? 2 * MINUTE : TEN_MINUTES;
  const times = Array.from({ length: (to - from) / step }, (_, i) => from + i * step);
  return html`<dt></dt>
    <dd class="axis">${times.map((at) => renderAxisLabel(query, zoomed, at))}</dd>`;
}

function renderAxisLabel(query, zoomed, at) {
  if (zoomed) {
    return html`<span>${formatClock(at)}</span>`;
  }
  return html`<a
    href=${link('overview', [], { ...query, from: at })}
    aria-label=${t('lanes.zoom', { from: formatTime(at, 'short') })}
    >${formatClock(at)}</a
  >`;
}

export function renderActivityChart(query) {
  const period = selectedPeriod(query);
  const { from, ...rest } = query;
  const heading = from ? formatRange(period.from, period.to) : t('lanes.title');
  if (!from && KINDS.every((kind) => isTrackEmpty(kind, period))) {
    return html`<section class="card one-line" aria-labelledby="lanes">
      <h2 id="lanes">${heading}</h2>
      ${knowsActivity() ? html`<p class="soft">${t('lanes.none')}</p>` : renderPending()}
    </section>`;
  }
  return html`<section class="card" aria-labelledby="lanes">
    <div class="title">
      <h2 id="lanes">${heading}</h2>
      ${from ? html`<a href=${link('overview', [], rest)}>${t('lanes.hour')}</a>` : nothing}
    </div>
    <dl class="lanes">
      ${KINDS.map((kind) => renderTrack(kind, period))}${renderAxis(query, period)}
    </dl>
    ${renderLegend('lanes.', ['bad', 'warn', 'good', 'closed', 'lasts'])}
  </section>`;
}
