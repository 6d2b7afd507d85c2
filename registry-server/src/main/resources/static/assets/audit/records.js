// Loads the audit records from two sources: the audit trail of the lock service, and the operators'
// changes on this server.

import { callApi } from '../api.js';
import { displayLockName } from '../model.js';
import { link } from '../router.js';
import { normalizeHost } from '../services/search.js';

const MAX_LOCK_RECORDS = 2_000;
/** The server keeps this many of the latest changes. Of an older step, it keeps only ten. */
const COMPLETE_CHANGES = 1_000;
const MAX_CHANGES = 11_000;
/** A step with more records than this is shown as one row. */
const MAX_UNFOLDED_RECORDS = 3;

/** The error from loading the lock service's audit trail, or null. */
export let lockAuditError = null;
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
  await Promise.all([loadChanges(), loadLocks()]);
  records = [...lockRecords, ...changeRecords].sort((a, b) => b.at - a.at);
}

/** Loads the latest changes. The many older ones are loaded only if the latest ones are new. */
async function loadChanges() {
  const { changes: latest } = await callApi('GET', 'changes?limit=' + COMPLETE_CHANGES);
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
  return (await callApi('GET', 'changes?limit=' + MAX_CHANGES)).changes;
}

async function loadLocks() {
  try {
    for (let more = true; more;) {
      const query = lockRecords.length > 0 ? '?after=' + lockRecords[0].revision : '';
      const page = await callApi('GET', 'lock-service/audit' + query);
      lockRecords = [...page.records.map(fromLockRecord).reverse(), ...lockRecords].slice(
        0,
        MAX_LOCK_RECORDS,
      );
      more = page.more;
    }
    lockAuditError = null;
  } catch (error) {
    lockAuditError = error;
  }
}

/**
 * Returns the action to display. A waiter that was forced out has not lost a lock, so it counts as
 * removed.
 */
function actionOf({ change, state }) {
  return change === 'FORCED' && state === 'WAITING' ? 'REMOVED' : change;
}

function fromLockRecord(record) {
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
