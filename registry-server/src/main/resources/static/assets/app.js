// The frame of the console: the navigation, the connection status, and the view for the current
// URL.
// Data arrives over a single stream. It passes from the server's feeds (ServicesFeed.java and
// others) through live.js and onSignedIn() to model.js and the views. The user's own changes are
// also shown only when the stream reports them.

import { html, nothing, render } from './lib.js';
import { installationName } from './api.js';
import { addMessages, setLanguage, currentLanguage, formatDuration, t } from './i18n.js';
import { setRenderer, redraw, state } from './store.js';
import { isNewVisit, link, parseRoute } from './router.js';
import { renderCurrentUser, renderSignInForm, startSession } from './session.js';
import { renderDialog } from './dialog.js';
import { isFocusLost, rememberFocus } from './focus.js';
import { subscribe } from './live.js';
import { renderInstallation } from './shared/installation.js';
import * as model from './model.js';
import * as overview from './overview/overview.js';
import * as services from './services/services.js';
import * as hosts from './services/hosts.js';
import * as locks from './locks/locks.js';
import * as tasks from './tasks/tasks.js';
import * as config from './config/config.js';
import * as ensemble from './ensemble/ensemble.js';
import * as tree from './tree/tree.js';
import * as audit from './audit/audit.js';

addMessages({
  en: {
    'app.name': 'Roster',
    'app.views': 'Views',
    'app.menu': 'Menu',
    'app.language': '中文',
    'app.theme': 'Light or dark',
    'app.unknown': 'This page does not exist.',
    'app.skip': 'Skip to the content',
    'live.connecting': 'connecting',
    'live.live': 'live',
    'live.lost': 'no connection',
    'live.for': 'for {span}',
    'live.stale': 'No connection to this server. The page may be out of date.',
    'live.outage': 'ZooKeeper does not answer. The page shows the last known state, and nothing ' +
      'can be changed.',
    'view.overview': 'Overview',
    'view.services': 'Services',
    'view.hosts': 'Hosts',
    'view.locks': 'Locks',
    'view.tasks': 'Tasks',
    'view.ensemble': 'Ensemble',
    'view.tree': 'Tree',
    'view.config': 'Configuration',
    'view.audit': 'Audit trail',
  },
  zh: {
    'app.name': 'Roster',
    'app.views': '视图',
    'app.menu': '菜单',
    'app.language': 'English',
    'app.theme': '浅色或深色',
    'app.unknown': '此页面不存在。',
    'app.skip': '跳到内容',
    'live.connecting': '连接中',
    'live.live': '实时',
    'live.lost': '连接已断开',
    'live.for': '已持续 {span}',
    'live.stale': '与服务器的连接已中断，所显示的内容可能已过时。',
    'live.outage': 'ZooKeeper 无响应。页面显示最后已知的状态，目前无法进行任何更改。',
    'view.overview': '总览',
    'view.services': '服务',
    'view.hosts': '主机',
    'view.locks': '锁',
    'view.tasks': '任务',
    'view.ensemble': '集群',
    'view.tree': '节点树',
    'view.config': '配置',
    'view.audit': '审计',
  },
});

// Each view exports view(route), which returns its template. The other exports are optional:
// - onEvent(name, data) receives the events of the stream.
// - enter(route) is called on each navigation to or within the view.
// - leave() is called when the user leaves the view or is signed out.
// - paged is true if each path is a separate page, which opens scrolled to the top.
// - title(route) returns the subject of the page. The default is the last part of the path.
const views = { overview, services, hosts, locks, tasks, config, ensemble, tree, audit };

const viewOf = ({ view }) => (Object.hasOwn(views, view) ? views[view] : undefined);

const THEME_KEY = 'roster.theme';
const REDRAW_INTERVAL_MS = 1_000;

let closeStream = null;
let currentView = null;

function renderNavigation() {
  const current = state.route.view;
  return html`<nav aria-label=${t('app.views')}>
    ${Object.keys(views).map(
      (view) =>
        html` <a href=${link(view)} aria-current=${current === view ? 'page' : nothing}
          >${t('view.' + view)}</a
        >`,
    )}
  </nav>`;
}

function renderConnectionStatus() {
  const { status } = state.connection;
  return html`<span class="pill ${status}" role="status">${t('live.' + status)}</span>`;
}

/**
 * Renders a banner. The duration is outside the alert, so that screen readers do not announce it
 * every second.
 */
function renderBanner(text, since) {
  return html`<p class="banner">
    <span role="alert">${text}</span>
    <span class="lasting">${t('live.for', { span: formatDuration(Date.now() - since) })}</span>
  </p>`;
}

function renderOutageBanner() {
  const { status, since } = state.connection;
  const { stale, ageMs, at } = model.liveData.freshness;
  if (status === 'lost') {
    return renderBanner(t('live.stale'), since);
  }
  if (!stale) {
    return nothing;
  }
  return renderBanner(t('live.outage'), at - ageMs);
}

