// Shows the console's dialog in one element, which keeps what a test has typed.

import { render } from 'console/lib.js';
import { renderDialog } from 'console/dialog.js';
import { advance } from './clock.js';

const { window } = globalThis;
globalThis.FormData = window.FormData;

const element = window.document.createElement('div');

/** Draws the dialog, and returns its form, or null if it is closed. */
export function form() {
  render(renderDialog(), element);
  return element.querySelector('form');
}

export async function submit() {
  form().dispatchEvent(new window.Event('submit'));
  await advance();
}
