// The activity list. An entry is one event or, on the overview, a summary of similar events.

import { html, nothing, repeat } from '../lib.js';
import { addMessages, formatRange, formatDuration, t, formatTime } from '../i18n.js';
import { displayLockName, endpointOf, findRecovery } from '../model.js';
import { link } from '../router.js';
import { describeReason } from '../services/reasons.js';
import { principalName } from './author.js';
import './service-messages.js';

addMessages({
  en: {
    'activity.none': 'Nothing happened.',
    'activity.times': '{count} times in {span}',
    'activity.together': '{count} times',
    'activity.places': '{count} instances',
    'activity.services': '{count} services',
    'activity.host': 'Host {host}',
    'activity.hosts': '{count} hosts',
    'activity.by': 'by {by}',
    'activity.other': 'by a program other than Roster',
    'activity.member': 'member {id}',
    'activity.back': 'back after {span}',
    'activity.away': 'not back yet',
    'activity.leads': 'member {id} leads; member {before} led before',
    'activity.again': 'member {id} leads again',
    'activity.noticed': 'noticed at this time',
    'activity.mayBeStop': 'this client does not announce a normal stop',
    'activity.estimated': 'the time is an estimate',
    'activity.reading': 'Reading the events …',
    'activity.unread': 'The events could not be read: {reason}',
    'change.ELECTED': 'election',
    'change.AWAY': 'no answer',
    'change.BACK': 'answers again',
    'change.QUORUM_AWAY': 'no quorum',
    'change.QUORUM_BACK': 'quorum restored',
    'change.WRITTEN': 'written',
    'change.DELETED': 'deleted',
    'change.EXPIRED': 'lease expired',
    'change.REVOKED': 'renewal stopped',
    'change.FORCED': 'lock taken away',
    'change.REMOVED': 'removed from queue',
    'change.DEADLOCK': 'deadlock',
    'change.SHARE': 'traffic share set',
    'change.STEP': 'configuration changed',
    'activity.lane': 'lane {lane}',
  },
  zh: {
    'activity.none': '没有事件。',
    'activity.times': '{span}内 {count} 次',
    'activity.together': '{count} 次',
    'activity.places': '{count} 个实例',
    'activity.services': '{count} 个服务',
    'activity.host': '主机 {host}',
    'activity.hosts': '{count} 台主机',
    'activity.by': '操作员：{by}',
    'activity.other': '由 Roster 以外的程序写入',
    'activity.member': '成员 {id}',
    'activity.back': '历时 {span}，已恢复',
    'activity.away': '尚未恢复',
    'activity.leads': '成员 {id} 成为 Leader，此前为成员 {before}',
    'activity.again': '成员 {id} 再次成为 Leader',
    'activity.noticed': '所示为发现的时间',
    'activity.mayBeStop': '该客户端正常停止时不会事先通知',
    'activity.estimated': '所示时间为估计值',
    'activity.reading': '正在读取事件…',
    'activity.unread': '无法读取事件：{reason}',
    'change.ELECTED': '选举',
    'change.AWAY': '无响应',
    'change.BACK': '恢复响应',
    'change.QUORUM_AWAY': '失去法定人数',
    'change.QUORUM_BACK': '恢复法定人数',
    'change.WRITTEN': '已写入',
    'change.DELETED': '已删除',
    'change.EXPIRED': '租约过期',
    'change.REVOKED': '停止续期',
    'change.FORCED': '锁已收回',
    'change.REMOVED': '已移出队列',
    'change.DEADLOCK': '死锁',
    'change.SHARE': '已设置流量比例',
    'change.STEP': '配置变更',
    'activity.lane': '泳道 {lane}',
  },
});

const MINUTE = 60_000;
const TEN_MINUTES = 10 * MINUTE;
/** The number of services from which their entries are grouped into one row. */
const MIN_GROUP_SIZE = 4;
/** The number of services that such a row lists by name. */
const MAX_NAMED_SERVICES = 8;
const TONES = {
  JOINED: 'good',
  BACK: 'good',
  QUORUM_BACK: 'good',
  UPDATED: 'warn',
  ELECTED: 'warn',
  WRITTEN: 'warn',
  SHARE: 'warn',
  STEP: 'warn',
  DELETED: 'warn',
  REMOVED: 'warn',
  REVOKED: 'warn',
  FORCED: 'warn',
};
const TONES_WORST_FIRST = ['bad', 'warn', 'good', ''];

/** Returns whether an instance stopped normally, or left while it was drained. */
export const isPlannedDeparture = ({ cause }) => cause === 'CLOSED' || cause === 'DRAINED';

/** Returns whether nothing shows if an instance has stopped or died. */
export const isUnexplainedDeparture = ({ cause, mayBeStop }) => mayBeStop || cause === 'UNSEEN';

/**
 * Returns the severity of an entry: 'good', 'warn', 'bad' if it needs attention, or '' for a normal
 * stop or a drain.
 */
