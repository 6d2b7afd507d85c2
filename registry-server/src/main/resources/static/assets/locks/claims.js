// The claims of scheduled tasks. The lock service stores them as shared leases, with the due time as
// the owner.

import { html, nothing, repeat } from '../lib.js';
import { formatFullTime, t } from '../i18n.js';
import { link } from '../router.js';
import { displayLockName } from '../model.js';
import { hasRole } from '../session.js';
import { removeByForce, renderEndButton } from './actions.js';
import './messages.js';

/** Returns the suffix of a lock's name, which distinguishes tasks with the same name. */
const hashOf = (lock) => lock.slice(lock.lastIndexOf(':') + 1);

/** Returns the names of the claims of a recorded task, if it is shared or its application's own. */
export function claimNames({ name, application = '' }) {
  // The lock client encodes the application like the value of a form.
  const encoded = new URLSearchParams({ '': application }).toString().slice(1);
  return [name, `${encoded}:${name}`];
}

function renderApplication(application) {
  if (!application) {
    return nothing;
  }
  return html`<div class="soft">${t('tasks.application', { application })}</div>`;
}

function renderRow({ name, task, application }) {
  return html`<tr>
    <th scope="row">
      <a href=${link('locks', [name])}>${displayLockName(task.name)}</a>
      <small>${hashOf(name)}</small>
    </th>
    <td data-label=${t('tasks.due')}>
      <time datetime=${task.due}>${formatFullTime(task.due)}</time>
      ${renderApplication(application)}
    </td>
  </tr>`;
}

/**
 * Renders a list of tasks with their last claims.
 * @param tasks the locks that store claims
 * @param count the total number of tasks, including those that a long list omits
 */
export function renderTasksCard(tasks, count, title) {
  if (tasks.length === 0 && count === 0) {
    return nothing;
  }
  const sorted = [...tasks].sort((a, b) => a.name.localeCompare(b.name));
  const table = html`<table class="stack">
    <thead>
      <tr>
        <th scope="col">${t('tasks.name')}</th>
        <th scope="col">${t('tasks.due')}</th>
      </tr>
    </thead>
    <tbody>
      ${repeat(sorted, ({ name }) => name, renderRow)}
    </tbody>
  </table>`;
  return html`<section class="card tasks" aria-labelledby="tasks">
    <h2 id="tasks">${title}</h2>
    ${renderPartialNote(tasks, count)} ${tasks.length > 0 ? table : nothing}
  </section>`;
}

function renderPartialNote(tasks, count) {
  if (count > tasks.length) {
    return html`<p class="soft">${t('tasks.part', { shown: tasks.length, count })}</p>`;
  }
  return nothing;
}

function formatDueTime({ owner = t('place.unknown') }) {
  return Number.isNaN(Date.parse(owner)) ? owner : formatFullTime(owner);
}

function renderClaim(queue, entry) {
  const values = { name: displayLockName(queue.task.name), due: formatDueTime(entry) };
  const removeButton = renderEndButton('unclaim', values, (reason) =>
    removeByForce(queue.name, entry, reason),
  );
  return html`<li class="place">
    <div><strong>${t('claim.due', values)}</strong></div>
    <div class="soft">
      ${entry.principal ? t('place.principal', { principal: entry.principal }) : nothing}
    </div>
    <div class="actions">${hasRole('operator') && entry.node ? removeButton : nothing}</div>
  </li>`;
}

/** Renders the claims of one task. */
export function renderClaimsCard(queue) {
  return html`<section class="card tasks" aria-labelledby="claims">
    <h2 id="claims">${t('claim.title')}</h2>
    <p class="soft">${t('claim.text')}</p>
    ${renderApplication(queue.application)}
    <ul class="queue">
      ${queue.holders.map((entry) => renderClaim(queue, entry))}
    </ul>
    <p class="soft">${t('claim.stored')} <code>${displayLockName(queue.name)}</code></p>
  </section>`;
}
