// Draws a deadlock as a ring. Each arrow leads from a waiting owner to an owner ahead of it in a
// lock's queue.

import { html, nothing, svg } from '../lib.js';
import { formatDuration, t } from '../i18n.js';
import { callApi, apiPath } from '../api.js';
import { link } from '../router.js';
import { displayLockName, liveData, locksBlockedAfterDeadlock } from '../model.js';
import { hasRole } from '../session.js';
import { renderEndButton, removeFromQueue } from './queue.js';
import './messages.js';

const SIZE = 360;
const MAX_DRAWN_OWNERS = 8;
const abbreviate = (name) => (name.length > 16 ? name.slice(0, 15) + '…' : name);

function pointOnRing(index, count, radius) {
  const angle = (2 * Math.PI * index) / count - Math.PI / 2;
  return [SIZE / 2 + radius * Math.cos(angle), SIZE / 2 + radius * Math.sin(angle)];
}

function renderWaitArrows({ owner, lock, for: others }, owners) {
  const from = owners.indexOf(owner);
  return others
    .filter((other) => owners.includes(other))
    .map((other) => {
      const [x1, y1] = pointOnRing(from, owners.length, 120);
      const [x2, y2] = pointOnRing(owners.indexOf(other), owners.length, 120);
      const [dx, dy] = [x2 - x1, y2 - y1];
      const length = Math.hypot(dx, dy) || 1;
      // Bend the arrow sideways, so that two owners that wait for each other have separate arrows.
      const [offsetX, offsetY] = [(-dy / length) * 40, (dx / length) * 40];
      const [controlX, controlY] = [(x1 + x2) / 2 + 2 * offsetX, (y1 + y2) / 2 + 2 * offsetY];
      const [labelX, labelY] = [(x1 + x2) / 2 + 1.4 * offsetX, (y1 + y2) / 2 + 1.4 * offsetY];
      const [endX, endY] = [
        x2 - (dx / length) * 22 + offsetX * 0.4,
        y2 - (dy / length) * 22 + offsetY * 0.4,
      ];
      return svg`<path
          d="M ${x1} ${y1} Q ${controlX} ${controlY} ${endX} ${endY}"
          marker-end="url(#dead-end)"
        ></path
        ><text x=${labelX} y=${labelY} class="lock">${abbreviate(displayLockName(lock))}</text>`;
    });
}

function renderRing({ owners, waits }) {
  const drawn = owners.slice(0, MAX_DRAWN_OWNERS);
  const arrows = waits
    .filter(({ owner }) => drawn.includes(owner))
    .map((wait) => renderWaitArrows(wait, drawn));
  const circles = drawn.map((owner, i) => {
    const [x, y] = pointOnRing(i, drawn.length, 120);
    const labelOffset = y < SIZE / 2 ? -27 : 36;
    return svg`<circle cx=${x} cy=${y} r="20"></circle
      ><text x=${x} y=${y + labelOffset} class="owner">${abbreviate(owner)}</text>`;
  });
  return html`<svg
    class="deadlock"
    viewBox="0 0 ${SIZE} ${SIZE}"
    role="img"
    aria-label=${t('dead.picture')}
  >
    ${
      svg`<defs
        ><marker
          id="dead-end"
          viewBox="0 0 10 10"
          refX="9"
          refY="5"
          markerWidth="8"
          markerHeight="8"
          orient="auto"
          ><path d="M 0 0 L 10 5 L 0 10 z"></path></marker
      ></defs>`
    }
    ${arrows} ${circles}
  </svg>`;
}

/**
 * Removes an owner from a lock's 'holders' or 'waiters'. Reads the queue first, because the entry
 * may have moved or disappeared. Throws if the owner is gone or ambiguous.
 */
async function removeOwner(list, owner, lock, reason) {
  const queue = await callApi('GET', apiPath`lock-service/locks/${lock}`);
  const entries = queue[list].filter((entry) => entry.owner === owner);
  const values = { owner, lock: displayLockName(lock) };
  if (entries.length === 0) {
    throw new Error(t('dead.gone', values));
  }
  if (entries.some((entry) => entry.principal !== entries[0].principal)) {
    throw new Error(t('dead.several', values));
  }
  return removeFromQueue(lock, entries[0], reason);
}

/**
 * Renders the locks that remain blocked after a deadlock was broken, each with a button to take the
 * lock away.
 */
export function renderBlockedLocks() {
  return locksBlockedAfterDeadlock().map(renderBlockedLock);
}

function renderBlockedLock({ lock, holder, since }) {
  const span = formatDuration(Date.now() - since);
  const text = t('dead.remains', { lock: displayLockName(lock), holder, span });
  return html`<div class="note warn remains">
    <a href=${link('locks', [lock])}>${text}</a> ${renderForceButton(lock, holder)}
  </div>`;
}

function renderForceButton(lock, holder) {
  if (!hasRole('operator')) {
    return nothing;
  }
  return renderEndButton('force', { owner: holder, name: displayLockName(lock) }, (reason) =>
    removeOwner('holders', holder, lock, reason),
  );
}

function renderWait({ owner, lock, for: others }) {
  const since = liveData.locks?.locks.find(
    ({ name, waiters }) => name === lock && waiters === 1,
  )?.waitingSince;
  const text = t('dead.wait', {
    owner,
    lock: displayLockName(lock),
    others: others.join(t('list.and')),
  });
  return html`<li>
    <a href=${link('locks', [lock])}>${text}</a> ${renderWaitTime(since)}
    ${renderCancelButton(owner, lock)}
  </li>`;
}

function renderCancelButton(owner, lock) {
  if (!hasRole('operator')) {
    return nothing;
  }
  return renderEndButton(
    'cancel',
    { owner, name: displayLockName(lock) },
    (reason) => removeOwner('waiters', owner, lock, reason),
    t('dead.cancel', { owner, lock: displayLockName(lock) }),
  );
}

function renderWaitTime(since) {
  if (!since) {
    return nothing;
  }
  return html`<small>${t('dead.since', { span: formatDuration(Date.now() - since) })}</small>`;
}

export function renderDeadlock(deadlock) {
  return html`<section class="card bad-edge">
    <h2>${t('dead.title')}</h2>
    <p>${t('dead.text', { owners: deadlock.owners.join(t('list.and')) })}</p>
    <div class="dead">
      ${renderRing(deadlock)}
      <ul>
        ${deadlock.waits.map(renderWait)}
      </ul>
    </div>
  </section>`;
}
