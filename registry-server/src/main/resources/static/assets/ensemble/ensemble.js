// The ensemble: its members, the elections seen, elections to be thought through, and its settings.

import { html, nothing } from '../lib.js';
import { add, current, t, time } from '../i18n.js';
import { call } from '../api.js';
import { redraw, state } from '../store.js';
import { link } from '../router.js';
import { refusal } from '../dialog.js';
import { decide, reason, stood, story } from './election.js';
import { backOf, known } from '../model.js';
import { activityList, gathered } from '../shared/activity.js';
import { troubles } from '../shared/ensemble-findings.js';
import { answers, drawing, label, table, verdict, voters } from '../shared/members.js';
import { backups } from './backup.js';
import { settings } from './settings.js';
import { enterSimulator, simulator } from './simulator.js';
import '../shared/ensemble-messages.js';

add({
	en: {
		'story.away': 'Member {leader}, the leader until then, stopped answering at {at}.', 'story.back': 'It has answered again since {at}.', 'story.stillaway': 'It does not answer yet.',
		'story.noaway': 'Member {leader} led until then. No failure of it was seen: it was restarted within seconds, or had no connection to the other members.', 'story.happened': 'What happened to the ensemble',
	},
	zh: {
		'story.away': '此前的 Leader 成员 {leader} 在 {at} 停止响应。', 'story.back': '它在 {at} 恢复响应。', 'story.stillaway': '它仍未恢复响应。',
		'story.noaway': '此前由成员 {leader} 担任 Leader。没有观测到它的故障：它可能在几秒内重启，或与其他成员断开了连接。', 'story.happened': '集群事件',
	},
});

/** An election is noticed so long after its leader stopped, or so much earlier than that. */
const CAUSE = 120_000;
const NOTICED = 10_000;

/** Milliseconds from one question to the next where the stream does not tell. */
const POLL = 2_000;

const CHANGES = 20;
const PARTS = ['members', 'elections', 'simulator', 'configuration'];

let ensemble = null;
let elections = null;
let configuration = null;
/** What could not be read last, and why: {where, failure}. */
let error = null;
let streamed = 0;
let timer = null;

async function load(where, take) {
	try {
		take(await call('GET', where));
		error = (error?.where === where) ? null : error;
	}
	catch (failure) {
		error = { where, failure };
	}
	redraw();
}

/** Asks again until there is an answer, as long as somebody looks. */
async function askSettings() {
	await load('ensemble/configuration', (body) => { configuration = body; });
	if (!configuration && state.route.view === 'ensemble' && state.route.parts[0] === 'configuration') {
		setTimeout(askSettings, POLL);
	}
}

export function enter(route) {
	error = null;
	ask();
	timer ??= setInterval(() => { Date.now() - streamed < 5 * POLL && state.connection.status === 'live' || ask(); }, POLL);
	if (route.parts[0] === 'configuration') {
		askSettings();
	}
	if (route.parts[0] === 'simulator') {
		enterSimulator(route.query);
	}
}

export function leave() {
	clearInterval(timer);
	timer = null;
}

function ask() {
	load('ensemble', (body) => { ensemble = body; });
	load('ensemble/elections', (body) => { elections = body; });
}

export function on(event, data) {
	if (event === 'ensemble') {
		ensemble = data;
	}
	else if (event === 'elections') {
		elections = data;
	}
	// These come only when something has changed: whoever tells the state of the stream tells them too.
	if (['ensemble', 'state'].includes(event)) {
		streamed = Date.now();
	}
}

/** What the failure of further members would mean. Without a quorum, what has stopped working. */
function outlook({ serving, unknown, needed }) {
	if (ensemble.quorum === false) {
		return t('ensemble.readonly');
	}
	if (unknown > 0 || ensemble.quorum === null) {
		return (unknown > 0) ? t('ensemble.unknown', { count: unknown }) : nothing;
	}
	return (serving > needed) ? t('ensemble.spare', { count: serving - needed }) : t('ensemble.nospare');
}

function health() {
	const counts = voters(ensemble.members);
	const observers = ensemble.members.filter((one) => !one.voter);
	return html`<p class="verdict ${ensemble.quorum ? 'good' : 'bad'}" role="status">${t('ensemble.' + verdict(ensemble))}
		<span>${t('ensemble.there', counts)} ${outlook(counts)}
		${observers.length ? t('ensemble.observers', { there: observers.filter(answers).length, count: observers.length }) : nothing}</span></p>
		${troubles(ensemble).map(({ tone, detail, action }) => html`<p class="note finding ${tone}"><strong>${detail}</strong> ${action}</p>`)}`;
}

