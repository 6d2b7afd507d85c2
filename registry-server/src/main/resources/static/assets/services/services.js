// The services, and one of them with its instances.

import { html, nothing, repeat } from '../lib.js';
import { add, current, span, t, time } from '../i18n.js';
import { call, path } from '../api.js';
import { redraw, state } from '../store.js';
import { link, replace } from '../router.js';
import { ask, reasonField } from '../dialog.js';
import { may } from '../session.js';
import { deserted, endpoint, flapping, inLane, isNew, known, lanes, leavers, places, services } from '../model.js';
import { chart } from './bars.js';
import { curve } from './curve.js';
import { laneCard, lanePills, shareLines } from './lanes.js';
import { reserveNotes, reservePills } from './reserve.js';
import { callsOf } from '../calls/calls.js';
import { failureNote, findings, isSick, seenByCallers, troubleOf, whoCalls } from '../calls/reports.js';
import { activityList } from '../shared/activity.js';
import { statusAuthor, takenOutBy } from '../shared/author.js';
import '../shared/service-messages.js';

add({
	en: { 'services.since': '0 up, since {at}', 'state.left': 'stopped normally', 'state.lost': 'all lost', 'state.missing': 'called, but no instance', 'state.flapping': 'comes and goes', 'instance.already': 'Nothing was changed: {place} is {status} already.' },
	zh: { 'services.since': '自 {at} 起无可用实例', 'state.left': '正常停止', 'state.lost': '无可用实例', 'state.missing': '被调用，但没有实例', 'state.flapping': '反复上下线', 'instance.already': '未做更改：{place} 已是“{status}”状态。' },
});

const WINDOW = 100;
const LINES = 50;
const FLAPPING = ['state.flapping', 'bad'];
const HOUR = 3_600_000;

export const paged = true;

let shown = WINDOW;

/** What happened to the instances of the service that is shown, the oldest first. */
let history = { name: null, events: [] };

export function enter(route) {
	shown = WINDOW;
	load(route.parts[0]);
}

async function load(name) {
	if (!name) {
		return;
	}
	if (history.name !== name) {
		history = { name, events: [] };
	}
	const mine = history;
	for (let more = true; more && mine === history;) {
		const after = mine.events.at(-1)?.revision ?? 0;
		const page = await call('GET', path`events?service=${name}&after=${after}&limit=1000`).catch(() => ({ events: [], more: false }));
		if ((mine.events.at(-1)?.revision ?? 0) === after) {
			mine.events.push(...page.events.map((one) => ({ ...one, at: Date.parse(one.at) })));
		}
		more = page.more;
		redraw();
	}
}

export function on(event, data) {
	const [name] = (state.route.view === 'services') ? state.route.parts : [];
	if (event === 'activity' && data.changed.some(({ kind, subject }) => kind === 'services' && subject[0] === name)) {
		load(name);
	}
}

/** What there is to be said of the places of a service at a glance: [key of the text, tone]. */
function condition(all) {
	const up = all.filter((one) => one.up).length;
	const steady = all.filter(({ state }) => state !== 'FLAPPING').length;
	return (steady === 0) ? FLAPPING : (up === 0) ? ['state.down', 'bad'] : (steady < all.length) ? FLAPPING : (up === 1 && all.length > 1) ? ['state.last', 'warn'] : (up < all.length) ? ['state.some', 'warn'] : ['state.up', 'good'];
}

/** What callers see, although the instances are up. */
const troublePill = (trouble) => trouble ? html` <span class="pill bad">${trouble}</span>` : nothing;

const counted = (all) => t('services.up', { up: all.filter((one) => one.up).length, all: all.length });

export function view(route) {
	if (!known.loaded) {
		return html`<h1>${t('view.services')}</h1><p class="empty reading">${t('services.loading')}</p>`;
	}
	return (route.parts.length > 0) ? service(...route.parts) : list(route.query.q ?? '');
}

function more(count) {
	return (count > shown) ? html`<div class="buttons"><button class="quiet" @click=${() => { shown += WINDOW; redraw(); }}>${t('services.more')}</button></div>` : nothing;
}

