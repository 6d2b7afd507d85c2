// The page of a host: its instances of all services, and the buttons that drain it.

import { html, nothing } from '../lib.js';
import { addMessages, t } from '../i18n.js';
import { link, replaceRoute } from '../router.js';
import { hasRole } from '../session.js';
import { liveData } from '../model.js';
import { renderDetailsSwitch } from './filters.js';
import { askHostChange } from './host-drain.js';
import { renderInstanceTable, renderStatusHelp } from './instances.js';
import { instancesOnHost, rowsOf } from './search.js';

addMessages({
  en: {
    'host.all': 'Hosts',
    'host.name': 'Host {host}',
    'host.count': '{count} {count|instance|instances}',
    'host.none': 'No instance is registered on {host}.',
    'host.search': 'Search for similar addresses',
  },
  zh: {
    'host.all': '主机',
    'host.name': '主机 {host}',
    'host.count': '{count} 个实例',
    'host.none': '{host} 上没有已注册的实例。',
    'host.search': '搜索相近的地址',
  },
});

export const paged = true;

export const section = 'services';

export function enter({ parts }) {
  if (parts.length === 0) {
    replaceRoute('services');
  }
}

export function view({ parts: [host = ''], query }) {
  const rows = rowsOf(instancesOnHost(host));
  return html`<p><a href=${link('services')}>← ${t('services.back')}</a></p>
    <div class="title host-title">
      <h1>${t('host.name', { host })}</h1>
      ${hasRole('operator') && rows.length > 0 ? renderButtons(host, rows) : nothing}
    </div>
    ${renderInstances(host, rows, query)}`;
}

function renderButtons(host, rows) {
  const upCount = rows.filter(({ instance }) => instance.status === 'UP').length;
  const renderButton = (key, style, enabled) =>
    html`<button class=${style} ?disabled=${!enabled} @click=${() => askHostChange(host, key)}>
      ${t(`host.${key}.do`)}
    </button>`;
  return html`<div class="buttons">
    ${renderButton('drain', 'harm', upCount > 0)} ${renderButton('out', 'harm', upCount > 0)}
    ${renderButton('up', 'quiet', upCount < rows.length)}
  </div>`;
}

function renderInstances(host, rows, query) {
  if (!liveData.loaded) {
    return html`<p class="empty reading">${t('services.loading')}</p>`;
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
