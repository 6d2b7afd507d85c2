// The locks, and one of them as a queue.

import { html, nothing, repeat } from '../lib.js';
import { span, t } from '../i18n.js';
import { call, path } from '../api.js';
import { redraw, state } from '../store.js';
import { link, replace } from '../router.js';
import { refusal } from '../dialog.js';
import { deadlock, remains } from './deadlock.js';
import { foundCount, foundLocks, foundTaskCount, hasOwner, placeOf, searchOwners } from './owners.js';
import { queueCard, waitersCard } from './queue.js';
import { claimsCard, tasksCard } from './tasks.js';
import { wait } from './wait.js';
import './messages.js';

const WINDOW = 100;
const AGAIN = 5_000;

export const paged = true;

/** {available, trouble, reason} once it has been told, and the locks by name: of very many, those with the longest waits. */
let told = null;
let locks = new Map();
let counts = { locks: 0 };
let deadlocks = [];
/** The queue that is looked at, as it was read last, and why it could not be. */
let queue = null;
let error = null;
let reading = false;
let again = false;
let shown = WINDOW;
let timer = null;

const looked = () => (state.route.view === 'locks') ? state.route.parts[0] : undefined;

export function on(event, data) {
	if (event === 'locks') {
		told = data;
		locks = new Map(data.locks.map((one) => [one.name, one]));
		counts = data.counts;
		deadlocks = data.available ? deadlocks : [];
		read();
	}
	else if (event === 'lock') {
		if (data.holders + data.waiters > 0) {
			locks.set(data.name, data);
		}
		else {
			locks.delete(data.name);
		}
		if (data.name === looked()) {
			read();
		}
	}
	else if (event === 'lock-counts') {
		counts = data;
	}
	else if (event === 'deadlocks') {
		deadlocks = data.deadlocks;
	}
}

export function enter(route) {
	if (queue?.name !== route.parts[0]) {
		shown = WINDOW;
		error = null;
	}
	clearInterval(timer);
	// Renewals move no queue, but the end of a lease.
	timer = setInterval(read, AGAIN);
	searchOwners(route.query.q ?? '');
	read();
}

export function leave() {
	clearInterval(timer);
	searchOwners('');
}

/** One at a time: what changes while it is read is read again. No more of it than is shown: a queue may have thousands. */
async function read() {
	const name = looked();
	if (name === undefined || told?.available !== true) {
		return;
	}
	if (reading) {
		again = true;
		return;
	}
	reading = true;
	try {
		const view = await call('GET', path`lock-service/locks/${name}` + '?limit=' + shown);
		if (name === looked()) {
			queue = { ...view, readAt: Date.now() };
			error = null;
		}
	}
	catch (failure) {
		error = failure;
	}
	reading = false;
	redraw();
	if (again || name !== looked()) {
		again = false;
		read();
	}
}

const more = () => { shown += WINDOW; read(); redraw(); };

function holder({ holders, holder: name }) {
	return (holders === 0) ? html`<span class="soft">${t('locks.free')}</span>`
		: html`${name ?? t('place.unknown')} ${holders > 1 ? html`<small>${t('locks.others', { count: holders - 1 })}</small>` : nothing}`;
}

const age = (since) => since ? Date.now() - since : 0;

/** Where the owner stands that is searched for, if the row does not say it. */
function standing({ name, holder: known }) {
	const { owner, place } = placeOf(name) ?? {};
	return (owner && owner !== known) ? html`<br><small>${t(place > 0 ? 'locks.waits' : 'locks.holds', { owner, place })}</small>` : nothing;
}

function row(one, longest) {
	return html`<tr><th scope="row"><a href=${link('locks', [one.name])}>${one.name}</a>${standing(one)}</th>
		<td data-label=${t('locks.holder')}>${holder(one)}</td><td data-label=${t('locks.held')}>${one.heldSince ? span(age(one.heldSince)) : '–'}</td>
		<td class="number ${one.waiters ? '' : 'none'}" data-label=${t('locks.waiting')}>${one.waiters > 0 ? html`<strong>${one.waiters}</strong>` : 0}</td>
		<td class=${one.waitingSince ? '' : 'none'} data-label=${t('locks.oldest')}>${one.waitingSince ? wait(age(one.waitingSince), longest, span(age(one.waitingSince))) : '–'}</td>
		<td class=${one.kind === 'MUTEX' ? 'none' : ''} data-label=${t('locks.kind')}>${t('kind.' + one.kind)}</td></tr>`;
}

