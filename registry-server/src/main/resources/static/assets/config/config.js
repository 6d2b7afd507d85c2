// The configuration view: finds an application, and shows its properties or its steps.

import { html, nothing, repeat } from '../lib.js';
import { t } from '../i18n.js';
import { fieldValue } from '../focus.js';
import { apiPath, secrets } from '../api.js';
import { redraw, state } from '../store.js';
import { link, navigateTo, replaceRoute } from '../router.js';
import { mayConfigure, mayConfigureAny } from '../session.js';
import { renderError } from '../dialog.js';
import {
  describeScope,
  groupProfiles,
  parseConfigName,
  renderApplicationCard,
} from './application-card.js';
import { breakable, marked } from './breakable.js';
import { askAdd } from './changes.js';
import { askNewApplication } from './editor.js';
import { loadSteps, renderHistory } from './history.js';
import { readInTime } from './read.js';
import { renderAnonymousNote } from '../shared/author.js';
import './messages.js';

/** The stream reports changes made through this server. Polling detects all others. */
const POLL_INTERVAL_MS = 5_000;
/** Delay that combines the events of many simultaneous writes into one reload. */
const RELOAD_DELAY_MS = 200;
const SEARCH_DELAY_MS = 150;

let applications = null;
let enteredApplication;
let selectedConfig = null;
let versions = null;
let steps = null;
/** The content of the search field. The route follows it with a delay. */
let searchText = '';
/** The search that the loaded applications answer. */
let answeredSearch = '';
/** Whether the loaded values have their secrets instead of masks. */
let hasSecrets = false;
let error = null;
/** Polling waits for the pending answer, or a slow server would never be heard. */
let isLoading = false;
let pollTimer = null;
let reloadTimer = null;
let latestRequestId = 0;

const showsSteps = ({ parts: [application, key], query }) =>
  Boolean(application) && !key && query.tab === 'steps';

