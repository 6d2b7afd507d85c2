// A chart of a service's last hour: the number of instances, and when each address had an instance.
// A restarted instance has a new id, but the same address.

import { html, nothing, svg } from '../lib.js';
import { addMessages, formatRange, t } from '../i18n.js';
import { link } from '../router.js';
import { endpointOf } from '../model.js';
import { isPlannedDeparture, renderLegend } from '../shared/activity.js';
import { COLUMN_MS, renderTimeline } from './timeline.js';

addMessages({
  en: {
    'bars.label': '{place}: registered {count} times in the last hour',
    'bars.label.one': '{place}: registered once in the last hour',
    'bars.steady': '{place}: registered for the whole hour',
    'bars.more': 'and {count} more {count|address|addresses}',
    'bars.lost': 'lost: {range}',
    'bars.out': 'registered, but not up: {range}',
    'bars.unknown': 'not registered, or no data',
    'bars.good': 'joined, or up',
    'bars.warn': 'changed, or not up',
    'bars.bad': 'lost without a normal stop',
    'bars.closed': 'stopped normally, or drained',
    'bars.none': 'not registered, or no data',
  },
  zh: {
    'bars.label': '{place}：最近一小时注册 {count} 次',
    'bars.steady': '{place}：整个小时都已注册',
    'bars.more': '另有 {count} 个地址',
    'bars.lost': '掉线：{range}',
    'bars.out': '已注册，但不可用：{range}',
    'bars.unknown': '未注册，或没有数据',
    'bars.good': '上线或可用',
    'bars.warn': '变更或不可用',
    'bars.bad': '意外掉线',
    'bars.closed': '正常停止或排空',
    'bars.none': '未注册，或没有数据',
  },
});

const HOUR = 3_600_000;
const MAX_BARS = 12;
const byNumber = new Intl.Collator('en', { numeric: true });

/**
 * Returns the intervals in which an instance was registered, by endpoint: {id, from, to, up, lost}.
 * A new interval begins when the instance goes up or down. An interval is lost if its end cannot
 * have been a normal stop.
 */
function intervalsByEndpoint(instances, events, earlierEvents, now) {
  const earlierStatus = new Map(earlierEvents.map(({ instance, status }) => [instance, status]));
  const found = new Map();
  const intervalsOf = (instanceOrEvent) => {
    const place = endpointOf(instanceOrEvent);
    if (!found.has(place)) {
      found.set(place, []);
    }
    return found.get(place);
  };
  for (const event of events) {
    const { change, instance: id, at } = event;
    const up = (event.status ?? 'UP') === 'UP';
    const intervals = intervalsOf(event);
    if (change !== 'JOINED' && !intervals.some((interval) => interval.id === id)) {
      const status = earlierStatus.get(id);
      const wasUp = status ? status === 'UP' : up || change === 'UPDATED';
      intervals.push({ id, from: now - HOUR, up: wasUp });
    }
    const previous = intervals.findLast((interval) => interval.id === id);
    if (change === 'LEFT') {
      Object.assign(previous, { to: at, lost: !isPlannedDeparture(event) && !event.mayBeStop });
    } else if (change === 'JOINED' || previous.up !== up) {
      if (previous) {
        previous.to ??= at;
      }
      intervals.push({ id, from: at, up });
    }
  }
  for (const instance of instances.values()) {
    const intervals = intervalsOf(instance);
    if (!intervals.some(({ id }) => id === instance.id)) {
      const from = instance.registeredAt ? Date.parse(instance.registeredAt) : now - HOUR;
      intervals.push({ id: instance.id, from, up: instance.status === 'UP' });
    }
  }
  for (const intervals of found.values()) {
    intervals.sort((a, b) => a.from - b.from);
    // The successor of an instance may be known before the event that reports its departure.
    intervals.forEach((interval, i) => {
      interval.to ??= instances.has(interval.id) ? now : (intervals[i + 1]?.from ?? now);
    });
  }
  return found;
}

function renderBar(name, [place, intervals], now) {
  const start = now - HOUR;
  const x = (at) => (100 * Math.max(0, at - start)) / HOUR;
  const renderSegment = (tone, from, to, title) =>
    svg`<rect
      class=${tone}
      x="${x(from)}%"
      width="${Math.max(0.4, x(to) - x(from))}%"
      y="2"
      height="10"
      rx="1"
      ><title>${title}</title></rect
    >`;
  const gaps = intervals
    .filter(({ lost }) => lost)
    .map(({ to }) => ({ from: to, to: intervals.find(({ from }) => from >= to)?.from ?? now }));
  const count = new Set(intervals.map(({ id }) => id)).size;
  const steady = count === 1 && intervals[0].from <= start && x(intervals.at(-1).to) > 99;
  const label = steady ? t('bars.steady', { place }) : t('bars.label', { place, count });
  const renderGap = ({ from, to }) =>
    renderSegment('gap', from, to, t('bars.lost', { range: formatRange(from, to) }));
  const renderInterval = ({ from, to, up }) => {
    if (up) {
      return renderSegment('there', from, to, formatRange(from, to));
    }
    return renderSegment('out', from, to, t('bars.out', { range: formatRange(from, to) }));
  };
  const renderLossMark = ({ from }) =>
    svg`<rect class="end" x="${x(from)}%" width="2" y="0" height="14"></rect>`;
  return html`<dt>
      <a href=${link('services', [name, place])}><code>${place}</code></a>
    </dt>
    <dd>
      <svg class="bar" width="100%" height="14" role="img" aria-label=${label}>
        <title>${t('bars.unknown')}</title>
        ${gaps.map(renderGap)} ${intervals.map(renderInterval)} ${gaps.map(renderLossMark)}
      </svg>
    </dd>`;
}

/**
 * Renders the number of instances over time, and below it a bar for each address. The addresses
 * with the most changes come first.
 * @param name the name of the service
 * @param instances the registered instances, by id
 * @param history the events, oldest first. Those before the last hour give the status at its start
 */
export function renderServiceChart(name, instances, history) {
  const start = Date.now() - HOUR;
  const events = history.filter(({ at }) => at > start);
  const earlierEvents = history.filter(({ at }) => at <= start);
  // Round the time up, so that the chart only moves when a new column begins.
  const now = Math.ceil(Date.now() / COLUMN_MS) * COLUMN_MS;
  const byEndpoint = intervalsByEndpoint(instances, events, earlierEvents, now);
  const endpoints = [...byEndpoint].sort(mostChangesFirst);
  const upIntervals = endpoints.flatMap(([, intervals]) => intervals.filter(({ up }) => up));
  return html`<dl class="bars">
      ${renderTimeline(upIntervals, instances.size, events, now)}
      ${endpoints.slice(0, MAX_BARS).map((endpoint) => renderBar(name, endpoint, now))}
      <dt></dt>
      <dd class="ends"><span>${t('timeline.ago')}</span><span>${t('timeline.now')}</span></dd>
    </dl>
    ${renderLegend('bars.', ['good', 'warn', 'bad', 'closed', 'none'])}
    ${renderOmittedNote(endpoints)}`;
}

function renderOmittedNote(intervals) {
  if (intervals.length > MAX_BARS) {
    return html`<p class="soft">${t('bars.more', { count: intervals.length - MAX_BARS })}</p>`;
  }
  return nothing;
}

function mostChangesFirst([placeA, intervalsA], [placeB, intervalsB]) {
  return intervalsB.length - intervalsA.length || byNumber.compare(placeA, placeB);
}
