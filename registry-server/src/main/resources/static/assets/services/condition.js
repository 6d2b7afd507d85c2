// Summarizes a service in a few words, with the colour of the server's finding.

import { html, nothing } from '../lib.js';
import { addMessages, t } from '../i18n.js';
import { liveData } from '../model.js';
import { findingsAbout, pillTone } from '../shared/findings.js';
import { isPlanned } from './planned.js';
import '../shared/service-messages.js';

addMessages({
  en: {
    'services.since': '0 up, since {at}',
    'state.flapping': 'comes and goes',
    'state.planned': '{count} drained',
    'state.reduced': 'lacks a few instances',
  },
  zh: {
    'services.since': '自 {at} 起无可用实例',
    'state.flapping': '反复上下线',
    'state.planned': '{count} 个已排空',
    'state.reduced': '缺少少量实例',
  },
});

const findingOf = (service) => findingsAbout(service, 'down', 'degraded', 'flapping', 'reduced')[0];

/** Returns the tone of the worst finding about the instances of a service. */
export const toneOf = (service) => pillTone(findingOf(service));

/**
 * Returns the condition of a service, or of its endpoints at one place: {key, tone, count}.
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
  if (finding?.kind === 'reduced') {
    return { key: 'state.reduced', tone };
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

export function renderCondition({ key, tone, count }) {
  return html`<span class="pill ${tone}">${t(key, { count })}</span>`;
}

/** Renders a problem that callers report although the instances are up. */
export function renderProblemPill(service, trouble) {
  if (!trouble) {
    return nothing;
  }
  return html` <span class="pill ${callToneOf(service)}">${trouble}</span>`;
}

export function describeUpCount(endpoints) {
  return t('services.up', {
    up: endpoints.filter((endpoint) => endpoint.up).length,
    all: endpoints.length,
  });
}
