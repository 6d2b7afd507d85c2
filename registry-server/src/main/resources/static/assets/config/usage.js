// Which running instances use a value, and why others do not.

import { html, nothing, repeat } from '../lib.js';
import { t } from '../i18n.js';
import { link } from '../router.js';
import { breakable } from './breakable.js';

const TONES = {
	REFUSED: 'bad', RESTART: 'warn', OVERRIDDEN: 'warn', UNREAD: 'warn', PENDING: 'warn', UNKNOWN: '', IN_USE: 'good',
};

export const STATES = Object.keys(TONES);

/** A newer server may report a state that this console does not know. */
const known = (state) => STATES.includes(state) ? state : 'UNKNOWN';

const counted = ({ state, count }, all) => t('config.use.' + known(state), { count, all });

/** Returns the worst state of a value. The server lists that state first. */
export function worstState(usage) {
	return known(usage?.states[0]?.state);
}

/** Shows the worst state of a value, with the number of instances in that state. */
export function badge(usage) {
	const worst = usage?.states[0];
	const text = worst ? counted(worst, usage.instances) : t('config.use.none');
	return html`<span class="pill ${TONES[worstState(usage)]}">${text}</span>`;
}

function example({ instance, reason }) {
	const why = reason ? html`: <bdi>${reason}</bdi>` : nothing;
	return html`<li><bdi>${instance ?? t('config.use.unnamed')}</bdi>${why}</li>`;
}

function instancesInState(group, all) {
	const { state, count, examples } = group;
	const more = count - examples.length;
	const isExplained = examples.length > 0 && examples.every(({ reason }) => reason);
	return html`<li>${counted(group, all)}
		${state === 'UNKNOWN' && !isExplained ? html`<small>${t('config.use.silent')}</small>` : nothing}
		<ul>
			${examples.map(example)}
			${examples.length > 0 && more > 0 ? html`<li>${t('config.use.more', { count: more })}</li>` : nothing}
		</ul>
	</li>`;
}

/** Lists all states of a value, with their instances and reasons. */
export function instancesByState(usage) {
	if (!usage?.states.length) {
		return nothing;
	}
	return html`<ul class="usage">${usage.states.map((group) => instancesInState(group, usage.instances))}</ul>`;
}

/** Shows each warning once, although all keys of a list carry it. The server words them in English. */
export function warnings({ properties }) {
	const sentences = new Set(Object.values(properties).flatMap(({ usage }) => usage?.warnings ?? []));
	return [...sentences].map((sentence) => html`<p class="note warn" role="alert">
		<strong>${t('config.warning')}</strong> <span lang="en">${breakable(sentence)}</span>
	</p>`);
}

function keptValue(application, key, { instances, states }) {
	const keeping = { instances, states: states.filter(({ state }) => state === 'REFUSED' || state === 'RESTART') };
	if (keeping.states.length === 0) {
		return nothing;
	}
	return html`<div class="note warn">
		<a href=${link('config', [application, key])}>${breakable(t('config.kept', { key }))}</a>
		<details><summary>${badge(keeping)}</summary>${instancesByState(keeping)}</details>
	</div>`;
}

/** Shows the deleted properties whose old value is still in use. */
export function kept({ application, deleted = {} }) {
	return repeat(Object.keys(deleted), (key) => key, (key) => keptValue(application, key, deleted[key]));
}

export function nobody({ application, instances, nearest }) {
	if (instances !== 0) {
		return nothing;
	}
	return html`<p class="note">${t('config.nobody', { application })}
		${nearest ? html`<a href=${link('config', [nearest])}>${t('config.nearest', { nearest })}</a>` : nothing}
	</p>`;
}
