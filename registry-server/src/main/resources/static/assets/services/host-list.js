// The list of all hosts, which shows who has drained which of them, and which have just died.

import { html, nothing, repeat } from '../lib.js';
import { addMessages, formatTime, t } from '../i18n.js';
import { fieldValue } from '../focus.js';
import { link, replaceRoute, withParameter } from '../router.js';
import { redraw } from '../store.js';
import { liveData } from '../model.js';
import { isUnexplainedDeparture } from '../shared/activity.js';
import { renderAuthor } from '../shared/author.js';
import { pillTone } from '../shared/findings.js';
import { vanishedHosts } from './host-history.js';
import { isPlanned } from './planned.js';
import {
  containsWords,
  instancesOnHost,
  normalizeHost,
  rowsOf,
  sortByHost,
  wordsOf,
} from './search.js';

addMessages({
  en: {
    'hosts.search': 'Search by address, operator or reason',
    'hosts.count': '{count} {count|host|hosts}',
    'hosts.count.troubled': ', {count} with problems',
    'hosts.count.drained': ', {count} drained',
    'hosts.left': 'left at {at}',
    'hosts.left.unseen': 'left before {at}',
    'hosts.none': 'No host was found.',
    'hosts.absent': '{count} absent',
    'hosts.by': 'Who and why',
    'hosts.status.UP': 'in service',
    'hosts.status.PARTLY_DRAINED': 'partly drained',
    'hosts.status.DRAINED': 'drained',
    'hosts.status.OUT_OF_SERVICE': 'out of service',
    'hosts.status.DOWN': 'no instance is up',
    'hosts.status.PARTLY_DOWN': 'some instances are not up',
    'hosts.status.LOST': 'last instance lost',
    'hosts.status.GONE': 'stopped or died',
    'hosts.status.STOPPED': 'last instance stopped normally',
    'hosts.status.LEFT_DRAINED': 'last instance left while drained',
  },
  zh: {
    'hosts.search': '按地址、操作员或原因搜索',
    'hosts.count': '共 {count} 台主机',
    'hosts.count.troubled': '，{count} 台有问题',
    'hosts.count.drained': '，{count} 台已排空',
    'hosts.left': '{at} 下线',
    'hosts.left.unseen': '{at} 之前下线',
    'hosts.none': '没有找到主机。',
    'hosts.absent': '{count} 个已离线',
    'hosts.by': '操作员和原因',
    'hosts.status.UP': '在线',
    'hosts.status.PARTLY_DRAINED': '部分排空',
    'hosts.status.DRAINED': '已排空',
    'hosts.status.OUT_OF_SERVICE': '已摘除',
    'hosts.status.DOWN': '无可用实例',
    'hosts.status.PARTLY_DOWN': '部分实例不可用',
    'hosts.status.LOST': '最后一个实例掉线',
    'hosts.status.GONE': '已停止或异常下线',
    'hosts.status.STOPPED': '最后一个实例正常停止',
    'hosts.status.LEFT_DRAINED': '最后一个实例在排空期间下线',
  },
});

const PAGE_SIZE = 200;
const TROUBLED = ['LOST', 'DOWN', 'PARTLY_DOWN'];
const DRAINED = ['DRAINED', 'OUT_OF_SERVICE', 'PARTLY_DRAINED'];
const STATUS_ORDER = [...TROUBLED, 'GONE', ...DRAINED, 'UP', 'LEFT_DRAINED', 'STOPPED'];
const STATUS_BY_CAUSE = { CLOSED: 'STOPPED', DRAINED: 'LEFT_DRAINED' };
const COLUMNS = ['instance.address', 'services.instances', 'instance.status', 'hosts.by'];

let rowLimit = PAGE_SIZE;

/** Adds the status that the server's list lacks: an instance is not up, and nobody planned that. */
function toRow(summary) {
  const { host, status, up, instances } = summary;
  const isFaulty = (endpoint) => !endpoint.up && !isPlanned(endpoint);
  const isPartlyDown =
    (status === 'UP' && up < instances) ||
    (status === 'PARTLY_DRAINED' && rowsOf(instancesOnHost(host)).some(isFaulty));
  return isPartlyDown ? { ...summary, status: 'PARTLY_DOWN' } : summary;
}