const TONES = ['bad', 'warn', 'good', ''];

/** All services, those in trouble first; who lost everybody stays for an hour. */
function rows() {
	const gone = [...deserted()].map(([name, last]) => ({ name, last, condition: (last.cause === 'CLOSED') ? ['state.left', ''] : ['state.lost', 'bad'] }));
	const normal = [...gone, ...[...services()].map(([name, all]) => ({ name, all, condition: condition(all), trouble: troubleOf(name, all.length) }))];
	const inLanes = lanes();
	const others = [...inLanes.keys()].filter((name) => !normal.some((one) => one.name === name)).map((name) => ({ name, all: [], condition: ['state.lanes', ''] }));
	const missing = findings().missing.filter(({ name }) => ![...normal, ...others].some((one) => one.name === name)).map(({ name }) => ({ name, all: [], condition: ['state.missing', 'bad'] }));
	const rank = (one) => TONES.indexOf(one.trouble ? 'bad' : one.condition[1]);
	return [...normal, ...others, ...missing].map((one) => ({ ...one, inLanes: inLanes.get(one.name) }))
		.sort((one, other) => (rank(one) - rank(other)) || one.name.localeCompare(other.name, current()));
}

function list(wanted) {
	const all = rows();
	const left = all.filter(({ last }) => last?.cause === 'CLOSED').length;
	const found = all.filter(({ name }) => name.toLowerCase().includes(wanted.toLowerCase()));
	return html`<h1>${t('view.services')}</h1>
		<div class="card">
			<label class="find">${t('services.search')} <input type="search" .value=${wanted} autocomplete="off" @input=${(e) => { shown = WINDOW; replace('services', [], e.target.value ? { q: e.target.value } : {}); }}></label>
			<p class="soft" role="status">${wanted ? t('services.found', { found: found.length, count: all.length }) : t('services.count', { count: all.length - left }) + (left > 0 ? t('services.before', { count: left }) : '')}</p>
			${found.length === 0 ? html`<p class="empty">${t(all.length === 0 ? 'services.none' : 'services.nothing')}</p>` : html`
			<div class="scroll" tabindex="0" role="region" aria-label=${t('view.services')}><table class="unbroken stack">
				<thead><tr><th scope="col">${t('services.name')}</th><th scope="col">${t('services.instances')}</th><th scope="col">${t('services.state')}</th><th scope="col">${t('services.hour')}</th><th scope="col">${t('services.last')}</th></tr></thead>
				<tbody>${repeat(found.slice(0, shown), ({ name }) => name, row)}</tbody>
			</table></div>${more(found.length)}`}
		</div>`;
}

function row({ name, all, last, inLanes, trouble, condition: [text, tone] }) {
	const event = known.byService.get(name)?.[0];
	return html`<tr><th scope="row"><a href=${link('services', [name])}>${name}</a>${lanePills(inLanes)}</th>
		<td data-label=${t('services.instances')}>${last ? t('services.since', { at: time(last.at, 'short') }) : counted(all)}</td>
		<td data-label=${t('services.state')}><span class="pill ${tone}">${t(text)}</span>${troublePill(trouble)}${reservePills(name)}</td>
		<td data-label=${t('services.hour')}>${curve(name)}</td>
		<td data-label=${t('services.last')}>${event ? html`${t('change.' + event.change)} <small>${t('events.ago', { span: span(Date.now() - event.at) })}</small>` : nothing}</td></tr>`;
}

/** What happened at one address alone. */
const linesOf = (lines, place) => !place ? lines : lines.filter(({ places: all }) => place in all)
	.map((one) => ({ ...one, count: one.places[place], places: { [place]: one.places[place] }, placeCount: 1 }));

