// Renders a waiting time as a bar. The longest wait on the page fills its bar.

import { html } from '../lib.js';

export function renderWaitBar(ms, longest, text) {
  const percent = Math.max(2, Math.round((100 * ms) / Math.max(1, longest)));
  return html`<span class="wait"><i style="width: ${percent}%"></i></span> <span>${text}</span>`;
}
