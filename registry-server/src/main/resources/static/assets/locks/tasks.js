// Scheduled tasks. The lock service stores their claims as shared leases, with the due time as the owner.

import { html, nothing, repeat } from '../lib.js';
import { fullTime, t } from '../i18n.js';
import { link } from '../router.js';
import { may } from '../session.js';
import { end, remove } from './queue.js';
import './messages.js';

/** The end of the lock's name, which distinguishes tasks with the same name. */
const hashOf = (lock) => lock.slice(lock.lastIndexOf(':') + 1);

function row({ name, task }) {
	return html`<tr><th scope="row"><a href=${link('locks', [name])}>${task.name}</a> <small>${hashOf(name)}</small></th>
		<td data-label=${t('tasks.due')}><time datetime=${task.due}>${fullTime(task.due)}</time></td></tr>`;
}

/**
 * The list of tasks.
 * @param tasks the locks that store claims
 * @param count the number of all tasks, including those that a long list omits
 */
export function tasksCard(tasks, count) {
	if (tasks.length === 0 && count === 0) {
		return nothing;
	}
	const sorted = [...tasks].sort((one, other) => one.name.localeCompare(other.name));
	const table = html`<table class="stack">
		<thead><tr><th scope="col">${t('tasks.name')}</th><th scope="col">${t('tasks.due')}</th></tr></thead>
		<tbody>${repeat(sorted, ({ name }) => name, row)}</tbody></table>`;
	return html`<section class="card tasks" aria-labelledby="tasks"><h2 id="tasks">${t('tasks.title')}</h2>
		${count > tasks.length ? html`<p class="soft">${t('tasks.part', { shown: tasks.length, count })}</p>` : nothing}
		${tasks.length > 0 ? table : nothing}</section>`;
}

function dueOf({ owner = t('place.unknown') }) {
	return Number.isNaN(Date.parse(owner)) ? owner : fullTime(owner);
}

function claim(queue, place) {
	const names = { name: queue.task.name, due: dueOf(place) };
	const removal = end('unclaim', names, (reason) => remove(queue.name, place, reason));
	return html`<li class="place"><div><strong>${t('claim.due', names)}</strong></div>
		<div class="soft">${place.principal ? t('place.principal', { principal: place.principal }) : nothing}</div>
		<div class="actions">${may('operator') && place.node ? removal : nothing}</div></li>`;
}

/** The claims of one task. */
export function claimsCard(queue) {
	return html`<section class="card tasks" aria-labelledby="claims"><h2 id="claims">${t('claim.title')}</h2>
		<p class="soft">${t('claim.text')}</p>
		<ul class="queue">${queue.holders.map((place) => claim(queue, place))}</ul>
		<p class="soft">${t('claim.stored')} <code>${queue.name}</code></p></section>`;
}
