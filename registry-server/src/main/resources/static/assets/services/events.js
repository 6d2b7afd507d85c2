// What has happened to a service, or to one of its addresses: a chart of the last hour, and a list.

import { html, nothing } from '../lib.js';
import { t } from '../i18n.js';
import { callApi, apiPath } from '../api.js';
import { redraw } from '../store.js';
import { endpointOf, parseLaneName } from '../model.js';
import { renderServiceChart } from './bars.js';
import { shareActivity } from './lanes.js';
import { renderMoreButton, rowLimit } from './more.js';
import { areStepsKnown, renderStepsNote, stepActivity } from '../config/step-activity.js';
import { renderActivityList, toEntries, toneOf } from '../shared/activity.js';
import '../shared/service-messages.js';

const HOUR = 3_600_000;
const RETRY_DELAY_MS = 2_000;

/**
 * The history of the selected service: its events, oldest first, their entries, which are missing
 * until they are loaded, and the error of the last request.
 */
let history = { name: null, events: [] };

const applicationOf = (name) => parseLaneName(name)?.service ?? name;

const isRecent = ({ at }) => Date.now() - at < HOUR;

/** Loads the new events of a service. After a failure, the next drawing tries again. */
export async function loadHistory(name) {
  if (history.name !== name) {
    history = { name, events: [] };
  }
  const target = history;
  try {
    await loadNewEvents(target);
    const path = apiPath`changes?name=${name}&area=INSTANCE&limit=1000`;
    const { changes } = await callApi('GET', path);
    Object.assign(target, { entries: inOrder(toEntries(target.events, changes)), error: null });
  } catch (error) {
    target.error = error;
    setTimeout(() => {
      target.mayRetry = true;
      redraw();
    }, RETRY_DELAY_MS);
  }
  redraw();
}

/** Loads page by page. Stops if another service is selected meanwhile. */
async function loadNewEvents(target) {
  for (let more = true; more && target === history; ) {
    const after = target.events.at(-1)?.revision ?? 0;
    const path = apiPath`events?service=${target.name}&after=${after}&limit=1000`;
    const page = await callApi('GET', path);
    if ((target.events.at(-1)?.revision ?? 0) === after) {
      target.events.push(...page.events.map((event) => ({ ...event, at: Date.parse(event.at) })));
    }
    more = page.more;
  }
}

/**
 * Returns the entries newest first, with a time to sort by that keeps ZooKeeper's order. Joins and
 * departures have the times of different clocks.
 */
function inOrder(entries) {
  let order = 0;
  return entries
    .map((entry) => {
      order = Math.max(order, entry.at);
      return { ...entry, order };
    })
    .reverse();
}

/** Returns the entries about the instances, lanes and configuration of a service, newest first. */
function activityOf(name) {
  const application = applicationOf(name);
  const own = (history.name === name && history.entries) || [];
  return [...own, ...shareActivity(application), ...stepActivity(application, name)].sort(
    (a, b) => (b.order ?? b.at) - (a.order ?? a.at),
  );
}

/** Returns the label of the tab: {count, tone}. Only the last hour counts. */
export function summarizeEvents(name) {
  if (!history.entries) {
    return {};
  }
  const entries = activityOf(name).filter(isRecent);
  const hasLoss = entries.some((entry) => entry.change === 'LEFT' && toneOf(entry) === 'bad');
  const count = areStepsKnown(applicationOf(name)) ? entries.length : undefined;
  return { count, tone: hasLoss ? 'warn' : '' };
}

function renderList(name, place) {
  const { entries, error, mayRetry } = history;
  if (mayRetry) {
    history.mayRetry = false;
    loadHistory(name);
  }
  const note = error
    ? html`<p class="note warn">${t('activity.unread', { reason: error.message })}</p>`
    : nothing;
  if (!entries) {
    return error ? note : html`<p class="soft reading">${t('activity.reading')}</p>`;
  }
  const found = activityOf(name).filter(({ places }) => !place || place in places);
  // A step belongs to no address.
  const stepsNote = place ? nothing : renderStepsNote(applicationOf(name));
  const isUnknown = found.length === 0 && stepsNote !== nothing;
  return html`${note} ${stepsNote}
  ${isUnknown ? nothing : renderActivityList(found.slice(0, rowLimit()))}
  ${renderMoreButton(found.length)}`;
}

export function renderEvents(name, endpoints, place) {
  const events = history.name === name ? history.events : [];
  const ownEvents = events.filter((event) => !place || endpointOf(event) === place);
  const registeredInstances = new Map(
    endpoints.filter(({ registered }) => registered).map(({ instance }) => [instance.id, instance]),
  );
  return html`<section class="card" aria-labelledby="happened">
      <h2 id="happened">${t('services.happened')}</h2>
      ${renderList(name, place)}
    </section>
    <section class="card" aria-label=${t('services.hour')}>
      <h2>${t('services.hour')}</h2>
      ${renderServiceChart(name, registeredInstances, ownEvents)}
    </section>`;
}
