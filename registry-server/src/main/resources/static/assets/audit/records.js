// Loads the audit records from two sources: the audit trail of the lock service, and the operators'
// changes on this server.

import { callApi } from '../api.js';
import { link } from '../router.js';

const MAX_LOCK_RECORDS = 2_000;

/** The error from loading the lock service's audit trail, or null. */
export let lockAuditError = null;
let pendingLoad = null;
let lockRecords = [];
let changeRecords = [];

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
  const loadingChanges = callApi('GET', 'changes?limit=1000').then((answer) =>
    answer.changes.map(fromChange),
  );
  [changeRecords] = await Promise.all([loadingChanges, loadLocks()]);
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
    subject: lock,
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
    at: Date.parse(at),
    what: action,
    area,
    subject,
    detail: detail && [detail, values].filter(Boolean).join(': '),
    href: HREFS[area](change),
    by,
    reason,
    operator: true,
  };
}

/** Returns all loaded records, newest first. */
export function allRecords() {
  return [...lockRecords, ...changeRecords].sort((a, b) => b.at - a.at);
}
