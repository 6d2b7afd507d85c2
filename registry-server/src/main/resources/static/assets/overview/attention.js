// Finds the problems that need an operator's attention. Similar problems are combined into one
// line.

import { callApi } from '../api.js';
import { addMessages, formatDuration, t, formatTime } from '../i18n.js';
import { link } from '../router.js';
import { hasRole } from '../session.js';
import { redraw } from '../store.js';
import {
  displayLockName,
  flappingEndpoints,
  parseLaneName,
  liveData,
  endpointsOf,
  endpointsByService,
  lanesByService,
} from '../model.js';
import { callFindings } from '../calls/reports.js';
import { locksWithLongWaits, waited } from '../locks/long-waits.js';
import { hostOf } from '../services/search.js';
import { takenOutBy } from '../shared/author.js';
import { ensembleFindings } from '../shared/ensemble-findings.js';
import { countVoters } from '../shared/members.js';
import { describeOpenAccess } from './access.js';
import { describeLimit } from './limits.js';
import { findingsOfLevel } from './service-findings.js';
import { TONES } from './tones.js';
import '../shared/ensemble-messages.js';

addMessages({
  en: {
    'attention.stale': 'ZooKeeper has not answered for {span}. The console shows the last known ' +
      'state.',
    'attention.outage': 'The ensemble had no quorum from {from} to {to}. ZooKeeper could store no ' +
      'changes in that time.',
    'attention.even': 'ZooKeeper has {count} voting members, but survives no more failures than ' +
      'with {fewer}. Use an odd number of members.',
    'attention.suspects': '{name}: {suspects} instances may be gone. They left ZooKeeper at the ' +
      'same time, which can be a network fault, so Roster still lists them.',
    'attention.suspects.many': '{count} services have instances that may be gone:',
    'attention.flapping': '{name} comes and goes: it left {times} times since {at} ({why}).',
    'attention.flapping.many': '{count} instances leave and return again and again:',
    'attention.out': '{name}: {status} since {at}, by {by} ({why}).',
    'attention.out.many': 'Operators have stopped the requests to {count} instances:',
    'attention.host': 'Host {name} is {state}: {why}',
    'attention.host.drained': 'drained',
    'attention.host.out': 'out of service',
    'attention.host.many': 'Operators have stopped the requests to {count} hosts:',
    'attention.nolocks': 'The lock service does not answer: {reason}',
    'attention.wait': '{name} holds {count} locks that others wait for, the longest for {span}.',
    'attention.wait.one': '{name} holds {lock}. Others have waited for it for {span}.',
    'attention.wait.many': '{count} more owners hold locks that others wait for:',
    'attention.locks': '{count} locks',
    'attention.deadlock': 'Deadlock: {name} wait for each other.',
    'attention.deadlock.many': '{count} deadlocks:',
    'attention.more': 'and {count} more',
    'attention.refused': '{name} is refused by {instances} {instances|instance|instances}: ' +
      '{reason}',
    'attention.refused.many': 'Instances refuse {count} changes of the configuration:',
    'attention.missed': '{name}: {count} {count|instance has|instances have} started without ' +
      'stored values, and may still use other ones for {keys}. Restart {instances}.',
    'attention.missed.many': '{count} more applications have started without stored values, and ' +
      'need a restart:',
    'attention.missed.more': '{names} and {more} more',
    'attention.missed.unnamed': '{count|it|them}',
    'attention.value': '{application}: {key}',
    'attention.deletion': '{application}: the deletion of {key}',
    'attention.reserve': '{name} lives on its reserve in {centre}: no instance is up here, so its ' +
      'requests go to that data centre.',
    'attention.reserve.many': '{count} services have no instance up here, so their requests go ' +
      'to another data centre:',
    'attention.centre': 'The list of reserve instances from the data centre {name} has not been ' +
      'updated since {at}. Roster keeps the last list.',
    'attention.centre.many': 'The reserve instances from {count} data centres are not updated:',
    'attention.share': 'The lane {name} has a share of {percent}%, and no instance is up in it.',
    'attention.share.many': '{count} lanes have a share, and no instance is up in them:',
    'attention.import': 'The import of {name} fails: {reason}. Roster keeps the instances that ' +
      'it imported last.',
    'attention.import.many': '{count} imports from other registries fail:',
    'attention.source': '{service} from {url}',
    'attention.source.all': 'all services from {url}',
    'attention.unreachable': 'The replica {replica} cannot reach {instances} ' +
      '{instances|instance|instances} with a health check, such as {example}, although another ' +
      'replica can. Check the routes, the firewall and the DNS of {replica}.',
  },
  zh: {
    'attention.stale': 'ZooKeeper 已 {span} 无响应。控制台显示最后已知的状态。',
    'attention.outage': '{from} 至 {to} 集群未达到法定人数。',
    'attention.even': 'ZooKeeper 有 {count} 个投票成员，容错能力与 {fewer} 个成员时相同。' +
      '建议使用奇数个成员。',
    'attention.suspects': '{name}：{suspects} 个实例可能已下线。它们同时从 ZooKeeper 消失，' +
      '可能是网络故障，因此 Roster 暂时保留这些实例。',
    'attention.suspects.many': '{count} 个服务有可能已下线的实例：',
    'attention.flapping': '{name} 反复上下线：自 {at} 起下线 {times} 次（{why}）。',
    'attention.flapping.many': '{count} 个实例反复上下线：',
    'attention.out': '{name}：自 {at} 起{status}，操作员：{by}（{why}）。',
    'attention.out.many': '{count} 个实例已由操作员摘除：',
    'attention.host': '主机 {name} {state}：{why}',
    'attention.host.drained': '已排空',
    'attention.host.out': '已摘除流量',
    'attention.host.many': '{count} 台主机已由操作员摘除：',
    'attention.nolocks': '锁服务无响应：{reason}',
    'attention.wait': '{name} 占用 {count} 把锁，他人最长已等 {span}。',
    'attention.wait.one': '{name} 占用 {lock}，他人已等 {span}。',
    'attention.wait.many': '另有 {count} 个持有者占用着他人正在等待的锁：',
    'attention.locks': '{count} 把锁',
    'attention.deadlock': '死锁：{name} 互相等待。',
    'attention.deadlock.many': '{count} 个死锁：',
    'attention.more': '另有 {count} 个',
    'attention.refused': '{name} 被 {instances} 个实例拒绝：{reason}',
    'attention.refused.many': '实例拒绝了 {count} 项配置变更：',
    'attention.missed': '{name}：{count} 个实例启动时未取得已存储的配置，{keys} 可能仍在使用其他值。' +
      '请重启 {instances}。',
    'attention.missed.many': '另有 {count} 个应用启动时未取得已存储的配置，需要重启：',
    'attention.missed.more': '{names}（另有 {more} 个）',
    'attention.missed.unnamed': '这些实例',
    'attention.value': '{application}：{key}',
    'attention.deletion': '{application}：{key} 的删除',
    'attention.reserve': '{name} 正在使用 {centre} 的备用实例：本地没有可用实例。',
    'attention.reserve.many': '{count} 个服务正在使用备用实例：',
    'attention.centre': '来自数据中心 {name} 的备用实例列表自 {at} 起未更新：保留最后已知的实例。',
    'attention.centre.many': '{count} 个备用实例列表未更新：',
    'attention.share': '泳道 {name} 的流量比例为 {percent}%，但其中没有可用实例。',
    'attention.share.many': '{count} 条泳道分配了流量，但没有可用实例：',
    'attention.import': '导入失败：{name}（{reason}）。保留最后已知的实例。',
    'attention.import.many': '{count} 项导入失败：',
    'attention.source': '{url} 的 {service}',
    'attention.source.all': '{url} 的所有服务',
    'attention.unreachable': '副本 {replica} 的健康检查无法连接 {instances} 个实例（如 {example}），' +
      '而其他副本可以连接。请检查 {replica} 的路由、防火墙和 DNS。',
  },
});

