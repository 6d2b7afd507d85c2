// The table of instances, with one line for each. A service, a host and the search share it.

import { html, nothing, repeat } from '../lib.js';
import { formatDuration, formatTime, t } from '../i18n.js';
import { link } from '../router.js';
import { hasRole } from '../session.js';
import { isNew } from '../model.js';
import { renderCallerReports } from '../calls/reports.js';
import { takenOutBy } from '../shared/author.js';
import { isPlanned } from './planned.js';
import { loadReasons, renderReasons } from './reasons.js';
import { renderRowMenu } from './row-menu.js';
import { containsWords, hostOf, metadataOf, wordsOf } from './search.js';
import { renderStatusButtons } from './status-buttons.js';
import '../shared/service-messages.js';

const STATE_TONES = { UP: 'good', SUSPECT: 'warn', FLAPPING: 'warn', LEFT: '' };

/** Display names of the clients, which are the same in every language. */
const CLIENTS = { zookeeper: 'ZooKeeper', rest: 'HTTP', eureka: 'Eureka', consul: 'Consul' };

/** On a phone, a table with more rows than this omits the ids and the ages. */
const MAX_SHORT_ROWS = 5;

/**
 * Renders a table, which is labelled by the element with the id 'instances'.
 * @param rows the endpoints from endpointsOf(), each with its service and a unique key
 * @param options.services whether the rows belong to different services
 * @param options.oneHost whether all rows are on the host that the page shows
 * @param options.details whether each row has a second line with all that is known
 * @param options.searchText the search that has found the rows, if any
 * @param options.limit the maximum number of rows to show
 */
export function renderInstanceTable(rows, options) {
  const columns = chooseColumns(rows, options);
  const shown = rows.slice(0, options.limit);
  loadReasons(shown);
  const renderHeading = ({ name, heading }) =>
    html`<th scope="col" class=${name}>${t(heading)}</th>`;
  return html`<div class="scroll" tabindex="0" role="group" aria-labelledby="instances">
    <table class="instances stack ${rows.length > MAX_SHORT_ROWS ? 'long' : ''}">
      <thead>
        <tr>
          ${columns.map(renderHeading)}
        </tr>
      </thead>
      <tbody aria-live=${options.searchText ? 'off' : 'polite'} aria-relevant="additions removals">
        ${repeat(
          shown,
          ({ key }) => key,
          (row) => renderRow(row, columns, options.details),
        )}
      </tbody>
    </table>
  </div>`;
}

/** Renders the difference between the status buttons, for users who have them. */
export function renderStatusHelp() {
  return hasRole('operator') ? html`<p class="soft help">${t('instance.aside')}</p>` : nothing;
}

/** Returns the columns: {name, heading, render}. The first one is the heading of its row. */
function chooseColumns(rows, { services, oneHost, details, searchText }) {
  const columns = [];
  const add = (name, heading, render) => columns.push({ name, heading, render });
  if (oneHost) {
    add('name', 'services.name', renderService);
    add('port', 'instance.port', renderPort);
  } else {
    add('name', 'instance.address', renderAddress);
  }
  if (services && !oneHost) {
    add('service', 'services.name', renderService);
  }
  for (const key of ['zone', 'version']) {
    if (rows.some(({ instance }) => instance?.metadata[key])) {
      add(key, 'instance.' + key, ({ instance }) => renderClipped(instance?.metadata[key] ?? '–'));
    }
  }
  const words = wordsOf(searchText ?? '');
  if (rows.some((row) => matchingMetadata(row, words))) {
    add('match', 'instance.match', (row) => renderClipped(matchingMetadata(row, words)));
  }
  if (!services && !details) {
    add('id', 'instance.id', renderShortId);
  }
  add('age', 'instance.age', renderAge);
  add('state', 'instance.status', renderStatus);
  const mayAct = hasRole('operator') && !searchText;
  add('actions', 'instance.actions', mayAct ? renderActions : renderDetailsLink);
  return columns;
}

function renderRow(row, [first, ...others], details) {
  const { instance, registered, state } = row;
  const hasJustJoined = registered && state !== 'FLAPPING' && isNew(instance.id);
  const hasDetails = details && instance;
  return html`<tr
      class="${hasJustJoined ? 'arrived' : ''} ${hasDetails ? 'continued' : ''}"
      data-instance=${instance?.id ?? nothing}
    >
      <th scope="row" class=${first.name}>${first.render(row)}</th>
      ${others.map(({ name, render }) => html`<td class=${name}>${render(row)}</td>`)}
    </tr>
    ${hasDetails ? renderDetails(row, others.length + 1) : nothing}`;
}