/** A service, or what is and was at one of its addresses: an instance that restarts has another id, and the same page. */
function service(name, place) {
	const isHere = (one) => !place || one.place === place;
	const all = places(name).filter(isHere);
	const hour = (history.name === name) ? history.events.filter((one) => Date.now() - one.at < HOUR && isHere({ place: endpoint(one) })) : [];
	const last = deserted().get(name);
	const rows = sorted([...all, ...leavers(name).filter((one) => isHere(one) && !all.some((other) => other.place === one.place))]);
	const [text, tone] = condition(all);
	const lines = [...known.byService.get(name) ?? [], ...shareLines(inLane(name)?.service ?? name)].sort((one, other) => other.at - one.at);
	return html`<p><a href=${link('services', place ? [name] : [])}>← ${place ? name : t('services.back')}</a></p>
		<h1>${name} ${place} ${all.length > 0 ? html`<span class="pill ${tone}">${t(text)}</span>` : last ? html`<span class="pill ${last.cause === 'CLOSED' ? '' : 'bad'}">${t('services.since', { at: time(last.at, 'short') })}</span>` : nothing}${troublePill(!place && troubleOf(name, all.length))}${reservePills(name)}</h1>
		${place ? nothing : failureNote(name)}
		${reserveNotes(name)}
		${flapping(name).filter(isHere).map((one) => html`<p class="note bad">${t('attention.flapping', { name: one.place, times: one.count, at: time(one.since), why: t('cause.LEFT.' + one.cause) })}</p>`)}
		<section class="card" aria-label=${t('services.hour')}><h2>${t('services.hour')}</h2>${chart(name, new Map(all.filter(({ registered }) => registered).map(({ instance }) => [instance.id, instance])), hour)}</section>
		<section class="card" aria-labelledby="instances"><h2 id="instances">${t('services.instances')} <small>${counted(all)}</small></h2>
			${may('operator') && rows.length > 0 ? html`<p class="soft">${t('instance.aside')}</p>` : nothing}
			${rows.length === 0 ? html`<p class="empty">${place ? t('instance.gone', { place }) : t('services.gone', { name })}</p>` : html`
			<div class="scroll" tabindex="0" role="region" aria-labelledby="instances"><table class="instances stack">
				<thead><tr><th scope="col">${t('instance.id')}</th><th scope="col" class="state">${t('instance.status')}</th><th scope="col">${t('instance.metadata')}</th>
					<th scope="col" class="age">${t('instance.age')}</th><th scope="col" class="layout">${t('instance.layout')}</th>${may('operator') ? html`<th scope="col" class="actions">${t('instance.actions')}</th>` : nothing}</tr></thead>
				<tbody aria-live="polite" aria-relevant="additions removals">${repeat(rows.slice(0, shown), ({ key }) => key, (one) => instanceRow(name, one))}</tbody>
			</table></div>${more(rows.length)}`}
		</section>
		${place ? nothing : callsOf(name)}
		${laneCard(inLane(name)?.service ?? name)}
		<section class="card" aria-labelledby="happened"><h2 id="happened">${t('services.happened')}</h2>${activityList(linesOf(lines, place).slice(0, LINES))}</section>`;
}

const TONE = { UP: 'good', DRAINING: 'warn', SUSPECT: 'warn', LEFT: '' };

/** By address, each with a key: a restarted instance has another id, and stays in its row. */
function sorted(all) {
	const keyed = all.map((one) => ({ ...one, key: one.place + ' ' + (one.instance?.id ?? '') })).sort((one, other) => (one.key < other.key) ? -1 : 1);
	return keyed.map((one, i) => (one.place === keyed[i - 1]?.place) ? one : { ...one, key: one.place });
}

/** Names in every language. */
const CLIENTS = { rest: 'HTTP', eureka: 'Eureka', consul: 'Consul' };

function statusCell(one) {
	const said = takenOutBy(one);
	return html`<span class="pill ${TONE[one.state] ?? (said ? 'warn' : 'bad')}">${t('status.' + one.state)}</span>${said ? html`<small>${said.at} ${t('author.by', said)}${said.reason ? ' · ' + said.reason : ''}</small>` : nothing}`;
}

