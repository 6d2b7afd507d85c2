// Signs in at the company's issuer (OpenID Connect). What belongs to an attempt is kept in this tab until the issuer sends
// the browser back.

import { callApi, credentials } from './api.js';

const ATTEMPT_KEY = 'roster.sign-in';
const UNCONFIRMED_KEY = 'roster.unconfirmed-sign-out';

/** The address of the console, which the issuer must know. */
const consoleUrl = () => new URL('.', location.href).href;

/** Whether the issuer has sent somebody who may not sign in. It would send the same one again. */
let forceLoginPrompt = false;

/** Asks for the page of the issuer: null if there is none. */
export async function loadIssuer() {
	const offered = await callApi('GET', 'sign-in?page=' + encodeURIComponent(consoleUrl()), { anonymous: true });
	return offered.issuer === null ? null : offered;
}

/** Leaves the console for the page of the issuer. */
export function redirectToIssuer({ location: target, ...secrets }) {
	sessionStorage.setItem(ATTEMPT_KEY, JSON.stringify({ ...secrets, view: location.hash }));
	location.assign(forceLoginPrompt ? target + '&prompt=login' : target);
}

/** Whether the issuer has just sent the browser back. */
export const isIssuerCallback = () => new URLSearchParams(location.search).has('state');

/** Ends the sign-in if the issuer has just sent the browser back; throws an error with what the issuer says. */
export async function completeSignIn() {
	const parameters = new URLSearchParams(location.search);
	if (!isIssuerCallback()) {
		return;
	}
	const attempt = JSON.parse(sessionStorage.getItem(ATTEMPT_KEY) ?? 'null');
	sessionStorage.removeItem(ATTEMPT_KEY);
	// The code is good for one use, and has no place in the history.
	history.replaceState(null, '', consoleUrl());
	if (attempt?.view) {
		location.replace(attempt.view);
	}
	if (attempt === null || parameters.get('state') !== attempt.state) {
		return;
	}
	if (parameters.has('error')) {
		throw new Error(parameters.get('error_description') ?? parameters.get('error'));
	}
	const { nonce, codeVerifier } = attempt;
	forceLoginPrompt = true;
	const session = await callApi('POST', 'sign-in',
		{ body: { code: parameters.get('code'), page: consoleUrl(), nonce, codeVerifier }, anonymous: true });
	forceLoginPrompt = false;
	credentials.setSession(session);
}

/** Whether the server did not confirm the last sign-out of this tab. Says it once. */
export function wasSignOutUnconfirmed() {
	const unconfirmed = sessionStorage.getItem(UNCONFIRMED_KEY) !== null;
	sessionStorage.removeItem(UNCONFIRMED_KEY);
	return unconfirmed;
}

/** Forgets who one was: here, at all servers, and at the issuer. */
export async function signOut() {
	const token = credentials.get();
	const signOutUrl = credentials.clear();
	if (token?.startsWith('rs_')) {
		sessionStorage.setItem(UNCONFIRMED_KEY, '');
		await callApi('POST', 'sign-out', { body: { token }, anonymous: true, signal: AbortSignal.timeout(5_000) })
			.then(() => sessionStorage.removeItem(UNCONFIRMED_KEY), () => {});
	}
	if (signOutUrl) {
		location.assign(signOutUrl);
	}
	else {
		location.reload();
	}
}