const HOUR = 3_600_000;
/** The number of lock holders that get a line of their own. */
const MAX_SEPARATE_HOLDERS = 3;
/** The number of failing services that get a line of their own. */
const MAX_SEPARATE_FAILURES = 3;
/** The number of applications with missed values that get a line of their own. */
const MAX_SEPARATE_APPLICATIONS = 3;
/** The number of items that a combined problem names. */
const MAX_NAMED_ITEMS = 3;

const KINDS_BY_URGENCY = Object.keys(TONES);

/** The server's warnings about unprotected access, in English. Only operators may read them. */
let accessWarnings = [];

/** The limits of which 80% or more are in use. */
let nearLimits = [];

/** The replicas whose health checks cannot reach instances. */
let unreachableChecks = [];

/** Loads the warnings that the console's stream does not carry. */
export function loadWarnings() {
  refresh('operator', 'access', (access) => {
    accessWarnings = access.findings?.filter(({ severity }) => severity === 'warning') ?? [];
  });
  refresh('viewer', 'ensemble/limits', (limits) => {
    nearLimits = limits.usage ?? [];
  });
  refresh('viewer', 'checks', (checks) => {
    unreachableChecks = checks.unreachable ?? [];
  });
}

/**
 * Passes a resource to a function, or an empty object if the user lacks the role. Keeps the
 * previous warnings if the request fails.
 */
