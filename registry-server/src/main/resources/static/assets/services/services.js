// The services view: the list of services with its search. service-page.js shows one service.

import { html, nothing, repeat } from '../lib.js';
import { addMessages, currentLanguage, formatDuration, t, formatTime } from '../i18n.js';
import { fieldValue } from '../focus.js';
import { link, replaceRoute } from '../router.js';
import { vanishedServices, liveData, lanesByService, endpointsByService } from '../model.js';
import {
  callToneOf,
  conditionOf,
  describeUpCount,
  renderCondition,
  renderProblemPill,
  toneOf,
} from './condition.js';
import { renderSparkline } from './curve.js';
import { renderDepartures, renderDeparturesOr, searchDepartures } from './departures.js';
import { renderInstanceTable } from './instances.js';
import { renderLanePills, renderSharedLanes } from './lanes.js';
import { renderMoreButton, resetRowLimit, rowLimit } from './more.js';
import { renderReservePills } from './reserve.js';
import { containsWords, prepareSearch, rowsOf, searchInstances, wordsOf } from './search.js';
import * as servicePage from './service-page.js';
import { describeCallProblem } from '../calls/reports.js';
import { isPlannedDeparture, isUnexplainedDeparture } from '../shared/activity.js';
import { renderPending } from '../shared/pending.js';
import '../shared/service-messages.js';

addMessages({
  en: {
    'state.left': 'stopped normally',
    'state.left.drained': 'left while drained',
    'state.gone': 'stopped or died',
    'state.lost': 'last instance lost',
    'state.missing': 'called, but no instance',
  },
  zh: {
    'state.left': '正常停止',
    'state.left.drained': '排空期间下线',
    'state.gone': '已停止或异常下线',
    'state.lost': '最后一个实例掉线',
    'state.missing': '被调用，但没有实例',
  },
});

/** A search draws few rows at first, so that it keeps up with the typing. */
const FIRST_FOUND_INSTANCES = 25;
const MAX_FOUND_HOSTS = 12;

export const paged = true;

/** The path of the open page. A change of its filters needs no new search index. */
let openPath = null;

export function enter(route) {
  resetRowLimit();
  const path = route.parts.join('/');
  if (path !== openPath) {
    openPath = path;
    prepareSearch();
  }
  if (route.parts.length > 0) {
    servicePage.enter(route);
  } else {
    servicePage.leave();
  }
}

export function leave() {
  openPath = null;
  servicePage.leave();
}

export function onEvent(event, data) {
  if (event === 'services' && openPath !== null) {
    prepareSearch();
  }
  servicePage.onEvent(event, data);
}

export function view(route) {
  if (!liveData.loaded) {
    return html`<h1>${t('view.services')}</h1>
      ${renderPending(t('services.loading'), 'empty')}`;
  }
  if (route.parts.length > 0) {
    return servicePage.view(route);
  }
  return renderServiceList(route.query.q ?? '');
}

const PLANNED_ENDS = {
  CLOSED: { key: 'state.left', tone: '' },
  DRAINED: { key: 'state.left.drained', tone: '' },
};
const ONLY_IN_LANES = { key: 'state.lanes', tone: '' };
const MISSING = { key: 'state.missing', tone: '' };

/** The tones that need attention, and then the conditions without such a tone. */
const WORST_FIRST = ['bad', 'warn', 'trouble', 'state.planned', 'state.up', 'state.lanes'];

function conditionAfter(name, lastDeparture) {
  const key = isUnexplainedDeparture(lastDeparture) ? 'state.gone' : 'state.lost';
  return PLANNED_ENDS[lastDeparture.cause] ?? { key, tone: toneOf(name) };
}

function rankOf({ name, trouble, condition }) {
  if (Object.values(PLANNED_ENDS).includes(condition)) {
    return WORST_FIRST.length;
  }
  const key = WORST_FIRST.includes(condition.key) && !trouble ? condition.key : 'trouble';
  return WORST_FIRST.findIndex((each) => [condition.tone, callToneOf(name), key].includes(each));
}

/**
 * Returns a row for each service that the text finds by its name or its lanes, those with problems
 * first. A service that has lost all instances stays listed for an hour.
 */
