// The tree of znodes. A branch is loaded when it is expanded, and each item links to its znode. The
// keyboard controls follow the tree view of the ARIA Authoring Practices.

import { html, nothing, repeat } from '../lib.js';
import { callApi } from '../api.js';
import { t } from '../i18n.js';
import { redraw } from '../store.js';
import { link } from '../router.js';

const PAGE_SIZE = 200;

/** The loaded znodes by path, each with its sorted {children}. */
const loadedZnodes = new Map();
/** The paths whose last load has failed. */
const failedPaths = new Set();
const expandedPaths = new Set(['/']);
const limits = new Map();
let focusedPath = '/';

export const parentPath = (path) => path.slice(0, path.lastIndexOf('/')) || '/';
export const znodeName = (path) => path.slice(path.lastIndexOf('/') + 1) || '/';

export function childPath(path, name) {
  const prefix = path === '/' ? '' : path;
  return prefix + '/' + name;
}

export const znodeLink = (path, query) => link('tree', path.split('/').filter(Boolean), query);

/**
 * Loads and returns a znode, and caches its children. If the znode does not exist, removes it from
 * the tree and rethrows the error.
 */
export async function loadZnode(path, signal) {
  try {
    const znode = await callApi('GET', 'znodes?path=' + encodeURIComponent(path), { signal });
    loadedZnodes.set(path, { children: znode.children });
    failedPaths.delete(path);
    return znode;
  } catch (error) {
    if (error.status === 404) {
      evictSubtree(path);
    } else {
      failedPaths.add(path);
    }
    throw error;
  } finally {
    redraw();
  }
}

function evictSubtree(path) {
  for (const loadedPath of loadedZnodes.keys()) {
    if (loadedPath === path || loadedPath.startsWith(path + '/')) {
      loadedZnodes.delete(loadedPath);
    }
  }
  expandedPaths.delete(path);
  const siblings = loadedZnodes.get(parentPath(path));
  if (path !== '/' && siblings) {
    siblings.children = siblings.children.filter((name) => name !== znodeName(path));
  }
}

/** Returns the cached children of a znode, or undefined if it has not been loaded. */
export function childrenOf(path) {
  return loadedZnodes.get(path)?.children;
}

/** Expands the ancestors of a path, so that its znode is visible. */
export async function reveal(path) {
  focusedPath = path;
  const ancestors = [];
  for (let ancestor = path; ancestor !== '/'; ancestor = parentPath(ancestor)) {
    ancestors.unshift(parentPath(ancestor));
  }
  for (const ancestor of ancestors) {
    expandedPaths.add(ancestor);
    const next = ancestors[ancestors.indexOf(ancestor) + 1] ?? path;
    if (!loadedZnodes.get(ancestor)?.children.includes(znodeName(next))) {
      await loadZnode(ancestor).catch(() => {});
    }
  }
  redraw();
}

/** Reloads the expanded branches, because only the selected znode is watched for changes. */
export async function refresh() {
  for (const row of visibleRows().filter((candidate) => candidate.open)) {
    await loadZnode(row.path).catch(() => {});
  }
}

function visibleRows() {
  const rows = [];
  const walk = (path, level, position, size) => {
    const children = childrenOf(path);
    const opened = expandedPaths.has(path) && children?.length !== 0;
    rows.push({ path, level, position, size, open: opened, leaf: children?.length === 0 });
    if (opened && children) {
      const limit = limits.get(path) ?? PAGE_SIZE;
      children
        .slice(0, limit)
        .forEach((name, i) => walk(childPath(path, name), level + 1, i + 1, children.length));
      if (children.length > limit) {
        rows.push({
          path: path + '//more',
          more: path,
          count: children.length - limit,
          level: level + 1,
          position: limit + 1,
          size: children.length,
        });
      }
    }
  };
  walk('/', 1, 1, 1);
  return rows;
}

function toggle(path, expand = !expandedPaths.has(path)) {
  if (expand) {
    expandedPaths.add(path);
    loadZnode(path).catch(() => {});
  } else {
    expandedPaths.delete(path);
  }
  redraw();
}

