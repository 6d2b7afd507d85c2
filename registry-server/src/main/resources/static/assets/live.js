// Server-sent events, read with fetch() because EventSource cannot send credentials. Follows
// https://html.spec.whatwg.org/multipage/server-sent-events.html, section 9.2.6.

import { send } from './api.js';

/** How often a stream of a server that does not say it is heard. */
const HEARTBEAT = 5_000;
/** A browser has six connections to one server for all of its tabs: one that nobody sees gives its own up after this. */
const UNSEEN = 30_000;
/** A stream that the server ends after this time goes on without a word: the token of a session lasts only minutes. */
const LONG = 30_000;
const FIRST_RETRY = 500;
const LAST_RETRY = 5_000;

/**
 * Follows a stream until it is closed, and connects again by itself. Rests while nobody sees the page.
 * @param where the path below the API
 * @param onEvent takes (name, data, id)
 * @param onStatus takes 'connecting', 'live' or 'lost', and for 'lost' the error, if there is one
 * @returns what ends it
 */
export function follow(where, onEvent, onStatus = () => {}) {
	let closed = false;
	let running = false;
	let resting = false;
	let hiding = null;
	let lastId = null;
	let retry = FIRST_RETRY;
	let abort = null;
	let timer = null;
	let heartbeat = HEARTBEAT;

	async function connect() {
		abort = new AbortController();
		running = true;
		const began = Date.now();
		let error = null;
		try {
			const headers = { Accept: 'text/event-stream', ...(lastId && { 'Last-Event-ID': lastId }) };
			heard();
			const response = await send('GET', where, { headers, signal: abort.signal });
			heartbeat = Number(response.headers.get('Roster-Heartbeat-Ms')) || HEARTBEAT;
			heard();
			onStatus('live');
			await read(response.body.pipeThrough(new TextDecoderStream()).getReader());
		}
		catch (failure) {
			error = failure;
		}
		running = false;
		clearTimeout(timer);
		if (closed) {
			return;
		}
		if (resting) {
			onStatus('connecting');
			return;
		}
		if (error === null && Date.now() - began > LONG) {
			connect();
			return;
		}
		onStatus('lost', error);
		if (error?.status === 403) {
			// What this role may not see now it may not see in a second either.
			return;
		}
		timer = setTimeout(connect, retry);
		retry = Math.min(2 * retry, LAST_RETRY);
	}

	// A connection on which two of the server's heartbeats stay away is as good as none.
	function heard() {
		clearTimeout(timer);
		const mine = abort;
		timer = setTimeout(() => mine.abort(), 2 * heartbeat + 1_000);
	}

	function look() {
		clearTimeout(hiding);
		if (document.hidden) {
			hiding = setTimeout(rest, UNSEEN);
		}
		else if (resting) {
			resting = false;
			running || connect();
		}
	}

	function rest() {
		resting = true;
		clearTimeout(timer);
		abort.abort();
		onStatus('connecting');
	}

	async function read(reader) {
		// The event with all instances comes in many pieces: each is looked at once.
		let pieces = [];
		let lines = [];
		for (;;) {
			const { value, done } = await reader.read();
			if (done) {
				return;
			}
			heard();
			const [end, ...others] = value.split('\n');
			pieces.push(end);
			for (const begin of others) {
				const line = pieces.join('').replace(/\r$/, '');
				pieces = [begin];
				if (line) {
					lines.push(line);
				}
				else {
					dispatch(lines);
					lines = [];
				}
			}
		}
	}

	function dispatch(lines) {
		let name = 'message';
		let data = null;
		let id = null;
		for (const line of lines) {
			const colon = line.indexOf(':');
			const field = (colon < 0) ? line : line.slice(0, colon);
			const value = (colon < 0) ? '' : line.slice(colon + 1).replace(/^ /, '');
			if (field === 'event') {
				name = value;
			}
			else if (field === 'data') {
				data = (data === null) ? value : data + '\n' + value;
			}
			else if (field === 'id') {
				id = value;
			}
		}
		if (data !== null && !closed) {
			retry = FIRST_RETRY;
			lastId = id ?? lastId;
			onEvent(name, JSON.parse(data), id);
		}
	}

	document.addEventListener('visibilitychange', look);
	onStatus('connecting');
	connect();
	look();
	return () => {
		closed = true;
		document.removeEventListener('visibilitychange', look);
		clearTimeout(hiding);
		clearTimeout(timer);
		abort.abort();
	};
}