export function toneOf(entry) {
  const { change, cause, principal } = entry;
  const isTakenOut = cause === 'DRAINING' || (cause === 'OUT_OF_SERVICE' && principal);
  if (isPlannedDeparture(entry) || isTakenOut) {
    return '';
  }
  if (entry.mayBeStop || (change.endsWith('AWAY') && findRecovery(entry))) {
    return 'warn';
  }
  return TONES[change] ?? 'bad';
}

export const worstTone = (tones) => TONES_WORST_FIRST.find((tone) => tones.includes(tone));

/** Renders the legend of a chart's colours. The message key of each mark is prefix + mark. */
export function renderLegend(prefix, marks) {
  return html`<p class="legend soft">
    ${marks.map((mark) => html`<span><i class="mark ${mark}"></i> ${t(prefix + mark)}</span> `)}
  </p>`;
}

function subjectLink({ kind, subject, change, href }) {
  if (change === 'STEP') {
    return href;
  }
  if (change === 'SHARE') {
    return link('services');
  }
  if (kind !== 'ensemble') {
    return link(kind, subject);
  }
  const parts = change === 'ELECTED' ? subject : [];
  return link('ensemble', parts);
}

function subjectName(entry) {
  const { kind, subject, change, value, before, title } = entry;
  if (change === 'STEP') {
    return title;
  }
  if (change === 'SHARE') {
    return t('activity.lane', { lane: subject[0] });
  }
  if (kind === 'locks') {
    return displayLockName(subject[0]);
  }
  if (kind !== 'ensemble') {
    return subject.join(' ');
  }
  if (change === 'ELECTED') {
    return t(value === before ? 'activity.again' : 'activity.leads', { id: value, before });
  }
  if (subject[0] === '0') {
    return t('view.ensemble');
  }
  return t('activity.member', { id: subject[0] });
}

/** Renders the instance addresses or lock owners that an entry concerns. */
function renderPlaces({ kind, subject, places, placeCount }) {
  const shown = Object.entries(places);
  const renderPlace = (place) => {
    if (kind === 'services') {
      return html`<a href=${link(kind, [subject[0], place])}><code>${place}</code></a>`;
    }
    return html`<code>${place}</code>`;
  };
  const repeated = shown.some(([, times]) => times > 1);
  if (placeCount > 1) {
    const total = kind === 'services' ? t('activity.places', { count: placeCount }) : nothing;
    const items = shown.map(([place, times], i) => {
      const separator = i > 0 ? t('list.and') : nothing;
      const multiplier = repeated ? ' ×' + times : '';
      return html`${separator}${renderPlace(place)}${multiplier}`;
    });
    const ellipsis = namesAllPlaces({ places, placeCount }) ? '' : '…';
    return html`${total} <small>${items}${ellipsis}</small>`;
  }
  return shown.map(([place]) => renderPlace(place));
}

function describeDetails({
  kind,
  change,
  cause,
  count,
  placeCount,
  since,
  at,
  principal,
  reason,
  failure,
  back,
  mayBeStop,
}) {
  const parts = [];
  const isRepeated = count > Math.max(1, placeCount);
  if (isRepeated && at - since < MINUTE) {
    parts.push(t('activity.together', { count }));
  } else if (isRepeated) {
    parts.push(t('activity.times', { count, span: formatDuration(at - since) }));
  }
  if (back) {
    parts.push(t('activity.back', { span: formatDuration(back.at - since) }));
  } else if (change.endsWith('AWAY')) {
    parts.push(t('activity.away'));
  }
  if (cause) {
    const prefix = change === 'UPDATED' ? 'status.' : 'cause.' + change + '.';
    parts.push(t(prefix + cause));
  }
  if (mayBeStop) {
    parts.push(t('activity.mayBeStop'));
  }
  if (cause === 'UNSEEN') {
    parts.push(t('activity.noticed'));
  }
  if (change === 'DEADLOCK') {
    parts.push(t('activity.estimated'));
  }
  if (failure) {
    parts.push(describeReason(failure));
  }
  if (principal) {
    parts.push(t('activity.by', { by: principalName(principal) }));
  } else if (kind === 'config') {
    parts.push(t('activity.other'));
  }
  if (reason) {
    parts.push(reason);
  }
  return parts.join(' · ');
}

function renderServices({ change, cause, together }) {
  const links = together
    .slice(0, MAX_NAMED_SERVICES)
    .map(({ subject }) => html`<a href=${link('services', subject)}>${subject[0]}</a> `);
  return html`${t('activity.services', { count: together.length })}
    <small>${links}${renderMoreLink(together)} · ${t('cause.' + change + '.' + cause)}</small>`;
}

/** Renders the hosts on which an operator has changed many services for one reason. */
function renderHosts({ kind, change, cause, principal, reason, together }) {
  const places = together.flatMap((entry) => Object.keys(entry.places));
  const hosts = [...new Set(places.map((place) => place.replace(/:\d+$/, '')))];
  const subject =
    hosts.length === 1
      ? html`<a href=${link('hosts', hosts)}>${t('activity.host', { host: hosts[0] })}</a>`
      : html`<a href=${link('audit', [], { area: 'INSTANCE', q: reason ?? principal })}
          >${t('activity.hosts', { count: hosts.length })}</a
        >`;
  const services = t('activity.services', { count: together.length });
  const details = describeDetails({ kind, change, cause, principal, reason });
  return html`${subject} <small>${services} · ${details}</small>`;
}

