// Finds locks by their names, and by the owners who hold them or wait for them. Only the lock service knows all.

import { callApi } from '../api.js';
import { redraw } from '../store.js';

const DEBOUNCE_MS = 250;
const POLL_INTERVAL_MS = 2_000;

let searchText = '';
/** By lock, the owner that was found and his place among the waiters: {owner, place}; a holder has none of these places. */
let ownersByLock = new Map();
/** The locks that were found, by name, and how many there are in all. */
let locksByName = new Map();
let count = 0;
let taskCount = 0;
let timer = null;

/** Searches for a part of a name until another one is wanted; '' ends it. */
export function searchOwners(text) {
	if (text !== searchText) {
		searchText = text;
		ownersByLock = new Map();
		locksByName = new Map();
		count = 0;
		taskCount = 0;
		clearTimeout(timer);
		timer = text ? setTimeout(runSearch, DEBOUNCE_MS) : null;
	}
}

async function runSearch() {
	const text = searchText;
	// Without an answer the locks are found by their names alone.
	const path = 'lock-service/locks?search=' + encodeURIComponent(text);
	const { locks, all } = await callApi('GET', path).catch(() => ({ locks: [] }));
	if (text === searchText) {
		ownersByLock = new Map(locks.map(({ name, holders, match }) => [name, match && { owner: match.owner, place: match.position - holders + 1 }]));
		const since = (ms) => (ms === undefined) ? undefined : Date.now() - ms;
		locksByName = new Map(locks.filter(({ holders, waiters }) => holders + waiters > 0)
			.map((lock) => [lock.name, { ...lock, heldSince: since(lock.heldMs), waitingSince: since(lock.waitingMs) }]));
		taskCount = all?.tasks ?? locks.filter(({ task }) => task).length;
		count = all?.locks ?? locksByName.size - taskCount;
		timer = setTimeout(runSearch, POLL_INTERVAL_MS);
		redraw();
	}
}

/** Whether an owner of that name stands in the queue of a lock. */
export const hasOwner = (lock) => ownersByLock.has(lock);

/** Where that owner stands. */
export const matchedOwner = (lock) => ownersByLock.get(lock);

/** The locks that were found, as the console's stream tells them. */
export const foundLocks = () => locksByName;

/** How many there are: more than were found, if they are very many. */
export const foundCount = () => count;

/** The number of scheduled tasks that match. They do not count as locks. */
export const foundTaskCount = () => taskCount;