async function refresh(role, path, store) {
  try {
    store(hasRole(role) ? await callApi('GET', path) : {});
    redraw();
  } catch {
    // The state of the connection is shown elsewhere.
  }
}

/**
 * Combines items of one kind into a single problem, which names the first items and links to their
 * list. Returns an array with that problem, or an empty array if there are no items. Each item has
 * a name, an href, and the values for its message.
 */
function summarize(kind, items, listHref, count = items.length) {
  if (items.length === 0) {
    return [];
  }
  if (items.length === 1) {
    return [{ kind, text: t('attention.' + kind, items[0]), href: items[0].href }];
  }
  const names = items
    .slice(0, MAX_NAMED_ITEMS)
    .map(({ name, note }) => (note ? `${name} (${note})` : name));
  if (count > names.length) {
    names.push(t('attention.more', { count: count - names.length }));
  }
  const text = t('attention.' + kind + '.many', { count }) + ' ' + names.join(t('list.and'));
  return [{ kind, text, href: listHref }];
}

/**
 * Returns all problems, the most urgent first. A problem is {kind, tone, text}, with the href of a
 * view or the path of a manualPage. Planned work has no tone.
 */
export function findProblems() {
  const found = [
    ...ensembleProblems(),
    ...serviceProblems(),
    ...takenOutProblems(),
    ...callProblems(),
    ...reserveProblems(),
    ...shareProblems(),
    ...importProblems(),
    ...lockProblems(),
    ...limitProblems(),
    ...checkProblems(),
    ...missedValueProblems(),
    ...configurationProblems(),
    ...accessProblems(),
  ];
  const kindOf = ({ kind }) => kind.split(' ')[0];
  const rank = (problem) => KINDS_BY_URGENCY.indexOf(kindOf(problem));
  return found
    .map((problem) => ({ ...problem, tone: TONES[kindOf(problem)] }))
    .sort((a, b) => rank(a) - rank(b));
}

/** Returns the problem of lanes that have a share of the requests, and no instance up. */
function shareProblems() {
  const served = [...lanesByService().values()]
    .flat()
    .filter(({ name }) => endpointsOf(name).some(({ up }) => up))
    .map(({ lane }) => lane.toLowerCase());
  const idle = [...liveData.shares]
    .filter(([name, percent]) => liveData.loaded && percent > 0 && !served.includes(name))
    .map(([name, percent]) => ({ name, percent, href: link('services') }));
  return summarize('share', idle, link('services'));
}

/**
 * Returns the problem of refused values. Uses the server's count, because the server lists only the
 * first of many values.
 */
function configurationProblems() {
  const { count, properties } = liveData.refusals;
  const items = properties.map((property) => ({
    name: t(property.deleted ? 'attention.deletion' : 'attention.value', property),
    instances: property.instances,
    reason: property.reason ?? t('author.noreason'),
    href: link('config', [property.application]),
  }));
  return summarize('refused', items, link('config'), count);
}

/** Returns the problems of instances that have started without stored values. */
function missedValueProblems() {
  const { count, applications } = liveData.missed;
  const items = applications.map(({ name, instanceCount, instances, keyCount, keys }) => ({
    name,
    count: instanceCount,
    instances:
      instances.length > 0
        ? abbreviate(instances, instanceCount)
        : t('attention.missed.unnamed', { count: instanceCount }),
    keys: abbreviate(keys, keyCount),
    href: link('config', [name]),
  }));
  const others = items.slice(MAX_SEPARATE_APPLICATIONS);
  return [
    ...items.slice(0, MAX_SEPARATE_APPLICATIONS).flatMap((item) => summarize('missed', [item])),
    ...summarize('missed', others, link('config'), count - MAX_SEPARATE_APPLICATIONS),
  ];
}

/** Returns the first names as a list for a sentence, with the number of all others. */
function abbreviate(examples, count) {
  const shown = examples.slice(0, MAX_NAMED_ITEMS);
  const names = shown.join(t('list.and'));
  const more = count - shown.length;
  return more > 0 ? t('attention.missed.more', { names, more }) : names;
}

/** No instance is marked for such a failure, so only the tab of the calls shows it. */
const withCallsTab = (item) => ({ ...item, href: link('services', [item.name], { tab: 'calls' }) });

