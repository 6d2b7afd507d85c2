// Runs before each test file, and gives the console's modules the globals of an empty page in English.

import { createRequire, register } from 'node:module';

// Only require() finds the packages that .ci/console-tests puts on NODE_PATH.
const { JSDOM } = createRequire(import.meta.url)('jsdom');

const { window } = new JSDOM('<!doctype html>', { url: 'http://localhost/', pretendToBeVisual: true });
const names = ['window', 'document', 'navigator', 'location', 'localStorage', 'sessionStorage', 'addEventListener', 'requestAnimationFrame'];
for (const name of names) {
  // Newer versions of Node have some of these as read-only properties.
  Object.defineProperty(globalThis, name, { value: window[name], configurable: true, writable: true });
}

// Node has this function from version 21 on.
Map.groupBy ??= (items, keyOf) => {
  const groups = new Map();
  for (const item of items) {
    const key = keyOf(item);
    groups.set(key, [...(groups.get(key) ?? []), item]);
  }
  return groups;
};

register('./resolve.js', import.meta.url);
