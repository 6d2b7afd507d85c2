// Keeps the keyboard's focus near its place when the focused element is removed or disabled, and
// keeps redraws out of the field in which the user types.

import { Directive, directive, noChange } from './lib.js';
import { state } from './store.js';

/**
 * Remembers the focused element.
 * @returns a function that focuses the element again, or else its nearest remaining section
 */
export function rememberFocus() {
  const focused = document.activeElement;
  if (focused === null || focused === document.body) {
    return () => {};
  }
  const areas = [focused.closest('dialog'), focused.closest('section'), focused.closest('main')];
  return () => {
    if (focused.isConnected && !focused.disabled) {
      focused.focus({ preventScroll: true });
      return;
    }
    const area = areas.find((each) => each?.isConnected);
    if (area) {
      area.tabIndex = -1;
      area.focus({ preventScroll: true });
    }
  };
}

/** Returns whether the keyboard has no element to work with. */
export function isFocusLost() {
  return document.activeElement === document.body || document.activeElement?.disabled === true;
}

class FieldValue extends Directive {
  #value;
  #isWritten = false;
  #visit;

  update({ element }, [value]) {
    if (value !== this.#value) {
      this.#value = value;
      this.#isWritten = false;
    }
    const mayBeTyping = document.activeElement === element && this.#visit === state.visit;
    this.#visit = state.visit;
    if (!this.#isWritten && !mayBeTyping) {
      element.value = value;
      this.#isWritten = true;
    }
    return noChange;
  }
}

/**
 * Binds the text of a field whose state follows the typing: .value=${fieldValue(text)}. That state
 * may lag behind, so a new value waits until the field has lost the focus. Only a new visit, as
 * after Back, writes it at once.
 */
export const fieldValue = directive(FieldValue);
