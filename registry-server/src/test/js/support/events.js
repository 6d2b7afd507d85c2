// The data of the console's stream. Each function names the record of the server whose JSON it returns.

import { setLanguage } from 'console/i18n.js';
import { applyEvent, liveData, onStreamStart } from 'console/model.js';
import { ago, HOUR, MINUTE, nextDay } from './clock.js';

const emptyModel = structuredClone(liveData);
let sequence = 0;

/** Returns to a console in English that has received no event. */
export function reset() {
  nextDay();
  setLanguage('en');
  onStreamStart();
  Object.assign(liveData, structuredClone(emptyModel));
}

/** Returns an InstanceView that has been up for an hour. */
export function instance(name, address, fields = {}) {
  const id = name + String(++sequence).padStart(10, '0');
  return {
    id,
    name,
    sequence,
    path: '/servers/' + id,
    address,
    port: address === null ? null : 8080,
    secure: false,
    status: 'UP',
    metadata: {},
    registeredAt: ago(HOUR),
    layout: 'sequential',
    suspect: false,
    registeredBy: 'zookeeper',
    registration: String(sequence),
    statusSetting: null,
    ...fields,
  };
}

/** Returns the fields of an instance that the operator anna has drained a minute ago. */
export function drained(reason) {
  return { status: 'DRAINING', statusSetting: { at: ago(MINUTE), by: 'anna', reason } };
}

/** Sends a ServicesView with these instances. */
export function sendInstances(...instances) {
  const services = [...Map.groupBy(instances, ({ name }) => name)].map(([name, own]) => ({ name, instances: own }));
  applyEvent('services', { loaded: true, revision: '1', stale: false, ageMs: 0, services });
}

/** Returns an Activity about instances, with the number of events by place. */
export function activity(service, change, places, fields = {}) {
  const { at = ago(MINUTE), since = at } = fields;
  const count = Object.values(places).reduce((sum, each) => sum + each, 0);
  return {
    id: 'line ' + ++sequence,
    kind: 'services',
    subject: [service],
    change,
    count,
    since,
    at,
    places,
    placeCount: Object.keys(places).length,
    minutes: { [Math.floor(Date.parse(at) / MINUTE)]: count },
    ...fields,
  };
}

/** Returns the Activity of instances whose sessions have expired. */
export const lost = (service, places, fields) => activity(service, 'LEFT', places, { cause: 'EXPIRED', ...fields });

/** Sends an ActivityDelta. */
export const sendActivity = (...changed) => applyEvent('activity', { changed, gone: [] });

/** Returns a LocksView.Queue with one holder, and one waiter who has waited for that long. */
export function queue(name, holder, waitedMs) {
  const waitingSince = Date.now() - waitedMs;
  return { name, kind: 'EXCLUSIVE', holders: 1, waiters: 1, holder, heldSince: waitingSince, waitingSince };
}

/** Sends a LocksView. */
export function sendLocks(...locks) {
  const counts = { locks: locks.length, holders: locks.length, waiters: locks.length, tasks: 0 };
  applyEvent('locks', { available: true, gone: false, locks, counts });
}

/** Sends the LocksView of a lock service that cannot be read. */
export function sendLockTrouble(trouble, gone = false) {
  const counts = { locks: 0, holders: 0, waiters: 0, tasks: 0 };
  applyEvent('locks', { available: false, trouble, gone, reason: 'connection refused', locks: [], counts });
}

/** Sends a DeadlockList with one deadlock. */
export function sendDeadlock(owners, locks) {
  const waits = owners.map((owner, i) => ({ owner, lock: locks[i], for: [owners.at(i - 1)] }));
  applyEvent('deadlocks', { revision: '1', deadlocks: [{ owners, locks, waits }] });
}
