// The configuration of applications: their properties, who wrote them when, and what they were before.

import { html, nothing } from '../lib.js';
import { t } from '../i18n.js';
import { call, path } from '../api.js';
import { redraw, state } from '../store.js';
import { link, replace } from '../router.js';
import { may } from '../session.js';
import { refusal } from '../dialog.js';
import { askAdd } from './changes.js';
import { history } from './history.js';
import { kept, nobody, warnings } from './usage.js';
import { values } from './values.js';
import { withoutNames } from '../shared/author.js';
import './messages.js';

/** The stream tells what is changed through this server; this is for the rest. */
const POLL = 5_000;
/** Many properties may be written at once. */
const TOGETHER = 200;

let applications = null;
let shown = null;
let versions = null;
let error = null;
let timer = null;
let soon = null;
let asked = 0;

/** Asks the server; only the answer to the last question counts. */
async function load() {
	const mine = ++asked;
	const [application, key] = state.route.parts;
	const other = versions?.key !== key;
	try {
		const answers = await Promise.all([call('GET', application ? path`config?selected=${application}` : 'config'), key ? call('GET', path`config/${application}/${key}/versions`) : null]);
		if (mine !== asked) {
			return;
		}
		[applications, versions] = answers;
		shown = applications.selected ?? null;
		error = null;
		if (!application && state.route.view === 'config' && applications.applications.length === 1) {
			replace('config', [applications.applications[0].name]);
		}
	}
	catch (failure) {
		if (mine !== asked) {
			return;
		}
		error = failure;
	}
	redraw();
	// The history is below all properties.
	key && other && requestAnimationFrame(() => requestAnimationFrame(() => document.getElementById('versions')?.scrollIntoView({ block: 'nearest' })));
}

export function enter() {
	load();
	timer ??= setInterval(() => { document.hidden || load(); }, POLL);
}

export function leave() {
	clearInterval(timer);
	timer = null;
}

export function on(event) {
	// The path of what changed may hold for all that is shown: the list of applications counts properties.
	if (event === 'config' && state.route.view === 'config') {
		soon ??= setTimeout(() => { soon = null; load(); }, TOGETHER);
	}
}

function meaning(name) {
	const [application, profile] = name.split(',');
	return (name === 'application') ? t('config.all') : profile ? t('config.profile', { name: application === 'application' ? t('config.all') : application, profile }) : '';
}

function entry({ name, properties: count }, selected) {
	const hasRefusals = applications.refused?.properties.some((one) => one.application === name);
	return html`<li>
		<a href=${link('config', [name])} aria-current=${name === selected ? 'true' : nothing}>${name}</a>
		<small>${t('config.count', { count })}${meaning(name) ? ' · ' + meaning(name) : ''}</small>
		${hasRefusals ? html`<span class="pill bad">${t('config.refuses')}</span>` : nothing}
	</li>`;
}

function list(selected) {
	const entries = applications.applications.map((application) => entry(application, selected));
	const add = html`<button class="quiet small" @click=${() => askAdd(selected, load)}>${t('config.add')}</button>`;
	return html`<section class="card">
		<div class="title"><h2>${t('config.applications')}</h2>${may('operator') ? add : nothing}</div>
		${entries.length ? html`<ul class="found">${entries}</ul>` : html`<p class="soft">${t('config.none')}</p>`}
	</section>`;
}

function properties() {
	return html`<section class="card">
		<h2>${shown.application} <small>${meaning(shown.application)}</small></h2>
		${warnings(shown)}${nobody(shown)}${kept(shown)}${values(shown, load)}
	</section>`;
}

function cards({ parts: [application, key], query }) {
	const hasHistory = versions && versions.key === key && versions.application === application;
	return html`<div class="config-view">
		${list(application)}
		${shown && shown.application === application ? properties() : nothing}
		${hasHistory ? history(versions, query, load) : nothing}
	</div>`;
}

export function view(route) {
	return html`<h1>${t('view.config')}</h1><p class="soft">${t('config.about')}</p>
		${withoutNames()}
		${(shown ?? applications)?.stale ? html`<p class="note warn" role="status">${t('config.stale')}</p>` : nothing}
		${error ? refusal(error) : nothing}
		${applications ? cards(route) : nothing}`;
}
