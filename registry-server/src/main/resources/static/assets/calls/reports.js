// Turns the callers' reports about services and instances into text.

import { html, nothing } from '../lib.js';
import { formatDuration, t } from '../i18n.js';
import { countsForFindings, liveData } from '../model.js';
import { findingsAbout, sentenceOf } from '../shared/findings.js';
import './messages.js';

const STATES = ['NO_INSTANCE', 'FAILING', 'EJECTED', 'WELL'];
/** The reasons that have a translation. */
const REASONS = new Map([
  ['no answer', 'calls.silent'],
  ['no connection', 'calls.unreachable'],
  ['gRPC errors', 'calls.grpc'],
  ['no instance', 'calls.NO_INSTANCE'],
  ['', 'calls.errors'],
]);
/** The maximum number of applications that the server lists for a failure or an ejection. */
const MAX_APPLICATIONS = 20;

function worstFirst(calls = []) {
  return calls.toSorted(
    (a, b) => STATES.indexOf(a.state) - STATES.indexOf(b.state) || b.instances - a.instances,
  );
}

/** Compares a reported address with an endpoint. Reports enclose an IPv6 address in brackets. */
const isSameEndpoint = (address, place) => address.replace(/[[\]]/g, '') === place;
const formatAge = (since) => formatDuration(Date.now() - Date.parse(since));

/** Joins the names up to the limit, and appends how many were omitted. */
export function joinNames(names, limit = 3, moreKey = 'attention.more') {
  const listed = names.slice(0, limit).join(t('list.and'));
  if (names.length > limit) {
    return listed + ' ' + t(moreKey, { count: names.length - limit });
  }
  return listed;
}

function describeReason({ reason }) {
  if (/^\d+$/.test(reason)) {
    return t('calls.status', { status: reason });
  }
  return REASONS.has(reason) ? t(REASONS.get(reason)) : reason;
}

/** Returns the values for the text of a failure or an ejection. */
export function messageValues(report) {
  const isComplete = report.applications.length < MAX_APPLICATIONS;
  const more = isComplete ? 'attention.more' : 'calls.atleast';
  return {
    ...report,
    reason: describeReason(report),
    applications: joinNames(report.applications, 2, more),
    span: formatAge(report.since),
  };
}

export const callsTo = (service) => worstFirst(liveData.calls.to.get(service));
export const callsFrom = (service) => worstFirst(liveData.calls.from.get(service));

/** Returns whether most callers have ejected the instance at an endpoint. */
export function isSick(service, place) {
  return liveData.calls.ejections
    .get(service)
    ?.some(({ address, sick }) => sick && isSameEndpoint(address, place));
}

/**
 * Returns a short description of a service's problem that only its callers see, or null if there is
 * none.
 */
export function describeCallProblem(service, instanceCount) {
  if (liveData.calls.failures.has(service)) {
    return t('calls.share', liveData.calls.failures.get(service));
  }
  const sick = (liveData.calls.ejections.get(service) ?? []).filter(
    (ejection) => ejection.sick,
  ).length;
  if (sick > 0) {
    return t('calls.sick', { count: sick, all: Math.max(sick, instanceCount) });
  }
  if (liveData.calls.cutOff.has(service)) {
    return t('calls.cut', { count: liveData.calls.cutOff.get(service).length });
  }
  const isFailing = liveData.calls.to
    .get(service)
    ?.some(({ caller, state }) => state === 'FAILING' && countsForFindings(caller));
  return isFailing ? t('calls.FAILING') : null;
}

/** Returns the note for the page of a failing service. */
export function renderFailureNote(service) {
  const [failure] = findingsAbout(service, 'failure');
  if (!failure) {
    return nothing;
  }
  const text = sentenceOf(failure, messageValues(failure.arguments.report));
  return html`<p class="note bad failure">${text}</p>`;
}

/** Renders what callers report about an instance, for display beside its status. */
export function renderCallerReports(service, { place, up }) {
  const ejection = liveData.calls.ejections
    .get(service)
    ?.find(({ address }) => isSameEndpoint(address, place));
  const cut = liveData.calls.cutOff
    .get(service)
    ?.find(({ instance }) => isSameEndpoint(instance, place));
  const accepted =
    up &&
    !ejection &&
    !cut &&
    liveData.calls.to.get(service)?.every(({ state }) => state !== 'FAILING') &&
    !liveData.calls.truncated;
  return html`${renderEjection(ejection)} ${renderCutOff(cut)}
  ${accepted ? html`<small>${t('calls.accepted')}</small>` : nothing}`;
}

function renderCutOff(cut) {
  if (!cut) {
    return nothing;
  }
  return html`<span class="pill bad">${t('calls.cutoff')}</span
    ><small>${t('calls.nobody', { span: formatAge(cut.since) })}</small>`;
}

function renderEjection(ejection) {
  if (!ejection) {
    return nothing;
  }
  const tone = ejection.sick ? 'bad' : 'warn';
  return html`<span class="pill ${tone}">${t('calls.ejected', ejection)}</span
    ><small>${t('calls.why', messageValues(ejection))}</small>`;
}

/** Describes what the reports lack. Returns an empty string if they are complete. */
export function describeReportGaps() {
  const { unknown, truncated } = liveData.calls;
  const sentences = [];
  if (unknown > 0) {
    sentences.push(t('calls.unknown', { count: unknown }));
  }
  if (truncated) {
    sentences.push(t('calls.truncated'));
  }
  return sentences.join(' ');
}

/** Returns a sentence that names the callers whose requests would fail without the service. */
export function describeCallers(service) {
  const callers = callsTo(service).map((call) => t('calls.caller', call));
  if (callers.length === 0) {
    return t('calls.nocaller') + ' ' + describeReportGaps();
  }
  return t('calls.last', { callers: joinNames(callers, 8) }) + ' ' + describeReportGaps();
}
