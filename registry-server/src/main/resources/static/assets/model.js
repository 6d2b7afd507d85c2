// The data from the event stream that several views share. Data that only one view needs is kept by
// that view.

const HOUR = 3_600_000;
const MINUTE = 60_000;
const HIGHLIGHT_MS = 8_000;
/** How long the last known data of an instance that comes and goes is kept. */
const DEPARTURE_MEMORY_MS = 10 * MINUTE;

export const liveData = {
  /** Whether the server has loaded and sent the services. */
  loaded: false,
  /** The instances, by service name and then by instance id. */
  services: new Map(),
  /** The age of the server's data, and the time when the server reported that age. */
  freshness: { stale: false, ageMs: 0, at: Date.now() },
  /** The activity entries, newest first. Each entry summarizes similar events. */
  activity: [],
  hasReceivedActivity: false,
  /** The activity entries about instances, by service. */
  byService: new Map(),
  ensemble: null,
  elections: [],
  /**
   * {available, reason, locks, counts}, or null until received. If there are very many locks, only
   * those with the longest waits are listed.
   */
  locks: null,
  deadlocks: [],
  /** The changes that operators have made, newest first. */
  changes: [],
  /** The server's findings, the worst first: {kind, level, subject, arguments, text, detail}. */
  findings: [],
  findingsBySubject: new Map(),
  /** Whether the findings are current, and cover all parts. */
  knowsFindings: false,
  /** The percentage of requests that each lane receives. */
  shares: new Map(),
  /** The reserves of each service: {centre, staleSince, instances, inUse} per data centre. */
  reserves: new Map(),
  /**
   * The reports of callers. The maps are keyed by service, and hold its outgoing and incoming
   * calls, its failure, its ejections, and its cut-off instances.
   */
  calls: {
    loaded: false,
    all: [],
    from: new Map(),
    to: new Map(),
    failures: new Map(),
    ejections: new Map(),
    cutOff: new Map(),
    unknown: 0,
    truncated: false,
  },
};

/** The times at which this page saw instances join, by instance id. */
const arrivals = new Map();
/** The entries of the server's activity feed, by id. */
const activityById = new Map();
/** The instances that have left recently, by service and address: {instance, at}. */
const departures = new Map();

/**
 * Prepares for a new stream, which sends the whole state again. The displayed data remains until
 * then.
 */
export function onStreamStart() {
  activityById.clear();
}

/** Marks the findings as outdated, because the next stream may come from a server that starts. */
export function onStreamLost() {
  liveData.knowsFindings = false;
}

/** Updates the model with an event from the stream. Ignores unknown events. */
export function applyEvent(event, data) {
  handlers[event]?.(data);
}

