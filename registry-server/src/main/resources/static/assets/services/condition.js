// Summarizes a service in a few words, with the colour of the server's finding.

import { html, nothing } from '../lib.js';
import { addMessages, formatTime, t } from '../i18n.js';
import { link } from '../router.js';
import { liveData } from '../model.js';
import { findingsAbout, pillTone } from '../shared/findings.js';
import { isPlanned } from './planned.js';
import '../shared/service-messages.js';

addMessages({
  en: {
    'services.since': '0 up, since {at}',
    'services.left': '{address} left at {at} without deregistering, and has not been replaced.',
    'services.died.count': '{text}, {count} died',
    'services.lane': 'The lane {lane} gets {percent}% of the requests, and needs attention.',
    'state.died': '{count} died',
    'state.lane': 'problem in the lane {lane}',
    'state.flapping': 'comes and goes',
    'state.planned': '{count} drained',
    'state.reduced': 'lacks a few instances',
  },
  zh: {
    'services.since': '自 {at} 起无可用实例',
    'services.left': '{address} 于 {at} 未经注销即下线，尚无新实例替代。',
    'services.died.count': '{text}，{count} 个异常下线',
    'services.lane': '泳道 {lane} 承接 {percent}% 的请求，需要关注。',
    'state.died': '{count} 个异常下线',
    'state.lane': '泳道 {lane} 异常',
    'state.flapping': '反复上下线',
    'state.planned': '{count} 个已排空',
    'state.reduced': '缺少少量实例',
  },
});

const findingOf = (service) => findingsAbout(service, 'down', 'degraded', 'flapping', 'reduced')[0];

const countsOf = (service) => findingsAbout(service, 'down', 'degraded', 'reduced')[0]?.arguments;

/** Returns the lanes of a service that have a finding, as {name, lane, percent, tone}. */
function troubledLanes(service) {
  const kinds = ['down', 'degraded', 'flapping', 'failure', 'sick', 'failing', 'cutoff'];
  return [...liveData.shares]
    .map(([lane, percent]) => {
      const name = service + '@' + lane;
      return { name, lane, percent, tone: pillTone(findingsAbout(name, ...kinds)[0]) };
    })
    .filter(({ tone }) => tone)
    .sort((a, b) => (b.tone === 'bad') - (a.tone === 'bad'));
}

/** Returns the tone of the worst finding about the instances of a service. */
export const toneOf = (service) => pillTone(findingOf(service));

/**
 * Returns the condition of a service, or of its endpoints at one place: {key, tone, count, lane}.
 */
export function conditionOf(service, endpoints, place) {
  const up = endpoints.filter((endpoint) => endpoint.up).length;
  const planned = endpoints.filter(isPlanned).length;
  const finding = place && up + planned === endpoints.length ? null : findingOf(service);
  const tone = pillTone(finding);
  if (endpoints.some(({ state }) => state === 'FLAPPING')) {
    return { key: 'state.flapping', tone };
  }
  if (up === 0) {
    return { key: 'state.down', tone };
  }
  const [troubled] = place ? [] : troubledLanes(service);
  if (troubled && !tone) {
    return { key: 'state.lane', tone: troubled.tone, lane: troubled.lane };
  }
  if (finding?.kind === 'reduced') {
    return { key: 'state.reduced', tone };
  }
  if (up > 1 && up + planned === endpoints.length && finding?.arguments.died > 0) {
    return { key: 'state.died', tone, count: finding.arguments.died };
  }
  if (finding || up + planned < endpoints.length) {
    return { key: up === 1 ? 'state.last' : 'state.some', tone };
  }
  if (planned > 0) {
    return { key: 'state.planned', tone, count: planned };
  }
  return { key: 'state.up', tone: liveData.knowsFindings ? 'good' : '' };
}

/** Returns the tone of the worst finding that the callers of a service have caused. */
export function callToneOf(service) {
  return pillTone(findingsAbout(service, 'failure', 'sick')[0]);
}

export function renderCondition({ key, tone, count, lane }) {
  return html`<span class="pill ${tone}">${t(key, { count, lane })}</span>`;
}

/** Renders a problem that callers report although the instances are up. */
export function renderProblemPill(service, trouble) {
  if (!trouble) {
    return nothing;
  }
  return html` <span class="pill ${callToneOf(service)}">${trouble}</span>`;
}

/** Renders a note for each lane with a problem, and for each lost instance that has no row. */
export function renderConditionNotes(service) {
  const renderLane = (troubled) =>
    html`<p class="note ${troubled.tone}">
      <a href=${link('services', [troubled.name])}>${t('services.lane', troubled)}</a>
    </p>`;
  const renderLoss = ({ address, at }) =>
    html`<div>${t('services.left', { address, at: formatTime(at) })}</div>`;
  const lost = countsOf(service)?.losses ?? [];
  const losses = html`<div class="note losses ${toneOf(service)}">${lost.map(renderLoss)}</div>`;
  return html`${troubledLanes(service).map(renderLane)} ${lost.length > 0 ? losses : nothing}`;
}

/** Counts the endpoints that are up. With a service, adds its instances that have died. */
export function describeUpCount(endpoints, service) {
  const text = t('services.up', {
    up: endpoints.filter((endpoint) => endpoint.up).length,
    all: endpoints.length,
  });
  const count = countsOf(service)?.died;
  return count > 0 ? t('services.died.count', { text, count }) : text;
}
