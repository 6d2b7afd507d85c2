// A sparkline of a service's instance count over the last hour, small enough for a table row.

import { html, svg } from '../lib.js';
import { addMessages, t } from '../i18n.js';
import { instanceCountsByMinute } from '../model.js';

addMessages({
  en: {
    'curve.label': 'Instances in the last hour: from {least} to {most}',
  },
  zh: {
    'curve.label': '最近一小时的实例数：{least} 至 {most}',
  },
});

const HEIGHT = 22;

export function renderSparkline(name) {
  const counts = instanceCountsByMinute(name);
  const most = Math.max(1, ...counts);
  const y = (level) => HEIGHT - 2 - ((HEIGHT - 4) * level) / most;
  // Add points only where the count changes, because each of a hundred rows has a sparkline.
  let points = '';
  for (const [i, level] of counts.entries()) {
    if (level !== counts[i - 1]) {
      points += `${2 * i},${y(counts[i - 1] ?? level)} ${2 * i},${y(level)} `;
    }
  }
  points += `120,${y(counts.at(-1))}`;
  const shapes = svg`<polygon points="0,${HEIGHT} ${points} 120,${HEIGHT}"></polygon>
    <polyline points=${points}></polyline>`;
  return html`<svg
    class="curve"
    width="120"
    height=${HEIGHT}
    role="img"
    aria-label=${t('curve.label', { least: Math.min(...counts), most: Math.max(...counts) })}
  >
    ${shapes}
  </svg>`;
}