const handlers = {
  services(snapshot) {
    if (snapshot.loaded) {
      liveData.loaded = true;
      liveData.services = new Map(
        snapshot.services.map((service) => [service.name, instancesById(service)]),
      );
    }
    handlers.state(snapshot);
  },
  findings({ findings, pending }) {
    // A new stream adds its findings part by part, which would make the lines flicker.
    if (!pending || findings.length >= liveData.findings.length) {
      liveData.findings = findings;
      liveData.findingsBySubject = Map.groupBy(findings, ({ subject }) => subject);
    }
    liveData.knowsFindings = !pending;
  },
  shares(snapshot) {
    liveData.shares = new Map(Object.entries(snapshot));
  },
  calls({ calls, failures, ejections, cutOff, unknown, truncated }) {
    const groupBy = (reports, field) => Map.groupBy(reports, (report) => report[field]);
    liveData.calls = {
      loaded: true,
      all: calls,
      from: groupBy(calls, 'caller'),
      to: groupBy(calls, 'service'),
      failures: new Map(failures.map((failure) => [failure.service, failure])),
      ejections: groupBy(ejections, 'service'),
      cutOff: groupBy(cutOff, 'application'),
      unknown,
      truncated,
    };
  },
  reserves({ centres }) {
    const reserves = centres.flatMap(({ name: centre, staleSince, services }) =>
      services.map((service) => ({ ...service, centre, staleSince })),
    );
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
    } else {
      if (!instances.has(id)) {
        arrivals.set(id, Date.now());
      }
      instances.set(id, instance);
    }
    if (instances.size > 0) {
      liveData.services.set(name, instances);
    } else {
      liveData.services.delete(name);
    }
    evictOlderThan(arrivals, HIGHLIGHT_MS, (at) => at);
    evictOlderThan(departures, DEPARTURE_MEMORY_MS, ({ at }) => at);
  },
  activity({ changed, gone }) {
    liveData.hasReceivedActivity = true;
    gone.forEach((id) => activityById.delete(id));
    for (const entry of changed) {
      activityById.set(entry.id, {
        ...entry,
        since: Date.parse(entry.since),
        at: Date.parse(entry.at),
      });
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

/**
 * Creates the activity entry that is listed while a deadlock lasts. The deadlock began with the
 * latest of its waits.
 */
function deadlockEntry({ owners, locks }) {
  const waitStarts = (liveData.locks?.locks ?? [])
    .filter(({ name }) => locks.includes(name))
    .map(({ waitingSince }) => waitingSince ?? 0);
  const at = Math.max(0, ...waitStarts) || Date.now();
  return {
    id: 'deadlock ' + locks,
    kind: 'locks',
    subject: [locks[0]],
    change: 'DEADLOCK',
    count: 1,
    since: at,
    at,
    places: Object.fromEntries(owners.map((owner) => [owner, 1])),
    placeCount: owners.length,
    minutes: { [Math.floor(at / MINUTE)]: 1 },
  };
}

/** Creates the activity entry for a change of a lane's share, which counts as configuration. */
function shareEntry({ revision, name, at: when, by, reason, before, value }) {
  const at = Date.parse(when);
  return {
    id: 'share ' + revision,
    kind: 'config',
    subject: [name],
    change: 'SHARE',
    count: 1,
    since: at,
    at,
    places: {},
    placeCount: 0,
    minutes: { [Math.floor(at / MINUTE)]: 1 },
    principal: by,
    reason,
    before,
    value,
  };
}

function rebuildActivity() {
  const deadlocks = liveData.deadlocks.map(deadlockEntry);
  const shares = liveData.changes.filter(({ area }) => area === 'LANE').map(shareEntry);
  liveData.activity = [...activityById.values(), ...deadlocks, ...shares].sort(
    (a, b) => b.at - a.at,
  );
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

/** Returns whether the activity is known. A server without its data sends an empty one. */
export const knowsActivity = () => liveData.loaded && liveData.hasReceivedActivity;

/** Returns whether an instance joined within the last few seconds. */
export function isNew(id) {
  return Date.now() - (arrivals.get(id) ?? 0) < HIGHLIGHT_MS;
}

export const isInLastHour = ({ at }) => Date.now() - at < HOUR;

/** Returns the endpoints of a service that come and go: {place, times, since, cause}. */
export function flappingEndpoints(service) {
  return (liveData.findingsBySubject.get(service) ?? [])
    .filter(({ kind }) => kind === 'flapping')
    .map((finding) => finding.arguments);
}

function instancesOf(service) {
  return [...(liveData.services.get(service)?.values() ?? [])];
}

/**
 * Returns the endpoints of a service: {place, instance, registered, state, up}. The place is the
 * address and port, as returned by endpointOf(). A suspect instance is listed, but is no longer
 * registered. Only an endpoint that is up is reliable. A flapping endpoint is never up, and is
 * listed even while it has no instance.
 */
export function endpointsOf(service) {
  const flappingPlaces = flappingPlacesOf(service);
  const listed = instancesOf(service).map((instance) => toEndpoint(instance, flappingPlaces));
  listed.forEach(({ place }) => flappingPlaces.delete(place));
  const absent = [...flappingPlaces].map((place) => ({
    ...departures.get(service + ' ' + place),
    place,
    registered: false,
    state: 'FLAPPING',
    up: false,
  }));
  return [...listed, ...absent];
}

/** Returns the endpoint of one instance, in the format of endpointsOf(). */
export function toEndpoint(instance, flappingPlaces = flappingPlacesOf(instance.name)) {
  const place = endpointOf(instance);
  const state = endpointState(flappingPlaces, instance, place);
  return {
    place,
    instance,
    registered: !instance.suspect,
    state,
    up: state === 'UP' && instance.address !== null,
  };
}

function flappingPlacesOf(service) {
  return new Set(flappingEndpoints(service).map(({ place }) => place));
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

/**
 * Returns the endpoints of a service whose instances were lost or stopped within the last few
 * seconds.
 */
export function recentDepartures(service) {
  return [...departures.values()]
    .filter(({ instance, at }) => instance.name === service && Date.now() - at < HIGHLIGHT_MS)
    .map(({ instance, at }) => ({
      place: endpointOf(instance),
      instance,
      at,
      registered: false,
      state: 'LEFT',
      up: false,
    }));
}

/**
 * Splits a name such as bikes@anna into {service, lane}. Returns null for a name without a lane.
 */
export function parseLaneName(name) {
  const match = /^(?<service>.+)@(?<lane>[a-z0-9](?:[a-z0-9-]{0,38}[a-z0-9])?)$/i.exec(name);
  return match?.groups ?? null;
}

/** Returns whether a name counts for findings, as on the server: a lane needs a share. */
export function countsForFindings(name) {
  const lane = parseLaneName(name)?.lane;
  return !lane || liveData.shares.has(lane.toLowerCase());
}

/** Returns the lanes that have instances, by service: {name, service, lane}. */
export function lanesByService() {
  const lanes = [...liveData.services.keys()]
    .sort()
    .filter(parseLaneName)
    .map((name) => ({ name, ...parseLaneName(name) }));
  return Map.groupBy(lanes, ({ service }) => service);
}

/**
 * Returns the endpoints of each service that has any, by name. Omits lanes, because the normal
 * instances take over the requests of a lane that fails.
 */
export function endpointsByService(isWanted = () => true) {
  const names = new Set([...liveData.services.keys(), ...liveData.byService.keys()]);
  const entries = [...names]
    .filter((name) => isWanted(name) && !parseLaneName(name))
    .map((name) => [name, endpointsOf(name)])
    .filter(([, endpoints]) => endpoints.length > 0);
  return new Map(entries);
}

/**
 * Returns the services whose last instance left within the last hour, as a map from the name to the
 * activity entry of that departure. The map is empty until the instances are loaded.
 */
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

/** Returns the activity entry that ends the given outage of a member or of the quorum, if any. */
export function findRecovery({ change, subject, at }) {
  return liveData.activity.findLast(
    (entry) =>
      entry.change === change.replace('AWAY', 'BACK') &&
      entry.subject[0] === subject[0] &&
      entry.at > at,
  );
}

/** Returns the number of instances of a service for each minute of the last hour, oldest first. */
export function instanceCountsByMinute(service) {
  const netChanges = new Map();
  const joins = new Map();
  const addCount = (map, minute, count) =>
    map.set(Number(minute), (map.get(Number(minute)) ?? 0) + count);
  const joinsAndLeaves = (liveData.byService.get(service) ?? []).filter(({ change }) =>
    ['JOINED', 'LEFT'].includes(change),
  );
  for (const { change, minutes } of joinsAndLeaves) {
    for (const [minute, count] of Object.entries(minutes)) {
      addCount(netChanges, minute, change === 'JOINED' ? count : -count);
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
    // An instance that joins and leaves within a minute is counted neither at its start nor at its
    // end.
    let peak = 0;
    if (isFlapping || (level === 0 && before === 0)) {
      peak = Math.min(addresses, before + (joins.get(minute) ?? 0));
    }
    counts.unshift(Math.max(0, level, before, peak));
    level = before;
  }
  return counts;
}

/**
 * Returns 'address:port' for an instance or an event, or the instance id if there is no address. A
 * restarted instance has a new id, but the same address.
 */
export function endpointOf({ address, port, instance, id }) {
  return address ? address + ':' + port : (instance ?? id);
}

/** Returns the name of a lock as applications write it. The API reports each slash as %2F. */
export const displayLockName = (name) => name.replaceAll('%2F', '/');

/** Returns the name of a lock as the API reports it. */
export const storedLockName = (name) => name.replaceAll('/', '%2F');

/**
 * Returns the locks that remain blocked after a deadlock was broken: {lock, holder, since}. Such a
 * lock still has waiters, and its holder was removed from another queue.
 */
export function locksBlockedAfterDeadlock() {
  const removed = liveData.activity.filter(
    ({ change, at }) => change === 'REMOVED' && isInLastHour({ at }),
  );
  const wasHolderRemoved = ({ holder, waitingSince }) =>
    removed.some(({ at, places: owners }) => waitingSince < at && holder in owners);
  const isDeadlocked = ({ name }) => liveData.deadlocks.some(({ locks }) => locks.includes(name));
  return (liveData.locks?.locks ?? [])
    .filter((lock) => wasHolderRemoved(lock) && !isDeadlocked(lock))
    .map(({ name, holder, waitingSince }) => ({ lock: name, holder, since: waitingSince }));
}
