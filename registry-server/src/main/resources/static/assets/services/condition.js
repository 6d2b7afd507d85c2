// Summarizes the endpoints of a service in a few words and a colour.

import { html, nothing } from '../lib.js';
import { addMessages, t } from '../i18n.js';
import { isPlanned } from './planned.js';
import '../shared/service-messages.js';

addMessages({
  en: {
    'services.since': '0 up, since {at}',
    'state.flapping': 'comes and goes',
    'state.planned': '{count} drained',
  },
  zh: {
    'services.since': '自 {at} 起无可用实例',
    'state.flapping': '反复上下线',
    'state.planned': '{count} 个已排空',
  },
});

const FLAPPING = { key: 'state.flapping', tone: 'bad' };

/**
 * Returns the condition of a service: {key, tone, count}. Planned work has no tone, unless it leaves
 * no instance up.
 */
export function conditionOf(endpoints) {
  const up = endpoints.filter((endpoint) => endpoint.up).length;
  const planned = endpoints.filter(isPlanned).length;
  const steady = endpoints.filter((endpoint) => endpoint.state !== 'FLAPPING').length;
  if (steady === 0) {
    return FLAPPING;
  }
  if (up === 0) {
    return { key: 'state.down', tone: 'bad' };
  }
  if (steady < endpoints.length) {
    return FLAPPING;
  }
  if (up + planned < endpoints.length) {
    return { key: up === 1 ? 'state.last' : 'state.some', tone: 'warn' };
  }
  if (planned > 0) {
    return { key: 'state.planned', tone: '', count: planned };
  }
  return { key: 'state.up', tone: 'good' };
}

export function renderCondition({ key, tone, count }) {
  return html`<span class="pill ${tone}">${t(key, { count })}</span>`;
}

/** Renders a problem that callers report although the instances are up. */
export function renderProblemPill(trouble) {
  if (!trouble) {
    return nothing;
  }
  return html` <span class="pill bad">${trouble}</span>`;
}

export function describeUpCount(endpoints) {
  return t('services.up', {
    up: endpoints.filter((endpoint) => endpoint.up).length,
    all: endpoints.length,
  });
}
