// What the stream has told, for the views that show it together. A view that shows only its own part keeps that itself.

const HOUR = 3_600_000;
const MINUTE = 60_000;
const FADING = 8_000;
/** An instance that was lost so often, and lately, comes and goes. */
const FLAPPING = 3;
const LATELY = 10 * MINUTE;

export const known = {
	/** Whether the server has read the services, and told them. */
	loaded: false,
	/** By name, and of each the instances by id. */
	services: new Map(),
	/** How new it is what the server knows, and when it said so: {stale, ageMs, at}. */
	freshness: { stale: false, ageMs: 0, at: Date.now() },
	/** What happened, the newest first: a line for events that are alike. */
	activity: [],
	/** The lines about instances, by service. */
	byService: new Map(),
	ensemble: null,
	elections: [],
	/** {available, reason, locks, counts} once it has been told. Of very many locks, those with the longest waits. */
	locks: null,
	deadlocks: [],
	/** What operators changed, the latest first. */
	changes: [],
	/** The values and deletions that running instances refuse. */
	refusals: { count: 0, properties: [] },
	/** Percent by lane. */
	shares: new Map(),
	/** Other data centres: {name, staleSince, services}. */
	centres: [],
	/** By service: {centre, staleSince, instances, inUse} for each centre. */
	reserves: new Map(),
	/** {url, service, reason} of each import that the server cannot read. */
	failingImports: [],
	/** What callers report: all calls; and by service the calls from and to it, its failure, its ejections, and its cut-off instances. */
	calls: { loaded: false, all: [], from: new Map(), to: new Map(), failures: new Map(), ejections: new Map(), cutOff: new Map(), unknown: 0, truncated: false },
};

/** When instances came, by id, as far as it was seen. */
const arrivals = new Map();
/** The lines of the feed by id. */
const lines = new Map();
/** Instances that have left lately, by service and address: {instance, at}. */
const left = new Map();

/** The stream begins anew, with all that is known. What is shown stays until then. */
export function begin() {
	lines.clear();
}

export function on(event, data) {
	handlers[event]?.(data);
}

const handlers = {
	services(all) {
		if (all.loaded) {
			known.loaded = true;
			known.services = new Map(all.services.map((service) => [service.name, new Map(service.instances.map((one) => [one.id, one]))]));
		}
		handlers.state(all);
	},
	refusals(all) {
		known.refusals = all;
	},
	shares(all) {
		known.shares = new Map(Object.entries(all));
	},
	calls({ calls, failures = [], ejections, cutOff, unknown, truncated }) {
		const by = (all, field) => Map.groupBy(all, (one) => one[field]);
		known.calls = { loaded: true, all: calls, from: by(calls, 'caller'), to: by(calls, 'service'), failures: new Map(failures.map((one) => [one.service, one])), ejections: by(ejections, 'service'), cutOff: by(cutOff, 'application'), unknown, truncated };
	},
	reserves({ centres, failingImports = [] }) {
		known.failingImports = failingImports;
		known.centres = centres;
		known.reserves = Map.groupBy(centres.flatMap(({ name: centre, staleSince, services: all }) => all.map((one) => ({ ...one, centre, staleSince }))), ({ name }) => name);
	},
	state({ stale, ageMs }) {
		known.freshness = { stale, ageMs, at: Date.now() };
	},
	instance({ change, instance }) {
		const { name, id } = instance;
		const instances = known.services.get(name) ?? new Map();
		if (change === 'removed') {
			instances.delete(id);
			left.set(name + ' ' + endpoint(instance), { instance, at: Date.now() });
		}
		else {
			if (!instances.has(id)) {
				arrivals.set(id, Date.now());
			}
			instances.set(id, instance);
		}
		if (instances.size > 0) {
			known.services.set(name, instances);
		}
		else {
			known.services.delete(name);
		}
		forget(arrivals, FADING, (at) => at);
		forget(left, LATELY, ({ at }) => at);
	},
	activity({ changed, gone }) {
		gone.forEach((id) => lines.delete(id));
		changed.forEach((line) => lines.set(line.id, { ...line, since: Date.parse(line.since), at: Date.parse(line.at) }));
		sortLines();
	},
	ensemble(view) {
		known.ensemble = view;
	},
	elections(view) {
		known.elections = view.elections;
	},
	locks(view) {
		known.locks = view;
		if (!view.available) {
			known.deadlocks = [];
		}
	},
	lock(queue) {
		const locks = known.locks?.locks;
		if (locks) {
			const at = locks.findIndex((one) => one.name === queue.name);
			locks.splice((at < 0) ? locks.length : at, (at < 0) ? 0 : 1, ...(queue.holders || queue.waiters ? [queue] : []));
		}
	},
	'lock-counts'(counts) {
		if (known.locks) {
			known.locks.counts = counts;
		}
	},
	deadlocks(view) {
		known.deadlocks = view.deadlocks;
		sortLines();
	},
	changes({ changes }) {
		const all = new Map([...changes, ...known.changes].map((one) => [one.revision + one.path, one]));
		known.changes = [...all.values()];
		if (changes.some(({ area }) => area === 'LANE')) {
			sortLines();
		}
	},
};