function showMore(path) {
  limits.set(path, (limits.get(path) ?? PAGE_SIZE) + PAGE_SIZE);
  redraw();
}

function focusRow(row) {
  if (row) {
    focusedPath = row.path;
    redraw();
    requestAnimationFrame(() =>
      requestAnimationFrame(() => document.querySelector('[role=treeitem][tabindex="0"]')?.focus()),
    );
  }
}

function onKey(event) {
  if (event.altKey || event.ctrlKey || event.metaKey) {
    return;
  }
  const rows = visibleRows();
  const index = Math.max(
    0,
    rows.findIndex(({ path }) => path === focusedPath),
  );
  const row = rows[index];
  const moves = {
    ArrowDown: () => focusRow(rows[index + 1]),
    ArrowUp: () => focusRow(rows[index - 1]),
    Home: () => focusRow(rows[0]),
    End: () => focusRow(rows.at(-1)),
    ArrowRight: () => {
      if (row.open) {
        focusRow(rows[index + 1]);
      } else if (!row.leaf && !row.more) {
        toggle(row.path, true);
      }
    },
    ArrowLeft: () => {
      if (row.open) {
        toggle(row.path, false);
      } else {
        const target = row.more ?? parentPath(row.path);
        focusRow(rows.find(({ path }) => path === target));
      }
    },
    ' ': () => event.target.click(),
  };
  if (moves[event.key]) {
    event.preventDefault();
    moves[event.key]();
  }
}

function renderItem(row, selected) {
  const style = '--level: ' + row.level;
  if (row.more) {
    const onMoreClick = (event) => {
      event.preventDefault();
      showMore(row.more);
    };
    return html`<a
      role="treeitem"
      class="more"
      href=${znodeLink(row.more)}
      style=${style}
      tabindex=${row.path === focusedPath ? 0 : -1}
      aria-selected="false"
      aria-level=${row.level}
      aria-posinset=${row.position}
      aria-setsize=${row.size}
      @click=${onMoreClick}
      >${t('tree.more', { count: row.count })}</a
    >`;
  }
  const onFocus = () => {
    focusedPath = row.path;
  };
  const onExpanderClick = (event) => {
    event.preventDefault();
    event.stopPropagation();
    if (!row.leaf) {
      toggle(row.path);
    }
  };
  return html`<a
    role="treeitem"
    href=${znodeLink(row.path)}
    style=${style}
    tabindex=${row.path === focusedPath ? 0 : -1}
    aria-level=${row.level}
    aria-posinset=${row.position}
    aria-setsize=${row.size}
    aria-selected=${row.path === selected}
    aria-expanded=${row.leaf ? nothing : row.open}
    @focus=${onFocus}
    ><span class="twist" aria-hidden="true" @click=${onExpanderClick}>${expanderSymbol(row)}</span
    ><span>${znodeName(row.path)}</span></a
  >`;
}

function expanderSymbol(row) {
  if (row.leaf) {
    return '';
  }
  if (row.open) {
    return '▾';
  }
  return '▸';
}

/** Renders the tree, marking the selected znode. */
export function renderBranches(selected) {
  const rows = visibleRows();
  if (!rows.some((row) => row.path === focusedPath)) {
    focusedPath = '/';
  }
  return html`<div role="tree" aria-label=${t('tree.znodes')} class="branches" @keydown=${onKey}>
    ${repeat(
      rows,
      (row) => row.path,
      (row) => renderItem(row, selected),
    )}
  </div>
  ${renderLoadState(rows.filter((row) => row.open))}`;
}

/** Tells an open branch that is not loaded from one without children. */
function renderLoadState(openRows) {
  const failed = openRows.find(({ path }) => failedPaths.has(path));
  if (failed) {
    return html`<p class="note bad" role="status">${t('tree.unread', failed)}</p>`;
  }
  if (openRows.some(({ path }) => !childrenOf(path))) {
    return html`<p class="soft">${t('tree.reading')}</p>`;
  }
  return nothing;
}
