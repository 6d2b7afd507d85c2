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
  return html`<button
      class="row-control"
      popovertarget=${id}
      aria-label=${label}
      title=${label}
      @keydown=${onButtonKey}
    >
      ⋯
    </button>
    <div
      class="row-menu"
      id=${id}
      popover
      @beforetoggle=${onBeforeToggle}
      @keydown=${(event) => moveFocus(event.currentTarget, event)}
      @click=${{ handleEvent: onItemClick, capture: true }}
    >
      ${items}
    </div>`;
}

function onButtonKey(event) {
  const menu = event.currentTarget.nextElementSibling;
  if (['ArrowDown', 'ArrowUp'].includes(event.key) && !isOpen(menu)) {
    menu.showPopover();
  }
  if (isOpen(menu)) {
    moveFocus(menu, event);
  }
}

const isOpen = (menu) => menu.matches(':popover-open');

/** Handles the arrow keys, Home and End. The browser closes a popover on Escape. */
function moveFocus(menu, event) {
  const items = [...menu.querySelectorAll('a, button:enabled')];
  const current = items.indexOf(document.activeElement);
  const indexByKey = {
    ArrowDown: (current + 1) % items.length,
    ArrowUp: Math.max(current, 0) - 1,
    Home: 0,
    End: -1,
  };
  if (event.key in indexByKey) {
    event.preventDefault();
    items.at(indexByKey[event.key]).focus();
  }
}

function onBeforeToggle({ currentTarget: menu, newState }) {
  if (newState === 'open') {
    placeAtButton(menu);
    closeWhenMoved(menu, positionOf(menu.previousElementSibling));
  }
}

function positionOf(element) {
  const { left, top } = element.getBoundingClientRect();
  return { x: scrollX + left, y: scrollY + top };
}

/**
 * Closes the menu before it can seem to belong to another row. No event reports that an element has
 * moved, so each frame checks it while the menu is open.
 */
function closeWhenMoved(menu, origin) {
  requestAnimationFrame(() => {
    if (!menu.isConnected) {
      return;
    }
    const { x, y } = positionOf(menu.previousElementSibling);
    if (Math.hypot(x - origin.x, y - origin.y) > GAP) {
      closeMenu(menu);
    } else if (isOpen(menu)) {
      closeWhenMoved(menu, origin);
    }
  });
}

/** Opens the menu towards the middle of the window, where it has room. */
function placeAtButton(menu) {
  const button = menu.previousElementSibling.getBoundingClientRect();
  const opensUpwards = button.top > innerHeight / 2;
  menu.style.top = scrollY + (opensUpwards ? button.top - GAP : button.bottom + GAP) + 'px';
  menu.style.left = scrollX + Math.min(button.right, innerWidth - GAP) + 'px';
  menu.style.translate = opensUpwards ? '-100% -100%' : '-100% 0';
}

/** Runs before the item's own handler, so that a dialog returns the focus to the button. */
function onItemClick({ currentTarget: menu }) {
  closeMenu(menu);
}

function closeMenu(menu) {
  menu.hidePopover();
  menu.previousElementSibling.focus({ preventScroll: true });
}
