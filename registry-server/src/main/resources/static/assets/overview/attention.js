// Turns the server's findings into the lines of the overview. Similar findings are combined into
// one line. The English sentences are the server's.

import { callApi } from '../api.js';
import { addMessages, formatDuration, t, formatTime } from '../i18n.js';
import { link } from '../router.js';
import { hasRole } from '../session.js';
import { redraw } from '../store.js';
import { displayLockName, liveData } from '../model.js';
import { joinNames, messageValues } from '../calls/reports.js';
import { principalName } from '../shared/author.js';
import { ensembleFindings } from '../shared/ensemble-findings.js';
import { englishOf, sentenceOf, TONES } from '../shared/findings.js';
import { describeReason } from '../tasks/runs.js';
import { describeOpenAccess } from './access.js';
import { describeLimit } from './limits.js';
import { describeService } from './service-findings.js';
import '../shared/ensemble-messages.js';

addMessages({
  en: {
    'attention.outage': 'The ensemble had no quorum from {from} to {to}. ZooKeeper could store no ' +
      'changes in that time.',
    'attention.host': 'Host {name} is {state}: {why}',
    'attention.host.drained': 'drained',
    'attention.host.out': 'out of service',
    'attention.host.many': 'Operators have stopped the requests to {count} hosts:',
    'attention.locks': '{count} locks',
    'attention.task': '{name} of {application}',
    'attention.more': 'and {count} more',
    'attention.value': '{application}: {key}',
    'attention.deletion': '{application}: the deletion of {key}',
    'attention.source': '{service} from {url}',
    'attention.source.all': 'all services from {url}',
  },
  zh: {
    'attention.ensemble': '{text}',
    'attention.unloaded': '本服务器尚未从 ZooKeeper 读取数据，服务和锁的状态未知。',
    'attention.unread': '部分状态未知：{text}',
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
    'attention.locks-gone': '锁服务无响应：{reason}',
    'attention.nolocks': '无法读取锁的状态：{reason}',
    'attention.wait': '{name} 占用 {count} 把锁，他人最长已等 {span}。',
    'attention.wait.one': '{name} 占用 {lock}，他人已等 {span}。',
    'attention.wait.many': '另有 {count} 个持有者占用着他人正在等待的锁：',
    'attention.locks': '{count} 把锁',
    'attention.deadlock': '死锁：{name} 互相等待。',
    'attention.deadlock.many': '{count} 个死锁：',
    'attention.task-failed': '任务 {name} 于 {at} 在 {instance} 上执行时{outcome}。{remark}',
    'attention.task-failed.many': '另有 {count} 个任务执行失败：',
    'attention.task-overdue': '任务 {name} 应于 {at} 执行，但没有实例启动它。',
    'attention.task-overdue.many': '{count} 个任务已到计划时间，但没有实例启动：',
    'attention.task-long': '任务 {name} 自 {at} 起一直在执行，下次计划时间已过。',
    'attention.task-long.many': '{count} 个任务仍在执行，且下次计划时间已过：',
    'attention.task-missed': '任务 {name} {state}',
    'attention.task-missed.many': '另有 {count} 个任务未能按时完成：',
    'attention.task-paused': '任务 {name} 已于 {at} 被 {by} 暂停：{reason}',
    'attention.task-paused.many': '{count} 个任务已暂停：',
    'attention.task': '{name}（{application}）',
    'attention.task.HANGING': '自 {at} 起一直{place}执行，阻塞了后续执行。如已卡住，请停止本次执行。',
    'attention.task.place': '在 {instance} 上',
    'attention.task.SKIPPED': '自 {at} 起没有成功执行过，执行被跳过。{why}',
    'attention.task.NOT_STARTED': '自 {at} 起没有成功执行过，没有实例启动它。调度线程可能被其他任务阻塞。',
    'attention.task.MAX_HOLD': '超过了 maxHold',
    'attention.task.REVOKED': '被操作员停止',
    'attention.task.ROLLED_BACK': '回滚了事务',
    'attention.task.continues': '方法未被中断，可能仍在无锁状态下继续执行。',
    'attention.task.threw': '失败（{exception}）',
    'attention.task.failed': '失败',
    'attention.task.lost': '丢失了租约',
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
    'attention.unreachable': '副本 {name} 的健康检查无法连接 {instances} 个实例（如 {example}），' +
      '而其他副本可以连接。请检查 {name} 的路由、防火墙和 DNS。',
  },
});

