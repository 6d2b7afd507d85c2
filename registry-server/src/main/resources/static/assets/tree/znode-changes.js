// Dialogs that create, write and delete znodes. Each describes its change first. Writes and
// deletions are conditional on the version that the user saw.

import { html, nothing } from '../lib.js';
import { t, formatTime } from '../i18n.js';
import { callApi } from '../api.js';
import { openDialog, renderReasonField, restoreLineEndings } from '../dialog.js';
import { redraw } from '../store.js';
import { znodeLink, childPath, znodeName, parentPath, loadZnode } from './branches.js';
import { renderDiff } from '../shared/diff.js';
import { protectionOf } from './znode-stat.js';

const MODES = ['PERSISTENT', 'PERSISTENT_SEQUENTIAL', 'CONTAINER'];

const znodeApiPath = (path, parameters = '') =>
  'znodes?path=' + encodeURIComponent(path) + parameters;
const forceParameter = (fields) => (fields.force ? '&force=true' : '');
const ifMatch = (version) => ({ 'If-Match': '"' + version + '"' });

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
          path: childPath(path, fields.name),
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
      <input name="name" required pattern="[^\\/]+" autocomplete="off" spellcheck="false" />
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

function renderDataField(data, encoding) {
  return html`<label>
      ${t('data.title')} <textarea name="data" spellcheck="false" .value=${data}></textarea>
    </label>
    <label>
      ${t('data.encoding')}
      <select name="encoding">
        <option value="utf-8" ?selected=${encoding === 'utf-8'}>${t('data.text')}</option>
        <option value="base64" ?selected=${encoding === 'base64'}>Base64</option>
      </select>
    </label>`;
}

export function askWrite(znode) {
  const { path } = znode;
  const state = { path, guard: protectionOf(path), base: znode, now: null };
  openDialog({
    title: t('write.title', { name: znodeName(path) }),
    confirm: t('write.confirm'),
    content: () =>
      html`<p>${t('write.text', { path, version: state.base.stat.version })}</p>
        ${renderDataField(znode.data ?? '', znode.encoding)}${renderReasonField()}
        ${state.now ? renderConflict(state) : nothing}${renderForceCheckbox(state.guard)}`,
    action: (fields) => runGuarded(state, () => write(state, fields)),
  });
}

/**
 * Writes the edited data. On a version conflict, stores the current znode in state.now and rethrows
 * the error.
 */
async function write(state, fields) {
  try {
    await callApi('PUT', znodeApiPath(state.path, forceParameter(fields)), {
      body: {
        data: restoreLineEndings(fields.data, state.base.data),
        encoding: fields.encoding,
        reason: fields.reason,
      },
      headers: ifMatch(state.base.stat.version),
    });
  } catch (error) {
    if (error.status === 412) {
      state.now = await loadZnode(state.path);
    }
    throw error;
  }
  await loadZnode(state.path).catch(() => {});
}

/** Renders a concurrent change, with a button that makes it the base version of the edit. */
function renderConflict(state) {
  const { base, now } = state;
  const heading = t('write.meanwhile', {
    version: now.stat.version,
    at: formatTime(now.stat.mtime),
  });
  const acceptAsBase = () => {
    state.base = now;
    state.now = null;
    redraw();
  };
  return html`<section class="note warn" role="alert">
    <strong>${heading}</strong>
    ${renderDiff(base.data ?? '', now.data ?? '')}
    <button type="button" class="quiet" @click=${acceptAsBase}>
      ${t('write.goon', { version: now.stat.version })}
    </button>
  </section>`;
}

export async function askDelete(znode) {
  const {
    path,
    stat: { version },
  } = znode;
  const { paths, complete } = await callApi(
    'GET',
    'znodes/search?limit=1000&path=' + encodeURIComponent(path),
  ).catch(() => ({ paths: [], complete: false }));
  const descendantCount = paths.length;
  const state = { path, guard: protectionOf(path) };
  const text = describeDeletion(path, version, complete, descendantCount);
  openDialog({
    title: t('remove.title', { name: znodeName(path) }),
    text,
    danger: true,
    confirm: deleteButtonLabel(complete, descendantCount),
    content: () => html`${renderReasonField()}${renderForceCheckbox(state.guard)}`,
    action: (fields) =>
      runGuarded(state, async () => {
        const recursive = descendantCount > 0 ? '&recursive=true' : '';
        const parameters =
          recursive + forceParameter(fields) + '&reason=' + encodeURIComponent(fields.reason);
        await callApi('DELETE', znodeApiPath(path, parameters), { headers: ifMatch(version) });
        await loadZnode(parentPath(path)).catch(() => {});
        location.hash = znodeLink(parentPath(path));
      }),
  });
}

function deleteButtonLabel(complete, descendantCount) {
  if (descendantCount === 0) {
    return t('remove.confirm');
  }
  if (complete) {
    return t('remove.all', { count: descendantCount + 1 });
  }
  return t('remove.everything');
}

function describeDeletion(path, version, complete, descendantCount) {
  if (descendantCount === 0) {
    return t('remove.text', { path, version });
  }
  const key = complete ? 'remove.below' : 'remove.atleast';
  return t(key, { path, version, count: descendantCount });
}
