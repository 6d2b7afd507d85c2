// What callers report of a service and its instances, in words.

import { html, nothing } from '../lib.js';
import { span, t } from '../i18n.js';
import { link } from '../router.js';
import { inLane, known } from '../model.js';
import './messages.js';

const STATES = ['NO_INSTANCE', 'FAILING', 'EJECTED', 'WELL'];
/** The reasons that have a translation. */
const REASONS = new Map([['no answer', 'calls.silent'], ['no connection', 'calls.unreachable'], ['gRPC errors', 'calls.grpc'], ['no instance', 'calls.NO_INSTANCE'], ['', 'calls.errors']]);
/** The server lists at most so many applications for a failure or an ejection. */
const MOST_APPLICATIONS = 20;

const worstFirst = (calls = []) => calls.toSorted((one, other) => STATES.indexOf(one.state) - STATES.indexOf(other.state) || other.instances - one.instances);
/** A report has an IPv6 address in brackets. */
const isAt = (address, place) => address.replace(/[[\]]/g, '') === place;
const lasted = (since) => span(Date.now() - Date.parse(since));
const named = (names, most = 3, more = 'attention.more') => names.slice(0, most).join(t('list.and')) + (names.length > most ? ' ' + t(more, { count: names.length - most }) : '');

function why({ reason }) {
	if (/^\d+$/.test(reason)) {
		return t('calls.status', { status: reason });
	}
	return REASONS.has(reason) ? t(REASONS.get(reason)) : reason;
}

/** Returns the values for the text of a failure or an ejection. */
function inWords(trouble) {
	const more = (trouble.applications.length < MOST_APPLICATIONS) ? 'attention.more' : 'calls.atleast';
	return { ...trouble, reason: why(trouble), applications: named(trouble.applications, 2, more), span: lasted(trouble.since) };
}

export const callsTo = (service) => worstFirst(known.calls.to.get(service));
export const callsFrom = (service) => worstFirst(known.calls.from.get(service));

export const isSick = (service, place) => known.calls.ejections.get(service)?.some(({ address, sick }) => sick && isAt(address, place));

/** The trouble that only callers see in a service of so many instances, in a few words; null if there is none. */
export function troubleOf(service, all) {
	if (known.calls.failures.has(service)) {
		return t('calls.share', known.calls.failures.get(service));
	}
	const sick = (known.calls.ejections.get(service) ?? []).filter((one) => one.sick).length;
	if (sick > 0) {
		return t('calls.sick', { count: sick, all: Math.max(sick, all) });
	}
	if (known.calls.cutOff.has(service)) {
		return t('calls.cut', { count: known.calls.cutOff.get(service).length });
	}
	const isFailing = known.calls.to.get(service)?.some(({ caller, state }) => state === 'FAILING' && !inLane(caller));
	return isFailing ? t('calls.FAILING') : null;
}

/** Returns the note for the page of a failing service. */
export function failureNote(service) {
	const failure = known.calls.failures.get(service);
	return failure ? html`<p class="note bad failure">${t('attention.failure', inWords(failure))}</p>` : nothing;
}

/** What needs attention: {failures, sick, cutOff, failing, missing}, each with the values of its text. A lane never does. */
export function findings() {
	const outsideLanes = (byService) => [...byService].filter(([name]) => !inLane(name)).flatMap(([, all]) => all);
	const called = (wanted) => [...Map.groupBy(outsideLanes(known.calls.to).filter(({ caller, state }) => state === wanted && !inLane(caller)), ({ service }) => service)].map(([name, all]) => {
		const callers = named(all.map(({ caller }) => caller));
		return { name, callers, note: callers, href: link('services', [name]) };
	});
	return {
		failures: [...known.calls.failures.values()].map((one) => ({ ...inWords(one), name: one.service, note: t('calls.share', one), href: link('services', [one.service]) })),
		sick: outsideLanes(known.calls.ejections).filter(({ sick }) => sick).map((one) => ({ ...inWords(one), name: one.service + ' ' + one.address, note: why(one), href: link('services', [one.service]) })),
		cutOff: outsideLanes(known.calls.cutOff).map(({ application, instance, since }) => ({ name: application + ' ' + instance, span: lasted(since), href: link('services', [application]) })),
		failing: called('FAILING').filter(({ name }) => !known.calls.failures.has(name)),
		missing: called('NO_INSTANCE'),
	};
}

/** What its callers see of an instance, beside its status. */
export function seenByCallers(service, { place, up }) {
	const ejection = known.calls.ejections.get(service)?.find(({ address }) => isAt(address, place));
	const cut = known.calls.cutOff.get(service)?.find(({ instance }) => isAt(instance, place));
	const accepted = up && !ejection && !cut && known.calls.to.get(service)?.every(({ state }) => state !== 'FAILING') && !known.calls.truncated;
	return html`${ejection ? html`<span class="pill ${ejection.sick ? 'bad' : 'warn'}">${t('calls.ejected', ejection)}</span><small>${t('calls.why', inWords(ejection))}</small>` : nothing}
		${cut ? html`<span class="pill bad">${t('calls.cutoff')}</span><small>${t('calls.nobody', { span: lasted(cut.since) })}</small>` : nothing}
		${accepted ? html`<small>${t('calls.accepted')}</small>` : nothing}`;
}

/** Says what the reports lack; empty if they are complete. */
export function gaps() {
	const { unknown, truncated } = known.calls;
	return [unknown > 0 && t('calls.unknown', { count: unknown }), truncated && t('calls.truncated')].filter(Boolean).join(' ');
}

/** Says whose requests fail without a service. */
export function whoCalls(service) {
	const callers = callsTo(service).map((one) => t('calls.caller', one));
	return (callers.length > 0 ? t('calls.last', { callers: named(callers, 8) }) : t('calls.nocaller')) + ' ' + gaps();
}
