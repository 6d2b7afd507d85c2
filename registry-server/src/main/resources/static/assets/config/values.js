// The table of an application's values: problems first, with a filter, and with details on request.

import { html, nothing, repeat } from '../lib.js';
import { t, time } from '../i18n.js';
import { redraw } from '../store.js';
import { link } from '../router.js';
import { may } from '../session.js';
import { breakable } from './breakable.js';
import { askEdit, askRemove } from './changes.js';
import { by } from './history.js';
import { STATES, badge, instancesByState, worstState } from './usage.js';

/** The states that come first. PENDING is left out: every write passes through it, so the row would jump. */
const PROBLEMS = ['REFUSED', 'RESTART', 'OVERRIDDEN', 'UNREAD'];

/** The number of characters of a value that a closed row shows at most. */
const PREVIEW = 200;

/** Sorts routes[2] before routes[10]. */
const NAMES = new Intl.Collator('en', { numeric: true });

/** The filter and the open rows. They last until the user selects another application. */
let choices = null;

function rank({ usage }) {
	const index = PROBLEMS.indexOf(worstState(usage));
	return (index >= 0) ? index : PROBLEMS.length;
}

function problemsFirst(one, other) {
	return rank(one) - rank(other) || NAMES.compare(one.key, other.key);
}

function matches({ key, value, usage }) {
	if (choices.state && choices.state !== worstState(usage)) {
		return false;
	}
	const text = `${key}=${value}`.toLowerCase();
	return choices.words.toLowerCase().split(/\s+/).every((word) => text.includes(word));
}

function choose(change) {
	Object.assign(choices, change);
	redraw();
}

function toggle(key) {
	if (!choices.open.delete(key)) {
		choices.open.add(key);
	}
	redraw();
}

function stateOption(state, all) {
	const count = all.filter(({ usage }) => worstState(usage) === state).length;
	return html`<option value=${state} .selected=${state === choices.state}>
		${t('config.state.' + state)} (${count})
	</option>`;
}

function filters(all, found) {
	return html`<div class="filters">
		<label>${t('config.filter')}
			<input type="search" autocomplete="off" autocapitalize="off" spellcheck="false" .value=${choices.words}
				@input=${({ target }) => choose({ words: target.value })}>
		</label>
		<label>${t('config.state')}
			<select @change=${({ target }) => choose({ state: target.value })}>
				<option value="" .selected=${!choices.state}>${t('config.state.all')}</option>
				${STATES.map((state) => stateOption(state, all))}
			</select>
		</label>
		<p class="soft" role="status">${t('config.found', { found: found.length, all: all.length })}</p>
	</div>`;
}

function valueText(value, isOpen) {
	const start = breakable(value.slice(0, PREVIEW));
	if (isOpen) {
		return html`<code class="expanded" tabindex="0">${start}${value.slice(PREVIEW)}</code>`;
	}
	return html`<code class="preview">${start}${value.length > PREVIEW ? '…' : nothing}</code>`;
}

function operatorButton(label, key, style, action) {
	if (!may('operator')) {
		return nothing;
	}
	return html`<button class="small ${style}" aria-label="${label}: ${key}" @click=${action}>${label}</button>`;
}

function details(application, property, done) {
	const { key } = property;
	return html`<tr class="details"><td colspan="4"><div>
		<div>
			<dl class="facts">
				<dt>${t('config.by')}</dt><dd>${by(property)}</dd>
				<dt>${t('config.at')}</dt><dd>${time(property.at)}</dd>
				<dt>${t('config.version')}</dt><dd><code>${property.version}</code></dd>
			</dl>
			<div class="buttons">
				<a class="button quiet small" href=${link('config', [application, key])}
					aria-label="${t('config.history')}: ${key}">${t('config.history')}</a>
				${operatorButton(t('config.delete'), key, 'harm', () => askRemove(application, key, property, done))}
			</div>
		</div>
		${instancesByState(property.usage)}
	</div></td></tr>`;
}

function row(application, property, done) {
	const { key, value, usage, refused } = property;
	const isOpen = choices.open.has(key);
	return html`<tr class=${isOpen ? 'open' : nothing}>
		<th scope="row"><a href=${link('config', [application, key])}><code>${breakable(key)}</code></a></th>
		<td class="value">
			${valueText(value, isOpen)}
			${refused?.reasons.length ? html`<p class="reason">${refused.reasons[0]}</p>` : nothing}
		</td>
		<td>
			<button class="disclose" aria-expanded=${isOpen} title=${t('config.details')} @click=${() => toggle(key)}>
				${badge(usage)}
			</button>
		</td>
		<td class="acts">
			${operatorButton(t('config.edit'), key, 'quiet', () => askEdit(application, key, property, done))}
		</td>
	</tr>
	${isOpen ? details(application, property, done) : nothing}`;
}

function table(application, found, done) {
	return html`<table class="values" aria-label=${application}>
		<thead><tr>
			<th scope="col">${t('config.key')}</th>
			<th scope="col">${t('config.value')}</th>
			<th scope="col">${t('config.state')}</th>
			<th scope="col"><span class="unseen">${t('config.actions')}</span></th>
		</tr></thead>
		<tbody>${repeat(found, ({ key }) => key, (property) => row(application, property, done))}</tbody>
	</table>`;
}

/** Shows the values of an application. Calls done after the user has changed a value. */
export function values({ application, properties }, done) {
	if (choices?.application !== application) {
		choices = { application, words: '', state: '', open: new Set() };
	}
	const all = Object.entries(properties).map(([key, property]) => ({ ...property, key }));
	if (all.length === 0) {
		return html`<p class="soft">${t('config.empty', { application })}</p>`;
	}
	const found = all.filter(matches).sort(problemsFirst);
	return html`${filters(all, found)}
		${found.length ? table(application, found, done) : html`<p class="empty">${t('config.found.none')}</p>`}`;
}
