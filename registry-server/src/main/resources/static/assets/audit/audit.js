// Who did what, and why: the audit trail, with filters.

import { html, nothing, repeat } from '../lib.js';
import { t, time } from '../i18n.js';
import { redraw, state } from '../store.js';
import { replace } from '../router.js';
import { nameOf, withoutNames } from '../shared/author.js';
import { load, records, refusal } from './records.js';
import '../shared/service-messages.js';
import './messages.js';

const AGAIN = 5_000;
const WINDOW = 100;

const SHOWN = ['operators', 'EXPIRED', 'GRANTED', 'all'];
const AREAS = ['', 'LOCK', 'INSTANCE', 'CONFIGURATION', 'LANE', 'ZNODE'];
const TONE = { FORCED: 'warn', DELETED: 'warn', REMOVED: 'warn', REVOKED: 'warn', EXPIRED: 'warn', CREATED: 'good' };

let loaded = false;
let shown = WINDOW;
let timer = null;

async function read() {
	await load().catch(() => {});
	loaded = true;
	redraw();
}

export function enter() {
	shown = WINDOW;
	read();
	timer ??= setInterval(() => { document.hidden || read(); }, AGAIN);
}

export function leave() {
	clearInterval(timer);
	timer = null;
}

export function on(event) {
	if (event === 'changes' && state.route.view === 'audit') {
		read();
	}
}

function matches(one, { show = 'operators', area = '', q = '' }) {
	const texts = [one.subject, one.detail, one.by, one.reason].filter(Boolean).join('\n').toLowerCase();
	return (show === 'all' || (show === 'operators' ? one.operator : one.what === show)) && (area === '' || one.area === area) && texts.includes(q.toLowerCase());
}

function filters(query) {
	const set = (name) => (event) => {
		const { [name]: _, ...others } = query;
		shown = WINDOW;
		replace('audit', [], event.target.value ? { ...others, [name]: event.target.value } : others);
	};
	const choice = (name, options, chosen) => html`<label>${t('audit.' + name)} <select @change=${set(name)}>${options.map((one) => html`
		<option value=${one} ?selected=${one === chosen}>${t('audit.' + name + '.' + (one || 'all'))}</option>`)}</select></label>`;
	return html`<div class="filters">${choice('show', SHOWN, query.show ?? 'operators')} ${choice('area', AREAS, query.area ?? '')}
		<label>${t('audit.search')} <input type="search" autocomplete="off" .value=${query.q ?? ''} @input=${set('q')}></label></div>`;
}

function row(one) {
	return html`<tr><td class="brief" data-label=${t('audit.at')}><time datetime=${new Date(one.at).toISOString()}>${time(one.at)}</time></td>
		<td class="brief" data-label=${t('audit.what')}><span class="pill ${TONE[one.what] ?? ''}">${t('audit.did.' + one.what)}</span></td>
		<td data-label=${t('audit.subject')}><a href=${one.href}>${one.subject}</a> <small>${t('audit.area.' + one.area)}</small></td>
		<td class=${one.detail ? '' : 'none'} data-label=${t('audit.detail')}>${(one.area === 'INSTANCE' && one.detail) ? t('status.' + one.detail) : one.detail ?? '–'}</td>
		<td data-label=${t('audit.by')}>${one.operator ? nameOf(one.by) : '–'}</td><td class=${one.operator ? '' : 'none'} data-label=${t('audit.reason')}>${one.operator ? one.reason ?? t('author.noreason') : '–'}</td></tr>`;
}

const COLUMNS = ['at', 'what', 'subject', 'detail', 'by', 'reason'];

function table(found) {
	return html`<div class="scroll" tabindex="0" role="region" aria-label=${t('view.audit')}><table class="stack">
		<thead><tr>${COLUMNS.map((one) => html`<th scope="col">${t('audit.' + one)}</th>`)}</tr></thead>
		<tbody>${repeat(found.slice(0, shown), (one) => one.revision + one.area + one.subject + one.what + one.detail, row)}</tbody></table></div>
		${found.length > shown ? html`<div class="buttons"><button class="quiet" @click=${() => { shown += WINDOW; redraw(); }}>${t('audit.more')}</button></div>` : nothing}`;
}

export function view({ query }) {
	const found = records().filter((one) => matches(one, query));
	return html`<h1>${t('view.audit')}</h1><p class="soft">${t('audit.about')}</p>
		${withoutNames()}
		${refusal ? html`<p class="note warn" role="status">${refusal.status === 403 ? t('audit.operators') : t('audit.nolocks', { reason: refusal.message })}</p>` : nothing}
		<div class="card">${filters(query)}
			${!loaded ? html`<p class="empty reading">${t('audit.reading')}</p>` : found.length === 0 ? html`<p class="empty">${t('audit.none')}</p>` : table(found)}</div>`;
}
