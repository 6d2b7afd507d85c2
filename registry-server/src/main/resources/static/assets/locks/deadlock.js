// Draws a deadlock as a ring. Each arrow leads from a waiting owner to an owner ahead of it in a
// lock's queue.

import { html, nothing, svg } from '../lib.js';
import { formatDuration, t } from '../i18n.js';
import { link } from '../router.js';
import { displayLockName, liveData, locksBlockedAfterDeadlock } from '../model.js';
import { hasRole } from '../session.js';
import { renderRemoveOwnerButton } from './actions.js';
import './messages.js';

const SIZE = 360;
const MAX_DRAWN_OWNERS = 8;
const LABEL_LENGTH = 16;

/** Shortens a long name to its beginning, and the places where it first differs from the others. */
function abbreviate(name, names) {
  const letters = [...name];
  if (letters.length <= LABEL_LENGTH) {
    return name;
  }
  const forks = names
    .filter((other) => other !== name)
    .map((other) => [...other])
    .map((other) => [...letters, ''].findIndex((letter, i) => letter !== other[i]));
  const head = forks.some((fork) => fork >= LABEL_LENGTH - 1) ? LABEL_LENGTH / 2 : LABEL_LENGTH - 1;
  const isKept = (i) =>
    i < head || forks.some((fork) => fork >= head && i >= fork - 2 && i < fork + 4);
  return letters
    .map((letter, i) => (isKept(i) ? letter : '…'))
    .join('')
    .replace(/…+/g, '…');
}

/** Renders a short name, with the whole one as its tooltip. */
function renderLabel(x, y, kind, name, names) {
  return svg`<g
    ><title>${name}</title><text x=${x} y=${y} class=${kind}>${abbreviate(name, names)}</text></g
  >`;
}

function pointOnRing(index, count, radius) {
  const angle = (2 * Math.PI * index) / count - Math.PI / 2;
  return [SIZE / 2 + radius * Math.cos(angle), SIZE / 2 + radius * Math.sin(angle)];
}

function renderWaitArrows({ owner, lock, for: others }, owners, lockNames) {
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
        >${renderLabel(labelX, labelY, 'lock', displayLockName(lock), lockNames)}`;
    });
}

function renderRing({ owners, waits }) {
  const drawn = owners.slice(0, MAX_DRAWN_OWNERS);
  const drawnWaits = waits.filter(({ owner }) => drawn.includes(owner));
  const lockNames = drawnWaits.map(({ lock }) => displayLockName(lock));
  const arrows = drawnWaits.map((wait) => renderWaitArrows(wait, drawn, lockNames));
  const circles = drawn.map((owner, i) => {
    const [x, y] = pointOnRing(i, drawn.length, 120);
    const labelOffset = y < SIZE / 2 ? -27 : 36;
    return svg`<circle cx=${x} cy=${y} r="20"></circle
      >${renderLabel(x, y + labelOffset, 'owner', owner, drawn)}`;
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
    <a href=${link('locks', [lock])}>${text}</a> ${renderAction(lock, holder, 'HELD')}
  </div>`;
}

function renderAction(lock, owner, state) {
  return hasRole('operator') ? renderRemoveOwnerButton(lock, owner, state) : nothing;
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
    ${renderAction(lock, owner, 'WAITING')}
  </li>`;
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
