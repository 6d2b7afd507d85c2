// The button below a long table that shows further rows.

import { html, nothing } from '../lib.js';
import { t } from '../i18n.js';
import { redraw } from '../store.js';
import '../shared/service-messages.js';

const PAGE_SIZE = 100;

let furtherRows = 0;

/** Returns the number of rows to draw of a table that begins with this many. */
export const rowLimit = (first = PAGE_SIZE) => first + furtherRows;

export function resetRowLimit() {
  furtherRows = 0;
}

function showMore() {
  furtherRows += PAGE_SIZE;
  redraw();
}

export function renderMoreButton(count, limit = rowLimit()) {
  if (count > limit) {
    return html`<div class="buttons">
      <button class="quiet" @click=${showMore}>${t('services.more')}</button>
    </div>`;
  }
  return nothing;
}
