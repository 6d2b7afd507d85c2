// Reads what operators did, and what became of leases: the trail of the locks, and the changes at this server.

import { call } from '../api.js';
import { link } from '../router.js';

const MOST = 2_000;

/** Why the trail of the locks cannot be read, if it cannot. */
export let refusal = null;
let running = null;
let locks = [];
let changes = [];

/** Reads what is new. Who asks while it is read waits for the same answer, or entries would come twice. */
export function load() {
	running ??= read().finally(() => { running = null; });
	return running;
}

async function read() {
	[changes] = await Promise.all([call('GET', 'changes?limit=1000').then((answer) => answer.changes.map(ofChange)), loadLocks()]);
}

async function loadLocks() {
	try {
		for (let more = true; more;) {
			const page = await call('GET', 'lock-service/audit' + (locks.length > 0 ? '?after=' + locks[0].revision : ''));
			locks = [...page.records.map(ofLock).reverse(), ...locks].slice(0, MOST);
			more = page.more;
		}
		refusal = null;
	}
	catch (error) {
		refusal = error;
	}
}

/** A waiter that was removed has lost no lock. */
const deed = ({ change, state }) => (change === 'FORCED' && state === 'WAITING') ? 'REMOVED' : change;

function ofLock(record) {
	const { revision, at, change, lock, owner, by, reason } = record;
	return { revision, at: Date.parse(at), what: deed(record), area: 'LOCK', subject: lock, detail: owner, href: link('locks', [lock]), by, reason, operator: ['REVOKED', 'FORCED'].includes(change) };
}

const HREFS = {
	INSTANCE: ({ name }) => link('services', [name]),
	CONFIGURATION: ({ name, detail }) => link('config', [name, detail]),
	LANE: () => link('services'),
	ZNODE: ({ path }) => link('tree', path.split('/').filter(Boolean)),
};

function ofChange(change) {
	const { revision, at, area, action, path, name, detail, endpoint, before, value, by, reason } = change;
	const values = [before, value].filter((one) => one != null).join(' → ');
	return { revision, at: Date.parse(at), what: action, area, subject: (area === 'INSTANCE') ? name + ' ' + (endpoint ?? path.slice(path.lastIndexOf('/') + 1)) : name ?? path, detail: detail && [detail, values].filter(Boolean).join(': '), href: HREFS[area](change), by, reason, operator: true };
}

/** All that is known, the latest first. */
export function records() {
	return [...locks, ...changes].sort((one, other) => other.at - one.at);
}
