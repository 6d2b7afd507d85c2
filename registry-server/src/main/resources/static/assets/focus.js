// Keeps the keyboard's focus near its place when the focused element is removed or disabled.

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
