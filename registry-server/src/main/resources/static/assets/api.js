// Sends requests to the server. A refusal is an ApiError with what the server said.

const TOKEN_KEY = 'roster.token';

/** Where a session ends at the issuer. */
const SIGN_OUT_URL_KEY = 'roster.sign-out';

/** What gets the next token of a session, and when. */
const RENEWAL_KEY = 'roster.renewal';

/** After a renewal without an answer, the next one waits so long. */
const RENEWAL_RETRY_MS = 10_000;

/** An answer other than 2xx, or none: status 0. */
export class ApiError extends Error {
	constructor(status, problem) {
		super(problem.detail || problem.title || 'HTTP ' + status);
		this.status = status;
		this.problem = problem;
	}
}

/** The credentials of this tab; gone when it is closed. */
export const credentials = {
	get: () => sessionStorage.getItem(TOKEN_KEY),
	set: (token, signOut = '') => {
		sessionStorage.setItem(TOKEN_KEY, token);
		sessionStorage.setItem(SIGN_OUT_URL_KEY, signOut);
		sessionStorage.removeItem(RENEWAL_KEY);
	},
	/** Takes the answer to a sign-in or to a renewal. */
	setSession: ({ token, renewal, renewInMs, signOut }) => {
		credentials.set(token, signOut ?? sessionStorage.getItem(SIGN_OUT_URL_KEY) ?? '');
		if (renewal) {
			const schedule = { renewal, at: Date.now() + renewInMs, latest: Date.now() + 2 * renewInMs };
			sessionStorage.setItem(RENEWAL_KEY, JSON.stringify(schedule));
		}
	},
	/** Returns where the session ends at the issuer, if it began there. */
	clear: () => {
		const signOut = sessionStorage.getItem(SIGN_OUT_URL_KEY);
		sessionStorage.removeItem(TOKEN_KEY);
		sessionStorage.removeItem(SIGN_OUT_URL_KEY);
		sessionStorage.removeItem(RENEWAL_KEY);
		return signOut;
	},
};

let refusalHandler = () => {};

let renewalHandler = () => {};
let pendingRenewal = null;
/** Why the last renewal has failed. */
let renewalError = null;

/** Says what happens when the server does not know who is calling. The handler takes the error of a failed renewal. */
export function onRefusedCredentials(handler) {
	refusalHandler = handler;
}

/** Says what happens after a session has got its next token, which may have another role. */
export function onRenewal(handler) {
	renewalHandler = handler;
}

/** Gets the next token of a session, if it is time. The server asks the issuer for it. */
async function renewIfDue() {
	const stored = sessionStorage.getItem(RENEWAL_KEY);
	const { renewal, at, latest } = JSON.parse(stored ?? '{}');
	const isDue = Date.now() >= at;
	if (!isDue) {
		return;
	}
	// Somebody may sign out while the server answers.
	const isCurrent = () => sessionStorage.getItem(RENEWAL_KEY) === stored;
	try {
		const session = await callApi('POST', 'sign-in/renew', { body: { token: renewal }, anonymous: true, signal: AbortSignal.timeout(30_000) });
		renewalError = null;
		if (isCurrent()) {
			credentials.setSession(session);
			renewalHandler();
		}
	}
	catch (error) {
		renewalError = error;
		if (isCurrent() && error.status === 403) {
			refusalHandler(error);
		}
		else if (isCurrent()) {
			sessionStorage.setItem(RENEWAL_KEY, JSON.stringify({ renewal, at: Date.now() + RENEWAL_RETRY_MS, latest }));
		}
	}
}

/** Makes a path of the API of names that may contain anything: path`services/${name}`. */
export function apiPath(strings, ...names) {
	return strings.reduce((result, part, i) => result + encodeURIComponent(names[i - 1]) + part);
}

/** Sends a request to the API, with JSON or a file; answers with the response, whose body has not been read. */
export async function sendRequest(method, path, { body, file, headers = {}, signal, anonymous = false } = {}) {
	if (!anonymous) {
		pendingRenewal ??= renewIfDue().finally(() => { pendingRenewal = null; });
		// While the token is good, no call waits for the issuer.
		const renewalDeadline = JSON.parse(sessionStorage.getItem(RENEWAL_KEY))?.latest;
		if (Date.now() >= renewalDeadline) {
			await pendingRenewal;
		}
	}
	const token = anonymous ? null : credentials.get();
	let response;
	try {
		const defaultHeaders = {};
		if (token) {
			defaultHeaders.Authorization = 'Bearer ' + token;
		}
		if (body !== undefined) {
			defaultHeaders['Content-Type'] = 'application/json';
		}
		if (file) {
			defaultHeaders['Content-Type'] = 'application/octet-stream';
		}
		response = await fetch('api/v1/' + path, { method, signal, cache: 'no-store', headers: { ...defaultHeaders, ...headers }, body: file ?? JSON.stringify(body) });
	}
	catch (error) {
		if (signal?.aborted) {
			throw error;
		}
		throw new ApiError(0, { title: 'No answer', detail: String(error.message) });
	}
	if (!response.ok) {
		// The lock service may refuse whom this server lets in.
		// And somebody may have signed in since the request was sent.
		const isRejectedHere = response.status === 401 && !path.startsWith('lock-service/');
		if (isRejectedHere && credentials.get() === token && !anonymous) {
			refusalHandler(renewalError);
			renewalError = null;
		}
		throw new ApiError(response.status, await readProblem(response));
	}
	return response;
}

/** Sends a request to the API; answers with the JSON of the response, or null if it has none. */
export async function callApi(method, path, options) {
	const response = await sendRequest(method, path, options);
	const text = await response.text();
	return text ? JSON.parse(text) : null;
}

async function readProblem(response) {
	try {
		return await response.json();
	}
	catch {
		return { title: 'HTTP ' + response.status };
	}
}
