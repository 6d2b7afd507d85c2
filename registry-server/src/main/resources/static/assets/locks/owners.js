// Finds locks by their names, and by the owners who hold them or wait for them. Only the lock service knows all.

import { call } from '../api.js';
import { redraw } from '../store.js';

const PAUSE = 250;
const AGAIN = 2_000;

let wanted = '';
/** By lock, the owner that was found and his place among the waiters: {owner, place}; a holder has none of these places. */
let found = new Map();
/** The locks that were found, by name, and how many there are in all. */
let rows = new Map();
let count = 0;
let taskCount = 0;
let timer = null;

/** Searches for a part of a name until another one is wanted; '' ends it. */
export function searchOwners(text) {
	if (text !== wanted) {
		wanted = text;
		found = rows = new Map();
		count = taskCount = 0;
		clearTimeout(timer);
		timer = text ? setTimeout(ask, PAUSE) : null;
	}
}

async function ask() {
	const text = wanted;
	// Without an answer the locks are found by their names alone.
	const { locks, all } = await call('GET', 'lock-service/locks?search=' + encodeURIComponent(text)).catch(() => ({ locks: [] }));
	if (text === wanted) {
		found = new Map(locks.map(({ name, holders, match }) => [name, match && { owner: match.owner, place: match.position - holders + 1 }]));
		const since = (ms) => (ms === undefined) ? undefined : Date.now() - ms;
		rows = new Map(locks.filter(({ holders, waiters }) => holders + waiters > 0)
			.map((one) => [one.name, { ...one, heldSince: since(one.heldMs), waitingSince: since(one.waitingMs) }]));
		taskCount = all?.tasks ?? locks.filter(({ task }) => task).length;
		count = all?.locks ?? rows.size - taskCount;
		timer = setTimeout(ask, AGAIN);
		redraw();
	}
}

/** Whether an owner of that name stands in the queue of a lock. */
export const hasOwner = (lock) => found.has(lock);

/** Where that owner stands. */
export const placeOf = (lock) => found.get(lock);

/** The locks that were found, as the console's stream tells them. */
export const foundLocks = () => rows;

/** How many there are: more than were found, if they are very many. */
export const foundCount = () => count;

/** The number of scheduled tasks that match. They do not count as locks. */
export const foundTaskCount = () => taskCount;