/** A deadlock is told as long as it lasts. It began with the last of its waits. */
function lineOf({ owners, locks }) {
	const at = Math.max(...(known.locks?.locks ?? []).filter(({ name }) => locks.includes(name)).map(({ waitingSince }) => waitingSince ?? 0)) || Date.now();
	return { id: 'deadlock ' + locks, kind: 'locks', subject: [locks[0]], change: 'DEADLOCK', count: 1, since: at, at, places: Object.fromEntries(owners.map((one) => [one, 1])), placeCount: owners.length, minutes: { [Math.floor(at / MINUTE)]: 1 } };
}

/** A lane's share counts as configuration. */
function lineOfShare({ revision, name, at: when, by, reason, before, value }) {
	const at = Date.parse(when);
	return { id: 'share ' + revision, kind: 'config', subject: [name], change: 'SHARE', count: 1, since: at, at, places: {}, placeCount: 0, minutes: { [Math.floor(at / MINUTE)]: 1 }, principal: by, reason, before, value };
}

function sortLines() {
	known.activity = [...lines.values(), ...known.deadlocks.map(lineOf), ...known.changes.filter(({ area }) => area === 'LANE').map(lineOfShare)].sort((one, other) => other.at - one.at);
	known.byService = Map.groupBy(known.activity.filter((one) => one.kind === 'services'), (one) => one.subject[0]);
}

function forget(map, age, at) {
	for (const [key, value] of map) {
		if (Date.now() - at(value) > age) {
			map.delete(key);
		}
	}
}

/** Whether an instance came a moment ago. */
export function isNew(id) {
	return Date.now() - (arrivals.get(id) ?? 0) < FADING;
}

const isRecent = ({ at }) => Date.now() - at < HOUR;

/** The addresses of a service that come and go: {place, count, since, cause}. Who has stayed for long enough is steady again. */
export function flapping(service) {
	const stays = ({ place, rest }) => [...known.services.get(service).values()].some((one) => endpoint(one) === place && !one.suspect && Date.now() - Date.parse(one.registeredAt) > rest);
	return (known.byService.get(service) ?? [])
		.filter(({ change, cause, at }) => change === 'LEFT' && cause !== 'CLOSED' && Date.now() - at < LATELY)
		.flatMap(({ places, since, at, cause, count: all }) => Object.entries(places).filter(([, count]) => count >= FLAPPING)
			.map(([place, count]) => ({ place, count, since, cause, rest: Math.max(MINUTE, 3 * (at - since) / all) })))
		.filter((one) => !known.services.has(service) || !stays(one));
}

/**
 * What a service has at its addresses: {place, instance, registered, state, up}. The place is the address with the port,
 * as endpoint() makes it. A suspect is listed, and not registered any more.
 * Only what is up can be relied on: what comes and goes never is, and is listed while it is away, too.
 */
export function places(service) {
	const unsteady = new Set(flapping(service).map(({ place }) => place));
	const listed = [...(known.services.get(service)?.values() ?? [])].map((instance) => {
		const place = endpoint(instance);
		const state = (instance.status !== 'UP') ? instance.status : unsteady.has(place) ? 'FLAPPING' : instance.suspect ? 'SUSPECT' : 'UP';
		return { place, instance, registered: !instance.suspect, state, up: state === 'UP' && instance.address !== null };
	});
	listed.forEach(({ place }) => unsteady.delete(place));
	return [...listed, ...[...unsteady].map((place) => ({ ...left.get(service + ' ' + place), place, registered: false, state: 'FLAPPING', up: false }))];
}

