// The selected znode: its data, its stat, its children, and its live changes.

import { html, nothing } from '../lib.js';
import { formatTime, t } from '../i18n.js';
import { callApi, secrets } from '../api.js';
import { redraw } from '../store.js';
import { subscribe } from '../live.js';
import { hasRole } from '../session.js';
import { renderError } from '../dialog.js';
import { znodeLink, childPath, znodeName, loadZnode } from './branches.js';
import { renderAuthor } from '../shared/author.js';
import { renderSecretsButton } from '../shared/secrets.js';
import { renderData } from './znode-data.js';
import { askCreate, askDelete, askWrite } from './znode-changes.js';
import { kindOf, protectionOf, renderStat } from './znode-stat.js';
import './znode-messages.js';

const MAX_EVENTS = 100;
const MAX_CHILDREN = 100;
const RELOAD_DELAY_MS = 100;
const RETRY_DELAY_MS = 2_000;

let selected = null;
let recursive = false;

/** Selects a znode, and watches it until another one is selected. */
export function select(path) {
  if (selected?.path === path) {
    return;
  }
  deselect();
  selected = {
    path,
    znode: null,
    error: null,
    events: [],
    changes: [],
    changesError: null,
    status: 'connecting',
    wasConnected: false,
    close: () => {},
    timer: null,
  };
  load(selected);
  watch(selected);
}

export function deselect() {
  selected?.close();
  clearTimeout(selected?.timer);
  selected = null;
}

async function load(selection) {
  try {
    const withSecrets = secrets.areShown();
    const znode = await loadZnode(selection.path);
    if (withSecrets !== secrets.areShown()) {
      scheduleReload(selection);
      return;
    }
    selection.znode = znode;
    selection.error = null;
  } catch (error) {
    selection.error = error;
    if (!error.isTemporary) {
      selection.znode = null;
    }
  }
  redraw();
  try {
    const query = 'changes?limit=20&path=' + encodeURIComponent(selection.path);
    selection.changes = (await callApi('GET', query)).changes;
    selection.changesError = null;
  } catch (error) {
    selection.changesError = error;
  }
  if (selection.error?.isTemporary || selection.changesError?.isTemporary) {
    scheduleReload(selection, RETRY_DELAY_MS);
  }
  redraw();
}

function watch(selection) {
  selection.close();
  selection.close = subscribe(
    'znodes/stream?path=' + encodeURIComponent(selection.path) + '&recursive=' + recursive,
    (event, body) => {
      if (['created', 'changed', 'deleted'].includes(event)) {
        selection.events = [{ event, path: body.path, at: Date.now() }, ...selection.events].slice(
          0,
          MAX_EVENTS,
        );
        scheduleReload(selection);
        redraw();
      }
    },
    (status) => {
      // After a reconnection, reload to pick up the changes that were missed.
      if (status === 'live') {
        if (selection.wasConnected) {
          scheduleReload(selection);
        }
        selection.wasConnected = true;
      }
      const isRetry = status === 'connecting' && selection.status === 'lost';
      selection.status = isRetry ? 'lost' : status;
      redraw();
    },
  );
}

/** Schedules a reload, so that a burst of events causes only one request. */
function scheduleReload(selection, delay = RELOAD_DELAY_MS) {
  if (selection !== selected) {
    return;
  }
  selection.timer ??= setTimeout(() => {
    selection.timer = null;
    load(selection);
  }, delay);
}

function renderBreadcrumbs(path) {
  const parts = path.split('/').filter(Boolean);
  const links = parts.map((part, i) => {
    const ancestor = '/' + parts.slice(0, i + 1).join('/');
    const separator = i ? html`<span aria-hidden="true">/</span>` : nothing;
    return html`${separator}<a
        href=${znodeLink(ancestor)}
        aria-current=${ancestor === path ? 'page' : nothing}
        >${part}</a
      >`;
  });
  return html`<nav class="path code" aria-label=${t('tree.path')}>
    <a href=${znodeLink('/')}>/</a>${links}
  </nav>`;
}

function renderTitleCard(path, znode) {
  const guard = protectionOf(path);
  const mayChange = hasRole('operator') && guard !== 'never';
  return html`<section class="card">
    ${renderBreadcrumbs(path)}
    <div class="title">
      <h2 class="code">${znodeName(path)}</h2>
      ${renderButtons(path, znode, mayChange)}
    </div>
    ${renderKind(znode)} ${guard ? html`<p class="note">${t('guard.' + guard)}</p>` : nothing}
    ${mayChange && znode?.masked ? html`<p class="soft">${t('secrets.first')}</p>` : nothing}
    ${renderSecretsButton([znode], () => load(selected))}
  </section>`;
}

function renderKind(znode) {
  if (!znode) {
    return nothing;
  }
  const pills = kindOf(znode).names.map(
    (kind) => html`<span class="pill">${t('kind.' + kind)}</span> `,
  );
  return html`<p>
    ${pills}<span class="soft">${t('kind.' + kindOf(znode).names[0] + '.why')}</span>
  </p>`;
}

