// The hosts view: the list of hosts, and the page of a host with the buttons that drain it.

import { html, nothing } from '../lib.js';
import { addMessages, t } from '../i18n.js';
import { callApi, apiPath } from '../api.js';
import { redraw } from '../store.js';
import { link } from '../router.js';
import { hasRole } from '../session.js';
import { liveData } from '../model.js';
import { renderPending } from '../shared/pending.js';
import { renderDetailsSwitch } from './filters.js';
import { askHostChange } from './host-drain.js';
import { renderHostHistory } from './host-history.js';
import { renderHostList } from './host-list.js';
import { renderInstanceTable, renderStatusHelp } from './instances.js';
import { resetRowLimit } from './more.js';
import { instancesOnHost, rowsOf } from './search.js';

addMessages({
  en: {
    'host.all': 'Hosts',
    'host.back': 'All hosts',
    'host.reading': 'Reading the hosts …',
    'host.unread': 'This page may be incomplete or out of date: {reason}',
    'host.name': 'Host {host}',
    'host.count': '{count} {count|instance|instances}',
    'host.none': 'No instance is registered on {host}.',
    'host.search': 'Search for similar addresses',
  },
  zh: {
    'host.all': '主机',
    'host.back': '所有主机',
    'host.reading': '正在读取主机…',
    'host.unread': '此页面可能不完整或已过时：{reason}',
    'host.name': '主机 {host}',
    'host.count': '{count} 个实例',
    'host.none': '{host} 上没有已注册的实例。',
    'host.search': '搜索相近的地址',
  },
});

export const paged = true;

/** The events of the stream after which the server may have another answer. */
const RELOAD_EVENTS = ['services', 'instance', 'activity', 'changes'];
const RELOAD_DELAY_MS = 1_000;

/** The request of the open page, and its last result: {path, answer, error, isOutdated, isBusy}. */
let page = null;

export function enter({ parts: [host] }) {
  const path = host ? apiPath`hosts/${host}/history` : 'hosts';
  if (page?.path !== path) {
    page = { path, answer: null, error: null };
    resetRowLimit();
    reload(page);
  }
}

export function leave() {
  page = null;
}

export function onEvent(event) {
  if (page && RELOAD_EVENTS.includes(event)) {
    reload(page);
  }
}

/** Sends one request at a time, with a pause after each, until the answer is current. */
async function reload(target) {
  target.isOutdated = true;
  if (target.isBusy) {
    return;
  }
  target.isBusy = true;
  while (target === page && (target.isOutdated || isTemporary(target.error))) {
    target.isOutdated = false;
    const result = await callApi('GET', target.path).then(
      (answer) => ({ answer, error: null }),
      (error) => ({ error }),
    );
    Object.assign(target, result);
    redraw();
    await new Promise((resolve) => {
      setTimeout(resolve, RELOAD_DELAY_MS);
    });
  }
  target.isBusy = false;
}

const isTemporary = (error) => error !== null && (error.status === 0 || error.status >= 500);

export function view({ parts: [host], query }) {
  return host ? renderHostPage(host, query) : renderListPage(query);
}

function renderListPage(query) {
  const answer = page?.answer;
  return html`<h1>${t('host.all')}</h1>
    ${renderRequestState(t('host.reading'))}
    ${answer ? renderHostList(answer.hosts, query, answer.departures) : nothing}`;
}

function renderHostPage(host, query) {
  const instances = instancesOnHost(host);
  const rows = rowsOf(instances);
  const history = page?.answer;
  const absentCount = history?.absent.length ?? 0;
  const hasButtons = hasRole('operator') && rows.length + absentCount > 0;
  return html`<p><a href=${link('hosts')}>← ${t('host.back')}</a></p>
    <div class="title host-title">
      <h1>${t('host.name', { host })}</h1>
      ${hasButtons ? renderButtons(host, rows, absentCount) : nothing}
    </div>
    ${renderInstances(host, rows, query)} ${renderRequestState(t('activity.reading'))}
    ${history && liveData.loaded ? renderHostHistory(history, instances) : nothing}`;
}

/** Says that the page's request has no answer yet, or why it has failed. */
function renderRequestState(readingText) {
  if (!page?.error) {
    return page?.answer ? nothing : html`<p class="empty reading">${readingText}</p>`;
  }
  const text = t(page.answer ? 'host.unread' : 'pending.failed', { reason: page.error.message });
  return html`<p class="note warn" role="status">${text}</p>`;
}

function renderButtons(host, rows, absentCount) {
  const upCount = rows.filter(({ instance }) => instance.status === 'UP').length;
  const renderButton = (key, style, enabled) =>
    html`<button class=${style} ?disabled=${!enabled} @click=${() => askHostChange(host, key)}>
      ${t(`host.${key}.do`)}
    </button>`;
  return html`<div class="buttons">
    ${renderButton('drain', 'harm', upCount > 0)} ${renderButton('out', 'harm', upCount > 0)}
    ${renderButton('up', 'quiet', upCount < rows.length + absentCount)}
  </div>`;
}

function renderInstances(host, rows, query) {
  if (!liveData.loaded) {
    return renderPending(t('services.loading'), 'empty');
  }
  if (rows.length === 0) {
    return html`<p class="card empty">
      ${t('host.none', { host })}
      <a href=${link('services', [], { q: host })}>${t('host.search')}</a>
    </p>`;
  }
  const up = rows.filter((row) => row.up).length;
  return html`<section class="card" aria-labelledby="instances">
    <div class="title">
      <h2 id="instances">
        ${t('services.instances')} <small>${t('services.up', { up, all: rows.length })}</small>
      </h2>
      ${renderDetailsSwitch(query)}
    </div>
    ${renderInstanceTable(rows, { services: true, oneHost: true, details: 'details' in query })}
    ${renderStatusHelp()}
  </section>`;
}
