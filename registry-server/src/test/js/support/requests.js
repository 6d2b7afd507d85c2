// Takes the place of the server: a test reads the console's requests, and answers them.

/** Replaces fetch(), and returns the list to which it adds each request: {url, headers, signal, answer}. */
export function recordRequests() {
  const requests = [];
  globalThis.fetch = (url, { headers, signal }) =>
    new Promise((resolve, reject) => {
      signal?.addEventListener('abort', () => reject(signal.reason));
      requests.push({ url, headers, signal, answer: resolve });
    });
  return requests;
}
