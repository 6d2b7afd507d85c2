// The call graph. Shows all services if there are few, and otherwise the neighbours of one service.

import { html, nothing, repeat } from '../lib.js';
import { t } from '../i18n.js';
import { link, replaceRoute } from '../router.js';
import { countsForFindings, liveData, endpointsOf } from '../model.js';
import { callToneOf, toneOf } from '../services/condition.js';
import { renderPending } from '../shared/pending.js';
import { renderGraph, isNarrow, planGraph } from './drawing.js';
import { callsFrom, callsTo, describeReportGaps, describeCallProblem } from './reports.js';

/** A graph with more arrows than this is hard to follow. */
const MAX_DRAWN_CALLS = 24;
/** The number of neighbours to list before the rest is collapsed. */
const MAX_LISTED = 6;

const serviceLink = (name) => link('services', [name]);
const isTroubled = ({ state }) => state !== 'WELL';

function createNode(name, href, id = name) {
  const endpoints = endpointsOf(name);
  const up = endpoints.filter((endpoint) => endpoint.up).length;
  const trouble = describeCallProblem(name, endpoints.length);
  const isMissing = up === 0 && callsTo(name).some(({ state }) => state === 'NO_INSTANCE');
  let note = t('calls.unregistered');
  if (trouble !== null) {
    note = trouble;
  } else if (endpoints.length > 0) {
    note = t('services.up', { up, all: endpoints.length });
  } else if (isMissing) {
    note = t('calls.NO_INSTANCE');
  }
  return { id, name, href, note, tone: callToneOf(name) || toneOf(name) };
}

/**
 * Returns the state of a call in words. Beside the caller's name, the words must not read as the
 * caller's own state.
 */
function describeState(call, beside) {
  const prefix = beside === 'caller' ? 'calls.caller.' : 'calls.';
  const hasShare = call.state === 'FAILING' && call.failedPercent > 0;
  const key = hasShare ? 'share' : call.state;
  return t(prefix + key, call);
}

function createEdge(call, from = call.caller, to = call.service) {
  return {
    from,
    to,
    state: call.state,
    title: t('calls.edge', { ...call, state: describeState(call, 'service') }),
  };
}

/**
 * Builds the graph of all calls. A service that calls itself gets a node at each end of that arrow.
 */
function fullGraph(names) {
  const target = ({ caller, service }) => (caller === service ? '/' + service : service);
  const selfCallNodes = liveData.calls.all
    .filter(({ caller, service }) => caller === service)
    .map((call) => createNode(call.service, serviceLink(call.service), target(call)));
  return {
    nodes: [...names.map((name) => createNode(name, serviceLink(name))), ...selfCallNodes],
    edges: liveData.calls.all.map((call) => createEdge(call, call.caller, target(call))),
  };
}

/**
 * Builds the graph of a service between its callers and the services that it calls. If a side has
 * too many, those with problems come first, and a single box represents the rest.
 */
function neighbourGraph(name, hrefOf, href) {
  const maxPerSide = isNarrow() ? 3 : 7;
  const side = (calls, end) =>
    calls.slice(0, maxPerSide).map((call, i) => {
      const representsRest = i === maxPerSide - 1 && calls.length > maxPerSide;
      let box;
      if (representsRest) {
        box = {
          id: end + '/',
          name: t('calls.more', { count: calls.length - i }),
          tone: 'rest',
          href,
        };
      } else {
        box = createNode(call[end], hrefOf(call[end]), end + '/' + call[end]);
      }
      const [from, to] = end === 'caller' ? [box.id, name] : [name, box.id];
      return { box, arrow: createEdge({ ...call, [end]: box.name }, from, to) };
    });
  const both = [...side(callsTo(name), 'caller'), ...side(callsFrom(name), 'service')];
  return {
    nodes: [{ ...createNode(name, href), centre: true }, ...both.map(({ box }) => box)],
    edges: both.map(({ arrow }) => arrow),
  };
}

/**
 * Returns the service to show first: the worst failing service, otherwise a service with another
 * problem, otherwise the service with the most callers.
 */
function defaultCentre(names) {
  const callers = (name) => liveData.calls.to.get(name) ?? [];
  const normal = names
    .filter((name) => countsForFindings(name))
    .sort((a, b) => callers(b).length - callers(a).length);
  const failing = [...liveData.calls.failures.keys()].find((name) => names.includes(name));
  return (
    failing ??
    normal.find((name) => describeCallProblem(name, 0)) ??
    normal.find((name) => callers(name).some(isTroubled)) ??
    normal[0] ??
    names[0]
  );
}

