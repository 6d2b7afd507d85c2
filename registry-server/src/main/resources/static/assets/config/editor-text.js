// Converts between an application's values and the editor's text. The server parses the text.

import { WITH_MASKS, WITH_SECRETS, callApi, apiPath } from '../api.js';
import { t } from '../i18n.js';

const ESCAPES = { '\\': '\\\\', '\n': '\\n', '\r': '\\r', '\t': '\\t' };

/** Backslashes, and what is invisible or would be changed by a text area or by the parser. */
const NEEDS_ESCAPE = /\\|(?! )[\p{C}\p{Z}]| $/gu;

/** The beginning of a YAML comment, or a part of a value that looks like one. */
const YAML_COMMENT = /(?<=^|\s)#[^"'\\\n]*/g;

/** A comment in properties. A separator of documents is none, nor is a line that continues a value. */
const PROPERTIES_COMMENT = /(?<!(?<!\\)(?:\\\\)*\\\n)^(?![#!]---[ \t]*$)[ \t\f]*[#!]/m;

/** The messages for the causes of the server's problems. */
const MESSAGES = { DUPLICATE: 'editor.twice', NESTED_YAML: 'editor.mixed' };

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

function errorInLine(message, line, values = {}) {
  return Object.assign(new Error(t(message, { ...values, line })), { line });
}

function lineOfProfile(text) {
  return text.slice(0, Math.max(text.search(PROFILE_CONDITION), 0)).split('\n').length;
}

async function compareText(application, text, options) {
  const path = apiPath`config/${application}/file/diff?checkProperties=true`;
  const body = { text };
  try {
    const answer = await callApi('POST', path, { body, ...options });
    const { changes, unchanged, lists = [], warnings = [], format } = answer;
    const lines = [...changes, ...unchanged].filter(({ value }) => value !== undefined);
    return { lines, changes, lists, warnings, format };
  } catch (error) {
    const { field, cause, line, firstLine, key } = error.problem ?? {};
    if (field === 'profile' && application.includes(',')) {
      const [whole] = application.split(',');
      const refusal = errorInLine('editor.profile', lineOfProfile(text), { application: whole });
      throw Object.assign(refusal, { belongsTo: whole });
    }
    if (cause === 'MASKED_LIST') {
      throw new Error(t('editor.masked.list', { list: key }), { cause: error });
    }
    if (cause in MESSAGES) {
      throw errorInLine(MESSAGES[cause], line, { first: firstLine, key });
    }
    throw Object.assign(error, { line });
  }
}

function hasYamlComments(text, lines) {
  const allValues = lines.map(({ value }) => value).join('\n');
  return (text.match(YAML_COMMENT) ?? []).some((comment) => !allValues.includes(comment.trim()));
}

/** Gives the changed lines their real values, and returns the mask for each of these values. */
async function unmask(changes, application, text, signal) {
  const secrets = changes.filter(({ value, masked }) => masked && value !== undefined);
  const masks = new Map();
  if (secrets.length > 0) {
    const { lines } = await compareText(application, text, { signal, headers: WITH_SECRETS });
    for (const change of secrets) {
      const { value } = lines.find(({ profile, key }) => profile === change.profile && key === change.key);
      masks.set(value, change.value);
      change.value = value;
    }
  }
  return masks;
}

/**
 * Returns {values, masks, profiles, warnings, hasComments} for a properties or YAML text. The values
 * are a map of those without a profile. Unless showsSecrets is set, a stored secret is masked in it,
 * and masks has the text to display for each new one. The documents for profiles are in
 * profiles: {changes, lists}, as the server has compared them. The warnings are the server's.
 * An error has the property line, if the line is known. The text of a profile cannot have documents
 * for profiles, and the error then names the application in belongsTo.
 */
export async function parseText(application, text, signal, showsSecrets = false) {
  const options = { signal, headers: showsSecrets ? WITH_SECRETS : WITH_MASKS };
  const { lines, changes, lists, warnings, format } = await compareText(application, text, options);
  const masks = await unmask(changes, application, text, signal);
  const hasProfile = ({ profile }) => profile !== undefined;
  const values = new Map(lines.filter((line) => !hasProfile(line)).map(({ key, value }) => [key, value]));
  const profiles = { changes: changes.filter(hasProfile), lists: lists.filter(hasProfile) };
  const hasComments =
    format === 'PROPERTIES' ? PROPERTIES_COMMENT.test(text) : hasYamlComments(text, lines);
  return { values, masks, profiles, warnings, hasComments };
}
