// The tab Configuration of a service's page. The parameters profile and show of the URL select what
// it shows.

import { html, nothing } from '../lib.js';
import { t } from '../i18n.js';
import { apiPath, secrets } from '../api.js';
import { redraw } from '../store.js';
import { link } from '../router.js';
import { renderError } from '../dialog.js';
import { liveData, parseLaneName } from '../model.js';
import { groupProfiles, parseConfigName, renderApplicationCard } from './application-card.js';
import { loadSteps } from './history.js';
import { readInTime } from './read.js';
import { renderAnonymousNote } from '../shared/author.js';
import './messages.js';

/** The stream reports changes made through this server. Polling detects all others. */
const POLL_INTERVAL_MS = 5_000;
/** Delay that combines the events of many simultaneous writes into one reload. */
const RELOAD_DELAY_MS = 200;

/** {name, showsSteps}, or null outside of a service's page. Only the open tab has a name. */
let wanted = null;
let answer = null;
let steps = null;
/** Whether the answer has its secrets instead of masks. */
let hasSecrets = false;
let error = null;
/** Polling waits for the pending answer, or a slow server would never be heard. */
let isLoading = false;
let pollTimer = null;
let reloadTimer = null;
let latestRequestId = 0;

const applicationOf = (service) => parseLaneName(service)?.service ?? service;

/** Ignores the response if a newer request has been sent. */
async function load() {
  if (!wanted) {
    return;
  }
  const requestId = ++latestRequestId;
  const { name, showsSteps } = wanted;
  let answers = [answer, steps, hasSecrets];
  let failure = null;
  isLoading = true;
  try {
    answers = await Promise.all([
      readInTime(name ? apiPath`config?selected=${name}` : 'config'),
      showsSteps ? loadSteps(name) : null,
      secrets.areShown(),
    ]);
  } catch (caught) {
    failure = caught;
  }
  if (requestId === latestRequestId) {
    [answer, steps, hasSecrets] = answers;
    error = failure;
    isLoading = false;
    redraw();
  }
}

/** Loads the number of properties, and if the tab is open, its content. */
export function enter(service, query, isOpen) {
  const application = applicationOf(service);
  const name = query.profile ? application + ',' + query.profile : application;
  const previous = wanted;
  wanted = isOpen ? { name, showsSteps: query.show === 'steps' } : {};
  if (!previous || previous.name !== wanted.name || previous.showsSteps !== wanted.showsSteps) {
    error = null;
    load();
  }
  pollTimer ??= setInterval(() => {
    if (wanted.name && !document.hidden && !isLoading) {
      load();
    }
  }, POLL_INTERVAL_MS);
}

export function leave() {
  wanted = null;
  clearInterval(pollTimer);
  pollTimer = null;
}

export function onEvent(event) {
  if (event === 'config' && wanted) {
    reloadTimer ??= setTimeout(() => {
      reloadTimer = null;
      load();
    }, RELOAD_DELAY_MS);
  }
}

/** Returns the label of the tab: {count, tone}. */
export function summarize(service) {
  const application = applicationOf(service);
  const hasRefusals = liveData.findings.some(
    ({ kind, subject }) =>
      kind === 'refused' && parseConfigName(subject).application === application,
  );
  const tone = hasRefusals ? 'warn' : '';
  if (!answer) {
    return { tone };
  }
  const group = groupProfiles(answer.applications).find(({ name }) => name === application);
  return { count: group?.properties ?? 0, tone };
}

function renderCard(service) {
  const isHidden = hasSecrets && !secrets.areShown();
  if (!wanted?.name || answer?.selected?.application !== wanted.name || isHidden) {
    return error ? nothing : html`<p class="empty reading">${t('config.reading')}</p>`;
  }
  const linkTo = (name, showsSteps) => {
    const { profile } = parseConfigName(name);
    return link('services', [service], {
      tab: 'config',
      ...(profile && { profile }),
      ...(showsSteps && { show: 'steps' }),
    });
  };
  const page = { showsSteps: wanted.showsSteps, error, reload: load, linkTo };
  return html`<div class="config-view">${renderApplicationCard(answer, steps, page)}</div>`;
}

/** Shared values reach every service, so the tab leads to them. */
function renderSharedLink() {
  const shared = groupProfiles(answer?.applications ?? []).find(
    ({ name }) => name === 'application',
  );
  if (!shared) {
    return nothing;
  }
  return html`<p>
    <a href=${link('config', [shared.members[0].name])}
      >${t('config.count', { count: shared.properties })} · ${t('config.all')} →</a
    >
  </p>`;
}

export function render(service) {
  const staleNote = html`<p class="note warn" role="status">${t('config.stale')}</p>`;
  return html`${renderAnonymousNote()} ${answer?.stale ? staleNote : nothing}
    ${error ? renderError(error) : nothing} ${renderCard(service)} ${renderSharedLink()}
    <p class="soft">${t('config.about')}</p>`;
}
