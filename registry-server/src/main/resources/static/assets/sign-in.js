// Sign-in at the company's OpenID Connect issuer. The state of an attempt is stored in this tab
// until the issuer redirects back.

import { callApi, credentials } from './api.js';

const ATTEMPT_KEY = 'roster.sign-in';
const UNCONFIRMED_KEY = 'roster.unconfirmed-sign-out';

/** Returns the URL of the console, which must be registered at the issuer. */
const consoleUrl = () => new URL('.', location.href).href;

/**
 * Whether the server rejected the user that the issuer authenticated. Without a login prompt, the
 * issuer would return the same user again.
 */
let forceLoginPrompt = false;

/** Loads the parameters for signing in at the issuer. Returns null if there is no issuer. */
export async function loadIssuer() {
  const offered = await callApi('GET', 'sign-in?page=' + encodeURIComponent(consoleUrl()), {
    anonymous: true,
  });
  return offered.issuer === null ? null : offered;
}

/** Stores the secrets of the attempt and the current view, and opens the issuer's sign-in page. */
export function redirectToIssuer({ location: target, ...secrets }) {
  sessionStorage.setItem(ATTEMPT_KEY, JSON.stringify({ ...secrets, view: location.hash }));
  location.assign(forceLoginPrompt ? target + '&prompt=login' : target);
}

/** Returns whether the issuer has just redirected the browser back to the console. */
export const isIssuerCallback = () => new URLSearchParams(location.search).has('state');

/**
 * Completes the sign-in if the issuer has just redirected back. Throws if the issuer reports an
 * error.
 */
export async function completeSignIn() {
  const parameters = new URLSearchParams(location.search);
  if (!isIssuerCallback()) {
    return;
  }
  const attempt = JSON.parse(sessionStorage.getItem(ATTEMPT_KEY) ?? 'null');
  sessionStorage.removeItem(ATTEMPT_KEY);
  // Keep the single-use code out of the browser's history.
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
  const session = await callApi('POST', 'sign-in', {
    body: { code: parameters.get('code'), page: consoleUrl(), nonce, codeVerifier },
    anonymous: true,
  });
  forceLoginPrompt = false;
  credentials.setSession(session);
}

/** Returns whether the server failed to confirm this tab's last sign-out, and resets that flag. */
export function wasSignOutUnconfirmed() {
  const unconfirmed = sessionStorage.getItem(UNCONFIRMED_KEY) !== null;
  sessionStorage.removeItem(UNCONFIRMED_KEY);
  return unconfirmed;
}

/** Ends the session in this tab, on all servers, and at the issuer. */
export async function signOut() {
  const token = credentials.get();
  const signOutUrl = credentials.clear();
  if (token?.startsWith('rs_')) {
    sessionStorage.setItem(UNCONFIRMED_KEY, '');
    await callApi('POST', 'sign-out', {
      body: { token },
      anonymous: true,
      signal: AbortSignal.timeout(5_000),
    }).then(
      () => sessionStorage.removeItem(UNCONFIRMED_KEY),
      () => {},
    );
  }
  if (signOutUrl) {
    location.assign(signOutUrl);
  } else {
    location.reload();
  }
}