function renderMoreLink(together) {
  if (together.length > MAX_NAMED_SERVICES) {
    const text = t('attention.more', { count: together.length - MAX_NAMED_SERVICES });
    return html`<a href=${link('services')}>${text}</a>`;
  }
  return nothing;
}

function renderRow(entry) {
  const at = entry.back?.at ?? entry.at;
  const { since } = entry;
  const when = at > since ? formatRange(since, at, 'medium') : formatTime(at);
  return html`<li>
    <time datetime=${new Date(at).toISOString()} title=${formatTime(at)}>${when}</time>
    <span class="pill ${toneOf(entry)}">${t('change.' + entry.change)}</span>
    <span class="what">${renderWhat(entry)}</span>
  </li>`;
}

function renderWhat(entry) {
  const { kind, change, before, value } = entry;
  if (entry.together) {
    return change === 'UPDATED' ? renderHosts(entry) : renderServices(entry);
  }
  const details = describeDetails(entry);
  const separator = entry.placeCount > 1 && details ? '· ' : '';
  return html`<a href=${subjectLink(entry)}>${subjectName(entry)}</a> ${renderPlaces(entry)}
    ${renderValueChange(kind, before, value)} <small>${separator}${details}</small>`;
}

function renderValueChange(kind, before, value) {
  if (kind === 'config' && value !== undefined) {
    const prefix = before === undefined ? '' : before + ' → ';
    return html`<code>${prefix}${value}</code>`;
  }
  return nothing;
}

/**
 * Merges related entries. The outage of a member or of the quorum absorbs its recovery (field
 * back). Normal starts or stops of many services, as in a deployment, become one entry (field
 * together). So do an operator's equal changes of many services, as in the drain of a host.
 */
export function groupActivity(all) {
  const recoveries = new Set(all.filter(({ change }) => change.endsWith('AWAY')).map(findRecovery));
  const entries = all
    .filter((entry) => !recoveries.has(entry))
    .map((entry) =>
      entry.change.endsWith('AWAY') ? { ...entry, back: findRecovery(entry) } : entry,
    );
  const periodOf = ({ at }) => Math.floor(at / TEN_MINUTES);
  const routine = Map.groupBy(entries.filter(isRoutine), (entry) => entry.change + periodOf(entry));
  const byOperators = Map.groupBy(entries.filter(isByOperator), (entry) =>
    [entry.cause, entry.principal, entry.reason, periodOf(entry)].join('\n'),
  );
  const similar = [...routine.values(), ...byOperators.values()];
  const groups = similar.filter((group) => group.length >= MIN_GROUP_SIZE);
  const groupsByFirst = new Map(groups.map((group) => [group[0], group]));
  const absorbed = new Set(groups.flatMap((group) => group.slice(1)));
  return entries
    .filter((entry) => !absorbed.has(entry))
    .map((entry) => {
      if (groupsByFirst.has(entry)) {
        const together = groupsByFirst.get(entry);
        return { ...entry, together, since: Math.min(...together.map(({ since }) => since)) };
      }
      return entry;
    });
}

/** Returns whether an entry names all its places. The server leaves out some of very many. */
export const namesAllPlaces = ({ places, placeCount }) => Object.keys(places).length >= placeCount;

/** The row of such entries counts their hosts, so it needs all of them. */
function isByOperator(entry) {
  const { kind, change, principal } = entry;
  return kind === 'services' && change === 'UPDATED' && Boolean(principal) && namesAllPlaces(entry);
}

/** Returns whether an entry reports instances that each started or left as planned, once. */
function isRoutine({ kind, cause, failure, count, placeCount }) {
  const isNormal = ['REGISTERED', 'CLOSED', 'DRAINED'].includes(cause) && !failure;
  return kind === 'services' && count === placeCount && isNormal;
}

/**
 * Returns one entry for each event of the instances' history, in the same order.
 * @param changes the operators' changes, which name the author of an event with their revision
 */
export function toEntries(events, changes) {
  const authors = new Map(changes.map((change) => [change.revision, change]));
  return events.map((event) => ({
    id: [event.revision, event.path, event.change].join(' '),
    kind: 'services',
    subject: [event.service],
    change: event.change,
    cause: event.change === 'UPDATED' ? event.status : event.cause,
    failure: event.reason,
    mayBeStop: event.mayBeStop,
    principal: authors.get(event.revision)?.by,
    reason: authors.get(event.revision)?.reason,
    count: 1,
    since: new Date(event.at).getTime(),
    at: new Date(event.at).getTime(),
    places: { [endpointOf(event)]: 1 },
    placeCount: 1,
  }));
}

/** Renders a list of activity entries, which must be sorted by their last event, newest first. */
export function renderActivityList(entries) {
  if (entries.length === 0) {
    return html`<p class="soft">${t('activity.none')}</p>`;
  }
  return html`<ol class="events">
    ${repeat(entries, ({ id }) => id, renderRow)}
  </ol>`;
}