/** The status describes only the last departure. The host's page lists the earlier ones. */
function toVanishedRow([host, departure]) {
  const unplanned = isUnexplainedDeparture(departure) ? 'GONE' : 'LOST';
  const status = STATUS_BY_CAUSE[departure.cause] ?? unplanned;
  return { host, status, departure, ipAddresses: [], statusSettings: [] };
}

/** Returns the worst finding that names each host. */
function findingsByHost() {
  const named = liveData.findings.flatMap((finding) =>
    (finding.arguments.hosts ?? []).map((host) => [normalizeHost(host), finding]),
  );
  return new Map(named.reverse());
}

/** Adds the colour of the finding about a host's instances. */
function withTone(row, finding) {
  if (TROUBLED.includes(row.status) || row.status === 'GONE') {
    return { ...row, tone: pillTone(finding) };
  }
  return { ...row, tone: row.status === 'UP' ? 'good' : '' };
}

const byStatus = (a, b) => STATUS_ORDER.indexOf(a.status) - STATUS_ORDER.indexOf(b.status);

/** Renders the hosts from the server's list and those that have vanished, the troubled first. */
export function renderHostList(hosts, query, departures = []) {
  const words = wordsOf(query.q ?? '');
  const findings = findingsByHost();
  const all = [...hosts.map(toRow), ...[...vanishedHosts(departures)].map(toVanishedRow)].map(
    (row) => withTone(row, findings.get(normalizeHost(row.host))),
  );
  const rows = sortByHost(all.filter((host) => matches(host, words))).sort(byStatus);
  const onInput = ({ target }) => {
    rowLimit = PAGE_SIZE;
    replaceRoute('hosts', [], withParameter(query, 'q', target.value));
  };
  return html`<div class="card">
    <label class="find wide">
      ${t('hosts.search')}
      <input
        type="search"
        .value=${fieldValue(query.q ?? '')}
        autocomplete="off"
        spellcheck="false"
        @input=${onInput}
      />
    </label>
    <p class="soft" role="status">${describeCounts(rows)}</p>
    ${rows.length > 0 ? renderTable(rows) : html`<p class="empty">${t('hosts.none')}</p>`}
    ${rows.length > rowLimit ? renderMoreButton() : nothing}
  </div>`;
}

function describeCounts(rows) {
  const describe = (key, statuses) => {
    const count = rows.filter(({ status }) => statuses.includes(status)).length;
    return count > 0 ? t(key, { count }) : '';
  };
  return (
    t('hosts.count', { count: rows.length }) +
    describe('hosts.count.troubled', TROUBLED) +
    describe('hosts.count.drained', DRAINED)
  );
}

/** The port of an address does not count. */
function matches({ host, ipAddresses, statusSettings }, words) {
  const authors = statusSettings.flatMap(({ by, reason }) => [by, reason ?? '']);
  const withoutPorts = words.map((word) => word.map((each) => each.replace(/^([^:]+):\d+$/, '$1')));
  return containsWords([host, ...ipAddresses, ...authors], withoutPorts);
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

function renderRow(row) {
  const { host, ipAddresses, status, instances, up, absent, statusSettings, departure } = row;
  return html`<tr>
    <th scope="row">
      <a href=${link('hosts', [host])}><code>${host}</code></a>
      <small>${ipAddresses.join(t('list.and'))}</small>
    </th>
    <td data-label=${t('services.instances')}>
      ${instances > 0 ? t('services.up', { up, all: instances }) : nothing}
      ${departure ? describeDeparture(departure) : nothing}
      ${absent > 0 ? html`<small>${t('hosts.absent', { count: absent })}</small>` : nothing}
    </td>
    <td data-label=${t('instance.status')}>
      <span class="pill ${row.tone}">${t('hosts.status.' + status)}</span>
    </td>
    <td class=${statusSettings.length > 0 ? '' : 'none'} data-label=${t('hosts.by')}>
      ${statusSettings.map(renderAuthor)}
    </td>
  </tr>`;
}

function describeDeparture({ at, cause }) {
  return t(cause === 'UNSEEN' ? 'hosts.left.unseen' : 'hosts.left', { at: formatTime(at) });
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
