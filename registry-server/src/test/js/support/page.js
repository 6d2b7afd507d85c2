import { render } from 'console/lib.js';

/** Renders a template into a new element, and returns the element. */
export function draw(template) {
  const element = globalThis.document.createElement('div');
  render(template, element);
  return element;
}

/** Returns the text of an element, with single spaces. */
export function textOf(element) {
  return element.textContent.replace(/\s+/g, ' ').trim();
}

/** Returns the texts of the elements that match a selector. */
export const textsOf = (element, selector) => [...element.querySelectorAll(selector)].map(textOf);
