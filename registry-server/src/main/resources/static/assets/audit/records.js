// Loads the audit records from two sources: the audit trail of the lock service, and the operators'
// changes on this server.

import { callApi } from '../api.js';
import { displayLockName } from '../model.js';
import { link } from '../router.js';
import { normalizeHost } from '../services/search.js';

/** The lock service keeps this many actions of operators, grants and expiries. */
const LOCK_RECORDS_PER_KIND = 1_000;
const TIMEOUT_MS = 30_000;
/** The server keeps this many of the latest changes. Of an older step, it keeps only ten. */
const COMPLETE_CHANGES = 1_000;
const MAX_CHANGES = 11_000;
/** A step with more records than this is shown as one row. */
const MAX_UNFOLDED_RECORDS = 3;

/** The error from loading the lock service's audit trail, or null. */
export let lockAuditError = null;
/** The error from loading the changes, or null. */
export let changesError = null;
/** The time before which the server may have dropped changes, or 0. */
let changesCompleteSince = 0;
let pendingLoad = null;
let lockRecords = [];
let changeRecords = [];
/** The JSON of the latest changes, as of the last time that all changes were loaded. */
let loadedChanges = null;
let records = [];

/**
 * Loads new records. Concurrent callers share one load, because records would otherwise be added
 * twice.
 */
export function loadRecords() {
  pendingLoad ??= loadBothSources().finally(() => {
    pendingLoad = null;
  });
  return pendingLoad;
}

async function loadBothSources() {
  [changesError, lockAuditError] = await Promise.all([loadChanges(), loadLocks()].map(errorOf));
  records = [...lockRecords, ...changeRecords].sort((a, b) => b.at - a.at);
}

async function errorOf(load) {
  try {
    await load;
    return null;
  } catch (error) {
    return error;
  }
}

/** A request that never ended would stop all later loads. */
const get = (path) => callApi('GET', path, { signal: AbortSignal.timeout(TIMEOUT_MS) });

/** Loads the latest changes. The many older ones are loaded only if the latest ones are new. */
async function loadChanges() {
  const { changes: latest, completeSince } = await get('changes?limit=' + COMPLETE_CHANGES);
  changesCompleteSince = completeSince ? Date.parse(completeSince) : 0;
  const json = JSON.stringify(latest);
  if (json === loadedChanges) {
    return;
  }
  const changes = latest.length < COMPLETE_CHANGES ? latest : await loadAllChanges();
  const revisionAtLimit = changes[COMPLETE_CHANGES - 1]?.revision;
  changeRecords = changes.map((change, index) => ({
    ...fromChange(change),
    stepMayBeCut: index >= COMPLETE_CHANGES || change.revision === revisionAtLimit,
  }));
  loadedChanges = json;
}

async function loadAllChanges() {
  return (await get('changes?limit=' + MAX_CHANGES)).changes;
}

async function loadLocks() {
  for (let more = true; more;) {
    const query = lockRecords.length > 0 ? '?after=' + lockRecords[0].revision : '';
    const page = await get('lock-service/audit' + query);
    lockRecords = latestOfEachKind([...page.records.map(fromLockRecord).reverse(), ...lockRecords]);
    more = page.more;
  }
}

/** Returns the kind of a record: 'operators', 'GRANTED' or 'EXPIRED'. */
export const kindOf = ({ operator, what }) => (operator ? 'operators' : what);

/** Frequent grants must not displace what operators did. */
function latestOfEachKind(newestFirst) {
  const counts = {};
  return newestFirst.filter((record) => {
    const kind = kindOf(record);
    counts[kind] = (counts[kind] ?? 0) + 1;
    return counts[kind] <= LOCK_RECORDS_PER_KIND;
  });
}

/**
 * Returns the time before which records may have been dropped, or 0 if none were.
 * @param isWanted selects the records by their fields area, operator and what
 */
