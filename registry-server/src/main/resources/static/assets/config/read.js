// Reads for the pages of the configuration, with a limit on the wait.

import { ApiError, callApi } from '../api.js';

const TIMEOUT_MS = 20_000;

/** Returns the answer to a GET request. A server that is too slow counts as one without an answer. */
export async function readInTime(path) {
  const signal = AbortSignal.timeout(TIMEOUT_MS);
  try {
    return await callApi('GET', path, { signal });
  } catch (error) {
    throw signal.aborted ? new ApiError(0, { title: 'No answer' }) : error;
  }
}
