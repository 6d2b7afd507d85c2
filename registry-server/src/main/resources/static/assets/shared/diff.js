// Compares two texts line by line.

import { html, nothing } from '../lib.js';
import { addMessages, t } from '../i18n.js';

addMessages({
  en: {
    'diff.label': 'Differences',
    'diff.added': 'added',
    'diff.removed': 'removed',
    'diff.same': 'There is no difference.',
    'diff.masked': 'The masks are the same, but the secrets behind them may differ.',
  },
  zh: {
    'diff.label': '差异',
    'diff.added': '新增',
    'diff.removed': '删除',
    'diff.same': '没有差异。',
    'diff.masked': '掩码相同，但其背后的机密可能不同。',
  },
});

/**
 * Above this size the table of all pairs of lines is too large, and the differing part is shown as
 * replaced.
 */
const MAX_LINE_PAIRS = 1_000_000;

/**
 * Returns the difference as lines {sign: ' ' | '-' | '+', text}, based on the longest common
 * subsequence.
 */
export function diffLines(before, after) {
  const oldLines = before.split('\n');
  const newLines = after.split('\n');
  let start = 0;
  while (
    start < oldLines.length &&
    start < newLines.length &&
    oldLines[start] === newLines[start]
  ) {
    start++;
  }
  let end = 0;
  while (
    end < oldLines.length - start &&
    end < newLines.length - start &&
    oldLines.at(-1 - end) === newLines.at(-1 - end)
  ) {
    end++;
  }
  const unchanged = (text) => ({ sign: ' ', text });
  return [
    ...oldLines.slice(0, start).map(unchanged),
    ...diffMiddle(
      oldLines.slice(start, oldLines.length - end),
      newLines.slice(start, newLines.length - end),
    ),
    ...oldLines.slice(oldLines.length - end).map(unchanged),
  ];
}

/** Compares the lines that remain between the common prefix and the common suffix. */
function diffMiddle(oldLines, newLines) {
  if (oldLines.length * newLines.length > MAX_LINE_PAIRS) {
    return [
      ...oldLines.map((text) => ({ sign: '-', text })),
      ...newLines.map((text) => ({ sign: '+', text })),
    ];
  }
  const common = Array.from(
    { length: oldLines.length + 1 },
    () => new Uint32Array(newLines.length + 1),
  );
  for (let i = oldLines.length - 1; i >= 0; i--) {
    for (let j = newLines.length - 1; j >= 0; j--) {
      if (oldLines[i] === newLines[j]) {
        common[i][j] = common[i + 1][j + 1] + 1;
      } else {
        common[i][j] = Math.max(common[i + 1][j], common[i][j + 1]);
      }
    }
  }
  const result = [];
  for (let i = 0, j = 0; i < oldLines.length || j < newLines.length;) {
    if (i < oldLines.length && j < newLines.length && oldLines[i] === newLines[j]) {
      result.push({ sign: ' ', text: oldLines[i++] });
      j++;
    } else if (
      j === newLines.length ||
      (i < oldLines.length && common[i + 1][j] >= common[i][j + 1])
    ) {
      result.push({ sign: '-', text: oldLines[i++] });
    } else {
      result.push({ sign: '+', text: newLines[j++] });
    }
  }
  return result;
}

const SCREEN_READER_KEYS = { '-': 'diff.removed', '+': 'diff.added' };

/**
 * Renders the difference. Added and removed lines are marked by a sign and a word, not by colour
 * alone.
 */
export function renderDiff(before, after, isMasked = false) {
  if (before === after) {
    return html`<p class="soft">${t(isMasked ? 'diff.masked' : 'diff.same')}</p>`;
  }
  return html`<div class="diff code" role="group" aria-label=${t('diff.label')} tabindex="0">
    ${diffLines(before, after).map(renderLine)}
  </div>`;
}

/**
 * Renders only the lines of a change, for an element of the class diff. One of the texts may be
 * absent. Equal texts with masks are shown as replaced, because their secrets differ.
 */
export function renderDiffLines(before, after, isMasked = false) {
  const wholeText = (sign, text) =>
    text.split('\n').map((line) => renderLine({ sign, text: line }));
  if (before == null) {
    return wholeText('+', after);
  }
  if (after == null) {
    return wholeText('-', before);
  }
  if (isMasked && before === after) {
    return [...wholeText('-', before), ...wholeText('+', after)];
  }
  return diffLines(before, after).map(renderLine);
}

/** Renders one line. Whitespace inside its element is visible. */
function renderLine({ sign, text }) {
  const marker = html`<span aria-hidden="true">${sign}</span>`;
  return html`<div class=${lineClass(sign)}>${marker}${renderSpokenSign(sign)}${text}</div>`;
}

function renderSpokenSign(sign) {
  if (!SCREEN_READER_KEYS[sign]) {
    return nothing;
  }
  return html`<span class="unseen">${t(SCREEN_READER_KEYS[sign])}: </span>`;
}

function lineClass(sign) {
  if (sign === '+') {
    return 'plus';
  }
  if (sign === '-') {
    return 'minus';
  }
  return '';
}
