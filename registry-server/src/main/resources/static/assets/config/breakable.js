// Line breaks and search marks in long property names and URLs.

import { html } from '../lib.js';

/** A word or a number such as 2.75, with the separators that follow it. */
const PART = /(?:\d\.(?=\d)|[^.,;/?&=_])*[.,;/?&=_]*/g;

/**
 * Lets a line end after a separator, instead of inside a word. Copied text has no additional
 * characters.
 */
export function breakable(text) {
  return text
    .match(PART)
    .filter(Boolean)
    .map((part) => html`${part}<wbr />`);
}

/** Returns a breakable text in which the first occurrence of the search is marked, in any case. */
export function marked(text, search) {
  const pattern = new RegExp(search.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&'), 'iu');
  const match = search ? pattern.exec(text) : null;
  if (!match) {
    return breakable(text);
  }
  const before = breakable(text.slice(0, match.index));
  const after = breakable(text.slice(match.index + match[0].length));
  return html`${before}<mark>${breakable(match[0])}</mark>${after}`;
}
