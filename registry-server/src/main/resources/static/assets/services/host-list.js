// The list of all hosts, which shows who has drained which of them.

import { html, nothing, repeat } from '../lib.js';
import { addMessages, t } from '../i18n.js';
import { link, replaceRoute, withParameter } from '../router.js';
import { redraw } from '../store.js';
import { renderAuthor } from '../shared/author.js';
import { sortByHost } from './search.js';

addMessages({
  en: {
    'hosts.search': 'Search by address, operator or reason',
    'hosts.count': '{count} {count|host|hosts}, {attention} not fully in service',
    'hosts.none': 'No host was found.',
    'hosts.absent': '{count} absent',
    'hosts.by': 'Who and why',
    'hosts.status.UP': 'in service',
    'hosts.status.PARTLY_DRAINED': 'partly drained',
    'hosts.status.DRAINED': 'drained',
    'hosts.status.OUT_OF_SERVICE': 'out of service',
    'hosts.status.DOWN': 'no instance is up',
  },
  zh: {
    'hosts.search': '按地址、操作员或原因搜索',
    'hosts.count': '共 {count} 台主机，{attention} 台未完全在线',
    'hosts.none': '没有找到主机。',
    'hosts.absent': '{count} 个已离线',
    'hosts.by': '操作员和原因',
    'hosts.status.UP': '在线',
    'hosts.status.PARTLY_DRAINED': '部分排空',
    'hosts.status.DRAINED': '已排空',
    'hosts.status.OUT_OF_SERVICE': '已摘除',
    'hosts.status.DOWN': '无可用实例',
  },
});

const PAGE_SIZE = 200;
const TONES = { UP: 'good', DOWN: 'bad' };
const COLUMNS = ['instance.address', 'services.instances', 'instance.status', 'hosts.by'];

let rowLimit = PAGE_SIZE;

const isInService = ({ status, up, instances }) => status === 'UP' && up === instances;

/** Renders the hosts from the server's list, beginning with those that are not in service. */
export function renderHostList(hosts, query) {
  const text = (query.q ?? '').trim().toLowerCase();
  const found = sortByHost(hosts.filter((host) => matches(host, text)));
  const attention = found.filter((host) => !isInService(host));
  const rows = [...attention, ...found.filter(isInService)];
  const onInput = ({ target }) => {
    rowLimit = PAGE_SIZE;
    replaceRoute('hosts', [], withParameter(query, 'q', target.value));
  };
  return html`<div class="card">
    <label class="find wide">
      ${t('hosts.search')}
      <input
        type="search"
        .value=${query.q ?? ''}
        autocomplete="off"
        spellcheck="false"
        @input=${onInput}
      />
    </label>
    <p class="soft" role="status">
      ${t('hosts.count', { count: rows.length, attention: attention.length })}
    </p>
    ${rows.length > 0 ? renderTable(rows) : html`<p class="empty">${t('hosts.none')}</p>`}
    ${rows.length > rowLimit ? renderMoreButton() : nothing}
  </div>`;
}

function matches({ host, ipAddresses, statusSettings }, text) {
  const authors = statusSettings.flatMap(({ by, reason }) => [by, reason ?? '']);
  return [host, ...ipAddresses, ...authors].some((each) => each.toLowerCase().includes(text));
}

function renderTable(rows) {
  return html`<div class="scroll" tabindex="0" role="region" aria-label=${t('host.all')}>
    <table class="stack host-table">
      <thead>
        <tr>
          ${COLUMNS.map((key) => html`<th scope="col">${t(key)}</th>`)}
        </tr>
      </thead>
      <tbody>
        ${repeat(rows.slice(0, rowLimit), ({ host }) => host, renderRow)}
      </tbody>
    </table>
  </div>`;
}

function renderRow({ host, ipAddresses, status, instances, up, absent, statusSettings }) {
  return html`<tr>
    <th scope="row">
      <a href=${link('hosts', [host])}><code>${host}</code></a>
      <small>${ipAddresses.join(t('list.and'))}</small>
    </th>
    <td data-label=${t('services.instances')}>
      ${instances > 0 ? t('services.up', { up, all: instances }) : nothing}
      ${absent > 0 ? html`<small>${t('hosts.absent', { count: absent })}</small>` : nothing}
    </td>
    <td data-label=${t('instance.status')}>
      <span class="pill ${TONES[status] ?? 'warn'}">${t('hosts.status.' + status)}</span>
    </td>
    <td class=${statusSettings.length > 0 ? '' : 'none'} data-label=${t('hosts.by')}>
      ${statusSettings.map(renderAuthor)}
    </td>
  </tr>`;
}

function renderMoreButton() {
  const showMore = () => {
    rowLimit += PAGE_SIZE;
    redraw();
  };
  return html`<div class="buttons">
    <button class="quiet" @click=${showMore}>${t('services.more')}</button>
  </div>`;
}