function renderCard(content, tool = nothing) {
  return html`<section class="card calls" aria-labelledby="calls">
    <div class="title">
      <h2 id="calls">${t('calls.title')}</h2>
      ${tool}
    </div>
    ${liveData.calls.loaded ? content : renderPending()}${renderReportGaps()}
  </section>`;
}

function renderReportGaps() {
  if (!describeReportGaps()) {
    return nothing;
  }
  return html`<p class="gaps soft">${describeReportGaps()}</p>`;
}

/**
 * Renders the call graph for the overview. query.around selects the service whose neighbours are
 * shown.
 */
export function renderCallGraph(query) {
  const names = [...new Set([...liveData.calls.from.keys(), ...liveData.calls.to.keys()])].sort();
  if (names.length === 0) {
    return renderCard(html`<p class="soft">${t('calls.none')}</p>`);
  }
  if (liveData.calls.all.length <= MAX_DRAWN_CALLS) {
    const fullPlan = planGraph(fullGraph(names));
    if (fullPlan.fits) {
      return renderCard(renderGraph(fullPlan));
    }
  }
  const centre = names.includes(query.around) ? query.around : defaultCentre(names);
  const linkAround = (around) => link('overview', [], { ...query, around });
  const graph = neighbourGraph(centre, linkAround, serviceLink(centre));
  return renderCard(renderGraph(planGraph(graph)), renderCentreSelect(query, names, centre));
}

function renderCentreSelect(query, names, centre) {
  const renderOption = (name) =>
    html`<option value=${name} .selected=${name === centre}>${name}</option>`;
  return html`<label>
    ${t('calls.around')}
    <select
      @change=${(event) => replaceRoute('overview', [], { ...query, around: event.target.value })}
    >
      ${repeat(names, (name) => name, renderOption)}
    </select>
  </label>`;
}

/**
 * Renders a list of calls. The parameter end is the field to show, 'caller' or 'service'. The last
 * parameter holds message keys.
 */
function renderNeighbourList(calls, end, { title, none, count }) {
  const renderItems = (listedCalls) =>
    html`<ul>
      ${repeat(
        listedCalls,
        (call) => call[end],
        (call) => renderNeighbour(end, count, call),
      )}
    </ul>`;
  const listed = calls.slice(0, MAX_LISTED);
  return html`<div role="group" aria-label=${t(title)}>
    <h3>${t(title)}</h3>
    ${calls.length === 0 ? html`<p class="soft">${t(none)}</p>` : renderItems(listed)}
    ${renderCollapsedCalls(calls, renderItems)}
  </div>`;
}

function renderCollapsedCalls(calls, renderItems) {
  if (calls.length > MAX_LISTED) {
    return html`<details>
      <summary>${t('calls.more', { count: calls.length - MAX_LISTED })}</summary>
      ${renderItems(calls.slice(MAX_LISTED))}
    </details>`;
  }
  return nothing;
}

function renderNeighbour(end, count, call) {
  return html`<li>
    <a href=${serviceLink(call[end])}>${call[end]}</a>
    <small>${t(count, { count: call.instances })}</small> ${renderStatePill(end, call)}
  </li>`;
}

function renderStatePill(end, call) {
  if (!isTroubled(call)) {
    return nothing;
  }
  const tone = call.state === 'EJECTED' ? 'warn' : 'bad';
  return html`<span class="pill ${tone}">${describeState(call, end)}</span>`;
}

/** Returns the label of a service's tab: {count, tone}. */
export function summarizeServiceCalls(name) {
  if (!liveData.calls.loaded) {
    return {};
  }
  const calls = [...callsTo(name), ...callsFrom(name)];
  // A caller in a lane without a share does not mark the service that it calls.
  const troubled = calls.filter(
    (call) => isTroubled(call) && (call.caller === name || countsForFindings(call.caller)),
  );
  const tones = troubled.flatMap(({ service }) => [callToneOf(service), toneOf(service)]);
  return { count: calls.length, tone: ['bad', 'warn'].find((tone) => tones.includes(tone)) ?? '' };
}

/** Renders the incoming and outgoing calls for the page of a service. */
export function renderServiceCalls(name) {
  const graph = neighbourGraph(name, serviceLink);
  const incoming = renderNeighbourList(callsTo(name), 'caller', {
    title: 'calls.callers',
    none: 'calls.nocaller',
    count: 'calls.instances',
  });
  const outgoing = renderNeighbourList(callsFrom(name), 'service', {
    title: 'calls.called',
    none: 'calls.nocalled',
    count: 'calls.from',
  });
  return renderCard(
    html`${graph.edges.length > 0 ? renderGraph(planGraph(graph)) : nothing}
      <div class="cards">${incoming} ${outgoing}</div>`,
  );
}
