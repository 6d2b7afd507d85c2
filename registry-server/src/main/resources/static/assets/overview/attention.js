// What somebody should look at, found in what is known; the worst first. Things that are alike are one line.

import { call } from '../api.js';
import { add, span, t, time } from '../i18n.js';
import { link } from '../router.js';
import { may } from '../session.js';
import { redraw } from '../store.js';
import { deserted, flapping, inLane, known, leftBehind, levels, places, services } from '../model.js';
import { findings } from '../calls/reports.js';
import { takenOutBy } from '../shared/author.js';
import { troubles } from '../shared/ensemble-findings.js';
import { voters } from '../shared/members.js';
import '../shared/ensemble-messages.js';

add({
	en: {
		'attention.stale': 'ZooKeeper has not answered for {span}. The console shows the last known state.',
		'attention.outage': 'The ensemble had no quorum from {from} to {to}.', 'attention.even': '{count} members tolerate no more failures than {fewer}: use an odd number.',
		'attention.down': '{name}: 0 of {all} {all|instance|instances} up.', 'attention.down.many': '{count} services have instances, but 0 up:',
		'attention.deserted': '{name}: 0 up since {at} ({why}).', 'attention.deserted.many': '{count} services have lost all instances:',
		'attention.last': '{name}: only 1 up, of {before} in the last hour.', 'attention.last.many': '{count} services have only 1 instance up:',
		'attention.suspects': '{name}: {suspects} instances may be gone. Their znodes disappeared at the same time, so Roster still lists them.', 'attention.suspects.many': '{count} services have instances that may be gone:',
		'attention.flapping': '{name} comes and goes: it left {times} times since {at} ({why}).', 'attention.flapping.many': '{count} instances come and go:',
		'attention.out': '{name}: {status} since {at}, by {by} ({why}).', 'attention.out.many': 'Operators took {count} instances out:',
		'attention.nolocks': 'The lock service does not answer: {reason}', 'attention.wait': '{name} holds {count} locks that others wait for, the longest for {span}.', 'attention.wait.one': '{name} holds {lock}. Others have waited for it for {span}.', 'attention.wait.many': '{count} more owners hold locks that others wait for:', 'attention.locks': '{count} locks',
		'attention.deadlock': 'Deadlock: {name} wait for each other.', 'attention.deadlock.many': '{count} deadlocks:', 'attention.more': 'and {count} more',
		'attention.refused': '{name} is refused by {instances} {instances|instance|instances}: {reason}', 'attention.refused.many': 'Instances refuse {count} changes of the configuration:', 'attention.value': '{application}: {key}', 'attention.deletion': '{application}: the deletion of {key}',
		'attention.reserve': '{name} lives on its reserve in {centre}: no instance is up here.', 'attention.reserve.many': '{count} services live on their reserve:',
		'attention.centre': 'The reserve in {name} is stale since {at}: its last instances stay.', 'attention.centre.many': '{count} reserves are stale:',
		'attention.import': 'The import of {name} fails: {reason}. Its last instances stay.', 'attention.import.many': '{count} imports fail:', 'attention.source': '{service} from {url}', 'attention.source.all': 'all services from {url}',
		'attention.open': 'Open access: {detail} {action}',
	},
	zh: {
		'attention.stale': 'ZooKeeper 已 {span} 无响应。控制台显示最后已知的状态。',
		'attention.outage': '{from} 至 {to} 集群未达到法定人数。', 'attention.even': '{count} 个成员能容忍的故障数并不多于 {fewer} 个：建议使用奇数个成员。',
		'attention.down': '{name}：无可用实例（共 {all} 个）。', 'attention.down.many': '{count} 个服务无可用实例：',
		'attention.deserted': '{name}：自 {at} 起无可用实例（{why}）。', 'attention.deserted.many': '{count} 个服务的实例已全部下线：',
		'attention.last': '{name}：仅 1 个可用，最近一小时内曾有 {before} 个。', 'attention.last.many': '{count} 个服务仅有 1 个可用实例：',
		'attention.suspects': '{name}：{suspects} 个实例可能已下线。它们的节点同时消失，Roster 暂时保留这些实例。', 'attention.suspects.many': '{count} 个服务有可能已下线的实例：',
		'attention.flapping': '{name} 反复上下线：自 {at} 起下线 {times} 次（{why}）。', 'attention.flapping.many': '{count} 个实例反复上下线：',
		'attention.out': '{name}：自 {at} 起{status}，操作员：{by}（{why}）。', 'attention.out.many': '{count} 个实例已由操作员摘除：',
		'attention.nolocks': '锁服务无响应：{reason}', 'attention.wait': '{name} 占用 {count} 把锁，他人最长已等 {span}。', 'attention.wait.one': '{name} 占用 {lock}，他人已等 {span}。', 'attention.wait.many': '另有 {count} 个持有者让他人等待：', 'attention.locks': '{count} 把锁',
		'attention.deadlock': '死锁：{name} 互相等待。', 'attention.deadlock.many': '{count} 个死锁：', 'attention.more': '另有 {count} 个',
		'attention.refused': '{name} 被 {instances} 个实例拒绝：{reason}', 'attention.refused.many': '实例拒绝了 {count} 项配置变更：', 'attention.value': '{application}：{key}', 'attention.deletion': '{application}：{key} 的删除',
		'attention.reserve': '{name} 正在使用 {centre} 的备用实例：本地没有可用实例。', 'attention.reserve.many': '{count} 个服务正在使用备用实例：',
		'attention.centre': '{name} 的备用实例列表自 {at} 起未更新：保留最后已知的实例。', 'attention.centre.many': '{count} 个备用实例列表未更新：',
		'attention.import': '导入失败：{name}（{reason}）。保留最后已知的实例。', 'attention.import.many': '{count} 项导入失败：', 'attention.source': '{url} 的 {service}', 'attention.source.all': '{url} 的所有服务',
		'attention.open': '访问未受保护：{detail} {action}',
	},
});

