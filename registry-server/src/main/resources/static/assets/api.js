// Sends requests to the server. A refusal is an ApiError with what the server said.

const KEY = 'roster.token';

/** Where a session ends at the issuer. */
const SIGN_OUT = 'roster.sign-out';

/** What gets the next token of a session, and when. */
const RENEWAL = 'roster.renewal';

/** After a renewal without an answer, the next one waits so long. */
const RENEWAL_PAUSE = 10_000;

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
	get: () => sessionStorage.getItem(KEY),
	set: (token, signOut = '') => {
		sessionStorage.setItem(KEY, token);
		sessionStorage.setItem(SIGN_OUT, signOut);
		sessionStorage.removeItem(RENEWAL);
	},
	/** Takes the answer to a sign-in or to a renewal. */
	setSession: ({ token, renewal, renewInMs, signOut }) => {
		credentials.set(token, signOut ?? sessionStorage.getItem(SIGN_OUT) ?? '');
		if (renewal) {
			sessionStorage.setItem(RENEWAL, JSON.stringify({ renewal, at: Date.now() + renewInMs, latest: Date.now() + 2 * renewInMs }));
		}
	},
	/** Returns where the session ends at the issuer, if it began there. */
	clear: () => {
		const signOut = sessionStorage.getItem(SIGN_OUT);
		sessionStorage.removeItem(KEY);
		sessionStorage.removeItem(SIGN_OUT);
		sessionStorage.removeItem(RENEWAL);
		return signOut;
	},
};

let refused = () => {};

let renewed = () => {};
let renewing = null;
/** Why the last renewal has failed. */
let renewalError = null;

/** Says what happens when the server does not know who is calling. The handler takes the error of a failed renewal. */
export function onRefusedCredentials(handler) {
	refused = handler;
}

/** Says what happens after a session has got its next token, which may have another role. */
export function onRenewal(handler) {
	renewed = handler;
}

/** Gets the next token of a session, if it is time. The server asks the issuer for it. */
async function renew() {
	const stored = sessionStorage.getItem(RENEWAL);
	const { renewal, at, latest } = JSON.parse(stored ?? '{}');
	if (!(Date.now() >= at)) {
		return;
	}
	// Somebody may sign out while the server answers.
	const isCurrent = () => sessionStorage.getItem(RENEWAL) === stored;
	try {
		const session = await call('POST', 'sign-in/renew', { body: { token: renewal }, anonymous: true, signal: AbortSignal.timeout(30_000) });
		renewalError = null;
		if (isCurrent()) {
			credentials.setSession(session);
			renewed();
		}
	}
	catch (error) {
		renewalError = error;
		if (isCurrent() && error.status === 403) {
			refused(error);
		}
		else if (isCurrent()) {
			sessionStorage.setItem(RENEWAL, JSON.stringify({ renewal, at: Date.now() + RENEWAL_PAUSE, latest }));
		}
	}
}

/** Makes a path of the API of names that may contain anything: path`services/${name}`. */
export function path(strings, ...names) {
	return strings.reduce((all, part, i) => all + encodeURIComponent(names[i - 1]) + part);
}

/** Sends a request to the API, with JSON or a file; answers with the response, whose body has not been read. */
export async function send(method, where, { body, file, headers = {}, signal, anonymous = false } = {}) {
	if (!anonymous) {
		renewing ??= renew().finally(() => renewing = null);
		// While the token is good, no call waits for the issuer.
		if (Date.now() >= JSON.parse(sessionStorage.getItem(RENEWAL))?.latest) {
			await renewing;
		}
	}
	const token = anonymous ? null : credentials.get();
	let response;
	try {
		response = await fetch('api/v1/' + where, {
			method, signal, cache: 'no-store',
			headers: {
				...(token && { Authorization: 'Bearer ' + token }),
				...(body !== undefined && { 'Content-Type': 'application/json' }),
				...(file && { 'Content-Type': 'application/octet-stream' }),
				...headers,
			},
			body: file ?? ((body !== undefined) ? JSON.stringify(body) : undefined),
		});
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
		if (response.status === 401 && !where.startsWith('lock-service/') && credentials.get() === token && !anonymous) {
			refused(renewalError);
			renewalError = null;
		}
		throw new ApiError(response.status, await problem(response));
	}
	return response;
}

/** Sends a request to the API; answers with the JSON of the response, or null if it has none. */
export async function call(method, where, options) {
	const response = await send(method, where, options);
	const text = await response.text();
	return text ? JSON.parse(text) : null;
}

async function problem(response) {
	try {
		return await response.json();
	}
	catch {
		return { title: 'HTTP ' + response.status };
	}
}
