// Searches for locks by name, or by an owner that holds or waits for them. The lock service runs
// the search, because only it knows all locks and owners.

import { callApi } from '../api.js';
import { redraw } from '../store.js';

const DEBOUNCE_MS = 250;
const POLL_INTERVAL_MS = 2_000;

let searchText = '';
/**
 * The matching owner of each lock: {owner, place}. The place counts waiters from 1, and is 0 or
 * less for a holder.
 */
let ownersByLock = new Map();
/** The matching locks by name, followed by the total numbers of matches. */
let locksByName = new Map();
let count = 0;
let taskCount = 0;
let answered = false;
let error = null;
let timer = null;
let pollIntervalMs = POLL_INTERVAL_MS;

/**
 * Searches for a part of a name, and repeats the search until the text changes. An empty text stops
 * the search.
 */
export function searchOwners(text, intervalMs = POLL_INTERVAL_MS) {
  pollIntervalMs = intervalMs;
  if (text !== searchText) {
    searchText = text;
    ownersByLock = new Map();
    locksByName = new Map();
    count = 0;
    taskCount = 0;
    answered = false;
    error = null;
    clearTimeout(timer);
    timer = text ? setTimeout(runSearch, DEBOUNCE_MS) : null;
  }
}

async function runSearch() {
  const text = searchText;
  // If the request fails, the view still matches the locks by name.
  const path = 'lock-service/locks?search=' + encodeURIComponent(text);
  let failure = null;
  const answer = await callApi('GET', path).catch((caught) => {
    failure = caught;
    return null;
  });
  const { locks, all } = answer ?? { locks: [] };
  if (text === searchText) {
    answered = answer !== null;
    error = failure;
    ownersByLock = new Map(
      locks.map(({ name, holders, match }) => [
        name,
        match && { owner: match.owner, place: match.position - holders + 1 },
      ]),
    );
    const since = (ms) => (ms === undefined ? undefined : Date.now() - ms);
    locksByName = new Map(
      locks
        .filter(({ holders, waiters }) => holders + waiters > 0)
        .map((lock) => [
          lock.name,
          { ...lock, heldSince: since(lock.heldMs), waitingSince: since(lock.waitingMs) },
        ]),
    );
    taskCount = all?.tasks ?? locks.filter(({ task }) => task).length;
    count = all?.locks ?? locksByName.size - taskCount;
    clearTimeout(timer);
    timer = setTimeout(runSearch, pollIntervalMs);
    redraw();
  }
}

/**
 * Returns whether the lock service's search has found the lock, by its name or by an owner in its
 * queue.
 */
export const hasOwner = (lock) => ownersByLock.has(lock);

/** Returns whether the last request of the search has succeeded. */
export const isAnswered = () => answered;

/** Returns the error of the last request of the search, or null. */
export const searchError = () => error;

/** Returns the matching owner of a lock with its queue position, if any: {owner, place}. */
export const matchedOwner = (lock) => ownersByLock.get(lock);

/** Returns the matching locks by name, in the format of the console's stream. */
export const foundLocks = () => locksByName;

/**
 * Returns the total number of matching locks, which exceeds the number listed if there are very
 * many.
 */
export const foundCount = () => count;

/** Returns the number of matching scheduled tasks. They do not count as locks. */
export const foundTaskCount = () => taskCount;