function instanceRow(name, one) {
	const { place, instance, registered, state, at } = one;
	return html`<tr class=${registered && state !== 'FLAPPING' && isNew(instance.id) ? 'arrived' : ''} data-instance=${instance?.id ?? nothing}>
		<th scope="row">${instance?.address === null ? html`<span class="soft">${t('instance.noaddress')}</span>` : html`<a href=${link('services', [name, place])}><code>${instance?.secure ? 'https://' : ''}${place}</code></a>`}
			<small>${registered ? html`<a href=${link('tree', instance.path.split('/').filter(Boolean))}><code>${instance.id}</code></a>` : html`<code>${instance?.id ?? '–'}</code>`}</small></th>
		<td class="state" data-label=${t('instance.status')}>${statusCell(one)} ${seenByCallers(name, one)}</td>
		<td data-label=${t('instance.metadata')}>${metadata(instance)}</td>
		<td class="age" data-label=${t('instance.age')}>${!registered ? (at ? t('instance.ago', { span: span(Date.now() - at) }) : '–') : instance.registeredAt ? html`<time datetime=${instance.registeredAt} title=${time(instance.registeredAt)}>${span(Date.now() - Date.parse(instance.registeredAt))}</time>` : '–'}</td>
		<td class="layout" data-label=${t('instance.layout')}>${instance ? t('layout.' + instance.layout) : '–'} ${CLIENTS[instance?.registeredBy] ? html`<span class="pill">${CLIENTS[instance.registeredBy]}</span>` : nothing}</td>
		${may('operator') ? html`<td class="actions">${state === 'LEFT' ? nothing : actions(name, one)}</td>` : nothing}</tr>`;
}

function metadata(instance) {
	const entries = Object.entries(instance?.metadata ?? {});
	return entries.length === 0 ? html`<span class="soft">–</span>` : html`<ul class="metadata">${entries.map(([key, value]) => html`<li><code>${key}=${value}</code></li>`)}</ul>`;
}

/** The key of a button's texts ('drain.do' and others in shared/service-messages.js), and the status that it sets. */
const STATUS_BUTTONS = [['drain', 'DRAINING'], ['out', 'OUT_OF_SERVICE'], ['up', 'UP']];

/** Whether the button would change nothing. A status that only the application has set can still be set by an operator. */
const isSet = (instance, status) => instance?.status === status && (status === 'UP' || statusAuthor(instance) !== null);

/** Warns if no instance that works stays up without this one. */
function lastWarning(name, place) {
	const others = places(name).filter((one) => one.up && one.place !== place);
	return others.every((one) => isSick(name, one.place)) ? [t(others.length === 0 ? 'last.warning' : 'last.sick', { name }) + ' ' + whoCalls(name)] : [];
}

/** Somebody else may change the instance while the dialog is open, and it may restart: what counts is what is at the place then. */
function askStatus(name, { place, instance: asked }, key, status) {
	const currentEntry = () => {
		const here = places(name).filter((one) => one.place === place);
		return here.find(({ instance }) => instance?.id === asked?.id) ?? here[0] ?? {};
	};
	const away = () => new Error(t('instance.away', { place }));
	const warnings = () => [
		...(takenOutBy(currentEntry()) ? [t('attention.out', { name: place, ...takenOutBy(currentEntry()) })] : []),
		...(status !== 'UP' && !inLane(name) && currentEntry().up ? lastWarning(name, place) : []),
	];
	ask({
		title: t(key + '.title', { place }), text: t(key + '.text'), confirm: t(key + '.do'), danger: status !== 'UP',
		content: () => html`${warnings().map((one) => html`<p class="note warn">${one}</p>`)}${reasonField(status !== 'UP')}`,
		action: async ({ reason }) => {
			const { registered, instance } = currentEntry();
			if (!registered) {
				throw away();
			}
			if (isSet(instance, status)) {
				throw new Error(t('instance.already', { place, status: t('status.' + status) }));
			}
			await call('PATCH', path`services/${name}/instances/${instance.id}`, { body: { status, reason } }).catch((error) => { throw (error.status === 404) ? away() : error; });
		},
	});
}

/** All of them, always: a button that disappears puts another one under the pointer. */
function actions(name, one) {
	return STATUS_BUTTONS.map(([key, status]) => html`<button class="small ${status === 'UP' ? 'quiet' : 'harm'}" ?disabled=${isSet(one.instance, status)} @click=${() => askStatus(name, one, key, status)}>${t(key + '.do')}</button>`);
}
