// Signs in at the company's issuer (OpenID Connect). What belongs to an attempt is kept in this tab until the issuer sends
// the browser back.

import { call, credentials } from './api.js';

const ATTEMPT = 'roster.sign-in';
const UNCONFIRMED = 'roster.unconfirmed-sign-out';

/** The address of the console, which the issuer must know. */
const page = () => new URL('.', location.href).href;

/** Whether the issuer has sent somebody who may not sign in. It would send the same one again. */
let refused = false;

/** Asks for the page of the issuer: null if there is none. */
export async function offer() {
	const offered = await call('GET', 'sign-in?page=' + encodeURIComponent(page()), { anonymous: true });
	return offered.issuer === null ? null : offered;
}

/** Leaves the console for the page of the issuer. */
export function leave({ location: target, ...secrets }) {
	sessionStorage.setItem(ATTEMPT, JSON.stringify({ ...secrets, view: location.hash }));
	location.assign(refused ? target + '&prompt=login' : target);
}

/** Whether the issuer has just sent the browser back. */
export const isBack = () => new URLSearchParams(location.search).has('state');

/** Ends the sign-in if the issuer has just sent the browser back; throws an error with what the issuer says. */
export async function comeBack() {
	const answer = new URLSearchParams(location.search);
	if (!isBack()) {
		return;
	}
	const attempt = JSON.parse(sessionStorage.getItem(ATTEMPT) ?? 'null');
	sessionStorage.removeItem(ATTEMPT);
	// The code is good for one use, and has no place in the history.
	history.replaceState(null, '', page());
	if (attempt?.view) {
		location.replace(attempt.view);
	}
	if (attempt === null || answer.get('state') !== attempt.state) {
		return;
	}
	if (answer.has('error')) {
		throw new Error(answer.get('error_description') ?? answer.get('error'));
	}
	const { nonce, codeVerifier } = attempt;
	refused = true;
	const session = await call('POST', 'sign-in',
		{ body: { code: answer.get('code'), page: page(), nonce, codeVerifier }, anonymous: true });
	refused = false;
	credentials.setSession(session);
}

/** Whether the server did not confirm the last sign-out of this tab. Says it once. */
export function wasSignOutUnconfirmed() {
	const unconfirmed = sessionStorage.getItem(UNCONFIRMED) !== null;
	sessionStorage.removeItem(UNCONFIRMED);
	return unconfirmed;
}

/** Forgets who one was: here, at all servers, and at the issuer. */
export async function signOut() {
	const token = credentials.get();
	const there = credentials.clear();
	if (token?.startsWith('rs_')) {
		sessionStorage.setItem(UNCONFIRMED, '');
		await call('POST', 'sign-out', { body: { token }, anonymous: true, signal: AbortSignal.timeout(5_000) })
			.then(() => sessionStorage.removeItem(UNCONFIRMED), () => {});
	}
	if (there) {
		location.assign(there);
	}
	else {
		location.reload();
	}
}
