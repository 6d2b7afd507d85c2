// Decides which waits for a lock need an operator's attention.

import { liveData, locksBlockedAfterDeadlock } from '../model.js';

const LONG_WAIT_MS = 60_000;

/** Returns how long the first waiter of a lock has waited, in milliseconds. */
export const waited = ({ waitingSince }) => (waitingSince ? Date.now() - waitingSince : 0);

/** Returns whether a lock has kept a waiter for too long. Standbys wait on purpose. */
const isLongWait = (queue) => !queue.onlyStandbys && waited(queue) > LONG_WAIT_MS;

/**
 * Returns the locks whose holders keep others waiting, longest wait first. Omits the locks of a
 * deadlock, which is reported separately.
 */
export function locksWithLongWaits() {
  const deadlocked = new Set(liveData.deadlocks.flatMap(({ locks }) => locks));
  const stillBlocked = new Set(locksBlockedAfterDeadlock().map(({ lock }) => lock));
  return (liveData.locks?.locks ?? [])
    .filter((queue) => isLongWait(queue) || stillBlocked.has(queue.name))
    .filter((queue) => !deadlocked.has(queue.name))
    .sort((a, b) => waited(b) - waited(a));
}
