// Dialogs that create, write and delete znodes. Each describes its change first. Writes and
// deletions are conditional on the znode that the user saw, and on the znodes below it.

import { html, nothing } from '../lib.js';
import { t, formatTime } from '../i18n.js';
import { callApi } from '../api.js';
import { openDialog, renderError, renderReasonField, restoreLineEndings } from '../dialog.js';
import { redraw } from '../store.js';
import { znodeLink, childPath, znodeName, parentPath, loadZnode } from './branches.js';
import { renderDiff } from '../shared/diff.js';
import { recode } from './bytes.js';
import { protectionOf } from './znode-stat.js';

const MODES = ['PERSISTENT', 'PERSISTENT_SEQUENTIAL', 'CONTAINER'];

/** Sends a change that applies only if the znode is still the given one, in the given version. */
function changeZnode(method, { path, stat }, parameters, body) {
  const query = new URLSearchParams({ path, czxid: stat.czxid, ...parameters });
  return callApi(method, 'znodes?' + query, { body, headers: { 'If-Match': `"${stat.version}"` } });
}

/**
 * Renders the warning and the checkbox that confirms a change to a path that applications use. The
 * server enforces the protection.
 */
function renderForceCheckbox(guard) {
  if (!guard) {
    return nothing;
  }
  const rule = guard === true ? 'other' : guard;
  return html`<p class="note warn">${t('guard.' + rule)}</p>
    <label class="check">
      <input type="checkbox" name="force" required />${t('guard.meant')}
    </label>`;
}

/**
 * Runs an action, and adds the confirmation checkbox if the server rejects the path as protected.
 * The roots are configurable, so the console cannot recognize every protected path.
 */
async function runGuarded(state, action) {
  try {
    return await action();
  } catch (error) {
    if (
      error.problem?.type === 'urn:roster:problem:protected-znode' &&
      protectionOf(state.path) !== 'never'
    ) {
      state.guard ??= true;
    }
    throw error;
  }
}

export function askCreate(path) {
  const state = { path, guard: protectionOf(path), mode: MODES[0] };
  openDialog({
    title: t('create.title'),
    confirm: t('create.confirm'),
    content: () => renderCreateFields(path, state),
    action: (fields) =>
      runGuarded(state, async () => {
        const body = {
          path: childPath(path, fields.name.trim()),
          data: fields.data,
          encoding: fields.encoding,
          mode: fields.mode,
          reason: fields.reason,
        };
        const query = fields.force ? '?force=true' : '';
        const created = await callApi('POST', 'znodes' + query, { body });
        await loadZnode(path).catch(() => {});
        location.hash = znodeLink(created.path);
      }),
  });
}

function renderCreateFields(path, state) {
  const onModeChange = (event) => {
    state.mode = event.target.value;
    redraw();
  };
  return html`<label>
      ${t('create.path', { parent: path })}
      <input name="name" required pattern=" *[^ \\/][^\\/]*" autocomplete="off" spellcheck="false" />
    </label>
    <label>
      ${t('create.mode')}
      <select name="mode" @change=${onModeChange}>
        ${MODES.map((mode) => html`<option value=${mode}>${t('mode.' + mode)}</option>`)}
      </select>
    </label>
    <p class="soft">${t('mode.' + state.mode + '.why')} ${t('mode.ephemeral')}</p>
    ${renderDataField('', 'utf-8')}${renderReasonField()}${renderForceCheckbox(state.guard)}`;
}

function renderDataField(data, encoding, onEncodingChange) {
  return html`<label>
      ${t('data.title')} <textarea name="data" spellcheck="false" .value=${data}></textarea>
    </label>
    <label>
      ${t('data.encoding')}
      <select name="encoding" @change=${onEncodingChange}>
        <option value="utf-8" ?selected=${encoding === 'utf-8'}>${t('data.text')}</option>
        <option value="base64" ?selected=${encoding === 'base64'}>Base64</option>
      </select>
    </label>`;
}

