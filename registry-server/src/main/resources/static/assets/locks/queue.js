// Renders the queue of one lock: its holders, and its waiters in order.

import { html, nothing, repeat } from '../lib.js';
import { formatDuration, t } from '../i18n.js';
import { callApi, apiPath } from '../api.js';
import { displayLockName } from '../model.js';
import { hasRole } from '../session.js';
import { ownerName, renderEndButton, renderRemoveButton } from './actions.js';
import { renderWaitBar } from './wait.js';
import './messages.js';

const UNITS = { ms: 1, s: 1_000, m: 60_000, h: 3_600_000 };

/** Converts a duration such as '1m30s' to milliseconds. */
function parseDuration(text) {
  let ms = 0;
  for (const [, count, unit] of text.matchAll(/(\d+)(ms|s|m|h)/g)) {
    ms += Number(count) * UNITS[unit];
  }
  return ms;
}

const msSinceLoad = (queue) => Date.now() - queue.readAt;

function renderLease(queue, entry) {
  if (entry.ttl === undefined) {
    return html`<span class="soft">${t('place.session')}</span>`;
  }
  const remaining = Math.max(0, entry.expiresInMs - msSinceLoad(queue));
  const share = Math.min(1, remaining / (parseDuration(entry.ttl) || 1));
  const level = share < 0.2 ? 'low' : '';
  const percent = Math.round(100 * share);
  const text = t('place.left', {
    left: formatDuration(remaining),
    ttl: formatDuration(parseDuration(entry.ttl)),
  });
  return html`<span class="lease ${level}"><i style="width: ${percent}%"></i></span>
    <small>${text}</small>`;
}

function renderActions(queue, entry) {
  if (!hasRole('operator') || !entry.node) {
    return nothing;
  }
  return html`${renderRevokeButton(queue, entry)} ${renderRemoveButton(queue, entry)}`;
}

function renderRevokeButton({ name }, entry) {
  const canRevoke = entry.state !== 'WAITING' && entry.lease && entry.revoked === undefined;
  if (!canRevoke) {
    return nothing;
  }
  const values = {
    name: displayLockName(name),
    owner: ownerName(entry),
    ttl: entry.ttl ? formatDuration(parseDuration(entry.ttl)) : t('place.unknown'),
  };
  return renderEndButton('revoke', values, (reason) =>
    callApi('POST', apiPath`lock-service/locks/${name}/leases/${entry.lease}/revoke`, {
      body: { reason },
    }),
  );
}

function renderIdentity(entry) {
  return html`<strong>${ownerName(entry)}</strong> ${renderPrincipal(entry)}
    <span class="pill">${t('client.' + entry.client)}</span>${renderSharedPill(entry)}
    ${renderRevokedPill(entry)}`;
}

function renderRevokedPill(entry) {
  if (entry.revoked === undefined) {
    return nothing;
  }
  return html` <span class="pill warn">${t('place.revoked', { reason: entry.revoked })}</span>`;
}

function renderSharedPill(entry) {
  if (entry.mode !== 'SHARED') {
    return nothing;
  }
  return html` <span class="pill">${t('mode.SHARED')}</span>`;
}

function renderPrincipal(entry) {
  if (entry.principal && entry.principal !== entry.owner) {
    return html`<small>${t('place.principal', { principal: entry.principal })}</small>`;
  }
  return nothing;
}

function renderHolder(queue, entry) {
  const heldFor = formatDuration(entry.sinceMs + msSinceLoad(queue));
  return html`<li class="place holder">
    <div>${renderIdentity(entry)}</div>
    <div>${renderLease(queue, entry)}</div>
    <div class="soft">${t('place.held', { span: heldFor })}${renderFencingToken(entry)}</div>
    <div class="actions">${renderActions(queue, entry)}</div>
  </li>`;
}

function renderFencingToken(entry) {
  if (!entry.fencingToken) {
    return nothing;
  }
  return html` · ${t('place.token')} <code>${entry.fencingToken}</code>`;
}

function renderWaiter(queue, entry, index) {
  const longest = Math.max(...queue.waiters.map(({ sinceMs }) => sinceMs)) + msSinceLoad(queue);
  const waited = entry.sinceMs + msSinceLoad(queue);
  return html`<li class="place">
    <div><span class="soft number">${index + 1}.</span> ${renderIdentity(entry)}</div>
    <div>${renderWaitBar(waited, longest, t('place.waits', { span: formatDuration(waited) }))}</div>
    <div class="actions">${renderActions(queue, entry)}</div>
  </li>`;
}

const entryKey = (entry, i) => entry.node ?? i;

function renderEntries(entries, count, limit, tag, renderEntry) {
  const rows = repeat(entries.slice(0, limit), entryKey, renderEntry);
  const omittedNote = html`<p class="soft">${t('queue.more', { count: count - limit })}</p>`;
  return html`${renderListElement(tag, rows)} ${count > limit ? omittedNote : nothing}`;
}

function renderListElement(tag, rows) {
  if (tag === 'ol') {
    return html`<ol class="queue">
      ${rows}
    </ol>`;
  }
  return html`<ul class="queue">
    ${rows}
  </ul>`;
}

/**
 * Renders the holders and the waiters of a lock, each up to the limit.
 * @param counts the total numbers of holders and waiters, if known
 */
export function renderQueueCard(queue, counts, limit, onShowMore) {
  const { holders, permits, kind } = queue;
  // Entries beyond the limit are not loaded, so a full list takes its total from the counts.
  const totalOf = (name) => {
    if (queue[name].length < limit) {
      return queue[name].length;
    }
    return Math.max(queue[name].length, counts?.[name] ?? 0);
  };
  const [held, waiting] = [totalOf('holders'), totalOf('waiters')];
  if (held + waiting === 0) {
    return html`<p class="empty">${t('queue.gone', { name: displayLockName(queue.name) })}</p>`;
  }
  const permitsText =
    kind === 'SEMAPHORE' ? t('kind.permits', { used: held, all: permits }) : nothing;
  const hasMore = Math.max(held, waiting) > limit;
  return html`<section class="card" aria-labelledby="holders">
      <h2 id="holders">${t('queue.holders')} <small>${permitsText}</small></h2>
      ${renderHolders(queue, limit, holders, held)}
    </section>
    ${renderWaitersCard(queue, waiting, limit, hasMore ? onShowMore : null)}`;
}

function renderHolders(queue, limit, holders, held) {
  if (held === 0) {
    return html`<p class="soft">${t('queue.free')}</p>`;
  }
  return renderEntries(holders, held, limit, 'ul', (entry) => renderHolder(queue, entry));
}

/**
 * Renders the waiters of a queue.
 * @param onShowMore the callback that shows more entries, if there are any
 */
export function renderWaitersCard(queue, waiting, limit, onShowMore) {
  return html`<section class="card" aria-labelledby="waiters">
    <h2 id="waiters">${t('queue.waiters')} <small>${waiting}</small></h2>
    ${renderWaiters(queue, waiting, limit)} ${renderMoreButton(onShowMore)}
  </section>`;
}

function renderMoreButton(onShowMore) {
  if (!onShowMore) {
    return nothing;
  }
  return html`<div class="buttons">
    <button class="quiet" @click=${onShowMore}>${t('locks.more')}</button>
  </div>`;
}

function renderWaiters(queue, waiting, limit) {
  if (waiting === 0) {
    return html`<p class="soft">${t('queue.nobody')}</p>`;
  }
  return renderEntries(queue.waiters, waiting, limit, 'ol', (entry, i) =>
    renderWaiter(queue, entry, i),
  );
}
