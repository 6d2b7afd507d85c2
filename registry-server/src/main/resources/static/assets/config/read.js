// Reads for the pages of the configuration, with a limit on the wait.

import { callApi } from '../api.js';

const TIMEOUT_MS = 20_000;

/** Returns the answer to a GET request. A server that is too slow counts as one without an answer. */
export const readInTime = (path) => callApi('GET', path, { signal: AbortSignal.timeout(TIMEOUT_MS) });
