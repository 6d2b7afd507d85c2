// The buttons and dialogs that end an entry of a lock's queue. A dialog acts on the one entry that
// it has shown, and never on a later entry of the same owner.

import { html, nothing } from '../lib.js';
import { t } from '../i18n.js';
import { callApi, apiPath } from '../api.js';
import { openDialog, renderError, renderReasonField } from '../dialog.js';
import { displayLockName } from '../model.js';
import { redraw } from '../store.js';
import './messages.js';

export const ownerName = (entry) => entry.owner ?? entry.principal ?? t('place.unknown');

const readQueue = (lock) => callApi('GET', apiPath`lock-service/locks/${lock}`);
const reasonQuery = (reason) => '?reason=' + encodeURIComponent(reason);

function renderButton(key, onClick) {
  return html`<button class="small harm" @click=${onClick}>${t(key + '.do')}</button>`;
}

/**
 * Renders a button that asks for a reason, and passes it to the action. The key is the prefix of
 * the dialog's message keys.
 */
export function renderEndButton(key, values, action) {
  return renderButton(key, () =>
    openDialog({
      title: t(key + '.title', values),
      text: t(key + '.text', values),
      confirm: t(key + '.do'),
      danger: true,
      content: renderReasonField(true),
      action: ({ reason }) => action(reason.trim()),
    }),
  );
}

/** Removes an entry from the queue of a lock, even if it holds the lock. */
export function removeByForce(lock, entry, reason) {
  const path = entry.lease
    ? apiPath`lock-service/locks/${lock}/leases/${entry.lease}`
    : apiPath`lock-service/locks/${lock}/places/${entry.node}`;
  return callApi('DELETE', path + reasonQuery(reason));
}

async function removeWaiter(lock, entry, reason) {
  const path = apiPath`lock-service/locks/${lock}/waiters/${entry.node}`;
  try {
    await callApi('DELETE', path + reasonQuery(reason));
  } catch (error) {
    throw error.status === 404 ? new Error(t('cancel.old')) : error;
  }
}

const removalKey = ({ state }) => (state === 'WAITING' ? 'cancel' : 'force');

function removalTextKey({ queue, entry, waiterText = 'cancel.text' }) {
  if (entry.state === 'WAITING') {
    return waiterText;
  }
  return entry.mode === 'SHARED' && queue.permits === 1 ? 'force.shared' : 'force.text';
}

/**
 * Asks whether to remove an entry. If a waiter has got the lock meanwhile, asks again about the
 * holder.
 * @param shown what the dialog shows: {lock, entry, queue, error, waiterText}. The queue is null
 * while the entry is not confirmed
 */
function askToRemove(shown) {
  const { lock } = shown;
  const values = { name: displayLockName(lock), owner: ownerName(shown.entry) };
  openDialog({
    title: () => t(removalKey(shown.entry) + '.title', values),
    text: () => shown.queue && t(removalTextKey(shown), values),
    confirm: () => t(removalKey(shown.entry) + '.do'),
    danger: true,
    content: () => html`${renderLookup(shown)}${renderReasonField(true)}`,
    canConfirm: () => shown.queue !== null,
    action: ({ reason }) => {
      const remove = shown.entry.state === 'WAITING' ? removeWaiter : removeByForce;
      return remove(lock, shown.entry, reason.trim());
    },
    reload: async () => {
      const queue = await readQueue(lock);
      const entry = [...queue.holders, ...queue.waiters].find(
        ({ node }) => node === shown.entry.node,
      );
      if (!entry) {
        shown.queue = null;
        shown.error = new Error(t('place.gone', values));
        return;
      }
      Object.assign(shown, { queue, entry });
    },
  });
}

function renderLookup({ queue, error }) {
  if (error) {
    return renderError(error);
  }
  return queue ? nothing : html`<p class="soft reading">${t('queue.reading')}</p>`;
}

/** Renders the button that removes a waiter from the queue, or takes the lock from a holder. */
export function renderRemoveButton(queue, entry) {
  return renderButton(removalKey(entry), () => askToRemove({ lock: queue.name, queue, entry }));
}

/** Finds the entry of an owner in the given state. Throws if there is none, or it is ambiguous. */
async function findEntry(lock, { owner, state }) {
  const queue = await readQueue(lock);
  const isWaiter = state === 'WAITING';
  const entries = (isWaiter ? queue.waiters : queue.holders).filter(
    (entry) => ownerName(entry) === owner,
  );
  const values = { owner, name: displayLockName(lock) };
  if (entries.length === 0) {
    throw new Error(t(isWaiter ? 'dead.nowait' : 'dead.nohold', values));
  }
  if (entries.some((entry) => entry.principal !== entries[0].principal)) {
    throw new Error(t('dead.several', values));
  }
  return { queue, entry: entries[0] };
}

/**
 * Renders the same button for an owner in a deadlock. Its entry is looked up when the dialog opens.
 * @param state 'WAITING' or 'HELD'
 */
export function renderRemoveOwnerButton(lock, owner, state) {
  return renderButton(removalKey({ state }), async () => {
    const shown = { lock, queue: null, entry: { owner, state }, waiterText: 'dead.cancel' };
    askToRemove(shown);
    Object.assign(shown, await findEntry(lock, shown.entry).catch((error) => ({ error })));
    redraw();
  });
}
