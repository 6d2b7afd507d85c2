// Re-exports lit-html, the console's only library, from its WebJar.
export { html, svg, render, noChange, nothing } from '../webjars/lit-html/lit-html.js';
export { Directive, directive } from '../webjars/lit-html/directive.js';
export { repeat } from '../webjars/lit-html/directives/repeat.js';
