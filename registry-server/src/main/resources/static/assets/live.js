// Server-sent events, read with fetch() because EventSource cannot send credentials. Follows
// https://html.spec.whatwg.org/multipage/server-sent-events.html, section 9.2.6.

import { WITH_MASKS, sendRequest } from './api.js';

/** The heartbeat interval to assume if the server does not announce one. */
const DEFAULT_HEARTBEAT_MS = 5_000;
/**
 * Time after which a hidden tab gives up its connection. All tabs of a browser share six
 * connections to a server.
 */
const PAUSE_WHEN_HIDDEN_MS = 30_000;
/**
 * If the server ends a stream that lasted this long, the console reconnects without reporting a
 * loss. That is normal, because the token of a session is valid for only minutes.
 */
const SILENT_RECONNECT_AFTER_MS = 30_000;
const MIN_RETRY_MS = 500;
const MAX_RETRY_MS = 5_000;

/**
 * Subscribes to an event stream, reconnecting automatically. Pauses while the page is hidden.
 * @param path the path of the stream, relative to the API
 * @param onEvent receives (name, data, id) for each event
 * @param onStatus receives 'connecting', 'live' or 'lost', and with 'lost' the error, if any
 * @returns a function that closes the stream
 */
export function subscribe(path, onEvent, onStatus = () => {}) {
  let closed = false;
  let running = false;
  let paused = false;
  let pauseTimer = null;
  let lastId = null;
  let retryDelay = MIN_RETRY_MS;
  let controller = null;
  let timer = null;
  let heartbeat = DEFAULT_HEARTBEAT_MS;

  async function connect() {
    controller = new AbortController();
    running = true;
    const startedAt = Date.now();
    let error = null;
    try {
      const headers = { Accept: 'text/event-stream', ...WITH_MASKS };
      if (lastId) {
        headers['Last-Event-ID'] = lastId;
      }
      resetHeartbeatTimeout();
      const response = await sendRequest('GET', path, { headers, signal: controller.signal });
      heartbeat = Number(response.headers.get('Roster-Heartbeat-Ms')) || DEFAULT_HEARTBEAT_MS;
      resetHeartbeatTimeout();
      onStatus('live');
      await readEvents(response.body.pipeThrough(new TextDecoderStream()).getReader());
    } catch (failure) {
      error = failure;
    }
    running = false;
    clearTimeout(timer);
    if (closed) {
      return;
    }
    if (paused) {
      onStatus('connecting');
      return;
    }
    if (error === null && Date.now() - startedAt > SILENT_RECONNECT_AFTER_MS) {
      connect();
      return;
    }
    onStatus('lost', error);
    if (error?.status === 403) {
      // The role lacks the permission, so a retry would fail as well.
      return;
    }
    timer = setTimeout(connect, retryDelay);
    retryDelay = Math.min(2 * retryDelay, MAX_RETRY_MS);
  }

  /** Restarts the timer that aborts the connection after two missed heartbeats. */
  function resetHeartbeatTimeout() {
    clearTimeout(timer);
    const currentController = controller;
    timer = setTimeout(() => currentController.abort(), 2 * heartbeat + 1_000);
  }

  function onVisibilityChange() {
    clearTimeout(pauseTimer);
    if (document.hidden) {
      pauseTimer = setTimeout(pause, PAUSE_WHEN_HIDDEN_MS);
    } else if (paused) {
      paused = false;
      if (!running) {
        connect();
      }
    }
  }

  function pause() {
    paused = true;
    clearTimeout(timer);
    controller.abort();
    onStatus('connecting');
  }

  async function readEvents(reader) {
    // The event that lists all instances arrives in many chunks. Scan each chunk only once.
    let pieces = [];
    let lines = [];
    for (;;) {
      const { value, done } = await reader.read();
      if (done) {
        return;
      }
      resetHeartbeatTimeout();
      const [continuation, ...lineStarts] = value.split('\n');
      pieces.push(continuation);
      for (const lineStart of lineStarts) {
        const line = pieces.join('').replace(/\r$/, '');
        pieces = [lineStart];
        if (line) {
          lines.push(line);
        } else {
          dispatch(lines);
          lines = [];
        }
      }
    }
  }

  /** Parses the lines of one event, and passes the event to the callback. */
  function dispatch(lines) {
    let name = 'message';
    let data = null;
    let id = null;
    for (const line of lines) {
      const colon = line.indexOf(':');
      const field = colon < 0 ? line : line.slice(0, colon);
      const value = colon < 0 ? '' : line.slice(colon + 1).replace(/^ /, '');
      if (field === 'event') {
        name = value;
      } else if (field === 'data') {
        data = data === null ? value : data + '\n' + value;
      } else if (field === 'id') {
        id = value;
      }
    }
    if (data !== null && !closed) {
      retryDelay = MIN_RETRY_MS;
      lastId = id ?? lastId;
      onEvent(name, JSON.parse(data), id);
    }
  }

  document.addEventListener('visibilitychange', onVisibilityChange);
  onStatus('connecting');
  connect();
  onVisibilityChange();
  return () => {
    closed = true;
    document.removeEventListener('visibilitychange', onVisibilityChange);
    clearTimeout(pauseTimer);
    clearTimeout(timer);
    controller.abort();
  };
}