function callProblems() {
  const { failures, sick, cutOff, failing, missing } = callFindings();
  const listHref = link('services');
  return [
    ...failures
      .slice(0, MAX_SEPARATE_FAILURES)
      .flatMap((failure) => summarize('failure', [failure])),
    ...summarize('failure', failures.slice(MAX_SEPARATE_FAILURES), listHref),
    ...summarize('sick', sick, listHref),
    ...summarize('cutoff', cutOff, listHref),
    ...summarize('failing', failing.map(withCallsTab), listHref),
    ...summarize('missing', missing, listHref),
  ];
}

function importProblems() {
  const items = liveData.failingImports.map((source) => {
    const key = source.service === '*' ? 'attention.source.all' : 'attention.source';
    const parts = source.service === '*' ? [] : [source.service];
    return {
      name: t(key, source),
      reason: source.reason,
      note: source.reason,
      href: link('services', parts),
    };
  });
  return summarize('import', items, link('services'));
}

function limitProblems() {
  return nearLimits.map((usage) => ({
    kind: ['limit', usage.limit, usage.subject, usage.principal].join(' '),
    text: describeLimit(usage),
    manualPage: 'reference/capacity.md#limits-that-come-suddenly',
  }));
}

function checkProblems() {
  return unreachableChecks.map((finding) => ({
    kind: 'unreachable ' + finding.replica,
    text: t('attention.unreachable', finding),
    manualPage: 'reference/http-api.md#health-checks',
  }));
}

function accessProblems() {
  if (!hasRole('operator')) {
    return [];
  }
  return accessWarnings.map((warning) => ({
    kind: 'open ' + warning.code,
    text: describeOpenAccess(warning),
    manualPage: 'how-to/secure.md',
  }));
}

function ensembleProblems() {
  const { stale, ageMs, at } = liveData.freshness;
  const staleData = staleDataProblems(stale, ageMs, at);
  if (!liveData.ensemble) {
    return staleData;
  }
  const { members, quorum } = liveData.ensemble;
  const { all } = countVoters(members);
  const ended = liveData.activity.find(
    (entry) => entry.change === 'QUORUM_BACK' && Date.now() - entry.at < HOUR,
  );
  const began =
    ended &&
    liveData.activity.find((entry) => entry.change === 'QUORUM_AWAY' && entry.since <= ended.at);
  const found = ensembleFindings(liveData.ensemble).map(({ key, severity, detail, action }) => ({
    kind: `ensemble-${severity} ${key}`,
    text: detail + ' ' + action,
    href: link('ensemble'),
  }));
  const problems = [...found, ...staleData];
  if (quorum && began) {
    const outage = {
      from: formatTime(began.since),
      to: formatTime(ended.at),
      href: link('ensemble'),
    };
    problems.push(...summarize('outage', [outage]));
  }
  if (all > 0 && all % 2 === 0) {
    const evenSize = { count: all, fewer: all - 1, href: link('ensemble', ['configuration']) };
    problems.push(...summarize('even', [evenSize]));
  }
  return problems;
}

function staleDataProblems(stale, ageMs, at) {
  if (!stale) {
    return [];
  }
  return [
    {
      kind: 'stale',
      text: t('attention.stale', { span: formatDuration(ageMs + Date.now() - at) }),
      href: link('ensemble'),
    },
  ];
}

function lockProblems() {
  if (liveData.locks === null) {
    return [];
  }
  if (!liveData.locks.available) {
    if (liveData.locks.trouble === 'none') {
      return [];
    }
    return [
      {
        kind: liveData.locks.gone ? 'locks-gone' : 'nolocks',
        text: t('attention.nolocks', { reason: liveData.locks.reason }),
        href: link('locks'),
      },
    ];
  }
  const deadlocks = liveData.deadlocks.map(({ owners }) => ({
    name: owners.join(t('list.and')),
    href: link('locks'),
  }));
  return [
    ...summarize('deadlock', deadlocks, link('locks')),
    ...blockingHolders()
      .slice(0, MAX_SEPARATE_HOLDERS)
      .flatMap((holder) => summarize('wait', [holder])),
    ...summarize('wait', blockingHolders().slice(MAX_SEPARATE_HOLDERS), link('locks')),
  ];
}

/** Returns the holders that keep others waiting, longest wait first. */
function blockingHolders() {
  const blocked = locksWithLongWaits();
  return [...Map.groupBy(blocked, ({ holder }) => holder)].map(([holder, queues]) => {
    const lock = displayLockName(queues[0].name);
    const longest = formatDuration(waited(queues[0]));
    let subject = lock;
    let href = link('locks', [lock]);
    if (queues.length > 1) {
      const query = holder ? { q: holder } : {};
      subject = t('attention.locks', { count: queues.length });
      href = link('locks', [], query);
    }
    return {
      name: holder ?? t('place.unknown'),
      count: queues.length,
      lock,
      span: longest,
      note: subject + t('list.and') + longest,
      href,
    };
  });
}