/** Why there was an election: what became of the leader before. */
function cause({ before, winner, at }) {
	const { leader } = before;
	const noticed = Date.parse(at);
	const away = known.activity.find((one) => one.change === 'AWAY' && one.subject[0] === String(leader) && one.at < noticed + NOTICED && one.at > noticed - CAUSE);
	const back = away && backOf(away);
	return away ? html`<p><strong>${t('story.away', { leader, at: time(away.at) })}</strong> ${back ? t('story.back', { at: time(back.at) }) : t('story.stillaway')}</p>`
		: (leader !== winner) ? html`<p>${t('story.noaway', { leader })}</p>` : nothing;
}

function told(election) {
	const { epoch, winner, voters: members, before, candidates, explained, at } = election;
	const heard = candidates.filter((one) => one.epoch !== null && one.zxid !== null);
	return html`<h3><a href=${link('ensemble', ['elections', epoch])}>${t('story.title', { epoch, winner })}</a> <small>${t('story.at', { at: time(at) })}</small></h3>
		${cause(election)}
		<p>${explained ? t('story.short', { winner, why: reason(decide(members, heard)) }) : current() === 'en' ? election.why : t('story.unexplained')}</p>
		<p>${before.leader === winner ? t('story.again', before) : t('story.before', before)}</p>
		${explained ? story(members, heard, { winner, epoch }) : nothing}
		<h3>${t('story.stood')}</h3>${stood(members, candidates, winner)}
		<p class="soft"><small>${t('story.note')}</small></p>`;
}

function members() {
	const latest = elections?.elections[0];
	return html`${health()}
		<section class="card"><h2>${t('ensemble.members')}</h2>${drawing(ensemble)}${table(ensemble.members)}</section>
		<section class="card" aria-live="polite"><h2>${t('story.latest')}</h2>${latest ? told(latest) : html`<p class="soft">${t('story.none')}</p>`}</section>
		<section class="card"><h2>${t('story.happened')}</h2>${activityList(gathered(known.activity.filter(({ kind }) => kind === 'ensemble')).slice(0, CHANGES))}</section>
		${backups()}`;
}

function allElections([, wanted]) {
	const all = elections?.elections ?? [];
	const open = wanted ?? all[0]?.epoch;
	return html`<section class="card" aria-live="polite"><h2>${t('story.all')}</h2>${all.length ? html`<ol class="elections">${all.map((one) => html`<li>
		${String(one.epoch) === String(open) ? told(one) : html`<a href=${link('ensemble', ['elections', one.epoch])}>${t('story.title', one)}</a> <small>${t('story.at', { at: time(one.at) })}</small>`}</li>`)}</ol>`
		: html`<p class="soft">${t('story.none')}</p>`}</section>`;
}

function missingSettings(state) {
	const names = (ensemble?.members ?? []).filter((one) => one.role === 'unreachable' && answers(one) === (state === 'roleless')).map(label);
	return names.length > 0 ? html`<p class="note warn" role="status">${t('settings.' + state, { count: names.length, names: names.join(t('list.and')) })}</p>` : nothing;
}

function part(route) {
	const which = route.parts[0];
	if (which === 'simulator') {
		return simulator();
	}
	const known = { configuration, elections }[which ?? ''] ?? (which ? null : ensemble);
	if (!known) {
		return error ? nothing : html`<p class="soft reading">${t('ensemble.reading')}</p>`;
	}
	return (which === 'elections') ? allElections(route.parts) : (which === 'configuration') ? settings(configuration) : members();
}

export function view(route) {
	const shown = route.parts[0] ?? 'members';
	return html`<h1>${t('view.ensemble')}</h1>
		<nav class="segments" aria-label=${t('ensemble.parts')}>${PARTS.map((one) => html`<a href=${link('ensemble', one === 'members' ? [] : [one])} aria-current=${one === shown ? 'true' : nothing}>${t('ensemble.' + one)}</a>`)}</nav>
		${error ? refusal(error.failure) : nothing}
		${shown === 'configuration' ? ['unreachable', 'roleless'].map(missingSettings) : nothing}
		${part(route)}`;
}