const HOUR = 3_600_000;
/** The number of findings that get a line of their own, if their kind is listed apart. */
const MAX_APART = 3;
/** The number of items that a combined problem names. */
const MAX_NAMED_ITEMS = 3;
/** The page of the service and the card Locks show these kinds. */
const SHOWN_ELSEWHERE = ['ejected', 'no-lock-service'];

const ofService = (values) => ({ view: 'services', values });
const ofLocks = { view: 'locks', values: () => ({ href: link('locks') }) };
const withCallers = ({ callers }) => ({ callers: joinNames(callers), note: joinNames(callers) });

/**
 * How the overview shows each kind. The message 'attention.KIND' gets the arguments, the subject as
 * {name}, and the result of values(). The link leads to the subject in the view, or to a page of the
 * manual. Without a message, as in English, the line has the server's sentence.
 */
const KINDS = {
  ensemble: { view: 'ensemble', values: describeEnsemble },
  even: { values: () => ({ href: link('ensemble', ['configuration']) }) },
  stale: { view: 'ensemble' },
  unloaded: { view: 'ensemble' },
  down: { ...ofService(describeService), apart: true },
  degraded: { ...ofService(describeService), apart: true },
  reduced: ofService(describeService),
  suspects: ofService(),
  flapping: ofService(({ name, place, cause }) => ({
    name: name + ' ' + place,
    why: t('cause.LEFT.' + cause),
    href: link('services', [name, place]),
  })),
  out: ofService(describeTakenOut),
  host: { view: 'hosts' },
  failure: {
    ...ofService(({ report }) => ({ ...messageValues(report), note: t('calls.share', report) })),
    apart: true,
  },
  sick: ofService(({ name, report }) => ({
    ...messageValues(report),
    name: name + ' ' + report.address,
    note: messageValues(report).reason,
  })),
  cutoff: ofService(({ name, address, since }) => ({
    name: name + ' ' + address,
    span: formatDuration(Date.now() - Date.parse(since)),
  })),
  // No instance is marked for such a failure, so only the tab of the calls shows it.
  failing: ofService((values) => ({
    ...withCallers(values),
    href: link('services', [values.name], { tab: 'calls' }),
  })),
  missing: ofService(withCallers),
  reserve: ofService(({ centre }) => ({ note: centre })),
  centre: ofService(() => ({ href: link('services') })),
  share: ofService(() => ({ href: link('services') })),
  import: ofService(({ name, url, reason }) => ({
    name: t(name === '*' ? 'attention.source.all' : 'attention.source', { service: name, url }),
    note: reason,
    href: link('services', name === '*' ? [] : [name]),
  })),
  'locks-gone': ofLocks,
  nolocks: ofLocks,
  deadlock: {
    view: 'locks',
    values: ({ owners }) => ({ name: owners.join(t('list.and')), href: link('locks') }),
  },
  wait: { view: 'locks', values: describeWait, apart: true },
  'task-failed': { view: 'tasks', values: describeFailedTask, apart: true },
  'task-missed': { view: 'tasks', values: describeMissedTask, apart: true },
  'task-paused': { view: 'tasks', values: describePausedTask },
  'task-overdue': { view: 'tasks', values: describeTask },
  'task-long': { view: 'tasks', values: describeTask },
  limit: {
    manualPage: 'reference/capacity.md#limits-that-come-suddenly',
    values: ({ usage }) => ({ text: describeLimit(usage) }),
  },
  unreachable: { manualPage: 'reference/http-api.md#health-checks' },
  missed: { view: 'config', values: describeMissed, apart: true },
  refused: {
    view: 'config',
    values: ({ name, key, deleted, reason }) => ({
      name: t(deleted ? 'attention.deletion' : 'attention.value', { application: name, key }),
      reason: reason ?? t('author.noreason'),
    }),
  },
};

