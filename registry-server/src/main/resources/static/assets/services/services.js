// The services view: the list of services with its search, and the page of a service.

import { html, nothing, repeat } from '../lib.js';
import { addMessages, currentLanguage, formatDuration, t, formatTime } from '../i18n.js';
import { callApi, apiPath } from '../api.js';
import { redraw, state } from '../store.js';
import { link, replaceRoute } from '../router.js';
import {
  vanishedServices,
  endpointOf,
  flappingEndpoints,
  parseLaneName,
  liveData,
  lanesByService,
  recentDepartures,
  endpointsOf,
  endpointsByService,
} from '../model.js';
import { renderServiceChart } from './bars.js';
import { renderSparkline } from './curve.js';
import { filterRows, renderFilters } from './filters.js';
import { renderInstanceTable, renderStatusHelp } from './instances.js';
import { renderLaneCard, renderLanePills, shareActivity } from './lanes.js';
import { renderReserveNotes, renderReservePills } from './reserve.js';
import { prepareSearch, rowsOf, searchInstances, sortByAddress } from './search.js';
import { renderServiceCalls } from '../calls/calls.js';
import { renderFailureNote, callFindings, describeCallProblem } from '../calls/reports.js';
import { renderActivityList } from '../shared/activity.js';
import '../shared/service-messages.js';

addMessages({
  en: {
    'services.since': '0 up, since {at}',
    'state.left': 'stopped normally',
    'state.lost': 'all instances lost',
    'state.missing': 'called, but no instance',
    'state.flapping': 'comes and goes',
  },
  zh: {
    'services.since': '自 {at} 起无可用实例',
    'state.left': '正常停止',
    'state.lost': '实例全部掉线',
    'state.missing': '被调用，但没有实例',
    'state.flapping': '反复上下线',
  },
});

const PAGE_SIZE = 100;
/** A search draws few rows at first, so that it keeps up with the typing. */
const FIRST_FOUND_INSTANCES = 25;
const MAX_FOUND_HOSTS = 12;
const MAX_ACTIVITY_ROWS = 50;
const FLAPPING = ['state.flapping', 'bad'];
const HOUR = 3_600_000;

export const paged = true;

let rowLimit = PAGE_SIZE;

/** The instance events of the selected service, oldest first. */
let history = { name: null, events: [] };

/** The path of the open page. A change of its filters needs no new history. */
let openPath = null;

export function enter(route) {
  rowLimit = PAGE_SIZE;
  const path = route.parts.join('/');
  if (path !== openPath) {
    openPath = path;
    loadHistory(route.parts[0]);
    prepareSearch();
  }
}

export function leave() {
  openPath = null;
}

/**
 * Loads the new events of a service, page by page. Stops if another service is selected meanwhile.
 */
async function loadHistory(name) {
  if (!name) {
    return;
  }
  if (history.name !== name) {
    history = { name, events: [] };
  }
  const target = history;
  for (let more = true; more && target === history;) {
    const after = target.events.at(-1)?.revision ?? 0;
    const page = await callApi(
      'GET',
      apiPath`events?service=${name}&after=${after}&limit=1000`,
    ).catch(() => ({ events: [], more: false }));
    if ((target.events.at(-1)?.revision ?? 0) === after) {
      target.events.push(...page.events.map((event) => ({ ...event, at: Date.parse(event.at) })));
    }
    more = page.more;
    redraw();
  }
}

export function onEvent(event, data) {
  if (event === 'services' && openPath !== null) {
    prepareSearch();
  }
  const [name] = state.route.view === 'services' ? state.route.parts : [];
  if (
    event === 'activity' &&
    data.changed.some(({ kind, subject }) => kind === 'services' && subject[0] === name)
  ) {
    loadHistory(name);
  }
}

/** Summarizes the endpoints of a service as [message key, tone]. */
function conditionOf(endpoints) {
  const up = endpoints.filter((endpoint) => endpoint.up).length;
  const steady = endpoints.filter((endpoint) => endpoint.state !== 'FLAPPING').length;
  if (steady === 0) {
    return FLAPPING;
  }
  if (up === 0) {
    return ['state.down', 'bad'];
  }
  if (steady < endpoints.length) {
    return FLAPPING;
  }
  if (up === 1 && endpoints.length > 1) {
    return ['state.last', 'warn'];
  }
  if (up < endpoints.length) {
    return ['state.some', 'warn'];
  }
  return ['state.up', 'good'];
}

