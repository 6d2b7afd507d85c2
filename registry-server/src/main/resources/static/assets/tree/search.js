// Searches for znodes by a part of their path. The server runs the search.

import { html, nothing } from '../lib.js';
import { addMessages, t } from '../i18n.js';
import { fieldValue } from '../focus.js';
import { callApi } from '../api.js';
import { redraw, state as page } from '../store.js';
import { replaceRoute } from '../router.js';
import { renderError } from '../dialog.js';
import { znodeLink } from './branches.js';

addMessages({
  en: {
    'search.label': 'Search by path',
    'search.none': 'No path contains this text.',
    'search.found': '{count} found',
    'search.going': 'Searching …',
    'search.bound': 'There may be more: {searched} znodes were searched. Search for a longer ' +
      'part of the path.',
  },
  zh: {
    'search.label': '按路径搜索',
    'search.none': '没有路径包含这段文字。',
    'search.found': '找到 {count} 个',
    'search.going': '正在搜索…',
    'search.bound': '可能还有更多结果：已搜索 {searched} 个节点。请输入更长的路径片段。',
  },
});

const DEBOUNCE_MS = 250;
const RETRY_DELAY_MS = 2_000;

let searchText = '';
/** The search result {paths, searched, complete}, or null until the server responds. */
let result = null;
let error = null;
let controller = null;
let timer = null;

function onSearchInput(event) {
  const find = event.target.value.trim();
  const { find: _, ...others } = page.route.query;
  const query = find ? { ...others, find } : others;
  replaceRoute('tree', page.route.parts, query);
}

/** Schedules a search for the text from the URL, if that text has changed. */
export function search(find = '') {
  if (find !== searchText) {
    stopSearch();
    searchText = find;
    timer = searchText ? setTimeout(runSearch, DEBOUNCE_MS) : null;
    redraw();
  }
}

async function runSearch() {
  const ownController = new AbortController();
  controller = ownController;
  try {
    result = await callApi('GET', 'znodes/search?text=' + encodeURIComponent(searchText), {
      signal: ownController.signal,
    });
    error = null;
  } catch (failure) {
    error = ownController.signal.aborted ? null : failure;
    if (error?.isTemporary) {
      timer = setTimeout(runSearch, RETRY_DELAY_MS);
    }
  }
  redraw();
}

export function stopSearch() {
  clearTimeout(timer);
  controller?.abort();
  searchText = '';
  result = null;
  error = null;
}

export const isSearching = () => searchText !== '';

export function renderSearchField() {
  return html`<label>
    ${t('search.label')}
    <input
      type="search"
      name="find"
      autocomplete="off"
      spellcheck="false"
      .value=${fieldValue(searchText)}
      @input=${onSearchInput}
    />
  </label>`;
}

function highlightMatch(path) {
  const at = path.toLowerCase().lastIndexOf(searchText.toLowerCase());
  const before = path.slice(0, at);
  const match = path.slice(at, at + searchText.length);
  const after = path.slice(at + searchText.length);
  return html`${before}<mark>${match}</mark>${after}`;
}

export function renderSearchResults() {
  if (error) {
    return renderError(error);
  }
  const { paths = [], searched = 0, complete = true } = result ?? {};
  return html`<p class="soft" role="status">${describeResult(paths)}</p>
    ${complete ? nothing : html`<p class="note warn">${t('search.bound', { searched })}</p>`}
    <ul class="found">
      ${paths.map(renderResult)}
    </ul>`;
}

function renderResult(path) {
  return html`<li>
    <a class="code" href=${znodeLink(path, { find: searchText })}>${highlightMatch(path)}</a>
  </li>`;
}

function describeResult(paths) {
  if (result === null) {
    return t('search.going');
  }
  if (paths.length || !result.complete) {
    return t('search.found', { count: paths.length });
  }
  return t('search.none');
}
