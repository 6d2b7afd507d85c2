// The locks view: the list of locks, and the queue of a single lock.

import { html, nothing, repeat } from '../lib.js';
import { formatDuration, t } from '../i18n.js';
import { fieldValue } from '../focus.js';
import { callApi, apiPath } from '../api.js';
import { redraw, state } from '../store.js';
import { link, replaceRoute } from '../router.js';
import { renderError } from '../dialog.js';
import { displayLockName, storedLockName } from '../model.js';
import { renderDeadlock, renderBlockedLocks } from './deadlock.js';
import {
  foundCount,
  foundLocks,
  foundTaskCount,
  hasOwner,
  isAnswered,
  matchedOwner,
  searchError,
  searchOwners,
} from './owners.js';
import { renderQueueCard, renderWaitersCard } from './queue.js';
import { renderClaimsCard, renderTasksCard } from './claims.js';
import { renderWaitBar } from './wait.js';
import './messages.js';

const PAGE_SIZE = 100;
const POLL_INTERVAL_MS = 5_000;

export const paged = true;

/** The status of the lock service: {available, trouble, reason}, or null until received. */
let lockService = null;
/** The locks by name. If there are very many, only those with the longest waits. */
let locks = new Map();
let counts = { locks: 0 };
let deadlocks = [];
/** The most recently loaded queue, and the error if loading failed. */
let queue = null;
let error = null;
let loading = false;
let reloadRequested = false;
let rowLimit = PAGE_SIZE;
let timer = null;

/** Returns the stored name of the selected lock. A link may spell it with slashes or with %2F. */
function selectedLockName() {
  const { view, parts } = state.route;
  if (view !== 'locks' || parts.length === 0) {
    return undefined;
  }
  return storedLockName(parts.join('/'));
}

export const title = ({ parts }) => displayLockName(parts.join('/'));

export function onEvent(event, data) {
  if (event === 'locks') {
    lockService = data;
    locks = new Map(data.locks.map((lock) => [lock.name, lock]));
    counts = data.counts;
    deadlocks = data.available ? deadlocks : [];
    loadQueue();
  } else if (event === 'lock') {
    if (data.holders + data.waiters > 0) {
      locks.set(data.name, data);
    } else {
      locks.delete(data.name);
    }
    if (data.name === selectedLockName()) {
      loadQueue();
    }
  } else if (event === 'lock-counts') {
    counts = data;
  } else if (event === 'deadlocks') {
    deadlocks = data.deadlocks;
  }
}

export function enter(route) {
  if (queue?.name !== selectedLockName()) {
    rowLimit = PAGE_SIZE;
    error = null;
  }
  clearInterval(timer);
  // Poll, because a renewal changes the expiry of a lease without changing the queue.
  timer = setInterval(loadQueue, POLL_INTERVAL_MS);
  searchOwners(route.query.q?.trim() ?? '');
  loadQueue();
}

export function leave() {
  clearInterval(timer);
  searchOwners('');
}

/**
 * Loads the selected queue. Only one request runs at a time; a call during a request causes another
 * load afterwards. Requests only the visible entries, because a queue may have thousands.
 */
async function loadQueue() {
  const name = selectedLockName();
  if (name === undefined || lockService?.available !== true) {
    return;
  }
  if (loading) {
    reloadRequested = true;
    return;
  }
  loading = true;
  try {
    const response = await callApi(
      'GET',
      apiPath`lock-service/locks/${name}` + '?limit=' + rowLimit,
    );
    if (name === selectedLockName()) {
      queue = { ...response, readAt: Date.now() };
      error = null;
    }
  } catch (failure) {
    if (name === selectedLockName()) {
      error = failure;
    }
  }
  loading = false;
  redraw();
  if (reloadRequested || name !== selectedLockName()) {
    reloadRequested = false;
    loadQueue();
  }
}

function showMore() {
  rowLimit += PAGE_SIZE;
  loadQueue();
  redraw();
}

function renderHolder({ holders, holder: name }) {
  if (holders === 0) {
    return html`<span class="soft">${t('locks.free')}</span>`;
  }
  return html`${name ?? t('place.unknown')}
  ${holders > 1 ? html`<small>${t('locks.others', { count: holders - 1 })}</small>` : nothing}`;
}

