// Who calls whom: all services while they are few, and otherwise the neighbours of one.

import { html, nothing, repeat } from '../lib.js';
import { t } from '../i18n.js';
import { link, replace } from '../router.js';
import { inLane, known, places } from '../model.js';
import { drawing, isNarrow, plan } from './drawing.js';
import { callsFrom, callsTo, gaps, troubleOf } from './reports.js';

/** More arrows are hard to follow. */
const MOST_CALLS = 24;
/** So many neighbours are listed before the others are folded. */
const LISTED = 6;

const pageOf = (name) => link('services', [name]);
const isTroubled = ({ state }) => state !== 'WELL';

function node(name, href, id = name) {
	const all = places(name);
	const up = all.filter((one) => one.up).length;
	const trouble = troubleOf(name, all.length);
	const missed = up === 0 && callsTo(name).some(({ state }) => state === 'NO_INSTANCE');
	const note = trouble ?? (all.length > 0 ? t('services.up', { up, all: all.length }) : t(missed ? 'calls.NO_INSTANCE' : 'calls.unregistered'));
	return { id, name, href, note, tone: (trouble || missed) ? 'bad' : '' };
}

/** Returns the state of a call in words. Beside the caller's name, the words must not read as the caller's own state. */
function stateOf(call, beside) {
	const prefix = (beside === 'caller') ? 'calls.caller.' : 'calls.';
	const hasShare = call.state === 'FAILING' && call.failedPercent > 0;
	return t(prefix + (hasShare ? 'share' : call.state), call);
}

const edge = (call, from = call.caller, to = call.service) => ({ from, to, state: call.state, title: t('calls.edge', { ...call, state: stateOf(call, 'service') }) });

/** A service that calls itself stands at both ends of that arrow. */
function whole(names) {
	const target = ({ caller, service }) => (caller === service) ? '/' + service : service;
	const again = known.calls.all.filter(({ caller, service }) => caller === service).map((one) => node(one.service, pageOf(one.service), target(one)));
	return { nodes: [...names.map((name) => node(name, pageOf(name))), ...again], edges: known.calls.all.map((one) => edge(one, one.caller, target(one))) };
}

/** A service between its callers and what it calls. Of too many, the troubled ones are drawn, and one box stands for the rest. */
function neighbours(name, hrefOf, href) {
	const most = isNarrow() ? 3 : 7;
	const side = (calls, end) => calls.slice(0, most).map((call, i) => {
		const rest = (i === most - 1 && calls.length > most) && t('calls.more', { count: calls.length - i });
		const box = rest ? { id: end + '/', name: rest, tone: 'rest', href } : node(call[end], hrefOf(call[end]), end + '/' + call[end]);
		return { box, arrow: edge({ ...call, [end]: box.name }, ...(end === 'caller' ? [box.id, name] : [name, box.id])) };
	});
	const both = [...side(callsTo(name), 'caller'), ...side(callsFrom(name), 'service')];
	return { nodes: [{ ...node(name, href), centre: true }, ...both.map(({ box }) => box)], edges: both.map(({ arrow }) => arrow) };
}

/** The service to look at first: the worst failing service, then one in other trouble, and then the one with most callers. */
function foremost(names) {
	const callers = (name) => known.calls.to.get(name) ?? [];
	const normal = names.filter((name) => !inLane(name)).sort((one, other) => callers(other).length - callers(one).length);
	const failing = [...known.calls.failures.keys()].find((name) => names.includes(name));
	return failing ?? normal.find((name) => troubleOf(name, 0)) ?? normal.find((name) => callers(name).some(isTroubled)) ?? normal[0] ?? names[0];
}

const card = (content, tool = nothing) => html`<section class="card calls" aria-labelledby="calls"><div class="title"><h2 id="calls">${t('calls.title')}</h2>${tool}</div>
	${known.calls.loaded ? content : html`<p class="soft">${t('overview.unknown')}</p>`}${gaps() ? html`<p class="gaps soft">${gaps()}</p>` : nothing}</section>`;

/** The card of the first page. query.around is the service whose neighbours are shown. */
export function allCalls(query) {
	const names = [...new Set([...known.calls.from.keys(), ...known.calls.to.keys()])].sort();
	if (names.length === 0) {
		return card(html`<p class="soft">${t('calls.none')}</p>`);
	}
	const all = (known.calls.all.length <= MOST_CALLS) ? plan(whole(names)) : null;
	if (all?.fits) {
		return card(drawing(all));
	}
	const centre = names.includes(query.around) ? query.around : foremost(names);
	return card(drawing(plan(neighbours(centre, (around) => link('overview', [], { ...query, around }), pageOf(centre)))),
		html`<label>${t('calls.around')} <select @change=${(e) => replace('overview', [], { ...query, around: e.target.value })}>
			${repeat(names, (name) => name, (name) => html`<option value=${name} .selected=${name === centre}>${name}</option>`)}</select></label>`);
}

function list(calls, end, { title, none, count }) {
	const items = (some) => html`<ul>${repeat(some, (one) => one[end], (one) => html`<li><a href=${pageOf(one[end])}>${one[end]}</a> <small>${t(count, { count: one.instances })}</small>
		${isTroubled(one) ? html`<span class="pill ${one.state === 'EJECTED' ? 'warn' : 'bad'}">${stateOf(one, end)}</span>` : nothing}</li>`)}</ul>`;
	return html`<div role="group" aria-label=${t(title)}><h3>${t(title)}</h3>${calls.length === 0 ? html`<p class="soft">${t(none)}</p>` : items(calls.slice(0, LISTED))}
		${calls.length > LISTED ? html`<details><summary>${t('calls.more', { count: calls.length - LISTED })}</summary>${items(calls.slice(LISTED))}</details>` : nothing}</div>`;
}

/** The card of a service's page. */
export function callsOf(name) {
	const graph = neighbours(name, pageOf);
	return card(html`${graph.edges.length > 0 ? drawing(plan(graph)) : nothing}<div class="cards">
		${list(callsTo(name), 'caller', { title: 'calls.callers', none: 'calls.nocaller', count: 'calls.instances' })}
		${list(callsFrom(name), 'service', { title: 'calls.called', none: 'calls.nocalled', count: 'calls.from' })}</div>`);
}
