// The one control that holds all actions of a row.

import { html } from '../lib.js';

/** The space between the menu and its button, or the edge of the window, in pixels. */
const GAP = 4;

/**
 * Renders a button that opens a menu.
 * @param key identifies the row in its page
 * @param label the accessible name of the button
 * @param items the buttons and links of the menu
 */
export function renderRowMenu(key, label, items) {
  const id = 'menu-' + encodeURIComponent(key);
  return html`<button class="row-control" popovertarget=${id} aria-label=${label} title=${label}>
      ⋯
    </button>
    <div
      class="row-menu"
      id=${id}
      popover
      @beforetoggle=${placeAtButton}
      @click=${{ handleEvent: closeMenu, capture: true }}
    >
      ${items}
    </div>`;
}

/** Opens the menu towards the middle of the window, where it has room. */
function placeAtButton({ currentTarget: menu }) {
  const button = menu.previousElementSibling.getBoundingClientRect();
  const opensUpwards = button.top > innerHeight / 2;
  menu.style.top = scrollY + (opensUpwards ? button.top - GAP : button.bottom + GAP) + 'px';
  menu.style.left = scrollX + Math.min(button.right, innerWidth - GAP) + 'px';
  menu.style.translate = opensUpwards ? '-100% -100%' : '-100% 0';
}

/** Runs before the item's own handler, so that a dialog returns the focus to the button. */
function closeMenu({ currentTarget: menu }) {
  menu.hidePopover();
  menu.previousElementSibling.focus({ preventScroll: true });
}