function renderHeader() {
  return html`<header class="top">
    <a class="skip" href="#content" @click=${skipToContent}>${t('app.skip')}</a>
    <a class="brand" href=${link('overview')}
      ><img src="assets/icon.svg" alt="" width="24" height="24" />${t('app.name')}</a
    >
    ${renderInstallation()} ${renderConnectionStatus()}
    <button class="quiet" popovertarget="menu">${t('app.menu')}</button>
    <div id="menu" popover @click=${closeMenuOnLinkClick}>
      ${renderNavigation()}
      <div class="tools">
        ${renderCurrentUser()}
        <button
          class="quiet"
          lang=${currentLanguage() === 'zh' ? 'en' : 'zh-Hans'}
          @click=${switchLanguage}
        >
          ${t('app.language')}
        </button>
        <button
          class="quiet icon"
          aria-label=${t('app.theme')}
          title=${t('app.theme')}
          @click=${switchTheme}
        >
          ◐
        </button>
      </div>
    </div>
  </header>`;
}

function switchLanguage() {
  setLanguage(currentLanguage() === 'zh' ? 'en' : 'zh');
  redraw();
}

function closeMenuOnLinkClick(event) {
  if (event.target.closest('a')) {
    event.currentTarget.hidePopover();
  }
}

function skipToContent(event) {
  event.preventDefault();
  document.getElementById('content').focus();
}

function renderPage() {
  if (state.caller === null) {
    return html`${renderSignInForm()}`;
  }
  const view = viewOf(state.route);
  const subject = view?.title?.(state.route) ?? state.route.parts.at(-1);
  const titleParts = subject ? [subject] : [];
  if (view) {
    titleParts.push(t('view.' + state.route.view));
  }
  if (installationName()) {
    // A narrow tab shows only the beginning.
    titleParts.unshift(installationName());
  }
  document.title = [...titleParts, t('app.name')].join(' · ');
  return html`${renderHeader()} ${renderOutageBanner()}
    <main id="content" tabindex="-1">${renderContent(view)}</main>
    ${renderDialog()}`;
}

function renderContent(view) {
  if (view) {
    return view.view(state.route);
  }
  return html`<p class="empty">${t('app.unknown')}</p>`;
}

function draw() {
  const refocus = rememberFocus();
  render(renderPage(), document.body);
  // An element also loses the focus when it is moved, as a row does when its table is sorted again.
  if (isFocusLost()) {
    refocus();
  }
}

/** Switches to the view that the current URL names. */
function navigate() {
  const previousRoute = state.route;
  state.route = parseRoute(location.hash);
  if (isNewVisit()) {
    state.visit++;
  }
  const viewChanged = previousRoute?.view !== state.route.view;
  if (viewChanged) {
    currentView?.leave?.();
  }
  currentView = viewOf(state.route);
  const pageChanged =
    currentView?.paged && String(previousRoute?.parts) !== String(state.route.parts);
  if (viewChanged || pageChanged) {
    scrollTo(0, 0);
  }
  if (state.caller !== null) {
    currentView?.enter?.(state.route);
  }
  redraw();
  if (previousRoute) {
    requestAnimationFrame(() => requestAnimationFrame(restoreFocus));
  }
}

/**
 * Focuses the content if nothing has the focus. The link that the user followed may have been
 * removed with its view.
 */
function restoreFocus() {
  if (document.activeElement === document.body) {
    document.getElementById('content')?.focus({ preventScroll: true });
  }
}

function switchTheme() {
  const root = document.documentElement;
  const dark = hasDarkTheme(root);
  root.dataset.theme = dark ? 'light' : 'dark';
  localStorage.setItem(THEME_KEY, root.dataset.theme);
}

function hasDarkTheme(root) {
  if (root.dataset.theme) {
    return root.dataset.theme === 'dark';
  }
  return matchMedia('(prefers-color-scheme: dark)').matches;
}

function onStreamStatus(status, error) {
  if (status === 'live') {
    model.onStreamStart();
  } else if (status === 'lost') {
    model.onStreamLost();
  }
  // An outage is measured from the first failure, across all attempts to reconnect.
  const isRetry = state.connection.status === 'lost' && status === 'connecting';
  if (state.connection.status !== status && !isRetry) {
    state.connection = { status, since: Date.now() };
    redraw();
  }
  if (status === 'lost') {
    state.connection.error = error;
  }
}

/** Opens the event stream and activates the current view. */
function onSignedIn() {
  closeStream?.();
  closeStream = subscribe(
    'console/stream',
    (name, data) => {
      model.applyEvent(name, data);
      Object.values(views).forEach((view) => view.onEvent?.(name, data));
      redraw();
    },
    onStreamStatus,
  );
  currentView?.enter?.(state.route);
}

/**
 * Stops the stream and the current view, whose requests would all be rejected without credentials.
 */
function onSignedOut() {
  closeStream?.();
  closeStream = null;
  currentView?.leave?.();
}

const theme = localStorage.getItem(THEME_KEY);
if (theme) {
  document.documentElement.dataset.theme = theme;
}

document.getElementById('loading').remove();
setRenderer(draw);
addEventListener('hashchange', navigate);
// Ages and the remaining times of leases change even without events.
setInterval(redraw, REDRAW_INTERVAL_MS);
navigate();
startSession(onSignedIn, onSignedOut);