const age = (since) => (since ? Date.now() - since : 0);

/**
 * Renders the queue position of the owner that matches the search, unless the row already shows
 * that owner as the holder.
 */
function renderMatchedOwner({ name, holder }) {
  const { owner, place } = matchedOwner(name) ?? {};
  if (owner && owner !== holder) {
    const key = place > 0 ? 'locks.waits' : 'locks.holds';
    return html`<br /><small>${t(key, { owner, place })}</small>`;
  }
  return nothing;
}

function renderRow(lock, longest) {
  return html`<tr>
    <th scope="row">
      <a href=${link('locks', [lock.name])}>${displayLockName(lock.name)}</a
      >${renderMatchedOwner(lock)}
    </th>
    <td data-label=${t('locks.holder')}>${renderHolder(lock)}</td>
    <td data-label=${t('locks.held')}>
      ${lock.heldSince ? formatDuration(age(lock.heldSince)) : '–'}
    </td>
    <td class="number ${lock.waiters ? '' : 'none'}" data-label=${t('locks.waiting')}>
      ${lock.waiters > 0 ? html`<strong>${lock.waiters}</strong>` : 0}
    </td>
    <td class=${lock.waitingSince ? '' : 'none'} data-label=${t('locks.oldest')}>
      ${renderLongestWait(lock, longest)}
    </td>
    <td class=${lock.kind === 'MUTEX' ? 'none' : ''} data-label=${t('locks.kind')}>
      ${t('kind.' + lock.kind)}
    </td>
  </tr>`;
}

function renderLongestWait(lock, longest) {
  if (lock.waitingSince) {
    return renderWaitBar(age(lock.waitingSince), longest, formatDuration(age(lock.waitingSince)));
  }
  return '–';
}

const COLUMNS = ['name', 'holder', 'held', 'waiting', 'oldest', 'kind'];

const taskCount = () => counts.tasks ?? 0;

/** Returns the locks and tasks that match a search. */
function findMatches(searchText) {
  const needsServerResults = searchText && counts.locks + taskCount() > locks.size;
  const all = needsServerResults ? new Map([...foundLocks(), ...locks]) : locks;
  const words = displayLockName(searchText).toLowerCase().split(/\s+/);
  const hasAllWords = (text) => words.every((word) => text.includes(word));
  return [...all.values()].filter(
    ({ name }) => hasAllWords(displayLockName(name).toLowerCase()) || hasOwner(name),
  );
}

/** Returns the locks in the stream that store the claims of a task. */
export const listedClaims = () => [...locks.values()].filter(({ task }) => task);

function renderFoundClaims(searchText) {
  const found = findMatches(searchText).filter(({ task }) => task);
  return renderTasksCard(found, foundTaskCount(), t('tasks.title'));
}

function renderLockList(searchText) {
  const found = findMatches(searchText).filter(({ task }) => !task);
  const listed = [...locks.values()].filter(({ task }) => !task).length;
  const count = Math.max(counts.locks, listed);
  let summary = t('locks.count', { count });
  let isPartial = count > listed;
  if (searchText) {
    summary = t('locks.found', { found: Math.max(found.length, foundCount()), count });
    isPartial = foundCount() > found.length;
  }
  const partialNote = isPartial ? t('locks.part', { shown: found.length }) : nothing;
  return html`<div class="card">
    <label class="find">
      ${t('locks.search')}
      <input
        type="search"
        .value=${fieldValue(searchText)}
        autocomplete="off"
        @input=${onSearchInput}
      />
    </label>
    <p class="soft" role="status">${searchError() ? t('locks.unsearched') : summary} ${partialNote}</p>
    ${searchError() ? renderError(searchError()) : nothing}
    ${found.length > 0 ? renderLocks(found) : renderNoLocks(searchText, count)}
  </div>`;
}

function renderNoLocks(searchText, count) {
  if (count === 0) {
    return html`<p class="empty">${t('locks.none')}</p>`;
  }
  if (searchError()) {
    return nothing;
  }
  if (searchText && !isAnswered()) {
    return html`<p class="empty reading">${t('locks.loading')}</p>`;
  }
  return html`<p class="empty">${t('locks.nothing')}</p>`;
}

