// Line breaks in long property names and URLs.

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
