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
    const { changes, unchanged, profiles = [], warnings = [], format } = answer;
    const lines = [...changes, ...unchanged].filter(({ value }) => value !== undefined);
    return { lines, changes, profiles, warnings, format };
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

/** Gives each masked line its real value as secret, and marks those that differ from the stored one. */
async function addSecrets({ lines, changes }, application, text, signal) {
  const masked = lines.filter((line) => line.masked);
  if (masked.length === 0) {
    return;
  }
  const real = await compareText(application, text, { signal, headers: WITH_SECRETS });
  for (const line of masked) {
    line.secret = real.lines.find(({ profile, key }) => profile === line.profile && key === line.key).value;
    // The server also marks a line in which only the stored value is masked.
    line.masked = line.secret !== line.value;
    line.isNewSecret = line.masked && changes.includes(line);
  }
}

/**
 * Returns {documents, warnings, hasComments} for a properties or YAML text. The documents map each
 * profile of the text to its properties by key. The first has the profile undefined. Unless
 * showsSecrets is set, a secret is {value, masked, secret, isNewSecret}, with a mask in its value.
 * An error has the property line, if the line is known. The text of a profile cannot have documents
 * for profiles, and the error then names the application in belongsTo.
 */
export async function parseText(application, text, signal, showsSecrets = false) {
  const options = { signal, headers: showsSecrets ? WITH_SECRETS : WITH_MASKS };
  const comparison = await compareText(application, text, options);
  await addSecrets(comparison, application, text, signal);
  const { lines, profiles, warnings, format } = comparison;
  const documents = new Map([undefined, ...profiles].map((profile) => [profile, new Map()]));
  lines.forEach((line) => documents.get(line.profile).set(line.key, line));
  const hasComments =
    format === 'PROPERTIES' ? PROPERTIES_COMMENT.test(text) : hasYamlComments(text, lines);
  return { documents, warnings, hasComments };
}