export function askWrite(znode) {
  const { path } = znode;
  /** The base is what the write replaces. The draft is the text that the field was last given. */
  const state = { path, guard: protectionOf(path), base: znode, draft: znode, isStuck: false };
  const onEncodingChange = (event) => switchEncoding(state, event.target.form.elements);
  openDialog({
    title: t('write.title', { name: znodeName(path) }),
    text: () => t('write.text', { path, version: state.base.stat.version }),
    confirm: () => t(state.base === znode ? 'write.confirm' : 'write.goon'),
    content: () =>
      html`${renderDataField(znode.data ?? '', znode.encoding, onEncodingChange)}
      ${state.isStuck ? html`<p class="note warn" role="alert">${t('write.binary')}</p>` : nothing}
      ${renderReasonField()}${renderConflict(znode, state.base)}${renderForceCheckbox(state.guard)}`,
    action: (fields) =>
      runGuarded(state, async () => {
        const body = { ...editedData(state.draft, fields.data), reason: fields.reason };
        await changeZnode('PUT', state.base, { force: Boolean(fields.force) }, body);
        await loadZnode(path).catch(() => {});
      }),
    reload: async () => {
      state.base = await loadZnode(path);
    },
  });
}

function editedData({ data, encoding }, text) {
  return { data: restoreLineEndings(text, data), encoding };
}

/** Shows the bytes of the field in the chosen encoding, or takes the choice back if they are no text. */
function switchEncoding(state, { data, encoding }) {
  try {
    const converted = recode(editedData(state.draft, data.value), encoding.value);
    state.draft = { data: converted, encoding: encoding.value };
    data.value = converted;
    state.isStuck = false;
  } catch {
    encoding.value = state.draft.encoding;
    state.isStuck = true;
  }
  redraw();
}

/** Renders what others have done to the znode since the dialog was opened. */
function renderConflict(opened, now) {
  if (opened.stat.mzxid === now.stat.mzxid) {
    return nothing;
  }
  const { version, mtime, ctime, czxid } = now.stat;
  let heading = t('write.meanwhile', { version, at: formatTime(mtime) });
  if (czxid !== opened.stat.czxid) {
    heading = t('write.recreated', { at: formatTime(ctime) });
  }
  return html`<section class="note warn" role="alert">
    <strong>${heading}</strong> ${renderDiff(opened.data ?? '', now.data ?? '', now.masked)}
  </section>`;
}

export function askDelete(znode) {
  const { path } = znode;
  const state = { path, guard: protectionOf(path), base: znode, subtree: null, error: null };
  const loadSubtree = () => callApi('GET', 'znodes/subtree?path=' + encodeURIComponent(path));
  openDialog({
    title: t('remove.title', { name: znodeName(path) }),
    text: () => describeDeletion(state),
    danger: true,
    confirm: () => deleteButtonLabel(state.subtree),
    canConfirm: () => state.subtree !== null,
    content: () =>
      html`${state.error ? renderError(state.error) : nothing}${renderConflict(znode, state.base)}
      ${renderReasonField()}${renderForceCheckbox(state.guard)}`,
    action: ({ force, reason }) =>
      runGuarded(state, async () => {
        const { fingerprint } = state.subtree;
        const parameters = { recursive: true, fingerprint, force: Boolean(force), reason };
        await changeZnode('DELETE', state.base, parameters);
        await loadZnode(parentPath(path)).catch(() => {});
        location.hash = znodeLink(parentPath(path));
      }),
    reload: async () => {
      [state.base, state.subtree] = await Promise.all([loadZnode(path), loadSubtree()]);
    },
  });
  loadSubtree()
    .then(
      (subtree) => Object.assign(state, { subtree }),
      (error) => Object.assign(state, { error }),
    )
    .then(redraw);
}

function deleteButtonLabel(subtree) {
  if (subtree?.descendants > 0) {
    return t('remove.all', { count: subtree.descendants + 1 });
  }
  return t('remove.confirm');
}

function describeDeletion({ path, base, subtree, error }) {
  if (subtree === null) {
    return t(error ? 'remove.uncounted' : 'remove.counting');
  }
  const key = subtree.descendants === 0 ? 'remove.text' : 'remove.below';
  return t(key, { path, version: base.stat.version, count: subtree.descendants });
}
