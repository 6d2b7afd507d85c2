// Which running instances use a value, and why others do not.

import { html, nothing } from '../lib.js';
import { t } from '../i18n.js';
import { link } from '../router.js';

const TONE = { IN_USE: 'good', REFUSED: 'bad', RESTART: 'warn', OVERRIDDEN: 'warn', PENDING: 'warn', UNREAD: 'warn' };

const counted = ({ state, count }, all) => t('config.use.' + (state in TONE ? state : 'UNKNOWN'), { count, all });

function names(group, all) {
	const { state, count, examples } = group;
	return html`<li>${counted(group, all)}${state === 'UNKNOWN' ? html` <small>${t('config.use.silent')}</small>` : nothing}<ul>
		${examples.map(({ instance, reason }) => html`<li><bdi>${instance ?? t('config.use.unnamed')}</bdi>${reason ? html`: <bdi>${reason}</bdi>` : nothing}</li>`)}
		${examples.length > 0 && count > examples.length ? html`<li>${t('config.use.more', { count: count - examples.length })}</li>` : nothing}</ul></li>`;
}

/** The numbers, which open to the names and the reasons. */
export function usage({ instances, states } = { states: [] }) {
	return (states.length === 0) ? nothing
		: html`<details class="usage"><summary>${states.map((group) => html`<span class="pill ${TONE[group.state] ?? ''}">${counted(group, instances)}</span> `)}</summary>
			<ul>${states.map((group) => names(group, instances))}</ul></details>`;
}

export function refused({ instances, of, reasons }) {
	const who = of ? t('config.refused', { by: instances, count: of }) : t('config.refused.some', { count: instances });
	return html`<p class="note warn">${who}: ${reasons.join('; ')}</p>`;
}

/** The deleted properties whose old value is still in use. */
export function kept({ application, deleted = {} }) {
	return Object.entries(deleted).map(([key, { instances, states }]) => [key, { instances, states: states.filter(({ state }) => state === 'REFUSED' || state === 'RESTART') }])
		.filter(([, { states }]) => states.length > 0)
		.map(([key, keeping]) => html`<div class="note warn"><a href=${link('config', [application, key])}>${t('config.kept', { key })}</a>${usage(keeping)}</div>`);
}

export function nobody({ application, instances, nearest }) {
	return (instances === 0) ? html`<p class="note">${t('config.nobody', { application })} ${nearest ? html`<a href=${link('config', [nearest])}>${t('config.nearest', { nearest })}</a>` : nothing}</p>` : nothing;
}
