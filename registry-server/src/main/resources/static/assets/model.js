// What the stream has told, for the views that show it together. A view that shows only its own part keeps that itself.

const HOUR = 3_600_000;
const MINUTE = 60_000;
const HIGHLIGHT_MS = 8_000;
/** An instance that was lost so often, and lately, comes and goes. */
const FLAPPING_THRESHOLD = 3;
const FLAPPING_WINDOW_MS = 10 * MINUTE;

export const liveData = {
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
const activityById = new Map();
/** Instances that have left lately, by service and address: {instance, at}. */
const departures = new Map();

/** The stream begins anew, with all that is known. What is shown stays until then. */
export function onStreamStart() {
	activityById.clear();
}

export function applyEvent(event, data) {
	handlers[event]?.(data);
}

const handlers = {
	services(snapshot) {
		if (snapshot.loaded) {
			liveData.loaded = true;
			liveData.services = new Map(snapshot.services.map((service) => [service.name, instancesById(service)]));
		}
		handlers.state(snapshot);
	},
	refusals(snapshot) {
		liveData.refusals = snapshot;
	},
	shares(snapshot) {
		liveData.shares = new Map(Object.entries(snapshot));
	},
	calls({ calls, failures = [], ejections, cutOff, unknown, truncated }) {
		const groupBy = (reports, field) => Map.groupBy(reports, (report) => report[field]);
		liveData.calls = { loaded: true, all: calls, from: groupBy(calls, 'caller'), to: groupBy(calls, 'service'), failures: new Map(failures.map((failure) => [failure.service, failure])), ejections: groupBy(ejections, 'service'), cutOff: groupBy(cutOff, 'application'), unknown, truncated };
	},
	reserves({ centres, failingImports = [] }) {
		liveData.failingImports = failingImports;
		liveData.centres = centres;
		const reserves = centres.flatMap(({ name: centre, staleSince, services }) => services.map((service) => ({ ...service, centre, staleSince })));
		liveData.reserves = Map.groupBy(reserves, ({ name }) => name);
	},
	state({ stale, ageMs }) {
		liveData.freshness = { stale, ageMs, at: Date.now() };
	},
	instance({ change, instance }) {
		const { name, id } = instance;
		const instances = liveData.services.get(name) ?? new Map();
		if (change === 'removed') {
			instances.delete(id);
			departures.set(name + ' ' + endpointOf(instance), { instance, at: Date.now() });
		}
		else {
			if (!instances.has(id)) {
				arrivals.set(id, Date.now());
			}
			instances.set(id, instance);
		}
		if (instances.size > 0) {
			liveData.services.set(name, instances);
		}
		else {
			liveData.services.delete(name);
		}
		evictOlderThan(arrivals, HIGHLIGHT_MS, (at) => at);
		evictOlderThan(departures, FLAPPING_WINDOW_MS, ({ at }) => at);
	},
	activity({ changed, gone }) {
		gone.forEach((id) => activityById.delete(id));
		for (const entry of changed) {
			activityById.set(entry.id, { ...entry, since: Date.parse(entry.since), at: Date.parse(entry.at) });
		}
		rebuildActivity();
	},
	ensemble(view) {
		liveData.ensemble = view;
	},
	elections(view) {
		liveData.elections = view.elections;
	},
	locks(view) {
		liveData.locks = view;
		if (!view.available) {
			liveData.deadlocks = [];
		}
	},
	lock(queue) {
		const locks = liveData.locks?.locks;
		if (!locks) {
			return;
		}
		const index = locks.findIndex((lock) => lock.name === queue.name);
		const isInUse = queue.holders || queue.waiters;
		if (isInUse && index < 0) {
			locks.push(queue);
		} else if (isInUse) {
			locks[index] = queue;
		} else if (index >= 0) {
			locks.splice(index, 1);
		}
	},
	'lock-counts'(counts) {
		if (liveData.locks) {
			liveData.locks.counts = counts;
		}
	},
	deadlocks(view) {
		liveData.deadlocks = view.deadlocks;
		rebuildActivity();
	},
	changes({ changes }) {
		const merged = [...changes, ...liveData.changes];
		const distinct = new Map(merged.map((change) => [change.revision + change.path, change]));
		liveData.changes = [...distinct.values()];
		if (changes.some(({ area }) => area === 'LANE')) {
			rebuildActivity();
		}
	},
};

function instancesById(service) {
	return new Map(service.instances.map((instance) => [instance.id, instance]));
}

/** A deadlock is told as long as it lasts. It began with the last of its waits. */
function deadlockEntry({ owners, locks }) {
	const waitStarts = (liveData.locks?.locks ?? []).filter(({ name }) => locks.includes(name)).map(({ waitingSince }) => waitingSince ?? 0);
	const at = Math.max(...waitStarts) || Date.now();
	return { id: 'deadlock ' + locks, kind: 'locks', subject: [locks[0]], change: 'DEADLOCK', count: 1, since: at, at, places: Object.fromEntries(owners.map((owner) => [owner, 1])), placeCount: owners.length, minutes: { [Math.floor(at / MINUTE)]: 1 } };
}

/** A lane's share counts as configuration. */
function shareEntry({ revision, name, at: when, by, reason, before, value }) {
	const at = Date.parse(when);
	return { id: 'share ' + revision, kind: 'config', subject: [name], change: 'SHARE', count: 1, since: at, at, places: {}, placeCount: 0, minutes: { [Math.floor(at / MINUTE)]: 1 }, principal: by, reason, before, value };
}

function rebuildActivity() {
	const deadlocks = liveData.deadlocks.map(deadlockEntry);
	const shares = liveData.changes.filter(({ area }) => area === 'LANE').map(shareEntry);
	liveData.activity = [...activityById.values(), ...deadlocks, ...shares].sort((a, b) => b.at - a.at);
	const serviceEntries = liveData.activity.filter((entry) => entry.kind === 'services');
	liveData.byService = Map.groupBy(serviceEntries, (entry) => entry.subject[0]);
}

function evictOlderThan(map, maxAge, timeOf) {
	for (const [key, value] of map) {
		if (Date.now() - timeOf(value) > maxAge) {
			map.delete(key);
		}
	}
}

/** Whether an instance came a moment ago. */
export function isNew(id) {
	return Date.now() - (arrivals.get(id) ?? 0) < HIGHLIGHT_MS;
}

const isInLastHour = ({ at }) => Date.now() - at < HOUR;

/** The addresses of a service that come and go: {place, count, since, cause}. Who has stayed for long enough is steady again. */
export function flappingEndpoints(service) {
	const endpoints = [];
	for (const entry of liveData.byService.get(service) ?? []) {
		const { change, cause, since, at } = entry;
		const isRecentLoss = change === 'LEFT' && cause !== 'CLOSED' && Date.now() - at < FLAPPING_WINDOW_MS;
		if (!isRecentLoss) {
			continue;
		}
		const stableAfterMs = Math.max(MINUTE, 3 * (at - since) / entry.count);
		for (const [place, count] of Object.entries(entry.places)) {
			if (count >= FLAPPING_THRESHOLD && !isRegisteredLongerThan(service, place, stableAfterMs)) {
				endpoints.push({ place, count, since, cause });
			}
		}
	}
	return endpoints;
}

function isRegisteredLongerThan(service, place, ms) {
	return instancesOf(service).filter((instance) => endpointOf(instance) === place && !instance.suspect).some((instance) => Date.now() - Date.parse(instance.registeredAt) > ms);
}

function instancesOf(service) {
	return [...(liveData.services.get(service)?.values() ?? [])];
}

/**
 * What a service has at its addresses: {place, instance, registered, state, up}. The place is the address with the port,
 * as endpoint() makes it. A suspect is listed, and not registered any more.
 * Only what is up can be relied on: what comes and goes never is, and is listed while it is away, too.
 */
export function endpointsOf(service) {
	const flappingPlaces = new Set(flappingEndpoints(service).map(({ place }) => place));
	const listed = instancesOf(service).map((instance) => {
		const place = endpointOf(instance);
		const state = endpointState(flappingPlaces, instance, place);
		return { place, instance, registered: !instance.suspect, state, up: state === 'UP' && instance.address !== null };
	});
	listed.forEach(({ place }) => flappingPlaces.delete(place));
	const absent = [...flappingPlaces].map((place) => ({ ...departures.get(service + ' ' + place), place, registered: false, state: 'FLAPPING', up: false }));
	return [...listed, ...absent];
}

function endpointState(flappingPlaces, instance, place) {
	if (instance.status !== 'UP') {
		return instance.status;
	}
	if (flappingPlaces.has(place)) {
		return 'FLAPPING';
	}
	if (instance.suspect) {
		return 'SUSPECT';
	}
	return 'UP';
}

/** The places of a service that were lost or closed a moment ago. */
export function recentDepartures(service) {
	return [...departures.values()].filter(({ instance, at }) => instance.name === service && Date.now() - at < HIGHLIGHT_MS)
		.map(({ instance, at }) => ({ place: endpointOf(instance), instance, at, registered: false, state: 'LEFT', up: false }));
}

/** The service and the lane of a name such as bikes@anna; null for a normal service. */
export function parseLaneName(name) {
	const match = /^(?<service>.+)@(?<lane>[a-z0-9](?:[a-z0-9-]{0,38}[a-z0-9])?)$/i.exec(name);
	return match?.groups ?? null;
}

/** The names that have instances in a lane, by service: {name, lane}. */
export function lanesByService() {
	const lanes = [...liveData.services.keys()].sort().filter(parseLaneName).map((name) => ({ name, ...parseLaneName(name) }));
	return Map.groupBy(lanes, ({ service }) => service);
}

/** The places of all services that have some, by name. Lanes are left out: their requests go to the normal instances when they fail. */
export function endpointsByService() {
	const names = new Set([...liveData.services.keys(), ...liveData.byService.keys()]);
	const entries = [...names].filter((name) => !parseLaneName(name)).map((name) => [name, endpointsOf(name)]).filter(([, endpoints]) => endpoints.length > 0);
	return new Map(entries);
}

/** The services whose last instance left within the last hour, by name: what is known of the last one. None before the instances are known. */
export function vanishedServices() {
	const vanished = new Map();
	if (!liveData.loaded) {
		return vanished;
	}
	for (const [name, entries] of liveData.byService) {
		if (liveData.services.has(name) || parseLaneName(name) || flappingEndpoints(name).length > 0) {
			continue;
		}
		const lastDeparture = entries.find(({ change }) => change === 'LEFT');
		if (lastDeparture && isInLastHour(lastDeparture)) {
			vanished.set(name, lastDeparture);
		}
	}
	return vanished;
}

/** The line that says that a member, or the quorum, was back after it had gone. */
export function findRecovery({ change, subject, at }) {
	return liveData.activity.findLast((entry) => entry.change === change.replace('AWAY', 'BACK') && entry.subject[0] === subject[0] && entry.at > at);
}

/** How many instances a service had in each minute of the last hour, the oldest first. */
export function instanceCountsByMinute(service) {
	const netChanges = new Map();
	const joins = new Map();
	const addCount = (map, minute, count) => map.set(Number(minute), (map.get(Number(minute)) ?? 0) + count);
	const joinsAndLeaves = (liveData.byService.get(service) ?? []).filter(({ change }) => ['JOINED', 'LEFT'].includes(change));
	for (const { change, minutes } of joinsAndLeaves) {
		for (const [minute, count] of Object.entries(minutes)) {
			addCount(netChanges, minute, (change === 'JOINED') ? count : -count);
			if (change === 'JOINED') {
				addCount(joins, minute, count);
			}
		}
	}
	const addresses = new Set(joinsAndLeaves.flatMap(({ places }) => Object.keys(places))).size;
	const isFlapping = flappingEndpoints(service).length > 0;
	const now = Math.floor(Date.now() / MINUTE);
	let level = liveData.services.get(service)?.size ?? 0;
	const counts = [];
	for (let minute = now; minute > now - 60; minute--) {
		const before = level - (netChanges.get(minute) ?? 0);
		// Who comes and goes within a minute is in neither of these two numbers.
		let peak = 0;
		if (isFlapping || (level === 0 && before === 0)) {
			peak = Math.min(addresses, before + (joins.get(minute) ?? 0));
		}
		counts.unshift(Math.max(0, level, before, peak));
		level = before;
	}
	return counts;
}

/** Where an instance is, or was: its restart has another id and the same address. */
export function endpointOf({ address, port, instance, id }) {
	return address ? address + ':' + port : instance ?? id;
}

/** What an ended deadlock leaves: locks that others wait for, and whose holder was removed from another queue: {lock, holder, since}. */
export function locksBlockedAfterDeadlock() {
	const removed = liveData.activity.filter(({ change, at }) => change === 'REMOVED' && isInLastHour({ at }));
	const wasHolderRemoved = ({ holder, waitingSince }) => removed.some(({ at, places: owners }) => waitingSince < at && holder in owners);
	const isDeadlocked = ({ name }) => liveData.deadlocks.some(({ locks }) => locks.includes(name));
	return (liveData.locks?.locks ?? []).filter((lock) => wasHolderRemoved(lock) && !isDeadlocked(lock))
		.map(({ name, holder, waitingSince }) => ({ lock: name, holder, since: waitingSince }));
}
