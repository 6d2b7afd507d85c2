// The configuration view: the properties of each application, with their authors and history.

import { html, nothing } from '../lib.js';
import { t } from '../i18n.js';
import { callApi, apiPath } from '../api.js';
import { redraw, state } from '../store.js';
import { link, replaceRoute } from '../router.js';
import { hasRole } from '../session.js';
import { renderError } from '../dialog.js';
import { askAdd } from './changes.js';
import { renderHistory } from './history.js';
import { renderKeptValues, renderUnusedNote, renderWarnings } from './usage.js';
import { renderValues } from './values.js';
import { renderAnonymousNote } from '../shared/author.js';
import './messages.js';

/** The stream reports changes made through this server. Polling detects all others. */
const POLL_INTERVAL_MS = 5_000;
/** Delay that combines the events of many simultaneous writes into one reload. */
const RELOAD_DELAY_MS = 200;

let applications = null;
let selectedConfig = null;
let versions = null;
let error = null;
let pollTimer = null;
let reloadTimer = null;
let latestRequestId = 0;

/** Loads the data for the current route. Ignores the response if a newer request has been sent. */
async function load() {
  const requestId = ++latestRequestId;
  const [application, key] = state.route.parts;
  const keyChanged = versions?.key !== key;
  try {
    const configPath = application ? apiPath`config?selected=${application}` : 'config';
    const loadingConfig = callApi('GET', configPath);
    const answers = await Promise.all([loadingConfig, loadVersions(application, key)]);
    if (requestId !== latestRequestId) {
      return;
    }
    [applications, versions] = answers;
    selectedConfig = applications.selected ?? null;
    error = null;
    if (!application && state.route.view === 'config' && applications.applications.length === 1) {
      replaceRoute('config', [applications.applications[0].name]);
    }
  } catch (failure) {
    if (requestId !== latestRequestId) {
      return;
    }
    error = failure;
  }
  redraw();
  // Scroll to the history, which is below all the properties.
  if (key && keyChanged) {
    requestAnimationFrame(() =>
      requestAnimationFrame(() =>
        document.getElementById('versions')?.scrollIntoView({ block: 'nearest' }),
      ),
    );
  }
}

/** Loads the history of a property. Returns null if no property is selected. */
function loadVersions(application, key) {
  return key ? callApi('GET', apiPath`config/${application}/${key}/versions`) : null;
}

export function enter() {
  load();
  pollTimer ??= setInterval(() => {
    if (!document.hidden) {
      load();
    }
  }, POLL_INTERVAL_MS);
}

export function leave() {
  clearInterval(pollTimer);
  pollTimer = null;
}

export function onEvent(event) {
  // A change at any path may affect the page, because the list of applications shows property
  // counts.
  if (event === 'config' && state.route.view === 'config') {
    reloadTimer ??= setTimeout(() => {
      reloadTimer = null;
      load();
    }, RELOAD_DELAY_MS);
  }
}

/**
 * Describes which applications and profile a configuration name applies to. Returns an empty string
 * for a plain application name.
 */
function describeScope(name) {
  const [application, profile] = name.split(',');
  if (name === 'application') {
    return t('config.all');
  }
  if (!profile) {
    return '';
  }
  const scope = application === 'application' ? t('config.all') : application;
  return t('config.profile', { name: scope, profile });
}

function renderApplication({ name, properties: count }, selected) {
  const hasRefusals = applications.refused?.properties.some(
    (property) => property.application === name,
  );
  const scopeSuffix = describeScope(name) ? ' · ' + describeScope(name) : '';
  return html`<li>
    <a href=${link('config', [name])} aria-current=${name === selected ? 'true' : nothing}
      >${name}</a
    >
    <small>${t('config.count', { count })}${scopeSuffix}</small>
    ${hasRefusals ? html`<span class="pill bad">${t('config.refuses')}</span>` : nothing}
  </li>`;
}

function renderApplicationList(selected) {
  const entries = applications.applications.map((application) =>
    renderApplication(application, selected),
  );
  const addButton = html`<button class="quiet small" @click=${() => askAdd(selected, load)}>
    ${t('config.add')}
  </button>`;
  return html`<section class="card">
    <div class="title">
      <h2>${t('config.applications')}</h2>
      ${hasRole('operator') ? addButton : nothing}
    </div>
    ${renderEntries(entries)}
  </section>`;
}

function renderEntries(entries) {
  if (entries.length) {
    return html`<ul class="found">
      ${entries}
    </ul>`;
  }
  return html`<p class="soft">${t('config.none')}</p>`;
}

function renderProperties() {
  const notes = [
    renderWarnings(selectedConfig),
    renderUnusedNote(selectedConfig),
    renderKeptValues(selectedConfig),
  ];
  return html`<section class="card">
    <h2>
      ${selectedConfig.application} <small>${describeScope(selectedConfig.application)}</small>
    </h2>
    ${notes}${renderValues(selectedConfig, load)}
  </section>`;
}

function renderCards({ parts: [application, key], query }) {
  const hasHistory = versions && versions.key === key && versions.application === application;
  const hasProperties = selectedConfig && selectedConfig.application === application;
  return html`<div class="config-view">
    ${renderApplicationList(application)} ${hasProperties ? renderProperties() : nothing}
    ${hasHistory ? renderHistory(versions, query, load) : nothing}
  </div>`;
}

export function view(route) {
  const isStale = (selectedConfig ?? applications)?.stale;
  return html`<h1>${t('view.config')}</h1>
    <p class="soft">${t('config.about')}</p>
    ${renderAnonymousNote()}
    ${isStale ? html`<p class="note warn" role="status">${t('config.stale')}</p>` : nothing}
    ${error ? renderError(error) : nothing} ${applications ? renderCards(route) : nothing}`;
}
