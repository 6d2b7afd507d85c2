// Makes the line breaks in values visible, and keeps accidental ones out of them.

import { html, nothing } from '../lib.js';
import { t } from '../i18n.js';
import { redraw } from '../store.js';

const LINE_BREAK = /(\r\n|\r|\n)/g;

const countLineBreaks = (text) => text.match(LINE_BREAK)?.length ?? 0;

/** Renders a text with a sign at each line break. Copied text has no additional characters. */
export function showLineBreaks(text, renderLine = (line) => line) {
  const renderBreak = (part) =>
    html`<span class="line-break" role="img" aria-label=${t('config.break')}></span>${part}`;
  return text.split(LINE_BREAK).map((part, i) => (i % 2 ? renderBreak(part) : renderLine(part)));
}

/** Returns a value for a difference, in which an empty last line would be easy to miss. */
export const markFinalBreak = (value) => value?.replace(/(?:\r\n|\r|\n)$/, '↵$&');

/** In a value of one line, Enter goes on to the next field. */
function onValueKey(event) {
  const { key, shiftKey, isComposing, target } = event;
  if (key === 'Enter' && !shiftKey && !isComposing && countLineBreaks(target.value) === 0) {
    event.preventDefault();
    target.form.elements.reason.focus();
  }
}

function renderBreakNote(text) {
  const count = countLineBreaks(text);
  if (/[\r\n]$/.test(text)) {
    return html`<span class="pill warn">${t('config.break.final')}</span>`;
  }
  return count > 0 ? t('config.break.count', { count }) : nothing;
}

/** Returns a function that renders the field for a value, in a form with a field for the reason. */
export function createValueField(value) {
  let text = value;
  const onInput = ({ target }) => {
    text = target.value;
    redraw();
  };
  return () =>
    html`<label>
        ${t('config.value')}
        <textarea
          name="value"
          spellcheck="false"
          aria-describedby="value-hint"
          .value=${value}
          @keydown=${onValueKey}
          @input=${onInput}
        ></textarea>
      </label>
      <p id="value-hint" class="soft">
        ${t('config.break.hint')} <span role="status">${renderBreakNote(text)}</span>
      </p>`;
}
