// Takes the place of the server: a test reads the console's requests, and answers them.

/** Replaces fetch(), and returns the list to which it adds each request: {url, method, headers, body, signal, answer}. */
export function recordRequests() {
  const requests = [];
  globalThis.fetch = (url, { method, headers, body, signal }) =>
    new Promise((resolve, reject) => {
      signal?.addEventListener('abort', () => reject(signal.reason));
      requests.push({ url, method, headers, body, signal, answer: resolve });
    });
  return requests;
}