const HOUR = 3_600_000;
const LONG_WAIT = 60_000;
/** So many holders of locks have a line of their own. */
const HOLDERS = 3;
/** So many failing services have a line of their own. */
const FAILURES = 3;

/** What the server warns of, in English. Only operators may read it. */
let open = [];

/** Asks the server what is open. Without an answer, the last one stays. */
export async function readAccess() {
	try {
		open = may('operator') ? (await call('GET', 'access')).findings.filter(({ severity }) => severity === 'warning') : [];
		redraw();
	}
	catch {
		// The state of the connection is shown elsewhere.
	}
}

/** One line for all things of a sort, {name, href} and what the text needs; none for no thing. */
function line(tone, sort, things, all) {
	const [first] = things;
	return (things.length === 0) ? [] : [(things.length === 1) ? { sort, tone, text: t('attention.' + sort, first), href: first.href }
		: { sort, tone, text: t('attention.' + sort + '.many', { count: things.length }), things, all }];
}

/** All of it, the worst first: {sort, tone, text, href}, or {sort, tone, text, things, all} where all leads to the rest. */
export function attention() {
	const found = [...ofEnsemble(), ...ofServices(), ...ofCalls(), ...ofReserves(), ...ofImports(), ...ofLocks(), ...ofConfiguration(), ...ofAccess()];
	return [...found.filter(({ tone }) => tone === 'bad'), ...found.filter(({ tone }) => tone !== 'bad')];
}

/** The server names only the first of many refused values. */
function ofConfiguration() {
	const { count, properties } = known.refusals;
	const things = properties.map((one) => ({ name: t(one.deleted ? 'attention.deletion' : 'attention.value', one), instances: one.instances, reason: one.reason ?? t('author.noreason'), href: link('config', [one.application]) }));
	return line('warn', 'refused', things, link('config')).map((one) => one.things ? { ...one, count, text: t('attention.refused.many', { count }) } : one);
}

function ofCalls() {
	const { failures, sick, cutOff, failing, missing } = findings();
	const all = link('services');
	return [...failures.slice(0, FAILURES).flatMap((one) => line('bad', 'failure', [one])), ...line('bad', 'failure', failures.slice(FAILURES), all),
		...line('bad', 'sick', sick, all), ...line('bad', 'cutoff', cutOff, all), ...line('bad', 'failing', failing, all), ...line('bad', 'missing', missing, all)];
}

function ofImports() {
	const things = known.failingImports.map((one) => ({ name: t(one.service === '*' ? 'attention.source.all' : 'attention.source', one), reason: one.reason, note: one.reason, href: link('services', one.service === '*' ? [] : [one.service]) }));
	return line('warn', 'import', things, link('services'));
}

function ofAccess() {
	return (may('operator') ? open : []).map((one) => ({ sort: one.code, tone: 'warn', text: t('attention.open', one) }));
}

function ofEnsemble() {
	const { stale, ageMs, at } = known.freshness;
	const late = stale ? [{ sort: 'stale', tone: 'bad', text: t('attention.stale', { span: span(ageMs + Date.now() - at) }), href: link('ensemble') }] : [];
	if (!known.ensemble) {
		return late;
	}
	const { members, quorum } = known.ensemble;
	const { all } = voters(members);
	const ended = known.activity.find((one) => one.change === 'QUORUM_BACK' && Date.now() - one.at < HOUR);
	const began = ended && known.activity.find((one) => one.change === 'QUORUM_AWAY' && one.since <= ended.at);
	// A notice needs no attention. The view of the ensemble shows it.
	const found = troubles(known.ensemble).filter(({ tone }) => tone).map(({ key, tone, detail, action }) => ({ sort: key, tone, text: detail + ' ' + action, href: link('ensemble') }));
	return [...found, ...late,
		...line('warn', 'outage', quorum && began ? [{ from: time(began.since), to: time(ended.at), href: link('ensemble') }] : []),
		...line('warn', 'even', all > 0 && all % 2 === 0 ? [{ count: all, fewer: all - 1, href: link('ensemble', ['configuration']) }] : [])];
}