const describeCause = ({ cause }) => t('cause.LEFT.' + cause);

/**
 * Returns the problems of instances that an operator has taken out, and that receive no requests
 * until they are put back. If that holds for all instances of a host, the host is one problem.
 */
function takenOutProblems() {
  const registered = [...endpointsByService()].flatMap(([service, endpoints]) =>
    endpoints.filter((each) => each.registered).map((endpoint) => ({ service, endpoint })),
  );
  const isOut = ({ endpoint }) => takenOutBy(endpoint);
  if (!registered.some(isOut)) {
    return [];
  }
  const hosts = [];
  const instances = [];
  for (const [host, all] of Map.groupBy(registered, ({ endpoint }) => hostOf(endpoint.instance))) {
    const out = all.filter(isOut);
    if (host && out.length > 1 && !all.some(({ endpoint }) => endpoint.up)) {
      hosts.push(describeHost(host, out));
    } else {
      instances.push(...out.map(describeTakenOutInstance));
    }
  }
  return [
    ...summarize('out', instances, link('services')),
    ...summarize('host', hosts, link('hosts')),
  ];
}

function describeHost(host, out) {
  const authors = out.map(({ endpoint }) => takenOutBy(endpoint));
  const reasons = [...new Set(authors.map(({ why }) => why))].join(t('list.and'));
  const isDrained = out.some(({ endpoint }) => endpoint.instance.status === 'DRAINING');
  return {
    name: host,
    state: t(isDrained ? 'attention.host.drained' : 'attention.host.out'),
    why: reasons,
    note: reasons,
    href: link('hosts', [host]),
  };
}

function describeTakenOutInstance({ service, endpoint }) {
  const author = takenOutBy(endpoint);
  return {
    name: service + ' ' + endpoint.place,
    ...author,
    note: author.reason,
    href: link('services', [service]),
  };
}

function hasLostInstance(name) {
  return liveData.byService.get(name)?.some(({ change }) => change === 'LEFT');
}

/**
 * Returns the problems of reserves that are in use or stale. A service that only runs in another
 * data centre needs no attention.
 */
function reserveProblems() {
  const isTroubled = (name) => hasLostInstance(name) || endpointsOf(name).some(({ up }) => !up);
  const used = [...liveData.reserves.values()]
    .flat()
    .filter(({ name, inUse }) => inUse && isTroubled(name))
    .map((reserve) => ({
      ...reserve,
      note: reserve.centre,
      href: link('services', [reserve.name]),
    }));
  const stale = liveData.centres
    .filter(({ staleSince }) => staleSince)
    .map(({ name, staleSince }) => ({ name, at: formatTime(staleSince), href: link('services') }));
  return [
    ...summarize('reserve', used, link('services')),
    ...summarize('centre', stale, link('services')),
  ];
}

function serviceProblems() {
  const listHref = link('services');
  const listWorstApart = (kind, items) => [
    ...items.slice(0, MAX_SEPARATE_FAILURES).flatMap((item) => summarize(kind, [item])),
    ...summarize(kind, items.slice(MAX_SEPARATE_FAILURES), listHref),
  ];
  return [
    ...listWorstApart('down', findingsOfLevel('CRITICAL')),
    ...listWorstApart('degraded', findingsOfLevel('WARNING')),
    ...summarize('reduced', findingsOfLevel('NOTICE'), listHref),
    ...summarize('flapping', flappingInstances(), listHref),
    ...summarize('suspects', servicesWithSuspects(), listHref),
  ];
}

/** A single suspect is the last instance, so reporting that none is up is enough. */
function servicesWithSuspects() {
  return [...endpointsByService()]
    .map(([name, endpoints]) => ({
      name,
      suspects: endpoints.filter(({ state }) => state === 'SUSPECT').length,
      href: link('services', [name]),
    }))
    .filter(({ suspects }) => suspects > 1);
}

function flappingInstances() {
  return [...liveData.byService.keys()]
    .filter((name) => !parseLaneName(name))
    .flatMap((name) =>
      flappingEndpoints(name).map((endpoint) => ({
        name: name + ' ' + endpoint.place,
        times: endpoint.count,
        at: formatTime(endpoint.since),
        why: describeCause(endpoint),
        href: link('services', [name, endpoint.place]),
      })),
    );
}
