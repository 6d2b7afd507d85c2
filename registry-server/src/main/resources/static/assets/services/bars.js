// The last hour of a service: how many instances it had, and when there was one at each address. A restarted instance has
// another number and the same address.

import { html, nothing, svg } from '../lib.js';
import { add, range, t } from '../i18n.js';
import { link } from '../router.js';
import { endpoint } from '../model.js';
import { legend } from '../shared/activity.js';
import { COLUMN, timeline } from './timeline.js';

add({
	en: { 'bars.label': '{place}: registered {count} times in the last hour', 'bars.label.one': '{place}: registered once in the last hour', 'bars.steady': '{place}: registered for the whole hour', 'bars.more': 'and {count} more {count|address|addresses}', 'bars.lost': 'lost: {range}', 'bars.out': 'registered, but not up: {range}', 'bars.unknown': 'stopped, or not known',
		'bars.good': 'joined, or up', 'bars.warn': 'changed, or not up', 'bars.bad': 'lost', 'bars.closed': 'stopped normally', 'bars.none': 'not registered, or not known' },
	zh: { 'bars.label': '{place}：最近一小时注册 {count} 次', 'bars.steady': '{place}：整个小时都已注册', 'bars.more': '另有 {count} 个地址', 'bars.lost': '掉线：{range}', 'bars.out': '已注册，但不可用：{range}', 'bars.unknown': '已停止，或未知',
		'bars.good': '上线或可用', 'bars.warn': '变更或不可用', 'bars.bad': '掉线', 'bars.closed': '正常停止', 'bars.none': '未注册，或未知' },
});

const HOUR = 3_600_000;
const MOST = 12;

/** By address, the times {id, from, to, up, lost} in which an instance was there, or had a status; lost says that it did not end in good order. */
function times(instances, events, now) {
	const found = new Map();
	const of = (one) => {
		const place = endpoint(one);
		found.has(place) || found.set(place, []);
		return found.get(place);
	};
	for (const event of events) {
		const { change, instance: id, at } = event;
		const up = (event.status ?? 'UP') === 'UP';
		const all = of(event);
		if (change !== 'JOINED' && !all.some((one) => one.id === id)) {
			all.push({ id, from: now - HOUR, up: up || change === 'UPDATED' });
		}
		const before = all.findLast((one) => one.id === id);
		if (change === 'LEFT') {
			Object.assign(before, { to: at, lost: event.cause !== 'CLOSED' });
		}
		else if (change === 'JOINED' || before.up !== up) {
			before && (before.to ??= at);
			all.push({ id, from: at, up });
		}
	}
	for (const one of instances.values()) {
		of(one).some(({ id }) => id === one.id) || of(one).push({ id: one.id, from: one.registeredAt ? Date.parse(one.registeredAt) : now - HOUR, up: one.status === 'UP' });
	}
	for (const all of found.values()) {
		all.sort((one, other) => one.from - other.from);
		// The next instance may be known before the event that says that this one has left.
		all.forEach((one, i) => { one.to ??= instances.has(one.id) ? now : all[i + 1]?.from ?? now; });
	}
	return found;
}

function bar(name, [place, all], now) {
	const start = now - HOUR;
	const x = (at) => 100 * Math.max(0, at - start) / HOUR;
	const part = (tone, from, to, title) => svg`<rect class=${tone} x="${x(from)}%" width="${Math.max(.4, x(to) - x(from))}%" y="2" height="10" rx="1"><title>${title}</title></rect>`;
	const gaps = all.filter(({ lost }) => lost).map(({ to }) => ({ from: to, to: all.find(({ from }) => from >= to)?.from ?? now }));
	const count = new Set(all.map(({ id }) => id)).size;
	const steady = count === 1 && all[0].from <= start && x(all.at(-1).to) > 99;
	return html`<dt><a href=${link('services', [name, place])}><code>${place}</code></a></dt><dd><svg class="bar" width="100%" height="14" role="img" aria-label=${steady ? t('bars.steady', { place }) : t('bars.label', { place, count })}>
		<title>${t('bars.unknown')}</title>
		${gaps.map(({ from, to }) => part('gap', from, to, t('bars.lost', { range: range(from, to) })))}
		${all.map(({ from, to, up }) => part(up ? 'there' : 'out', from, to, up ? range(from, to) : t('bars.out', { range: range(from, to) })))}
		${gaps.map(({ from }) => svg`<rect class="end" x="${x(from)}%" width="2" y="0" height="14"></rect>`)}</svg></dd>`;
}

/**
 * Draws how many there were, and below it a bar for each address; those that came and went most are first.
 * @param name the service
 * @param instances those that are registered, by id
 * @param events of the last hour, the oldest first
 */
export function chart(name, instances, events) {
	// Nothing moves until the next column begins.
	const now = Math.ceil(Date.now() / COLUMN) * COLUMN;
	const all = [...times(instances, events, now)].sort(([one, some], [other, more]) => (more.length - some.length) || ((one < other) ? -1 : 1));
	return html`<dl class="bars">${timeline(all.flatMap(([, some]) => some.filter(({ up }) => up)), instances.size, events, now)}
			${all.slice(0, MOST).map((one) => bar(name, one, now))}
			<dt></dt><dd class="ends"><span>${t('timeline.ago')}</span><span>${t('timeline.now')}</span></dd></dl>
		${legend('bars.', ['good', 'warn', 'bad', 'closed', 'none'])}
		${all.length > MOST ? html`<p class="soft">${t('bars.more', { count: all.length - MOST })}</p>` : nothing}`;
}