function renderButtons(path, znode, mayChange) {
  if (znode && mayChange) {
    return html`<div class="buttons">
      ${renderCreateButton(path, znode)}
      <button class="quiet" ?disabled=${znode.masked} @click=${() => askWrite(znode)}>
        ${t('tree.edit')}
      </button>
      ${renderDeleteButton(path, znode)}
    </div>`;
  }
  return nothing;
}

function renderDeleteButton(path, znode) {
  if (path === '/') {
    return nothing;
  }
  return html`<button class="harm" @click=${() => askDelete(znode)}>${t('tree.delete')}</button>`;
}

function renderCreateButton(path, znode) {
  if (kindOf(znode).ephemeral) {
    return nothing;
  }
  return html`<button class="quiet" @click=${() => askCreate(path)}>${t('tree.create')}</button>`;
}

function renderChildren({ path, children }) {
  return html`<section class="card">
    <h2>${t('tree.children')} <small>${children.length}</small></h2>
    ${renderChildList(path, children)} ${renderOmittedNote(children)}
  </section>`;
}

function renderOmittedNote(children) {
  if (children.length > MAX_CHILDREN) {
    return html`<p class="soft">${t('tree.more', { count: children.length - MAX_CHILDREN })}</p>`;
  }
  return nothing;
}

function renderChildList(path, children) {
  if (children.length === 0) {
    return html`<p class="soft">${t('tree.childless')}</p>`;
  }
  const items = children
    .slice(0, MAX_CHILDREN)
    .map(
      (name) => html`<li><a class="code" href=${znodeLink(childPath(path, name))}>${name}</a></li>`,
    );
  return html`<ul class="found">
    ${items}
  </ul>`;
}

function renderChanges() {
  const error = selected.error ? null : selected.changesError;
  if (selected.changes.length === 0 && !error) {
    return nothing;
  }
  return html`<section class="card">
    <h2>${t('changes.title')}</h2>
    ${error ? renderError(error) : nothing}
    <ul class="happened">
      ${selected.changes.map(renderChange)}
    </ul>
  </section>`;
}

function renderChange(change) {
  const detail = change.detail ? html`<code>${change.detail}</code>` : nothing;
  return html`<li>
    <time class="soft">${formatTime(change.at)}</time
    ><span class="pill">${t('watch.' + change.action.toLowerCase())}</span>${detail}
    ${renderAuthor(change)}
  </li>`;
}

function onRecursiveChange(event) {
  recursive = event.target.checked;
  watch(selected);
}

function renderLiveChanges() {
  return html`<section class="card">
    <div class="title">
      <h2>${t('watch.title')}</h2>
      <span class="pill ${selected.status}" role="status">${t('watch.' + selected.status)}</span>
    </div>
    <label class="check">
      <input
        type="checkbox"
        .checked=${recursive}
        @change=${onRecursiveChange}
      />${t('watch.below')}
    </label>
    <ul class="happened" aria-live="polite" aria-label=${t('watch.title')}>
      ${selected.events.map(renderEvent)}
    </ul>
    ${selected.events.length ? nothing : html`<p class="soft">${t('watch.nothing')}</p>`}
    <details>
      <summary>${t('watch.about')}</summary>
      <p>${t('watch.once')}</p>
      <p>${t('watch.lasting')}</p>
      <p>${t('watch.here')}</p>
    </details>
  </section>`;
}

function renderEvent({ event, path, at }) {
  return html`<li class="arrived">
    <time class="soft">${t('watch.at', { at: formatTime(at) })}</time
    ><span class="pill ${eventTone(event)}">${t('watch.' + event)}</span
    ><a class="code" href=${znodeLink(path)}>${path}</a>
  </li>`;
}

function eventTone(event) {
  if (event === 'created') {
    return 'good';
  }
  if (event === 'changed') {
    return 'warn';
  }
  return '';
}

/** Renders the selected znode. Returns null if the path is not selected. */
export function renderZnode(path, query) {
  if (selected?.path !== path) {
    return null;
  }
  const { znode, error } = selected;
  return html`${renderTitleCard(path, znode)} ${renderLoadError(error)}
  ${renderDetails(query, znode, error)} ${renderChanges()} ${renderLiveChanges()}`;
}

function renderDetails(query, znode, error) {
  if (znode) {
    return html`${renderData(znode, query)}${renderStat(znode)}${renderChildren(znode)}`;
  }
  if (error) {
    return nothing;
  }
  return html`<section class="card"><p class="soft reading">${t('tree.reading')}</p></section>`;
}

function renderLoadError(error) {
  if (error?.status === 404) {
    return html`<section class="card"><p>${t('tree.gone')}</p></section>`;
  }
  if (!error) {
    return nothing;
  }
  return html`<section class="card">${renderError(error)}</section>`;
}