const COLUMNS = ['name', 'holder', 'held', 'waiting', 'oldest', 'kind'];

const taskCount = () => counts.tasks ?? 0;

/** The locks and tasks that match a search. */
function matching(wanted) {
	const all = (wanted && counts.locks + taskCount() > locks.size) ? new Map([...foundLocks(), ...locks]) : locks;
	return [...all.values()].filter(({ name }) => name.toLowerCase().includes(wanted.toLowerCase()) || hasOwner(name));
}

function tasks(wanted) {
	return tasksCard(matching(wanted).filter(({ task }) => task), wanted ? foundTaskCount() : taskCount());
}

function list(wanted) {
	const found = matching(wanted).filter(({ task }) => !task)
		.sort((one, other) => age(other.waitingSince) - age(one.waitingSince) || other.waiters - one.waiters || ((one.name < other.name) ? -1 : 1));
	const longest = age(found[0]?.waitingSince);
	const listed = [...locks.values()].filter(({ task }) => !task).length;
	const count = Math.max(counts.locks, listed);
	const said = wanted ? t('locks.found', { found: Math.max(found.length, foundCount()), count }) : t('locks.count', { count });
	const left = (wanted ? foundCount() > found.length : count > listed) ? t('locks.part', { shown: found.length }) : nothing;
	return html`<div class="card">
		<label class="find">${t('locks.search')} <input type="search" .value=${wanted} autocomplete="off" @input=${(e) => { shown = WINDOW; replace('locks', [], e.target.value ? { q: e.target.value } : {}); }}></label>
		<p class="soft" role="status">${said} ${left}</p>
		${found.length === 0 ? html`<p class="empty">${t(count === 0 ? 'locks.none' : 'locks.nothing')}</p>` : html`
		<div class="scroll" tabindex="0" role="region" aria-label=${t('view.locks')}><table class="unbroken stack">
			<thead><tr>${COLUMNS.map((one) => html`<th scope="col" class=${one === 'waiting' ? 'number' : ''}>${t('locks.' + one)}</th>`)}</tr></thead>
			<tbody>${repeat(found.slice(0, shown), ({ name }) => name, (one) => row(one, longest))}</tbody></table></div>
		${found.length > shown ? html`<div class="buttons"><button class="quiet" @click=${more}>${t('locks.more')}</button></div>` : nothing}`}</div>`;
}

function one(name) {
	const mine = (queue?.name === name) ? queue : null;
	const back = html`<p><a href=${link('locks')}>← ${t('locks.back')}</a></p>`;
	if (mine?.task) {
		return html`${back}<h1>${mine.task.name} <span class="pill">${t('tasks.kind')}</span></h1>
			${error ? refusal(error) : nothing}${claimsCard(mine)}${mine.waiters.length > 0 ? waitersCard(mine, mine.waiters.length, shown) : nothing}`;
	}
	return html`${back}
		<h1>${name} ${mine ? html`<span class="pill">${t('kind.' + mine.kind)}</span>` : nothing}</h1>
		${error ? refusal(error) : nothing}
		${deadlocks.filter(({ locks: inIt }) => inIt.includes(name)).map(deadlock)}${remains()}
		${mine ? queueCard(mine, locks.get(name), shown, more) : error ? nothing : html`<p class="empty reading">${t('queue.reading')}</p>`}`;
}

export function view(route) {
	// Who searches wants to see what is found.
	const { q = '' } = route.query;
	const title = html`<h1>${t('view.locks')}</h1>`;
	if (told === null) {
		return html`${title}<p class="empty reading">${t('locks.loading')}</p>`;
	}
	if (!told.available) {
		return html`${title}<div class="note warn" role="alert"><strong>${t('locks.trouble.' + told.trouble)}</strong>${told.trouble === 'none' ? nothing : html`<p><code>${told.reason}</code></p>`}</div>`;
	}
	return (route.parts.length > 0) ? one(route.parts[0]) : html`${title}${q ? nothing : [deadlocks.map(deadlock), remains()]}${list(q)}${tasks(q)}${q ? deadlocks.map(deadlock) : nothing}`;
}
