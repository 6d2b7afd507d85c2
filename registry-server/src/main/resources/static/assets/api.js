// Client for the server's HTTP API. A failed request throws an ApiError with the server's problem
// details.

import { addMessages, t } from './i18n.js';

addMessages({
  en: {
    'api.silent.title': 'No answer',
    'api.silent': 'The server did not answer.',
    'api.missing.title': 'Not found',
    'api.missing': 'This item does not exist any more. Somebody may have just removed it.',
  },
  zh: {
    'api.silent.title': '无响应',
    'api.silent': '服务器无响应。',
    'api.missing.title': '未找到',
    'api.missing': '该项已不存在，可能刚被其他人移除。',
  },
});

const TOKEN_KEY = 'roster.token';

/** Storage key of the URL that ends the session at the issuer. */
const SIGN_OUT_URL_KEY = 'roster.sign-out';

/** Storage key of the renewal token, the time when the renewal is due, and its deadline. */
const RENEWAL_KEY = 'roster.renewal';

/** Delay before a failed renewal is retried. */
const RENEWAL_RETRY_MS = 10_000;

/** Returns the key of the console's own text, if that of the browser or the server is for programmers. */
function messageKeyOf(status, { type }) {
  if (status === 0) {
    return 'api.silent';
  }
  return type === 'urn:roster:problem:not-found' ? 'api.missing' : null;
}

/** Error for a response other than 2xx. The status is 0 if there was no response. */
export class ApiError extends Error {
  constructor(status, problem = {}) {
    const key = messageKeyOf(status, problem);
    super(key ? t(key) : problem.detail || problem.title || 'HTTP ' + status);
    this.title = key ? t(key + '.title') : problem.title;
    this.status = status;
    this.problem = problem;
    /** Whether the server or ZooKeeper was away, so that the same request may succeed later. */
    this.isTemporary = [0, 502, 503, 504].includes(status);
  }
}

/** A request that the caller has cancelled keeps its error. One that has timed out has no answer. */
function failureOf(error, signal) {
  const isCancelled = signal?.aborted && signal.reason?.name !== 'TimeoutError';
  return isCancelled ? error : new ApiError(0);
}

/** The headers that override what the user has chosen about secrets. */
export const WITH_SECRETS = { 'Roster-Secrets': 'show' };
export const WITH_MASKS = { 'Roster-Secrets': 'mask' };

const currentPage = () => location.hash.split('?')[0];

/** The page on which the user has asked for secrets, or null. */
let pageWithSecrets = null;

/** Whether requests ask for secrets instead of masks. The choice ends when the user leaves the page. */
export const secrets = {
  areShown: () => pageWithSecrets === currentPage(),
  setShown: (isShown) => {
    pageWithSecrets = isShown ? currentPage() : null;
  },
};

addEventListener('hashchange', () => secrets.setShown(secrets.areShown()));

/** The credentials of this tab. The browser discards them when the tab is closed. */
export const credentials = {
  get: () => sessionStorage.getItem(TOKEN_KEY),
  set: (token, signOut = '') => {
    secrets.setShown(false);
    sessionStorage.setItem(TOKEN_KEY, token);
    sessionStorage.setItem(SIGN_OUT_URL_KEY, signOut);
    sessionStorage.removeItem(RENEWAL_KEY);
  },
  /** Stores the session from the response to a sign-in or a renewal. */
  setSession: ({ token, renewal, renewInMs, signOut }) => {
    credentials.set(token, signOut ?? sessionStorage.getItem(SIGN_OUT_URL_KEY) ?? '');
    if (renewal) {
      const schedule = { renewal, at: Date.now() + renewInMs, latest: Date.now() + 2 * renewInMs };
      sessionStorage.setItem(RENEWAL_KEY, JSON.stringify(schedule));
    }
  },
  /** Deletes the credentials. Returns the issuer's sign-out URL if the user signed in there. */
  clear: () => {
    secrets.setShown(false);
    const signOut = sessionStorage.getItem(SIGN_OUT_URL_KEY);
    sessionStorage.removeItem(TOKEN_KEY);
    sessionStorage.removeItem(SIGN_OUT_URL_KEY);
    sessionStorage.removeItem(RENEWAL_KEY);
    return signOut;
  },
};

let installation = null;

/** Returns the installation's name from the last successful response, or null if it has none. */
export const installationName = () => installation;

let refusalHandler = () => {};

