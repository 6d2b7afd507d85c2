// ConsoleFilesTests checks that each English message has a translation.

import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';

import { setLanguage, t } from 'console/i18n.js';

const ASSETS = new URL('../../main/resources/static/assets/', import.meta.url);
const KEY = /(?<=[{,]\s+)'([\w.-]+)': ['"]/g;

/** Returns the names of the values that a message prints. '{n|is|are}' only selects a word. */
function placeholdersOf(key, language) {
  setLanguage(language);
  return [...new Set(t(key).match(/\{\w+\}/g))].sort();
}

test('a translation has the placeholders of its English message', async () => {
  const keys = new Set();
  // Loading app.js would start the console.
  const files = readdirSync(ASSETS, { recursive: true }).filter((file) => file.endsWith('.js') && file !== 'app.js');
  for (const file of files) {
    await import('console/' + file);
    for (const [, key] of readFileSync(new URL(file, ASSETS), 'utf8').matchAll(KEY)) {
      keys.add(key);
    }
  }
  setLanguage('en');
  const english = [...keys].filter((key) => t(key) !== key);
  const placeholders = (language) => english.map((key) => `${key}: ${placeholdersOf(key, language)}`);
  assert.ok(english.length > 500, `Only ${english.length} messages were found.`);
  assert.deepEqual(placeholders('zh'), placeholders('en'));
});