export function completeSince(isWanted) {
  const oldestOfFullKinds = [...Map.groupBy(lockRecords, kindOf).values()]
    .map((ofKind) => ofKind[LOCK_RECORDS_PER_KIND - 1])
    .filter(Boolean)
    // The actions on locks and on tasks share one limit.
    .flatMap((oldest) => ['LOCK', 'TASK'].map((area) => ({ ...oldest, area })))
    .filter(({ area, operator }) => operator || area === 'LOCK');
  const changeLimits = Object.keys(HREFS).map((area) => ({
    area,
    operator: true,
    at: changesCompleteSince,
  }));
  const limits = [...oldestOfFullKinds, ...changeLimits].filter(isWanted);
  return Math.max(0, ...limits.map(({ at }) => at));
}

/**
 * Returns the action to display. A waiter that was forced out has not lost a lock, so it counts as
 * removed.
 */
function actionOf({ change, state }) {
  return change === 'FORCED' && state === 'WAITING' ? 'REMOVED' : change;
}

/** For an action on a task, the field lock has the name of the task. */
function fromTaskRecord({ revision, at, change, lock, task, application, by, reason }) {
  return {
    revision,
    at: Date.parse(at),
    what: change,
    area: 'TASK',
    subject: lock,
    detail: application,
    href: link('tasks', [task]),
    by,
    reason,
    operator: true,
  };
}

function fromLockRecord(record) {
  if (record.task) {
    return fromTaskRecord(record);
  }
  const { revision, at, change, lock, owner, by, reason } = record;
  return {
    revision,
    at: Date.parse(at),
    what: actionOf(record),
    area: 'LOCK',
    subject: displayLockName(lock),
    detail: owner,
    href: link('locks', [lock]),
    by,
    reason,
    operator: ['REVOKED', 'FORCED'].includes(change),
  };
}

const HREFS = {
  INSTANCE: ({ name }) => link('services', [name]),
  CONFIGURATION: ({ name, detail }) => link('config', [name, detail]),
  LANE: () => link('services'),
  ZNODE: ({ path }) => link('tree', path.split('/').filter(Boolean)),
};

function fromChange(change) {
  const { revision, at, area, action, path, name, detail, endpoint, before, value, by, reason } =
    change;
  const values = [before, value].filter((text) => text != null).join(' → ');
  let subject = name ?? path;
  if (area === 'INSTANCE') {
    subject = name + ' ' + (endpoint ?? path.slice(path.lastIndexOf('/') + 1));
  }
  return {
    revision,
    step: area === 'CONFIGURATION' ? revision : change.hostChange && 'host ' + change.hostChange,
    host: endpoint && normalizeHost(endpoint.replace(/:\d+$/, '')),
    at: Date.parse(at),
    what: action,
    area,
    subject,
    detail: detail && [detail, values].filter(Boolean).join(': '),
    hidesDifference: before === value && Boolean(change.masked || value?.endsWith('…')),
    href: HREFS[area](change),
    reversal: change.reversal,
    by,
    reason,
    operator: true,
  };
}

/** Returns all loaded records, newest first. */
export function allRecords() {
  return records;
}

/**
 * Replaces the records of each change of a host, and of each large step of configuration, with one
 * record, which has them in the field entries.
 */
export function foldSteps(found) {
  const steps = Map.groupBy(found, ({ step }) => step);
  return found.flatMap((record) => {
    if (!record.step) {
      return [record];
    }
    const entries = steps.get(record.step);
    const isOfHost = record.area === 'INSTANCE';
    if (!isOfHost && entries.length <= MAX_UNFOLDED_RECORDS) {
      return [record];
    }
    if (record !== entries[0]) {
      return [];
    }
    return [isOfHost ? fromHostChange(entries) : fromStep(entries)];
  });
}

/** Clients of Eureka may have registered the name of the host, and others its IP address. */
function fromHostChange(entries) {
  const hosts = [...new Set(entries.map(({ host }) => host))].sort();
  return {
    ...entries[0],
    area: 'HOST',
    subject: hosts.join(', '),
    href: link('hosts', [hosts[0]]),
    entries: entries.toSorted((a, b) => a.subject.localeCompare(b.subject)),
  };
}

function fromStep(entries) {
  const [first] = entries;
  const [application] = first.subject.split(',');
  const allShare = (field) => entries.every((entry) => entry[field] === first[field]);
  return {
    ...first,
    what: allShare('what') ? first.what : 'CHANGED',
    subject: allShare('subject') ? first.subject : application,
    href: link('config', [application], { tab: 'steps' }),
    entries,
  };
}