/** Renders a table of locks, with the longest wait first. */
export function renderLocks(unsorted) {
  const found = unsorted.toSorted(longestWaitFirst);
  const longest = age(found[0].waitingSince);
  return html`<div class="scroll" tabindex="0" role="region" aria-label=${t('view.locks')}>
      <table class="unbroken stack locks">
        <thead>
          <tr>
            ${COLUMNS.map(renderHeading)}
          </tr>
        </thead>
        <tbody>
          ${repeat(
            found.slice(0, rowLimit),
            ({ name }) => name,
            (lock) => renderRow(lock, longest),
          )}
        </tbody>
      </table>
    </div>
    ${renderMoreButton(found)}`;
}

function renderMoreButton(found) {
  if (found.length > rowLimit) {
    return html`<div class="buttons">
      <button class="quiet" @click=${showMore}>${t('locks.more')}</button>
    </div>`;
  }
  return nothing;
}

function renderHeading(column) {
  return html`<th scope="col" class=${column === 'waiting' ? 'number' : ''}>
    ${t('locks.' + column)}
  </th>`;
}

function onSearchInput(event) {
  rowLimit = PAGE_SIZE;
  const query = event.target.value ? { q: event.target.value } : {};
  replaceRoute('locks', [], query);
}

function longestWaitFirst(a, b) {
  const byName = a.name < b.name ? -1 : 1;
  return age(b.waitingSince) - age(a.waitingSince) || b.waiters - a.waiters || byName;
}

function renderLockPage(name) {
  const loadedQueue = queue?.name === name ? queue : null;
  const backLink = html`<p><a href=${link('locks')}>← ${t('locks.back')}</a></p>`;
  if (loadedQueue?.task) {
    const errorNote = error ? renderError(error) : nothing;
    return html`${backLink}
      <h1>
        ${displayLockName(loadedQueue.task.name)} <span class="pill">${t('tasks.kind')}</span>
      </h1>
      ${errorNote}${renderClaimsCard(loadedQueue)}${renderTaskWaiters(loadedQueue)}`;
  }
  const deadlockCards = deadlocks
    .filter(({ locks: involved }) => involved.includes(name))
    .map(renderDeadlock);
  return html`${backLink}
    <h1>
      ${displayLockName(name)}
      ${loadedQueue ? html`<span class="pill">${t('kind.' + loadedQueue.kind)}</span>` : nothing}
    </h1>
    ${error ? renderError(error) : nothing} ${deadlockCards}${renderBlockedLocks()}
    ${renderQueueIfLoaded(name, loadedQueue)}`;
}

function renderQueueIfLoaded(name, loadedQueue) {
  if (loadedQueue) {
    return renderQueueCard(loadedQueue, locks.get(name), rowLimit, showMore);
  }
  if (error) {
    return nothing;
  }
  return html`<p class="empty reading">${t('queue.reading')}</p>`;
}

function renderTaskWaiters(loadedQueue) {
  if (loadedQueue.waiters.length === 0) {
    return nothing;
  }
  return renderWaitersCard(loadedQueue, loadedQueue.waiters.length, rowLimit);
}

export function view(route) {
  // During a search, the results come before the deadlocks.
  const q = route.query.q?.trim() ?? '';
  const heading = html`<h1>${t('view.locks')}</h1>`;
  if (lockService === null) {
    return html`${heading}
      <p class="empty reading">${t('locks.loading')}</p>`;
  }
  if (!lockService.available) {
    return html`${heading}${renderUnavailable(lockService)}`;
  }
  if (route.parts.length > 0) {
    return renderLockPage(selectedLockName());
  }
  const above = q ? nothing : [deadlocks.map(renderDeadlock), renderBlockedLocks()];
  const below = q ? [renderFoundClaims(q), deadlocks.map(renderDeadlock)] : nothing;
  return html`${heading}${above}${renderLockList(q)}${below}`;
}

/** Says why the lock service is not available. */
export function renderUnavailable({ trouble, reason }) {
  const details = trouble === 'none' ? nothing : html`<p><code>${reason}</code></p>`;
  return html`<div class="note warn" role="alert">
    <strong>${t('locks.trouble.' + trouble)}</strong>${details}
  </div>`;
}
