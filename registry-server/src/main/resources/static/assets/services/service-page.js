// The page of a service with its tabs, and the page of one of its addresses. The parameter tab of
// the URL selects the tab.

import { html, nothing } from '../lib.js';
import { addMessages, t, formatTime } from '../i18n.js';
import { state } from '../store.js';
import { link } from '../router.js';
import {
  endpointsOf,
  parseLaneName,
  recentDepartures,
  vanishedServices,
} from '../model.js';
import {
  conditionOf,
  describeUpCount,
  renderCondition,
  renderConditionNotes,
  renderProblemPill,
  toneOf,
} from './condition.js';
import { renderDeparturesOr, searchDepartures } from './departures.js';
import { loadHistory, renderEvents, summarizeEvents } from './events.js';
import { filterRows, renderFilters } from './filters.js';
import { renderInstanceTable, renderStatusHelp } from './instances.js';
import { renderLaneCard } from './lanes.js';
import { renderMoreButton, rowLimit } from './more.js';
import { isPlanned } from './planned.js';
import { renderReserveNotes, renderReservePills } from './reserve.js';
import { sortByAddress, wordsOf } from './search.js';
import { renderServiceCalls, summarizeServiceCalls } from '../calls/calls.js';
import { renderFailureNote, describeCallProblem, isSick } from '../calls/reports.js';
import { parseConfigName } from '../config/application-card.js';
import { loadStepActivity } from '../config/step-activity.js';
import * as config from '../config/service-config.js';
import * as locks from '../locks/service-locks.js';
import * as tasks from '../tasks/service-tasks.js';
import { findingsAbout, sentenceOf } from '../shared/findings.js';
import '../shared/service-messages.js';

addMessages({
  en: {
    'tab.instances': 'Instances',
    'tab.calls': 'Calls',
    'tab.config': 'Configuration',
    'tab.locks': 'Locks',
    'tab.tasks': 'Tasks',
    'tab.events': 'Events',
    'tab.attention': 'needs attention',
  },
  zh: {
    'tab.instances': '实例',
    'tab.calls': '调用',
    'tab.config': '配置',
    'tab.locks': '锁',
    'tab.tasks': '任务',
    'tab.events': '事件',
    'tab.attention': '需要关注',
  },
});

const MAX_ROWS_IN_SIGHT = 10;

/** The instances of a lane have the values and the lock owners of their service. */
const withoutLane = (name) => parseLaneName(name)?.service ?? name;

// A tab's summary is {count, tone}. The count is missing while it is unknown.
const TABS = [
  { id: 'instances', summarize: summarizeInstances, render: renderInstancesTab },
  { id: 'calls', summarize: summarizeServiceCalls, render: renderServiceCalls },
  { id: 'config', summarize: config.summarize, render: config.render },
  { id: 'locks', summarize: locks.summarize, render: locks.render },
  { id: 'tasks', summarize: tasks.summarize, render: tasks.render },
  { id: 'events', summarize: summarizeEvents, render: renderEvents },
];

/** The name of the service whose page is open. */
let openName = null;

const tabOf = (query) => TABS.find(({ id }) => id === query.tab) ?? TABS[0];

export function enter({ parts: [name, place], query }) {
  if (name !== openName) {
    openName = name;
    loadHistory(name);
    loadStepActivity(withoutLane(name));
  }
  if (place) {
    config.leave();
    locks.leave();
    tasks.leave();
  } else {
    config.enter(name, query, tabOf(query).id === 'config');
    locks.enter(withoutLane(name));
    tasks.enter(withoutLane(name), tabOf(query).id === 'tasks');
  }
}

export function leave() {
  openName = null;
  config.leave();
  locks.leave();
  tasks.leave();
}

export function onEvent(event, data) {
  const isOfService = ({ kind, subject }) => kind === 'services' && subject[0] === openName;
  if (event === 'activity' && data.changed.some(isOfService)) {
    loadHistory(openName);
  }
  if (event === 'activity' && openName !== null && data.changed.some(isOfOpenConfiguration)) {
    loadStepActivity(withoutLane(openName));
  }
  config.onEvent(event);
  locks.onEvent(event);
}

function isOfOpenConfiguration({ kind, subject }) {
  return kind === 'config' && parseConfigName(subject[0]).application === withoutLane(openName);
}

/** A restarted instance has a new id, but keeps the page of its address. */
export function view({ parts: [name, place], query }) {
  const isHere = (endpoint) => !place || endpoint.place === place;
  const endpoints = endpointsOf(name).filter(isHere);
  const trouble = !place && describeCallProblem(name, endpoints.length);
  const problemPill = renderProblemPill(name, trouble);
  return html`<p>
      <a href=${link('services', place ? [name] : [])}>← ${place ? name : t('services.back')}</a>
    </p>
    <h1>
      ${name} ${place}
      ${renderConditionPill(name, endpoints, place)}${problemPill}${renderReservePills(name)}
    </h1>
    ${place ? nothing : renderFailureNote(name)} ${renderReserveNotes(name)}
    ${place ? nothing : renderConditionNotes(name)}
    ${findingsAbout(name, 'flapping')
      .filter((finding) => isHere(finding.arguments))
      .map(renderFlappingNote)}
    ${place ? renderAddress(name, endpoints, place) : renderTabs(name, endpoints, query)}`;
}