/** Loads the data for the current route. Ignores the response if a newer request has been sent. */
async function load() {
  const requestId = ++latestRequestId;
  const [application, key] = state.route.parts;
  const search = searchText.trim();
  const withSecrets = secrets.areShown();
  const keyChanged = versions?.key !== key;
  isLoading = true;
  try {
    const answers = await Promise.all([
      readInTime(configPath(application, search)),
      loadVersions(application, key),
      showsSteps(state.route) ? loadSteps(application) : null,
    ]);
    if (requestId !== latestRequestId) {
      return;
    }
    [applications, versions, steps] = answers;
    selectedConfig = applications.selected ?? null;
    hasSecrets = withSecrets;
    answeredSearch = search;
    error = null;
    const showsAll = state.route.view === 'config' && !application && !searchText;
    if (showsAll && hasOnlyOneChoice(applications.applications)) {
      replaceRoute('config', [applications.applications[0].name]);
    }
  } catch (failure) {
    if (requestId !== latestRequestId) {
      return;
    }
    error = failure;
  }
  isLoading = false;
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

/** A user who may configure only other applications needs the list, to add their first values. */
function hasOnlyOneChoice(listed) {
  return groupProfiles(listed).length === 1 && (mayConfigure(listed[0].name) || !mayConfigureAny());
}

function configPath(application, search) {
  if (application) {
    return apiPath`config?selected=${application}`;
  }
  return search ? apiPath`config?search=${search}` : 'config';
}

function loadAfter(delay) {
  reloadTimer ??= setTimeout(() => {
    reloadTimer = null;
    load();
  }, delay);
}

/** Loads the history of a property. Returns null if no property is selected. */
function loadVersions(application, key) {
  return key ? readInTime(apiPath`config/${application}/${key}/versions`) : null;
}

export function enter({ parts: [application], query }) {
  if (application !== enteredApplication) {
    enteredApplication = application;
    scrollTo(0, 0);
  }
  error = null;
  searchText = application ? '' : (query.q ?? '');
  if (searchText && applications) {
    loadAfter(SEARCH_DELAY_MS);
  } else {
    load();
  }
  pollTimer ??= setInterval(() => {
    if (!document.hidden && !isLoading) {
      load();
    }
  }, POLL_INTERVAL_MS);
}

export function leave() {
  clearInterval(pollTimer);
  pollTimer = null;
  clearTimeout(reloadTimer);
  reloadTimer = null;
}

export function onEvent(event) {
  // A change at any path may affect the page, because the list of applications shows property
  // counts.
  if (event === 'config' && state.route.view === 'config') {
    loadAfter(RELOAD_DELAY_MS);
  }
}

function onSearchInput({ target }) {
  searchText = target.value;
  // The back button returns to the application from which the search began.
  const go = state.route.parts.length > 0 ? navigateTo : replaceRoute;
  go('config', [], searchText ? { q: searchText } : {});
}

const isLoaded = (application) => selectedConfig !== null && selectedConfig.application === application;

function renderReading() {
  return error ? nothing : html`<p class="empty reading">${t('config.reading')}</p>`;
}

/** Renders the search field. Without a selected application, the list or the results follow. */
function renderApplications(selected) {
  const count = groupProfiles(applications.applications).length;
  const allLink = html`<a href=${link('config')}>${t('config.showall', { count })}</a>`;
  const onAdd = () => askAdd(isLoaded(selected) ? selectedConfig : null, load);
  const mayAdd = selected ? mayConfigure(selected) : mayConfigureAny();
  const newButton = html`<button class="quiet small new" @click=${askNewApplication}>
    ${t('editor.new')}
  </button>`;
  const addButton = html`<button class="quiet small" @click=${onAdd}>${t('config.add')}</button>`;
  return html`<section class="card">
    <div class="applications-bar">
      <h2>${t('config.applications')}</h2>
      ${selected && count > 1 ? allLink : nothing}
      <input
        type="search"
        autocomplete="off"
        autocapitalize="off"
        spellcheck="false"
        maxlength="200"
        aria-label=${t('config.search')}
        placeholder=${t('config.search')}
        .value=${fieldValue(searchText)}
        @input=${onSearchInput}
      />
      ${mayConfigureAny() ? newButton : nothing} ${mayAdd ? addButton : nothing}
    </div>
    ${selected ? nothing : renderListOrResults()}
  </section>`;
}

function renderListOrResults() {
  const all = groupProfiles(applications.applications);
  const isOutdated = answeredSearch !== searchText.trim();
  if (error && (all.length === 0 || isOutdated)) {
    return nothing;
  }
  if (all.length === 0) {
    return html`<p class="empty">${t('config.none')}</p>`;
  }
  if (!answeredSearch) {
    return renderList(all);
  }
  const matches = ({ name }) => name.toLowerCase().includes(answeredSearch.toLowerCase());
  const named = all.filter(({ members }) => members.some(matches));
  if (named.length === 0 && applications.found?.total === 0) {
    return html`<p class="empty" role="status">
      ${t('config.search.none', { text: answeredSearch })}
    </p>`;
  }
  const namedList = html`<h3>${t('config.search.names', { count: named.length })}</h3>
    ${renderList(named)}`;
  return html`${named.length > 0 ? namedList : nothing}${renderFound(applications.found)}`;
}

function renderList(listed) {
  return html`<ul class="applications">
    ${repeat(listed, ({ name }) => name, renderApplication)}
  </ul>`;
}

/** The link leads to the shared values, or to the first profile if there are none. */
function renderApplication({ name, members, properties: count }) {
  const hasRefusals = applications.refused?.properties.some(
    (property) => parseConfigName(property.application).application === name,
  );
  const profiles = members
    .map((member) => parseConfigName(member.name).profile)
    .filter(Boolean)
    .map((profile) => t('config.step.profile', { profile }));
  const scope = [describeScope(name), ...profiles].filter(Boolean).join(' · ');
  return html`<li>
    <span>
      <a href=${link('config', [members[0].name])}>${marked(name, answeredSearch)}</a>
      <small>${scope}</small>
      ${hasRefusals ? html`<span class="pill bad">${t('config.refuses')}</span>` : nothing}
    </span>
    <small>${t('config.count', { count })}</small>
  </li>`;
}

/** Renders the found properties. The answer for the page of one application has none. */
function renderFound({ total, properties } = { total: 0 }) {
  if (total === 0) {
    return nothing;
  }
  const groups = [...Map.groupBy(properties, ({ application }) => application)];
  const counts = { total, shown: properties.length, applications: groups.length };
  const summaryKey = total > properties.length ? 'config.search.cut' : 'config.search.found';
  return html`<h3><span role="status">${t(summaryKey, counts)}</span></h3>
    <table class="matches">
      <thead>
        <tr>
          <th scope="col">${t('config.application')}</th>
          <th scope="col">${t('config.key')}</th>
          <th scope="col">${t('config.value')}</th>
        </tr>
      </thead>
      ${groups.map(([application, matches]) => renderMatches(application, matches))}
    </table>`;
}

function renderMatches(application, matches) {
  const heading = html`<th scope="rowgroup" rowspan=${matches.length}>
    <a href=${link('config', [application], { q: answeredSearch })}>${breakable(application)}</a>
  </th>`;
  const renderMatch = ({ key, value, excerpt }, index) =>
    html`<tr>
      ${index === 0 ? heading : nothing}
      <td>
        <a href=${link('config', [application, key])}
          ><code>${marked(key, answeredSearch)}</code></a
        >
      </td>
      <td><code>${marked(excerpt ?? value, answeredSearch)}</code></td>
    </tr>`;
  return html`<tbody>
    ${matches.map(renderMatch)}
  </tbody>`;
}

function renderSelected(route) {
  return renderApplicationCard(applications, steps, {
    showsSteps: showsSteps(route),
    search: route.query.q,
    error,
    reload: load,
    linkTo: (name, isSteps) => link('config', [name], isSteps ? { tab: 'steps' } : {}),
  });
}

function renderCards(route) {
  const [application, key] = route.parts;
  const hasProperties = isLoaded(application);
  const hasHistory = hasProperties && versions && versions.key === key;
  const isComplete = key ? hasHistory : hasProperties || !application;
  return html`<div class="config-view">
    ${renderApplications(application)} ${hasProperties ? renderSelected(route) : nothing}
    ${hasHistory ? renderHistory(selectedConfig, versions, route.query, load) : nothing}
    ${isComplete ? nothing : renderReading()}
  </div>`;
}

export function view(route) {
  const isReady = applications && (!hasSecrets || secrets.areShown());
  const isStale = (selectedConfig ?? applications)?.stale;
  return html`<h1>${t('view.config')}</h1>
    <p class="soft">${t('config.about')}</p>
    ${renderAnonymousNote()}
    ${isStale ? html`<p class="note warn" role="status">${t('config.stale')}</p>` : nothing}
    ${error ? renderError(error) : nothing} ${isReady ? renderCards(route) : renderReading()}`;
}