function renderDetails(row, columnCount) {
  const { instance } = row;
  const renderFact = (key, value) => html`<div><dt>${t(key)}</dt><dd>${value}</dd></div>`;
  return html`<tr class="details">
    <td colspan=${columnCount}>
      <dl>
        ${renderFact('instance.metadata', renderMetadata(instance))}
        ${renderFact('instance.id', renderId(row))}
        ${renderFact('instance.client', describeClient(instance))}
        ${renderFact('instance.layout', t('layout.' + instance.layout))}
      </dl>
    </td>
  </tr>`;
}

function describeClient({ registeredBy }) {
  return registeredBy === 'import' ? t('instance.copy') : (CLIENTS[registeredBy] ?? registeredBy);
}

const renderClipped = (text) => html`<span class="clipped" title=${text}>${text}</span>`;

const renderService = ({ service }) => html`<a href=${link('services', [service])}>${service}</a>`;

/** Links to the host. An instance without one, such as a copy, links to its own page. */
function renderAddress({ service, place, instance }) {
  const ownPage = link('services', [service, place]);
  if (instance?.address === null) {
    return html`<a href=${ownPage}>${t('instance.noaddress')}</a>`;
  }
  const address = html`<code>${instance?.secure ? 'https://' : ''}${place}</code>`;
  const host = instance && hostOf(instance);
  if (!host) {
    return html`<a href=${ownPage}>${address}</a>`;
  }
  return html`<a href=${link('hosts', [host])} title=${t('instance.onhost', { host })}
    >${address}</a
  >`;
}

function renderPort({ service, place, instance }) {
  return html`<a href=${link('services', [service, place])} title=${place}
    ><code>:${instance.port}</code>${instance.secure ? ' (https)' : nothing}</a
  >`;
}

/** Renders the status of an endpoint as a pill. */
export function renderStatusPill(endpoint) {
  const defaultTone = isPlanned(endpoint) ? '' : 'bad';
  const tone = STATE_TONES[endpoint.state] ?? defaultTone;
  return html`<span class="pill ${tone}">${t('status.' + endpoint.state)}</span>`;
}

function renderStatus(row) {
  return html`${renderStatusPill(row)}${renderStatusAuthor(takenOutBy(row))}${renderReasons(row)}
  ${renderCallerReports(row.service, row)}`;
}

function renderStatusAuthor(author) {
  if (!author) {
    return nothing;
  }
  const reason = author.reason ? ' · ' + author.reason : '';
  return html`<small>${author.at} ${t('author.by', author)}${reason}</small>`;
}

function renderShortId(row) {
  return html`<span class="clipped" title=${row.instance?.id ?? nothing}
    ><bdi>${renderId(row)}</bdi></span
  >`;
}

function renderId({ instance, registered }) {
  if (!registered) {
    return html`<code>${instance?.id ?? '–'}</code>`;
  }
  const href = link('tree', instance.path.split('/').filter(Boolean));
  return html`<a href=${href}><code>${instance.id}</code></a>`;
}

function renderAge({ instance, registered, at }) {
  if (!registered && at) {
    return t('instance.ago', { span: formatDuration(Date.now() - at) });
  }
  if (!registered || !instance.registeredAt) {
    return '–';
  }
  const { registeredAt } = instance;
  const title = t('instance.since', { at: formatTime(registeredAt) });
  return html`<time datetime=${registeredAt} title=${title}
    >${formatDuration(Date.now() - Date.parse(registeredAt))}</time
  >`;
}

/** Returns the metadata that a search has matched, unless it has a column of its own. */
function matchingMetadata({ instance }, words) {
  if (words.length === 0) {
    return '';
  }
  return metadataOf(instance)
    .filter((entry) => !/^(zone|version)=/.test(entry))
    .filter((entry) => words.some((word) => containsWords([entry], [word])))
    .join(', ');
}

function renderMetadata(instance) {
  const entries = metadataOf(instance);
  if (entries.length === 0) {
    return '–';
  }
  return html`<ul class="metadata">
    ${entries.map((entry) => html`<li><code>${entry}</code></li>`)}
  </ul>`;
}

function renderDetailsLink({ service, place }) {
  const label = t('instance.page.of', { place });
  const href = link('services', [service, place]);
  return html`<a class="row-control" href=${href} aria-label=${label} title=${label}>›</a>`;
}

function renderActions(row) {
  if (row.state === 'LEFT') {
    return renderDetailsLink(row);
  }
  const { key, service, place } = row;
  return renderRowMenu(key, t('instance.actions.of', { place }), [
    html`<a href=${link('services', [service, place])}>${t('instance.page')}</a>`,
    ...renderStatusButtons(service, row),
  ]);
}