function renderTabs(name, endpoints, query) {
  const current = tabOf(query);
  const renderTab = (tab) =>
    html`<a
      href=${link('services', [name], tab === TABS[0] ? {} : { tab: tab.id })}
      aria-current=${tab === current ? 'page' : nothing}
      >${t('tab.' + tab.id)} ${renderSummary(tab.summarize(name, endpoints))}</a
    >`;
  return html`<nav class="tabs" aria-label=${name}>${TABS.map(renderTab)}</nav>
    ${current.render(name, endpoints)}`;
}

function renderSummary({ count, tone }) {
  if (tone !== 'bad' && tone !== 'warn') {
    return count === undefined ? nothing : html`<span class="pill">${count}</span>`;
  }
  return html`<span class="pill ${tone}" title=${t('tab.attention')}
    >${count} <span aria-hidden="true">!</span><span class="unseen">${t('tab.attention')}</span></span
  >`;
}

function summarizeInstances(name, endpoints) {
  const hasSick = endpoints.some(({ place }) => isSick(name, place));
  return { count: endpoints.length, tone: toneOf(name) || (hasSick ? 'warn' : '') };
}

function renderInstancesTab(name, endpoints) {
  const content = renderInstancesOf(name, rowsOf(name, endpoints), state.route.query);
  return html`${renderInstanceCard(endpoints, content, name)}${renderLaneCard(withoutLane(name))}`;
}

function renderAddress(name, endpoints, place) {
  const rows = rowsOf(name, endpoints).filter((row) => row.place === place);
  return html`${renderInstanceCard(endpoints, renderInstancesAt(place, rows))}
  ${renderEvents(name, endpoints, place)}${renderLaneCard(withoutLane(name))}`;
}

function renderInstanceCard(endpoints, content, service) {
  return html`<section class="card" aria-labelledby="instances">
    <h2 id="instances">
      ${t('services.instances')} <small>${describeUpCount(endpoints, service)}</small>
    </h2>
    ${content}
  </section>`;
}

/** Renders the instances at one address, which are few, with all their details. */
function renderInstancesAt(place, rows) {
  if (rows.length === 0) {
    return html`<p class="empty">${t('instance.gone', { place })}</p>`;
  }
  return html`${renderInstanceTable(rows, { details: true })}${renderStatusHelp()}`;
}

function renderInstancesOf(name, rows, query) {
  if (rows.length === 0) {
    return html`<p class="empty">${t('services.gone', { name })}</p>`;
  }
  const found = troubleFirst(filterRows(rows, query));
  const table = renderInstanceTable(found, { details: 'details' in query, limit: rowLimit() });
  return html`${renderFilters(rows, found, query)}
  ${found.length > 0 ? table : renderNoMatch(name, query)} ${renderMoreButton(found.length)}
  ${renderStatusHelp()}`;
}

function renderNoMatch(service, { q = '' }) {
  return renderDeparturesOr(t('instance.nomatch'), searchDepartures(wordsOf(q), { service }));
}

/** In a short table, each row is in sight and keeps its position. */
function troubleFirst(rows) {
  if (rows.length <= MAX_ROWS_IN_SIGHT) {
    return rows;
  }
  const isTroubled = (row) =>
    row.up ? Boolean(isSick(row.service, row.place)) : row.state !== 'LEFT' && !isPlanned(row);
  return rows.toSorted((a, b) => isTroubled(b) - isTroubled(a));
}

function renderFlappingNote(finding) {
  const endpoint = finding.arguments;
  const message = sentenceOf(finding, {
    name: endpoint.place,
    times: endpoint.times,
    at: formatTime(endpoint.since),
    why: t('cause.LEFT.' + endpoint.cause),
  });
  return html`<p class="note warn">${message}</p>`;
}

function renderConditionPill(name, endpoints, place) {
  if (endpoints.length > 0) {
    return renderCondition(conditionOf(name, endpoints, place));
  }
  const lastDeparture = vanishedServices().get(name);
  if (!lastDeparture) {
    return nothing;
  }
  const since = t('services.since', { at: formatTime(lastDeparture.at, 'short') });
  return html`<span class="pill ${toneOf(name)}">${since}</span>`;
}

/**
 * Returns the endpoints and those that have just left, sorted by address, each with a row key. The
 * first key at an address omits the instance id, so that a restarted instance keeps its row.
 */
function rowsOf(service, endpoints) {
  const departed = recentDepartures(service).filter(
    (endpoint) => !endpoints.some((other) => other.place === endpoint.place),
  );
  const keyed = [...endpoints, ...departed].map((endpoint) => ({
    ...endpoint,
    service,
    key: endpoint.place + ' ' + (endpoint.instance?.id ?? ''),
  }));
  return sortByAddress(keyed).map((endpoint, i, sorted) =>
    endpoint.place === sorted[i - 1]?.place ? endpoint : { ...endpoint, key: endpoint.place },
  );
}
