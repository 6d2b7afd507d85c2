// Shows which running instances use a value, and why others do not.

import { html, nothing, repeat } from '../lib.js';
import { t } from '../i18n.js';
import { link } from '../router.js';
import { breakable } from './breakable.js';

const TONES = {
  REFUSED: 'bad',
  RESTART: 'warn',
  OVERRIDDEN: 'warn',
  UNREAD: 'warn',
  PENDING: 'warn',
  UNKNOWN: '',
  IN_USE: 'good',
};

export const STATES = Object.keys(TONES);

/** Maps a state that only a newer server knows to UNKNOWN. */
const normalizeState = (state) => (STATES.includes(state) ? state : 'UNKNOWN');

function describeCount({ state, count }, total) {
  return t('config.use.' + normalizeState(state), { count, all: total });
}

/** Returns the worst state of a value. The server lists that state first. */
export function worstState(usage) {
  return normalizeState(usage?.states[0]?.state);
}

/** Shows the worst state of a value, with the number of instances in that state. */
export function renderUsageBadge(usage) {
  const worst = usage?.states[0];
  const text = worst ? describeCount(worst, usage.instances) : t('config.use.none');
  return html`<span class="pill ${TONES[worstState(usage)]}">${text}</span>`;
}

function renderExample({ instance, reason }) {
  const why = reason ? html`: <bdi>${reason}</bdi>` : nothing;
  return html`<li><bdi>${instance ?? t('config.use.unnamed')}</bdi>${why}</li>`;
}

function renderInstancesInState(group, total) {
  const { state, count, examples } = group;
  const more = count - examples.length;
  const isExplained = examples.length > 0 && examples.every(({ reason }) => reason);
  const needsHint = state === 'UNKNOWN' && !isExplained;
  const hasMore = examples.length > 0 && more > 0;
  return html`<li>
    ${describeCount(group, total)}
    ${needsHint ? html`<small>${t('config.use.silent')}</small>` : nothing}
    <ul>
      ${examples.map(renderExample)}
      ${hasMore ? html`<li>${t('config.use.more', { count: more })}</li>` : nothing}
    </ul>
  </li>`;
}

/** Lists all states of a value, with their instances and reasons. */
export function renderInstancesByState(usage) {
  if (!usage?.states.length) {
    return nothing;
  }
  return html`<ul class="usage">
    ${usage.states.map((group) => renderInstancesInState(group, usage.instances))}
  </ul>`;
}

/**
 * Shows each warning once, although all keys of a list carry it. The server words them in English.
 */
export function renderWarnings({ properties }) {
  const sentences = new Set(
    Object.values(properties).flatMap(({ usage }) => usage?.warnings ?? []),
  );
  return [...sentences].map(
    (sentence) =>
      html`<p class="note warn" role="alert">
        <strong>${t('config.warning')}</strong> <span lang="en">${breakable(sentence)}</span>
      </p>`,
  );
}

function renderKeptValue(application, key, { instances, states }) {
  const keeping = {
    instances,
    states: states.filter(({ state }) => state === 'REFUSED' || state === 'RESTART'),
  };
  if (keeping.states.length === 0) {
    return nothing;
  }
  return html`<div class="note warn">
    <a href=${link('config', [application, key])}>${breakable(t('config.kept', { key }))}</a>
    <details>
      <summary>${renderUsageBadge(keeping)}</summary>
      ${renderInstancesByState(keeping)}
    </details>
  </div>`;
}

/** Shows the deleted properties whose old value is still in use. */
export function renderKeptValues({ application, deleted = {} }) {
  return repeat(
    Object.keys(deleted),
    (key) => key,
    (key) => renderKeptValue(application, key, deleted[key]),
  );
}

/**
 * Renders a note if no running instance imports the configuration, suggesting a similar name if
 * there is one.
 */
export function renderUnusedNote({ application, instances, nearest }) {
  if (instances !== 0) {
    return nothing;
  }
  return html`<p class="note">
    ${t('config.nobody', { application })} ${renderSuggestion(nearest)}
  </p>`;
}

function renderSuggestion(nearest) {
  if (!nearest) {
    return nothing;
  }
  return html`<a href=${link('config', [nearest])}>${t('config.nearest', { nearest })}</a>`;
}
