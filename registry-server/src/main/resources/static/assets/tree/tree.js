// The tree view: the tree of znodes, and the content and changes of the selected znode.

import { html, nothing } from '../lib.js';
import { addMessages, t } from '../i18n.js';
import { renderBranches, refresh, reveal } from './branches.js';
import {
  search,
  renderSearchField,
  renderSearchResults,
  isSearching,
  stopSearch,
} from './search.js';
import { deselect, select, renderZnode } from './znode.js';

addMessages({
  en: {
    'tree.znodes': 'Znodes',
    'tree.more': '… {count} more',
    'tree.keys': 'Arrow keys move through the tree and open it. Enter shows a znode.',
  },
  zh: {
    'tree.znodes': '节点',
    'tree.more': '… 还有 {count} 个',
    'tree.keys': '方向键移动并展开节点树，回车键查看节点。',
  },
});

const REFRESH_INTERVAL_MS = 5_000;

let timer = null;

const pathOf = (route) => '/' + route.parts.join('/');

export function view(route) {
  const path = pathOf(route);
  return html`<h1>${t('view.tree')}</h1>
    <div class="tree-view">
      <section class="card" aria-label=${t('tree.znodes')}>
        ${renderSearchField()} ${renderTreeOrResults(path)}
      </section>
      <div class="znode">${renderZnode(path, route.query) ?? nothing}</div>
    </div>`;
}

function renderTreeOrResults(path) {
  if (isSearching()) {
    return renderSearchResults();
  }
  return html`${renderBranches(path)}
    <p class="soft keys"><small>${t('tree.keys')}</small></p>`;
}

export function enter(route) {
  const path = pathOf(route);
  select(path);
  reveal(path);
  search(route.query.find);
  timer ??= setInterval(() => {
    if (!document.hidden && !isSearching()) {
      refresh();
    }
  }, REFRESH_INTERVAL_MS);
}

export function leave() {
  clearInterval(timer);
  timer = null;
  stopSearch();
  deselect();
}