function ofLocks() {
	if (known.locks === null) {
		return [];
	}
	if (!known.locks.available) {
		return (known.locks.trouble === 'none') ? [] : [{ sort: 'nolocks', tone: 'warn', text: t('attention.nolocks', { reason: known.locks.reason }), href: link('locks') }];
	}
	return [...line('bad', 'deadlock', known.deadlocks.map(({ owners }) => ({ name: owners.join(t('list.and')), href: link('locks') })), link('locks')),
		...waits().slice(0, HOLDERS).flatMap((one) => line('warn', 'wait', [one])), ...line('warn', 'wait', waits().slice(HOLDERS), link('locks'))];
}

/** Who keeps others waiting, the longest wait first. The locks of a deadlock are told with the deadlock. */
function waits() {
	const dead = new Set(known.deadlocks.flatMap(({ locks }) => locks));
	const waited = ({ waitingSince }) => waitingSince ? Date.now() - waitingSince : 0;
	const behind = new Set(leftBehind().map(({ lock }) => lock));
	const long = known.locks.locks.filter((one) => (waited(one) > LONG_WAIT || behind.has(one.name)) && !dead.has(one.name)).sort((one, other) => waited(other) - waited(one));
	return [...Map.groupBy(long, ({ holder }) => holder)].map(([holder, all]) => {
		const lock = all[0].name;
		const longest = span(waited(all[0]));
		return { name: holder ?? t('place.unknown'), count: all.length, lock, span: longest, note: (all.length === 1 ? lock : t('attention.locks', { count: all.length })) + t('list.and') + longest,
			href: (all.length === 1) ? link('locks', [lock]) : link('locks', [], holder ? { q: holder } : {}) };
	});
}

const why = ({ cause }) => t('cause.LEFT.' + cause);

/** Instances that an operator has taken out, and that get no requests until somebody puts them back. */
function takenOut(name, all) {
	return all.flatMap((one) => {
		const said = takenOutBy(one);
		return said ? [{ name: name + ' ' + one.place, ...said, note: said.reason, href: link('services', [name]) }] : [];
	});
}

const hasLost = (name) => known.byService.get(name)?.some(({ change }) => change === 'LEFT');

/** A service that only runs elsewhere needs nobody. */
function ofReserves() {
	const isTroubled = (name) => hasLost(name) || places(name).some(({ up }) => !up);
	const used = [...known.reserves.values()].flat().filter(({ name, inUse }) => inUse && isTroubled(name)).map((one) => ({ ...one, note: one.centre, href: link('services', [one.name]) }));
	const stale = known.centres.filter(({ staleSince }) => staleSince).map(({ name, staleSince }) => ({ name, at: time(staleSince), href: link('services') }));
	return [...line('warn', 'reserve', used, link('services')), ...line('warn', 'centre', stale, link('services'))];
}

function ofServices() {
	const down = [];
	const last = [];
	const suspects = [];
	const out = [];
	for (const [name, all] of services()) {
		const up = all.filter((one) => one.up).length;
		const doubted = all.filter(({ state }) => state === 'SUSPECT').length;
		const href = link('services', [name]);
		const before = (up === 1 && hasLost(name) && flapping(name).length === 0) ? Math.max(...levels(name)) : 0;
		up === 0 && down.push({ name, all: all.length, href });
		before > 1 && last.push({ name, before, href });
		// Of the last one it is enough to say that none is up.
		doubted > 1 && suspects.push({ name, suspects: doubted, href });
		out.push(...takenOut(name, all));
	}
	// Who leaves in good order needs nobody.
	const lost = [...deserted()].filter(([, one]) => one.cause !== 'CLOSED').map(([name, one]) => ({ name, at: time(one.at, 'short'), why: why(one), note: time(one.at, 'short'), href: link('services', [name]) }));
	const unsteady = [...known.byService.keys()].filter((name) => !inLane(name)).flatMap((name) => flapping(name)
		.map((one) => ({ name: name + ' ' + one.place, times: one.count, at: time(one.since), why: why(one), href: link('services', [name, one.place]) })));
	const all = link('services');
	return [...line('bad', 'deserted', lost, all), ...line('bad', 'down', down, all), ...line('warn', 'flapping', unsteady, all), ...line('warn', 'last', last, all), ...line('warn', 'suspects', suspects, all), ...line('warn', 'out', out, all)];
}
