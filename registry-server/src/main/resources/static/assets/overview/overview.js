// What an operator wants to know first: whether all is well, and what happened.

import { html, nothing, repeat } from '../lib.js';
import { add, t } from '../i18n.js';
import { redraw } from '../store.js';
import { link, replace } from '../router.js';
import * as model from '../model.js';
import { known } from '../model.js';
import { attention, readAccess } from './attention.js';
import { lanes, period } from './lanes.js';
import { allCalls } from '../calls/calls.js';
import { activityList, gathered, within } from '../shared/activity.js';
import { inState, label, verdict, voters } from '../shared/members.js';
import '../shared/ensemble-messages.js';
import '../shared/service-messages.js';

add({
	en: {
		'overview.attention': 'What needs attention', 'overview.well': 'Nothing needs attention.', 'overview.happened': 'What happened', 'overview.all': 'All', 'overview.filter': 'Show only', 'overview.find': 'Search by name, address or principal', 'overview.more': 'Show more', 'overview.unknown': 'not known yet',
		'overview.services': '{count|service|services}', 'overview.instances': '{count|instance|instances}', 'overview.up': 'of them up', 'overview.lost': 'of them with 0 up',
		'overview.nomatch': 'No event matches {q}.', 'overview.inlocks': 'Search the locks for {q}', 'overview.members': '{there} of {all}', 'overview.quorum': '{all|member|members}, a quorum', 'overview.noquorum': '{all|member|members}, no quorum',
		'overview.unsure': '{all|member|members}, quorum unknown',
		'overview.leads': '{leader} leads, epoch {epoch}', 'overview.alone': 'a single member', 'overview.held': 'held', 'overview.waiting': 'waiting', 'overview.locks': '{count|lock|locks} in use', 'overview.nolocks': 'The lock service does not answer.',
	},
	zh: {
		'overview.attention': '需要关注', 'overview.well': '一切正常。', 'overview.happened': '事件', 'overview.all': '全部', 'overview.filter': '只显示', 'overview.find': '按名称、地址或操作员搜索', 'overview.more': '显示更多', 'overview.unknown': '尚未获知',
		'overview.services': '服务', 'overview.instances': '实例', 'overview.up': '可用', 'overview.lost': '无可用实例',
		'overview.nomatch': '没有与 {q} 匹配的事件。', 'overview.inlocks': '在锁中搜索 {q}', 'overview.members': '{there}/{all}', 'overview.quorum': '成员在线，达到法定人数', 'overview.noquorum': '成员在线，未达到法定人数',
		'overview.unsure': '成员响应，法定人数未知',
		'overview.leads': '{leader} 为 Leader，epoch {epoch}', 'overview.alone': '单成员，没有 Follower', 'overview.held': '持有', 'overview.waiting': '等待', 'overview.locks': '使用中的锁', 'overview.nolocks': '锁服务无响应。',
	},
});

const LINES = 15;
const KINDS = ['services', 'ensemble', 'locks', 'config'];
const ACCESS_AGAIN = 30_000;

let shown = LINES;
let timer = null;

export function enter() {
	shown = LINES;
	if (timer === null) {
		readAccess();
		timer = setInterval(() => { document.hidden || readAccess(); }, ACCESS_AGAIN);
	}
}

export function leave() {
	clearInterval(timer);
	timer = null;
}

function figure(value, label, tone = '') {
	return html`<div class="figure ${tone}"><strong>${value}</strong><span>${label}</span></div>`;
}

function card(view, content) {
	return html`<section class="card overview-card" aria-labelledby="overview-${view}"><h2 id="overview-${view}"><a href=${link(view)}>${t('view.' + view)}</a></h2>${content}</section>`;
}

function services() {
	const all = [...model.services().values()];
	const instances = all.flat();
	const up = instances.filter((one) => one.up).length;
	const lost = [...model.deserted().values()].filter(({ cause }) => cause !== 'CLOSED').length;
	const down = lost + all.filter((some) => !some.some((one) => one.up)).length;
	return !known.loaded ? html`<p class="soft">${t('overview.unknown')}</p>` : html`<div class="figures">
		${figure(all.length + lost, t('overview.services', { count: all.length + lost }))} ${down > 0 ? figure(down, t('overview.lost'), 'bad') : nothing} ${figure(instances.length, t('overview.instances', { count: instances.length }))} ${figure(up, t('overview.up'), (up < instances.length) ? 'warn' : '')}</div>`;
}