/** The places of a service that were lost or closed a moment ago. */
export function leavers(service) {
	return [...left.values()].filter(({ instance, at }) => instance.name === service && Date.now() - at < FADING)
		.map(({ instance, at }) => ({ place: endpoint(instance), instance, at, registered: false, state: 'LEFT', up: false }));
}

/** The service and the lane of a name such as bikes@anna; null for a normal service. */
export const inLane = (name) => /^(?<service>.+)@(?<lane>[a-z0-9](?:[a-z0-9-]{0,38}[a-z0-9])?)$/i.exec(name)?.groups ?? null;

/** The names that have instances in a lane, by service: {name, lane}. */
export function lanes() {
	return Map.groupBy([...known.services.keys()].sort().filter(inLane).map((name) => ({ name, ...inLane(name) })), ({ service }) => service);
}

/** The places of all services that have some, by name. Lanes are left out: their requests go to the normal instances when they fail. */
export function services() {
	return new Map([...new Set([...known.services.keys(), ...known.byService.keys()])].filter((name) => !inLane(name)).map((name) => [name, places(name)]).filter(([, all]) => all.length > 0));
}

/** The services whose last instance left within the last hour, by name: what is known of the last one. None before the instances are known. */
export function deserted() {
	return new Map([...(known.loaded ? known.byService : [])].filter(([name]) => !known.services.has(name) && !inLane(name) && flapping(name).length === 0)
		.map(([name, all]) => [name, all.find(({ change }) => change === 'LEFT')]).filter(([, last]) => last && isRecent(last)));
}

/** The line that says that a member, or the quorum, was back after it had gone. */
export function backOf({ change, subject, at }) {
	return known.activity.findLast((one) => one.change === change.replace('AWAY', 'BACK') && one.subject[0] === subject[0] && one.at > at);
}

/** How many instances a service had in each minute of the last hour, the oldest first. */
export function levels(service) {
	const steps = new Map();
	const joins = new Map();
	const sum = (map, minute, count) => map.set(Number(minute), (map.get(Number(minute)) ?? 0) + count);
	const told = (known.byService.get(service) ?? []).filter(({ change }) => ['JOINED', 'LEFT'].includes(change));
	for (const { change, minutes } of told) {
		Object.entries(minutes).forEach(([minute, count]) => {
			sum(steps, minute, (change === 'JOINED') ? count : -count);
			change === 'JOINED' && sum(joins, minute, count);
		});
	}
	const addresses = new Set(told.flatMap(({ places: all }) => Object.keys(all))).size;
	const unsteady = flapping(service).length > 0;
	const now = Math.floor(Date.now() / MINUTE);
	let level = known.services.get(service)?.size ?? 0;
	const all = [];
	for (let minute = now; minute > now - 60; minute--) {
		const before = level - (steps.get(minute) ?? 0);
		// Who comes and goes within a minute is in neither of these two numbers.
		const between = (unsteady || (level === 0 && before === 0)) ? Math.min(addresses, before + (joins.get(minute) ?? 0)) : 0;
		all.unshift(Math.max(0, level, before, between));
		level = before;
	}
	return all;
}

/** Where an instance is, or was: its restart has another id and the same address. */
export const endpoint = ({ address, port, instance, id }) => address ? address + ':' + port : instance ?? id;

/** What an ended deadlock leaves: locks that others wait for, and whose holder was removed from another queue: {lock, holder, since}. */
export function leftBehind() {
	const removed = known.activity.filter(({ change, at }) => change === 'REMOVED' && isRecent({ at }));
	return (known.locks?.locks ?? []).filter(({ name, holder, waitingSince }) => removed.some(({ at, places: owners }) => waitingSince < at && holder in owners) && !known.deadlocks.some(({ locks }) => locks.includes(name)))
		.map(({ name, holder, waitingSince }) => ({ lock: name, holder, since: waitingSince }));
}