/** The server's warnings about unprotected access, in English. Only operators may read them. */
let accessWarnings = [];
/** The error of the last request for these warnings, or null. */
let accessError = null;

/** Loads the warnings that the stream lacks. Keeps the previous ones if the request fails. */
export async function loadWarnings() {
  try {
    const { findings } = hasRole('operator') ? await callApi('GET', 'access') : { findings: [] };
    accessWarnings = findings.filter(({ severity }) => severity === 'warning');
    accessError = null;
  } catch (error) {
    accessError = error;
  }
  redraw();
}

export const lacksWarnings = () => accessError !== null;

/**
 * Returns all problems, the most urgent first. A problem is {kind, tone, text}, with the href of a
 * view or the path of a manualPage. Planned work has no tone.
 */
export function findProblems() {
  const shown = liveData.findings.filter(({ kind }) => !SHOWN_ELSEWHERE.includes(kind));
  const series = Map.groupBy(combineHosts(shown), ({ level, kind }) => level + kind);
  const rank = ({ tone }) => Object.values(TONES).indexOf(tone);
  return [
    ...[...series.values()].flatMap(describeSeries),
    ...accessProblems(),
    ...outageProblems(),
  ].sort((a, b) => rank(a) - rank(b));
}

/** Returns the lines for the findings of one kind and level. */
function describeSeries(findings) {
  const { kind, level, plural } = findings[0];
  const { view, manualPage, apart } = KINDS[kind] ?? {};
  const items = findings.map(toItem);
  const toLine = (item, index) => ({
    kind: [kind, level, index].join(' '),
    tone: TONES[level],
    text: sentenceOf(findings[index], item),
    href: item.href,
    manualPage,
  });
  // The server lists only the first findings of some kinds.
  const total = items[0].total ?? items.length;
  const separate = apart ? MAX_APART : 0;
  if (total <= separate + 1 || !plural || !view) {
    return items.map(toLine);
  }
  const count = total - separate;
  const names = items
    .slice(separate, separate + MAX_NAMED_ITEMS)
    .map(({ name, note }) => (note ? `${name} (${note})` : name));
  if (count > names.length) {
    names.push(t('attention.more', { count: count - names.length }));
  }
  const key = `attention.${kind}.many`;
  const english = `${count} ${apart ? 'more ' : ''}${plural}:`;
  const text = (t(key) === key ? english : t(key, { count })) + ' ' + names.join(t('list.and'));
  return [
    ...items.slice(0, separate).map(toLine),
    { kind, tone: TONES[level], text, href: link(view) },
  ];
}

/** Returns the values for the message of a finding, with its link. */
function toItem(finding) {
  const { kind, level, subject, arguments: given } = finding;
  const { view, values } = KINDS[kind] ?? {};
  const item = {
    ...given,
    name: subject,
    text: englishOf(finding),
    at: given.since && formatTime(given.since),
    span: formatDuration(given.spanMs ?? 0),
    href: view && link(view, subject ? [subject] : []),
  };
  return { ...item, ...values?.(item, level) };
}

/** Replaces the findings about the instances of a host that is taken out with one finding. */
function combineHosts(findings) {
  const hosts = Map.groupBy(findings, (finding) => finding.arguments.wholeHost);
  const others = hosts.get(undefined) ?? [];
  hosts.delete(undefined);
  const combined = [...hosts].map(([subject, out]) => {
    const settings = out.map((finding) => finding.arguments);
    const reasons = new Set(settings.map(({ reason }) => reason ?? t('author.noreason')));
    const why = [...reasons].join(t('list.and'));
    const isDrained = settings.some(({ status }) => status === 'DRAINING');
    const state = t(isDrained ? 'attention.host.drained' : 'attention.host.out');
    return { ...out[0], kind: 'host', subject, arguments: { state, why, note: why } };
  });
  return [...others, ...combined];
}

