// Converts between an application's values and the editor's text. The server parses the text.

import { t } from '../i18n.js';
import { callApi, apiPath } from '../api.js';

const ESCAPES = { '\\': '\\\\', '\n': '\\n', '\r': '\\r', '\t': '\\t' };

/** Backslashes, and what is invisible or would be changed by a text area or by the parser. */
const NEEDS_ESCAPE = /\\|(?! )[\p{C}\p{Z}]| $/gu;

/** Like the server's detection of the format, but a name may contain escaped separators. */
const ASSIGNMENT = /^(?:(?:\\.|[^\s:=\\])+\s*=|!)/;

/** The beginning of a YAML document, map or list. The properties parser would flatten these. */
const YAML_STRUCTURE = /^(?:---[ \t]*$|[^\s:=#!]+:[ \t]*\n\s*(?:[ \t]\S|- ))/m;

const PROFILE_CONDITION = /^[^#\n]*on[-_]?profile/im;

function escapeCharacter(character) {
  const toUnicode = (unit) => '\\u' + unit.charCodeAt(0).toString(16).padStart(4, '0');
  return ESCAPES[character] ?? character.split('').map(toUnicode).join('');
}

function toLine({ key, value }) {
  const name = key.replace(NEEDS_ESCAPE, escapeCharacter).replace(/[ :=]|^[#!]/g, '\\$&');
  return `${name}=${value.replace(NEEDS_ESCAPE, escapeCharacter).replace(/^ /, '\\ ')}\n`;
}

/** Returns the properties as the lines of a properties file. */
export const toText = (properties) => properties.map(toLine).join('');

/**
 * Returns whether a file can contain the key. Spring Boot reads some keys as the condition of a
 * document, and expands a key that ends with [] to a list.
 */
export function fitsIntoText(key) {
  const name = key.split(/\[\d+]/)[0].toLowerCase().replace(/[-_]/g, '');
  const isCondition = name === 'spring.profiles' || name.startsWith('spring.config.activate.');
  return !isCondition && !key.endsWith('[]');
}

function isProperties(text) {
  const lines = text.split('\n').map((line) => line.trim());
  return ASSIGNMENT.test(lines.find((line) => line && !line.startsWith('#')) ?? '');
}

function errorAt(text, pattern, message) {
  const line = text.slice(0, Math.max(text.search(pattern), 0)).split('\n').length;
  return Object.assign(new Error(t(message, { line })), { line });
}

/** A message about YAML names the enclosing block first, and the faulty line last. */
function lineOf({ message }) {
  const match = /^Line (\d+)/.exec(message) ?? [...message.matchAll(/\bline (\d+)/g)].at(-1);
  return match ? Number(match[1]) : undefined;
}

/**
 * Returns the values of a properties or YAML text as a map, with the server's warnings. Rejects
 * documents for profiles. An error has the property line, if the line is known.
 */
export async function parseText(application, text, signal) {
  const body = isProperties(text) ? { text: text + '\n', format: 'PROPERTIES' } : { text };
  if (body.format && YAML_STRUCTURE.test(text)) {
    throw errorAt(text, YAML_STRUCTURE, 'editor.mixed');
  }
  let diff;
  try {
    diff = await callApi('POST', apiPath`config/${application}/file/diff`, { body, signal });
  } catch (error) {
    if (error.problem?.field === 'profile') {
      throw errorAt(text, PROFILE_CONDITION, 'editor.profile');
    }
    throw Object.assign(error, { line: lineOf(error) });
  }
  const lines = [...diff.changes, ...diff.unchanged].filter(({ value }) => value !== undefined);
  if (lines.some(({ profile }) => profile)) {
    throw errorAt(text, PROFILE_CONDITION, 'editor.profile');
  }
  const values = new Map(lines.map(({ key, value }) => [key, value]));
  return { values, warnings: diff.warnings ?? [] };
}