/** Renders a problem that callers report although the instances are up. */
function renderProblemPill(trouble) {
  if (!trouble) {
    return nothing;
  }
  return html` <span class="pill bad">${trouble}</span>`;
}

function describeUpCount(endpoints) {
  return t('services.up', {
    up: endpoints.filter((endpoint) => endpoint.up).length,
    all: endpoints.length,
  });
}

export function view(route) {
  if (!liveData.loaded) {
    return html`<h1>${t('view.services')}</h1>
      <p class="empty reading">${t('services.loading')}</p>`;
  }
  if (route.parts.length > 0) {
    return renderServicePage(route.parts, route.query);
  }
  return renderServiceList(route.query.q ?? '');
}

function renderMoreButton(count, limit = rowLimit) {
  if (count > limit) {
    return html`<div class="buttons">
      <button class="quiet" @click=${showMore}>${t('services.more')}</button>
    </div>`;
  }
  return nothing;
}

function showMore() {
  rowLimit += PAGE_SIZE;
  redraw();
}

const TONES_WORST_FIRST = ['bad', 'warn', 'good', ''];

/**
 * Returns a row for each service whose name contains the text, those with problems first. A service
 * that has lost all instances stays listed for an hour.
 */
function serviceRows(text) {
  const isWanted = (name) => name.toLowerCase().includes(text);
  const gone = [...vanishedServices()].map(([name, lastDeparture]) => ({
    name,
    lastDeparture,
    condition: lastDeparture.cause === 'CLOSED' ? ['state.left', ''] : ['state.lost', 'bad'],
  }));
  const running = [...endpointsByService(isWanted)].map(([name, endpoints]) => ({
    name,
    endpoints,
    condition: conditionOf(endpoints),
    trouble: describeCallProblem(name, endpoints.length),
  }));
  const normal = [...gone, ...running];
  const inLanes = lanesByService();
  const others = [...inLanes.keys()]
    .filter((name) => !normal.some((row) => row.name === name))
    .map((name) => ({ name, endpoints: [], condition: ['state.lanes', ''] }));
  const missing = callFindings()
    .missing.filter(({ name }) => ![...normal, ...others].some((row) => row.name === name))
    .map(({ name }) => ({ name, endpoints: [], condition: ['state.missing', 'bad'] }));
  const rank = (row) => TONES_WORST_FIRST.indexOf(row.trouble ? 'bad' : row.condition[1]);
  return [...normal, ...others, ...missing]
    .filter(({ name }) => isWanted(name))
    .map((row) => ({ ...row, inLanes: inLanes.get(row.name) }))
    .sort((a, b) => rank(a) - rank(b) || a.name.localeCompare(b.name, currentLanguage()));
}

function renderServiceList(searchText) {
  const text = searchText.trim().toLowerCase();
  const services = serviceRows(text);
  const content = text ? renderSearchResults(services, text) : renderAll(services);
  return html`<div class="title host-title">
      <h1>${t('view.services')}</h1>
      <a href=${link('hosts')}>${t('host.all')} →</a>
    </div>
    <div class="card">
      <label class="find wide">
        ${t('services.search')}
        <input
          type="search"
          .value=${searchText}
          placeholder=${t('services.example')}
          autocomplete="off"
          spellcheck="false"
          @input=${onSearchInput}
        />
      </label>
      <p class="soft" role="status">${content.summary}</p>
      ${content.body}
    </div>`;
}

function renderAll(services) {
  const stoppedCount = services.filter((row) => row.lastDeparture?.cause === 'CLOSED').length;
  let summary = t('services.count', { count: services.length - stoppedCount });
  if (stoppedCount > 0) {
    summary += t('services.before', { count: stoppedCount });
  }
  if (services.length === 0) {
    return { summary, body: html`<p class="empty">${t('services.none')}</p>` };
  }
  return { summary, body: renderServiceTable(services) };
}