function describeTakenOut({ name, address, status, by, reason, at }) {
  return {
    name: name + ' ' + address,
    status: t('status.' + status),
    at: at ?? '?',
    by: principalName(by),
    why: reason ?? t('author.noreason'),
    note: reason,
  };
}

function describeEnsemble(finding) {
  const [{ detail, action }] = ensembleFindings({ findings: [finding] });
  return { text: detail + ' ' + action, href: link('ensemble') };
}

function describeWait({ name, locks, span }) {
  const lock = displayLockName(locks[0]);
  const count = locks.length;
  return {
    name: name || t('place.unknown'),
    count,
    lock,
    note: (count > 1 ? t('attention.locks', { count }) : lock) + t('list.and') + span,
    href: count > 1 ? link('locks', [], name ? { q: name } : {}) : link('locks', [lock]),
  };
}

function describeTask({ id, name, application, at }) {
  return {
    name: application ? t('attention.task', { name, application }) : name,
    at: at ?? '?',
    href: link('tasks', [id]),
  };
}

function describeFailedTask(finding) {
  const { reason, lost, exception } = finding;
  const failed = exception ? 'threw' : 'failed';
  const outcome = reason ?? (lost ? 'lost' : failed);
  return {
    ...describeTask(finding),
    outcome: t('attention.task.' + outcome, finding),
    remark: lost && reason ? t('attention.task.continues') : '',
  };
}

function describeMissedTask(finding) {
  const { cause, instance, reason } = finding;
  const task = describeTask(finding);
  const place = instance ? t('attention.task.place', finding) : '';
  const why = reason ? describeReason(finding) : '';
  return { ...task, state: t('attention.task.' + cause, { at: task.at, place, why }) };
}

function describePausedTask(finding) {
  return { ...describeTask(finding), by: principalName(finding.by), note: finding.reason };
}

function describeMissed({ application: { instanceCount: count, instances, keyCount, keys } }) {
  const unnamed = t('attention.missed.unnamed', { count });
  return {
    count,
    instances: instances.length > 0 ? abbreviate(instances, count) : unnamed,
    keys: abbreviate(keys, keyCount),
  };
}

/** Returns the first names as a list for a sentence, with the number of all others. */
function abbreviate(examples, count) {
  const shown = examples.slice(0, MAX_NAMED_ITEMS);
  const names = shown.join(t('list.and'));
  const more = count - shown.length;
  return more > 0 ? t('attention.missed.more', { names, more }) : names;
}

function accessProblems() {
  if (!hasRole('operator')) {
    return [];
  }
  const problems = accessWarnings.map((warning) => ({
    kind: 'open ' + warning.code,
    tone: 'warn',
    text: describeOpenAccess(warning),
    manualPage: 'how-to/secure.md',
  }));
  if (accessError) {
    const text = t('attention.unchecked', { reason: accessError.message });
    problems.push({ kind: 'unchecked', tone: TONES.NOTICE, text });
  }
  return problems;
}

/** Repeats the event of a quorum that was lost within the last hour. */
function outageProblems() {
  const ended = liveData.activity.find(
    (entry) => entry.change === 'QUORUM_BACK' && Date.now() - entry.at < HOUR,
  );
  const began =
    ended &&
    liveData.activity.find((entry) => entry.change === 'QUORUM_AWAY' && entry.since <= ended.at);
  if (!began || !liveData.ensemble?.quorum) {
    return [];
  }
  const text = t('attention.outage', { from: formatTime(began.since), to: formatTime(ended.at) });
  return [{ kind: 'outage', tone: 'notice', text, href: link('ensemble') }];
}
