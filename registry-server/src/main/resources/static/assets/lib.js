// Re-exports lit-html, the console's only library, from its WebJar.
export { html, svg, render, nothing } from '../webjars/lit-html/lit-html.js';
export { repeat } from '../webjars/lit-html/directives/repeat.js';