function renderSearchResults(named, text) {
  const maxInstances = rowLimit - PAGE_SIZE + FIRST_FOUND_INSTANCES;
  const found = searchInstances(text, MAX_FOUND_HOSTS, maxInstances);
  const summary = t('services.found', {
    services: named.length,
    hosts: found.hostCount,
    instances: found.instanceCount,
  });
  if (named.length + found.hostCount + found.instanceCount === 0) {
    return { summary, body: html`<p class="empty">${t('services.nothing')}</p>` };
  }
  const body = html`${named.length > 0 ? renderServiceTable(named) : nothing}
  ${renderFoundHosts(found)} ${renderFoundInstances(found, text)}`;
  return { summary, body };
}

function renderFoundHosts({ hosts, hostCount, exactHost }) {
  if (hosts.length === 0) {
    return nothing;
  }
  const renderHost = ({ host, count }) =>
    html`<a href=${link('hosts', [host])} class=${host === exactHost ? 'exact' : ''}
      ><code>${host}</code> <small>${t('host.count', { count })}</small></a
    >`;
  const omitted = hostCount - hosts.length;
  return html`<h2 class="found-title" id="hosts">${t('host.all')}</h2>
    <nav class="segments chips hosts" aria-labelledby="hosts">
      ${hosts.map(renderHost)}
      ${omitted > 0 ? html`<small>${t('attention.more', { count: omitted })}</small>` : nothing}
    </nav>`;
}

function renderFoundInstances({ instances, instanceCount, exactHost }, text) {
  if (instances.length === 0) {
    return nothing;
  }
  const rows = rowsOf(instances);
  const heading = exactHost ? t('instance.onhost', { host: exactHost }) : t('services.instances');
  return html`<h2 class="found-title" id="instances">${heading}</h2>
    ${renderInstanceTable(rows, { services: true, searchText: text })}
    ${renderMoreButton(instanceCount, instances.length)}`;
}

function renderServiceTable(found) {
  return html`<div class="scroll" tabindex="0" role="region" aria-label=${t('view.services')}>
      <table class="unbroken stack">
        <thead>
          <tr>
            <th scope="col">${t('services.name')}</th>
            <th scope="col">${t('services.instances')}</th>
            <th scope="col">${t('services.state')}</th>
            <th scope="col">${t('services.hour')}</th>
            <th scope="col">${t('services.last')}</th>
          </tr>
        </thead>
        <tbody>
          ${repeat(found.slice(0, rowLimit), ({ name }) => name, renderServiceRow)}
        </tbody>
      </table>
    </div>
    ${renderMoreButton(found.length)}`;
}

function onSearchInput(event) {
  rowLimit = PAGE_SIZE;
  const query = event.target.value ? { q: event.target.value } : {};
  replaceRoute('services', [], query);
}

function renderServiceRow({
  name,
  endpoints,
  lastDeparture,
  inLanes,
  trouble,
  condition: [text, tone],
}) {
  const event = liveData.byService.get(name)?.[0];
  return html`<tr>
    <th scope="row"><a href=${link('services', [name])}>${name}</a>${renderLanePills(inLanes)}</th>
    <td data-label=${t('services.instances')}>${describeInstances(endpoints, lastDeparture)}</td>
    <td data-label=${t('services.state')}>
      <span class="pill ${tone}">${t(text)}</span
      >${renderProblemPill(trouble)}${renderReservePills(name)}
    </td>
    <td data-label=${t('services.hour')}>${renderSparkline(name)}</td>
    <td data-label=${t('services.last')}>${renderLastChange(event)}</td>
  </tr>`;
}

function renderLastChange(event) {
  if (!event) {
    return nothing;
  }
  return html`${t('change.' + event.change)}
    <small>${t('events.ago', { span: formatDuration(Date.now() - event.at) })}</small>`;
}

function describeInstances(endpoints, lastDeparture) {
  if (lastDeparture) {
    return t('services.since', { at: formatTime(lastDeparture.at, 'short') });
  }
  return describeUpCount(endpoints);
}

/** Restricts activity entries to one endpoint. Returns all entries if no endpoint is given. */
function activityAt(entries, place) {
  if (!place) {
    return entries;
  }
  return entries
    .filter(({ places }) => place in places)
    .map((entry) => ({
      ...entry,
      count: entry.places[place],
      places: { [place]: entry.places[place] },
      placeCount: 1,
    }));
}

/**
 * Renders the page of a service, or of one of its addresses if place is given. A restarted instance
 * has a new id, but keeps its page.
 */
