// The events of a host, the instances that have left it, the status with which they would return,
// and the hosts that all instances have left.

import { html, nothing } from '../lib.js';
import { addMessages, formatTime, t } from '../i18n.js';
import { link } from '../router.js';
import { endpointOf, liveData } from '../model.js';
import { renderActivityList, toEntries, toneOf } from '../shared/activity.js';
import { renderAuthor } from '../shared/author.js';
import { renderMoreButton, rowLimit } from './more.js';
import { describeReason } from './reasons.js';
import { normalizeHost } from './search.js';

addMessages({
  en: {
    'host.left': 'No longer on this host',
    'host.left.at': 'Left',
    'host.left.cause': 'Cause',
    'host.left.status': 'Returns as',
    'host.left.absent': '{count} absent {count|instance keeps|instances keep} the status of an ' +
      'operator, and would get no requests after a start. “Send requests to host again” clears it.',
    'host.left.more': 'Earlier events and departures are not shown.',
  },
  zh: {
    'host.left': '已离开此主机的实例',
    'host.left.at': '下线时间',
    'host.left.cause': '原因',
    'host.left.status': '重新上线后的状态',
    'host.left.absent': '{count} 个已离线的实例仍保留操作员设置的状态，启动后不会接收请求。' +
      '“恢复主机流量”可清除该状态。',
    'host.left.more': '更早的事件和下线记录未显示。',
  },
});

/**
 * Returns the hosts whose last instance left within the last hour, as a map from the host to the
 * event of that departure.
 * @param departures the departures in the server's list of hosts
 */
export function vanishedHosts(departures) {
  const own = departures.filter(({ service }) => !isImported(service));
  return new Map(own.map((event) => [normalizeHost(event.address), event]));
}

/** The list has no hosts of other registries, so they cannot vanish from it. */
function isImported(service) {
  const instances = [...(liveData.services.get(service)?.values() ?? [])];
  return instances.length > 0 && instances.every(({ registeredBy }) => registeredBy === 'import');
}

const keyOf = (service, instance) => service + ' ' + endpointOf(instance).toLowerCase();

/**
 * Returns one row for each service and address that has left and is not back, the latest first:
 * {service, place, event, failure, absent}. A row has a departure, an absent instance, or both. The
 * failure is the reason why the instance was down when it left, if it was.
 */
function departuresOf({ events, absent }, registered) {
  const current = new Set(registered.map((instance) => keyOf(instance.name, instance)));
  const rows = new Map();
  for (const [index, event] of events.entries()) {
    const key = keyOf(event.service, event);
    if (event.change === 'LEFT' && !current.has(key) && !rows.has(key)) {
      const previous = events.find((other, i) => i > index && keyOf(other.service, other) === key);
      const failure = previous?.reason;
      rows.set(key, { service: event.service, place: endpointOf(event), event, failure });
    }
  }
  for (const instance of absent) {
    const key = keyOf(instance.name, instance);
    const row = rows.get(key) ?? { service: instance.name, place: endpointOf(instance) };
    rows.set(key, { ...row, absent: instance });
  }
  return [...rows.values()];
}

/**
 * Renders what has left a host, and its events.
 * @param history the server's history of the host
 * @param registered the instances that are on the host now
 */
export function renderHostHistory(history, registered) {
  const entries = toEntries(history.events.slice(0, rowLimit()), history.authors ?? []);
  return html`${renderDepartures(history, registered)}
    <section class="card" aria-labelledby="happened">
      <h2 id="happened">${t('services.happened')}</h2>
      ${renderActivityList(entries)} ${renderMoreButton(history.events.length)}
      ${history.more ? html`<p class="soft">${t('host.left.more')}</p>` : nothing}
    </section>`;
}

function renderDepartures(history, registered) {
  const rows = departuresOf(history, registered);
  if (rows.length === 0) {
    return nothing;
  }
  const count = history.absent.length;
  const columns = ['services.name', 'instance.address', 'host.left.at', 'host.left.cause'];
  if (count > 0) {
    columns.push('host.left.status');
  }
  return html`<section class="card" aria-labelledby="departures">
    <h2 id="departures">${t('host.left')}</h2>
    ${count > 0 ? html`<p class="note">${t('host.left.absent', { count })}</p>` : nothing}
    <div class="scroll" tabindex="0" role="group" aria-labelledby="departures">
      <table class="stack host-table">
        <thead>
          <tr>
            ${columns.map((key) => html`<th scope="col">${t(key)}</th>`)}
          </tr>
        </thead>
        <tbody>
          ${rows.map((row) => renderRow(row, count > 0))}
        </tbody>
      </table>
    </div>
  </section>`;
}

function renderRow({ service, place, event, failure, absent }, hasStatusColumn) {
  return html`<tr>
    <th scope="row"><a href=${link('services', [service])}>${service}</a></th>
    <td data-label=${t('instance.address')}><code>${place}</code></td>
    <td data-label=${t('host.left.at')}>${event ? renderTime(event) : '–'}</td>
    <td data-label=${t('host.left.cause')}>${event ? renderCause(event, failure) : '–'}</td>
    ${hasStatusColumn ? renderStatusCell(absent) : nothing}
  </tr>`;
}

function renderTime({ at, cause }) {
  const note = cause === 'UNSEEN' ? html` <small>${t('activity.noticed')}</small>` : nothing;
  return html`<time datetime=${at}>${formatTime(at)}</time>${note}`;
}

function renderCause(event, failure) {
  return html`<span class="pill ${toneOf(event)}">${t('cause.LEFT.' + event.cause)}</span>
    ${failure ? html`<small class="why">${describeReason(failure)}</small>` : nothing}`;
}

function renderStatusCell(absent) {
  if (!absent) {
    return html`<td class="none" data-label=${t('host.left.status')}>–</td>`;
  }
  return html`<td data-label=${t('host.left.status')}>
    <span class="pill">${t('status.' + absent.status)}</span>
    ${absent.statusSetting ? renderAuthor(absent.statusSetting) : nothing}
  </td>`;
}