function serviceRows(text) {
  const words = wordsOf(text);
  const inLanes = lanesByService();
  const laneNames = (name) => (inLanes.get(name) ?? []).map((lane) => lane.name);
  const isWanted = (name) => containsWords([name, ...laneNames(name)], words);
  const gone = [...vanishedServices()].map(([name, lastDeparture]) => ({
    name,
    lastDeparture,
    condition: conditionAfter(name, lastDeparture),
  }));
  const running = [...endpointsByService(isWanted)].map(([name, endpoints]) => ({
    name,
    endpoints,
    condition: conditionOf(name, endpoints),
    trouble: describeCallProblem(name, endpoints.length),
  }));
  const normal = [...gone, ...running];
  const others = [...inLanes.keys()]
    .filter((name) => !normal.some((row) => row.name === name))
    .map((name) => ({ name, endpoints: [], condition: ONLY_IN_LANES }));
  const missing = liveData.findings
    .filter(({ kind }) => kind === 'missing')
    .filter(({ subject }) => ![...normal, ...others].some((row) => row.name === subject))
    .map(({ subject }) => ({ name: subject, endpoints: [], condition: MISSING }));
  return [...normal, ...others, ...missing]
    .filter(({ name }) => isWanted(name))
    .map((row) => ({ ...row, inLanes: inLanes.get(row.name) }))
    .sort((a, b) => rankOf(a) - rankOf(b) || a.name.localeCompare(b.name, currentLanguage()));
}

function renderServiceList(searchText) {
  const text = searchText.trim().toLowerCase();
  const services = serviceRows(text);
  const content = text ? renderSearchResults(services, text) : renderAll(services);
  return html`<h1>${t('view.services')}</h1>
    <div class="card">
      <label class="find wide">
        ${t('services.search')}
        <input
          type="search"
          .value=${fieldValue(searchText)}
          placeholder=${t('services.example')}
          autocomplete="off"
          spellcheck="false"
          @input=${onSearchInput}
        />
      </label>
      <p class="soft" role="status">${content.summary}</p>
      ${content.body}
    </div>
    ${renderSharedLanes(wordsOf(text))}`;
}

function renderAll(services) {
  const stoppedCount = services.filter((row) => isPlannedDeparture(row.lastDeparture ?? {})).length;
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
  const maxInstances = rowLimit(FIRST_FOUND_INSTANCES);
  const found = searchInstances(text, MAX_FOUND_HOSTS, maxInstances);
  const summary = t('services.found', {
    services: named.length,
    hosts: found.hostCount,
    instances: found.instanceCount,
  });
  const departures = searchDepartures(wordsOf(text), { host: found.exactHost });
  if (named.length + found.hostCount + found.instanceCount === 0) {
    return { summary, body: renderDeparturesOr(t('services.nothing'), departures) };
  }
  const body = html`${named.length > 0 ? renderServiceTable(named) : nothing}
  ${renderFoundHosts(found)} ${renderDepartures(departures)} ${renderFoundInstances(found, text)}`;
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
          ${repeat(found.slice(0, rowLimit()), ({ name }) => name, renderServiceRow)}
        </tbody>
      </table>
    </div>
    ${renderMoreButton(found.length)}`;
}

function onSearchInput(event) {
  resetRowLimit();
  const query = event.target.value ? { q: event.target.value } : {};
  replaceRoute('services', [], query);
}

function renderServiceRow({ name, endpoints, lastDeparture, inLanes, trouble, condition }) {
  const event = liveData.byService.get(name)?.[0];
  return html`<tr>
    <th scope="row"><a href=${link('services', [name])}>${name}</a>${renderLanePills(inLanes)}</th>
    <td data-label=${t('services.instances')}>${describeInstances(name, endpoints, lastDeparture)}</td>
    <td data-label=${t('services.state')}>
      ${renderCondition(condition)}${renderProblemPill(name, trouble)}${renderReservePills(name)}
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

function describeInstances(name, endpoints, lastDeparture) {
  if (lastDeparture) {
    return t('services.since', { at: formatTime(lastDeparture.at, 'short') });
  }
  return describeUpCount(endpoints, name);
}