function renderServicePage([name, place], query) {
  const isHere = (endpoint) => !place || endpoint.place === place;
  const endpoints = endpointsOf(name).filter(isHere);
  const events = history.name === name ? history.events : [];
  const recentEvents = events.filter(
    (event) => Date.now() - event.at < HOUR && isHere({ place: endpointOf(event) }),
  );
  const lastDeparture = vanishedServices().get(name);
  const departed = recentDepartures(name).filter(
    (endpoint) => isHere(endpoint) && !endpoints.some((other) => other.place === endpoint.place),
  );
  const rows = sortAndAssignKeys(name, [...endpoints, ...departed]);
  const [text, tone] = conditionOf(endpoints);
  const entries = [
    ...(liveData.byService.get(name) ?? []),
    ...shareActivity(parseLaneName(name)?.service ?? name),
  ].sort((a, b) => b.at - a.at);
  const parentParts = place ? [name] : [];
  const conditionPill = renderConditionPill(endpoints, lastDeparture, text, tone);
  const problemPill = renderProblemPill(!place && describeCallProblem(name, endpoints.length));
  const registeredInstances = new Map(
    endpoints.filter(({ registered }) => registered).map(({ instance }) => [instance.id, instance]),
  );
  return html`<p>
      <a href=${link('services', parentParts)}>← ${place ? name : t('services.back')}</a>
    </p>
    <h1>${name} ${place} ${conditionPill}${problemPill}${renderReservePills(name)}</h1>
    ${place ? nothing : renderFailureNote(name)} ${renderReserveNotes(name)}
    ${flappingEndpoints(name).filter(isHere).map(renderFlappingNote)}
    <section class="card" aria-labelledby="instances">
      <h2 id="instances">
        ${t('services.instances')} <small>${describeUpCount(endpoints)}</small>
      </h2>
      ${place ? renderInstancesAt(place, rows) : renderInstancesOf(name, rows, query)}
    </section>
    <section class="card" aria-label=${t('services.hour')}>
      <h2>${t('services.hour')}</h2>
      ${renderServiceChart(name, registeredInstances, recentEvents)}
    </section>
    ${place ? nothing : renderServiceCalls(name)}
    ${renderLaneCard(parseLaneName(name)?.service ?? name)}
    <section class="card" aria-labelledby="happened">
      <h2 id="happened">${t('services.happened')}</h2>
      ${renderActivityList(activityAt(entries, place).slice(0, MAX_ACTIVITY_ROWS))}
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
  const found = filterRows(rows, query);
  const table = renderInstanceTable(found, { details: 'details' in query, limit: rowLimit });
  const noMatch = html`<p class="empty">${t('instance.nomatch')}</p>`;
  return html`${renderFilters(rows, found, query)} ${found.length > 0 ? table : noMatch}
  ${renderMoreButton(found.length)} ${renderStatusHelp()}`;
}

function renderFlappingNote(endpoint) {
  const message = t('attention.flapping', {
    name: endpoint.place,
    times: endpoint.count,
    at: formatTime(endpoint.since),
    why: t('cause.LEFT.' + endpoint.cause),
  });
  return html`<p class="note bad">${message}</p>`;
}

function renderConditionPill(endpoints, lastDeparture, text, tone) {
  if (endpoints.length > 0) {
    return html`<span class="pill ${tone}">${t(text)}</span>`;
  }
  if (!lastDeparture) {
    return nothing;
  }
  const departureTone = lastDeparture.cause === 'CLOSED' ? '' : 'bad';
  const since = t('services.since', { at: formatTime(lastDeparture.at, 'short') });
  return html`<span class="pill ${departureTone}">${since}</span>`;
}

/**
 * Sorts endpoints by address and gives each a row key. The first key at an address omits the
 * instance id, so that a restarted instance keeps its row.
 */
function sortAndAssignKeys(service, endpoints) {
  const keyed = endpoints.map((endpoint) => ({
    ...endpoint,
    service,
    key: endpoint.place + ' ' + (endpoint.instance?.id ?? ''),
  }));
  return sortByAddress(keyed).map((endpoint, i, sorted) =>
    endpoint.place === sorted[i - 1]?.place ? endpoint : { ...endpoint, key: endpoint.place },
  );
}
