// The frame of the console: navigation, the state of the stream, and the view of the address.
// Data comes over one stream: the server's feeds (ServicesFeed.java and others), live.js, signedIn() below, then model.js
// and the views. A change that somebody makes here is shown when the stream brings it.

import { html, nothing, render } from './lib.js';
import { add, choose, current, span, t } from './i18n.js';
import { drawWith, redraw, state } from './store.js';
import { link, parse } from './router.js';
import { badge, form, start } from './session.js';
import { dialog } from './dialog.js';
import { follow } from './live.js';
import * as model from './model.js';
import * as overview from './overview/overview.js';
import * as services from './services/services.js';
import * as locks from './locks/locks.js';
import * as config from './config/config.js';
import * as ensemble from './ensemble/ensemble.js';
import * as tree from './tree/tree.js';
import * as audit from './audit/audit.js';

add({
	en: {
		'app.name': 'Roster', 'app.views': 'Views', 'app.menu': 'Menu', 'app.language': '中文', 'app.theme': 'Light or dark', 'app.unknown': 'This page does not exist.', 'app.skip': 'Skip to the content',
		'live.connecting': 'connecting', 'live.live': 'live', 'live.lost': 'no connection', 'live.for': 'for {span}',
		'live.stale': 'No connection to this server. The page may be out of date.',
		'live.outage': 'ZooKeeper does not answer. The page shows the last known state, and nothing can be changed.',
		'view.overview': 'Overview', 'view.services': 'Services', 'view.locks': 'Locks', 'view.ensemble': 'Ensemble', 'view.tree': 'Tree', 'view.config': 'Configuration', 'view.audit': 'Audit trail',
	},
	zh: {
		'app.name': 'Roster', 'app.views': '视图', 'app.menu': '菜单', 'app.language': 'English', 'app.theme': '浅色或深色', 'app.unknown': '此页面不存在。', 'app.skip': '跳到内容',
		'live.connecting': '连接中', 'live.live': '实时', 'live.lost': '连接已断开', 'live.for': '已持续 {span}',
		'live.stale': '与服务器的连接已中断，所显示的内容可能已过时。',
		'live.outage': 'ZooKeeper 无响应。页面显示最后已知的状态，目前无法进行任何更改。',
		'view.overview': '总览', 'view.services': '服务', 'view.locks': '锁', 'view.ensemble': '集群', 'view.tree': '节点树', 'view.config': '配置', 'view.audit': '审计',
	},
});

// Each view: view(route) gives its template; what it exports besides is optional: on(name, data) takes
// the events of the stream, enter(route) and leave() are told when one comes and goes; paged says that each
// path of its address is a page of its own, which is looked at from its top.
const views = { overview, services, locks, config, ensemble, tree, audit };

const THEME = 'roster.theme';
const TICK = 1_000;

let following = null;
let shown = null;

function nav() {
	return html`<nav aria-label=${t('app.views')}>${Object.keys(views).map((view) => html`
		<a href=${link(view)} aria-current=${state.route.view === view ? 'page' : nothing}>${t('view.' + view)}</a>`)}</nav>`;
}

function connection() {
	const { status } = state.connection;
	return html`<span class="pill ${status}" role="status">${t('live.' + status)}</span>`;
}

// Whoever hears the page is told it once, and not how long it lasts each second.
function banner(text, since) {
	return html`<p class="banner"><span role="alert">${text}</span> <span class="lasting">${t('live.for', { span: span(Date.now() - since) })}</span></p>`;
}

function trouble() {
	const { status, since } = state.connection;
	const { stale, ageMs, at } = model.known.freshness;
	return (status === 'lost') ? banner(t('live.stale'), since) : stale ? banner(t('live.outage'), at - ageMs) : nothing;
}

function header() {
	return html`<header class="top">
		<a class="skip" href="#content" @click=${(e) => { e.preventDefault(); document.getElementById('content').focus(); }}>${t('app.skip')}</a>
		<a class="brand" href=${link('overview')}><img src="assets/icon.svg" alt="" width="24" height="24">${t('app.name')}</a>
		${connection()}
		<button class="quiet" popovertarget="menu">${t('app.menu')}</button>
		<div id="menu" popover @click=${(e) => e.target.closest('a') && e.currentTarget.hidePopover()}>
			${nav()}
			<div class="tools">${badge()}
			<button class="quiet" lang=${current() === 'zh' ? 'en' : 'zh-Hans'} @click=${() => { choose(current() === 'zh' ? 'en' : 'zh'); redraw(); }}>${t('app.language')}</button>
			<button class="quiet icon" aria-label=${t('app.theme')} title=${t('app.theme')} @click=${switchTheme}>◐</button></div>
		</div>
	</header>`;
}

function page() {
	if (state.caller === null) {
		return html`${form()}`;
	}
	const view = views[state.route.view];
	document.title = [...state.route.parts.slice(-1), ...(view ? [t('view.' + state.route.view)] : []), t('app.name')].join(' · ');
	return html`${header()}
		${trouble()}
		<main id="content" tabindex="-1">${view ? view.view(state.route) : html`<p class="empty">${t('app.unknown')}</p>`}</main>
		${dialog()}`;
}

function draw() {
	const focused = document.activeElement;
	render(page(), document.body);
	// The browser takes the focus from an element that moves, as a row does when its table is sorted again.
	if (focused?.isConnected && focused !== document.body && document.activeElement === document.body) {
		focused.focus({ preventScroll: true });
	}
}

function navigate() {
	const before = state.route;
	state.route = parse(location.hash);
	const other = before?.view !== state.route.view;
	if (other) {
		shown?.leave?.();
	}
	shown = views[state.route.view];
	if (other || (shown?.paged && String(before?.parts) !== String(state.route.parts))) {
		scrollTo(0, 0);
	}
	if (state.caller !== null) {
		shown?.enter?.(state.route);
	}
	redraw();
	before && requestAnimationFrame(() => requestAnimationFrame(keepFocus));
}

// The link that was followed may have gone with its view: the keys go on from the content.
function keepFocus() {
	if (document.activeElement === document.body) {
		document.getElementById('content')?.focus({ preventScroll: true });
	}
}

function switchTheme() {
	const root = document.documentElement;
	const dark = root.dataset.theme ? root.dataset.theme === 'dark' : matchMedia('(prefers-color-scheme: dark)').matches;
	root.dataset.theme = dark ? 'light' : 'dark';
	localStorage.setItem(THEME, root.dataset.theme);
}

function connected(status) {
	if (status === 'live') {
		model.begin();
	}
	// The time counts from the first failure, through all that follow.
	if (state.connection.status !== status && !(state.connection.status === 'lost' && status === 'connecting')) {
		state.connection = { status, since: Date.now() };
		redraw();
	}
}

function signedIn() {
	following?.();
	following = follow('console/stream', (name, data) => {
		model.on(name, data);
		Object.values(views).forEach((view) => view.on?.(name, data));
		redraw();
	}, connected);
	shown?.enter?.(state.route);
}

// Without credentials, each call of the stream and of the view would be refused.
function signedOut() {
	following?.();
	following = null;
	shown?.leave?.();
}

const theme = localStorage.getItem(THEME);
if (theme) {
	document.documentElement.dataset.theme = theme;
}
document.getElementById('loading').remove();
drawWith(draw);
addEventListener('hashchange', navigate);
// Ages and leases run on while nothing happens.
setInterval(redraw, TICK);
navigate();
start(signedIn, signedOut);