let renewalHandler = () => {};
let pendingRenewal = null;
/** The error of the last renewal, or null if it succeeded. */
let renewalError = null;

/**
 * Sets the handler to call when the server rejects the credentials. The handler receives the error
 * of a failed renewal, if any.
 */
export function onRefusedCredentials(handler) {
  refusalHandler = handler;
}

/**
 * Sets the handler to call after a session has been renewed. The new token may have a different
 * role.
 */
export function onRenewal(handler) {
  renewalHandler = handler;
}

/**
 * Renews the session's token if the renewal is due. The server obtains the token from the issuer.
 */
async function renewIfDue() {
  const stored = sessionStorage.getItem(RENEWAL_KEY);
  const { renewal, at, latest } = JSON.parse(stored ?? '{}');
  const isDue = Date.now() >= at;
  if (!isDue) {
    return;
  }
  // The user may sign out while the request is in progress.
  const isCurrent = () => sessionStorage.getItem(RENEWAL_KEY) === stored;
  try {
    const session = await callApi('POST', 'sign-in/renew', {
      body: { token: renewal },
      anonymous: true,
      signal: AbortSignal.timeout(30_000),
    });
    renewalError = null;
    if (isCurrent()) {
      credentials.setSession(session);
      renewalHandler();
    }
  } catch (error) {
    renewalError = error;
    if (isCurrent() && error.status === 403) {
      refusalHandler(error);
    } else if (isCurrent()) {
      sessionStorage.setItem(
        RENEWAL_KEY,
        JSON.stringify({ renewal, at: Date.now() + RENEWAL_RETRY_MS, latest }),
      );
    }
  }
}

/**
 * Builds an API path from a tagged template, URL-encoding each value: apiPath`services/${name}`.
 */
export function apiPath(strings, ...names) {
  return strings.reduce((result, part, i) => result + encodeURIComponent(names[i - 1]) + part);
}

/**
 * Sends a request to the API, optionally with a JSON body or a file. Returns the response without
 * reading its body. Unless the request is anonymous, adds the credentials and renews them when due.
 */
export async function sendRequest(
  method,
  path,
  { body, file, headers = {}, signal, anonymous = false } = {},
) {
  if (!anonymous) {
    pendingRenewal ??= renewIfDue().finally(() => {
      pendingRenewal = null;
    });
    // Requests do not wait for the issuer while the current token is still valid.
    const renewalDeadline = JSON.parse(sessionStorage.getItem(RENEWAL_KEY))?.latest;
    if (Date.now() >= renewalDeadline) {
      await pendingRenewal;
    }
  }
  const token = anonymous ? null : credentials.get();
  let response;
  try {
    const defaultHeaders = { ...(secrets.areShown() ? WITH_SECRETS : WITH_MASKS) };
    if (token) {
      defaultHeaders.Authorization = 'Bearer ' + token;
    }
    if (body !== undefined) {
      defaultHeaders['Content-Type'] = 'application/json';
    }
    if (file) {
      defaultHeaders['Content-Type'] = 'application/octet-stream';
    }
    response = await fetch('api/v1/' + path, {
      method,
      signal,
      cache: 'no-store',
      headers: { ...defaultHeaders, ...headers },
      body: file ?? JSON.stringify(body),
    });
  } catch (error) {
    throw failureOf(error, signal);
  }
  if (!response.ok) {
    // The lock service may reject a user whom this server accepts. The user may also have signed in
    // since the request was sent.
    const isRejectedHere = response.status === 401 && !path.startsWith('lock-service/');
    if (isRejectedHere && credentials.get() === token && !anonymous) {
      refusalHandler(renewalError);
      renewalError = null;
    }
    throw new ApiError(response.status, await readProblem(response));
  }
  installation = response.headers.get('Roster-Installation');
  return response;
}

/**
 * Sends a request to the API. Returns the parsed JSON of the response, or null if the body is
 * empty.
 */
export async function callApi(method, path, options) {
  return readJson(await sendRequest(method, path, options), options?.signal);
}

/** Returns the parsed body, or null if it is empty. The connection may still break at this point. */
export async function readJson(response, signal) {
  const text = await response.text().catch((error) => {
    throw failureOf(error, signal);
  });
  return text ? JSON.parse(text) : null;
}

async function readProblem(response) {
  try {
    return await response.json();
  } catch {
    return { title: 'HTTP ' + response.status };
  }
}