function ensemble() {
	if (known.ensemble === null) {
		return html`<p class="soft">${t('overview.unknown')}</p>`;
	}
	const { members, quorum } = known.ensemble;
	const { all, there, serving } = voters(members);
	const leader = members.find((one) => one.role === 'leader');
	return html`<div class="figures">${figure(t('overview.members', { there, all }), t('overview.' + verdict(known.ensemble), { all }), !quorum ? 'bad' : (serving < all) ? 'warn' : '')}</div>
		<p class="soft">${leader ? t('overview.leads', { leader: label(leader), epoch: leader.epoch }) : (inState(members, 'standalone').length > 0) ? t('overview.alone') : nothing}</p>`;
}

function locks() {
	if (known.locks === null) {
		return html`<p class="soft">${t('overview.unknown')}</p>`;
	}
	const { available, reason, counts } = known.locks;
	return !available ? html`<p class="soft">${t('overview.nolocks')}</p><p class="soft">${reason}</p>` : html`<div class="figures">
		${figure(counts.locks, t('overview.locks', { count: counts.locks }))} ${figure(counts.holders, t('overview.held'))} ${figure(counts.waiters, t('overview.waiting'))}</div>`;
}

function problem({ tone, text, href, things, all, count = things?.length }) {
	if (href === undefined && things === undefined) {
		return html`<li class="note ${tone}">${text}</li>`;
	}
	return (things === undefined) ? html`<li><a class="note ${tone}" href=${href}>${text}</a></li>` : html`<li class="note ${tone}">${text}
		${things.slice(0, 3).map((one) => html`<a href=${one.href}>${one.name}${one.note ? ` (${one.note})` : ''}</a> `)}
		${count > 3 ? html`<a href=${all}>${t('attention.more', { count: count - 3 })}</a>` : nothing}</li>`;
}

function happened(query) {
	const { from, to } = period(query);
	const wanted = (query.q ?? '').toLowerCase();
	const found = gathered((query.from ? known.activity.flatMap((one) => within(one, from, to)) : known.activity).filter((one) => (!query.kind || one.kind === query.kind)
		&& [...one.subject, ...Object.keys(one.places), one.principal ?? ''].some((text) => text.toLowerCase().includes(wanted))));
	const only = ({ kind, ...rest }, other) => link('overview', [], other ? { ...rest, kind: other } : rest);
	return html`<section class="card" aria-labelledby="happened"><h2 id="happened">${t('overview.happened')}</h2>
		<nav class="segments" aria-label=${t('overview.filter')}>${[undefined, ...KINDS].map((kind) => html`<a href=${only(query, kind)} aria-current=${kind === query.kind ? 'true' : nothing}>${kind ? t('view.' + kind) : t('overview.all')}</a>`)}</nav>
		<label class="find">${t('overview.find')} <input type="search" autocomplete="off" .value=${query.q ?? ''} @input=${({ target: { value } }) => { const { q, ...rest } = query; replace('overview', [], value ? { ...rest, q: value } : rest); }}></label>
		${wanted && found.length === 0 ? html`<p class="soft">${t('overview.nomatch', query)}</p>` : activityList(found.slice(0, shown))}
		${wanted ? html`<p><a href=${link('locks', [], { q: query.q })}>${t('overview.inlocks', query)}</a></p>` : nothing}
		${found.length > shown ? html`<div class="buttons"><button class="quiet" @click=${() => { shown += 5 * LINES; redraw(); }}>${t('overview.more')}</button></div>` : nothing}</section>`;
}

export function view({ query }) {
	const problems = attention();
	return html`<h1>${t('view.overview')}</h1>
		<section class="card" aria-labelledby="attention"><h2 id="attention">${t('overview.attention')}</h2>
			<ul class="attention" aria-live="polite" aria-relevant="additions removals">${problems.length > 0 ? repeat(problems, ({ sort, href }) => sort + href, problem)
				: !known.loaded ? html`<li class="soft">${t('overview.unknown')}</li>` : html`<li class="note good">${t('overview.well')}</li>`}</ul></section>
		${allCalls(query)}
		${lanes(query)}
		<div class="cards">${card('services', services())} ${card('ensemble', ensemble())} ${card('locks', locks())}</div>
		${happened(query)}`;
}
