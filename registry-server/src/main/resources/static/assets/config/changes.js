// Dialogs that write and delete properties. Each change is conditional on the versions of the
// property and of its list that the user saw.

import { html, nothing } from '../lib.js';
import { t, formatTime } from '../i18n.js';
import { WITH_SECRETS, callApi, apiPath } from '../api.js';
import { openDialog, renderReasonField, restoreLineEndings } from '../dialog.js';
import { redraw } from '../store.js';
import { navigateTo } from '../router.js';
import { renderDiff, renderDiffLines } from '../shared/diff.js';
import { hasMasks } from '../shared/secrets.js';
import { principalName } from '../shared/author.js';
import { breakable } from './breakable.js';
import { createValueField, markFinalBreak } from './line-breaks.js';
import { findGaps, listOf, missingElements, versionOfList } from './lists.js';

const MAX_NAMED_KEYS = 10;

const propertyPath = (application, key) => apiPath`config/${application}/${key}`;
/** Returns the display name of a value's author. Programs other than Roster record no author. */
export const writerName = ({ by }) => (by === null ? t('config.other') : principalName(by));

const propertyOf = ({ properties }, key) => (Object.hasOwn(properties, key) ? properties[key] : null);

/**
 * Returns what a dialog knows of an application: {opened, shown, reload}. The first two are answers
 * of the server, and differ after a conflict.
 */
function snapshotOf(config) {
  const snapshot = { opened: config, shown: config };
  snapshot.reload = async () => {
    snapshot.shown = await callApi('GET', apiPath`config/${snapshot.shown.application}`);
  };
  return snapshot;
}

/** Writes a value, or deletes the property if there is none, unless the shown state has changed. */
function send(shown, key, { value, reason }) {
  const property = propertyOf(shown, key);
  const headers = property ? { 'If-Match': `"${property.version}"` } : { 'If-None-Match': '*' };
  const list = listOf(key);
  const isDeletion = value === undefined;
  const query = [
    ...(isDeletion ? ['reason=' + encodeURIComponent(reason)] : []),
    ...(list !== undefined && shown.lists ? ['listVersion=' + versionOfList(shown, list)] : []),
  ].join('&');
  const path = propertyPath(shown.application, key) + (query && '?' + query);
  if (isDeletion) {
    return callApi('DELETE', path, { headers });
  }
  return callApi('PUT', path, { body: { value, reason }, headers });
}

function renderValueDiff(before, after) {
  const [oldText, newText] = [before, after].map((each) => markFinalBreak(each?.value) ?? '');
  return renderDiff(oldText, newText, hasMasks([before, after]));
}

function renderPropertyConflict({ opened, shown }, key) {
  const [before, now] = [opened, shown].map((config) => propertyOf(config, key));
  if (before?.version === now?.version) {
    return nothing;
  }
  if (!now) {
    return html`<p><strong>${t('config.deleted')}</strong></p>`;
  }
  const heading = t('config.meanwhile', { by: writerName(now), at: formatTime(now.at) });
  return html`<p><strong>${heading}</strong></p>
    ${renderValueDiff(before, now)}`;
}

function renderListConflict({ opened, shown }, key) {
  const list = listOf(key);
  if (list === undefined || versionOfList(opened, list) === versionOfList(shown, list)) {
    return nothing;
  }
  const membersOf = ({ properties }) =>
    Object.entries(properties)
      .map(([name, property]) => ({ ...property, key: name }))
      .filter((member) => listOf(member.key) === list)
      .sort(byKey);
  const [before, now] = [opened, shown].map(membersOf);
  const toText = (members) => members.map((member) => `${member.key}=${member.value}`).join('\n');
  return html`<p><strong>${t('config.list.changed', { list, key })}</strong></p>
    ${renderDiff(toText(before), toText(now), hasMasks([...before, ...now]))}`;
}

/** Renders what has happened to a property and to its list since the dialog was opened. */
function renderConflict(snapshot, key) {
  return html`${renderPropertyConflict(snapshot, key)}${renderListConflict(snapshot, key)}`;
}

function renderGapWarning({ properties }, key, isDeletion = false) {
  const storedKeys = Object.keys(properties);
  const keys = isDeletion ? storedKeys.filter((each) => each !== key) : [...storedKeys, key];
  const [missing] = missingElements(findGaps(storedKeys, keys));
  if (!missing) {
    return nothing;
  }
  return html`<div class="note warn" role="alert">
    <p>${t('config.gap', { keys: missing })}</p>
    ${isDeletion ? html`<p>${t('config.gap.advice')}</p>` : nothing}
  </div>`;
}

/** Renders the field for the name of an application. */
export function renderApplicationField(application = '', onInput = nothing) {
  return html`<label>
    ${t('config.application')}
    <input
      name="application"
      required
      pattern=".*\\S.*"
      autocomplete="off"
      spellcheck="false"
      .value=${application}
      @input=${onInput}
    />
  </label>`;
}

/**
 * Asks for a new property.
 * @param config the application that the page shows, or null
 */
export function askAdd(config, onChanged) {
  const snapshot = snapshotOf(config);
  const renderValueField = createValueField('');
  const names = { application: config?.application, key: '' };
  const isShown = () => config !== null && names.application === config.application;
  const onNameInput = ({ target }) => {
    names[target.name] = target.value.trim();
    redraw();
  };
  const renderNotes = () =>
    html`${renderGapWarning(snapshot.shown, names.key)}${renderListConflict(snapshot, names.key)}`;
  openDialog({
    title: t('config.add.title'),
    text: t('config.add.text'),
    confirm: t('config.add.confirm'),
    content: () =>
      html`${renderApplicationField(config?.application, onNameInput)}
        <label>
          ${t('config.key')}
          <input
            name="key"
            required
            pattern=".*\\S.*"
            autocomplete="off"
            spellcheck="false"
            placeholder="ride.price"
            @input=${onNameInput}
          />
        </label>
        ${renderValueField()}${renderReasonField()}${isShown() ? renderNotes() : nothing}`,
    action: async (fields) => {
      const [application, key] = [fields.application.trim(), fields.key.trim()];
      Object.assign(names, { application, key });
      const lists = isShown() ? snapshot.shown.lists : undefined;
      await send({ application, properties: {}, lists }, key, fields);
      navigateTo('config', [application]);
      onChanged();
    },
    reload: async () => {
      const now = await callApi('GET', apiPath`config/${names.application}`);
      if (propertyOf(now, names.key)) {
        throw new Error(t('config.add.exists', names));
      }
      if (isShown()) {
        snapshot.shown = now;
      }
    },
  });
}

/** Asks for a value and writes it over the version that is shown. */
export function askEdit(config, key, onChanged) {
  const { application } = config;
  const { value: original, masked } = config.properties[key];
  const snapshot = snapshotOf(config);
  const renderValueField = createValueField(original);
  const maskNote = () => html`<p class="soft">${t('secrets.kept')}</p>`;
  openDialog({
    title: t('config.edit.title', { key }),
    text: () => {
      const version = propertyOf(snapshot.shown, key)?.version;
      return version ? t('config.edit.text', { key, application, version }) : t('config.add.text');
    },
    confirm: () => t(snapshot.shown === config ? 'config.edit.confirm' : 'config.goon'),
    content: () =>
      html`${renderValueField()}${masked ? maskNote() : nothing}${renderReasonField()}
      ${renderGapWarning(snapshot.shown, key)}${renderConflict(snapshot, key)}`,
    action: async ({ value, reason }) => {
      const isUnedited = value === original.replace(/\r\n?/g, '\n');
      const written = isUnedited ? original : restoreLineEndings(value, original);
      await send(snapshot.shown, key, { value: written, reason });
      onChanged();
    },
    reload: snapshot.reload,
  });
}

export function askRemove(config, key, onChanged) {
  const { application } = config;
  const snapshot = snapshotOf(config);
  const current = () => propertyOf(snapshot.shown, key);
  openDialog({
    title: t('config.delete.title', { key }),
    text: () => current() && t('config.delete.text', { key, application, version: current().version }),
    confirm: t('config.delete'),
    danger: true,
    canConfirm: () => current() !== null,
    content: () =>
      html`${renderGapWarning(snapshot.shown, key, true)}${renderReasonField(true)}
      ${renderConflict(snapshot, key)}`,
    action: async ({ reason }) => {
      await send(snapshot.shown, key, { reason });
      onChanged();
    },
    reload: snapshot.reload,
  });
}

/** Returns the real value of an old version. Its mask would leave the current secret in place. */
async function loadSecret(application, key, { version }) {
  const path = propertyPath(application, key) + '/versions';
  const { versions } = await callApi('GET', path, { headers: WITH_SECRETS });
  const found = versions.find((entry) => entry.version === version);
  if (!found) {
    throw new Error(t('config.back.gone'));
  }
  return found.value;
}

/** Asks for confirmation, and then writes an old value over the current one. */
export function askRollBack(config, key, old, onChanged) {
  const snapshot = snapshotOf(config);
  openDialog({
    title: t('config.back.title', { key }),
    text: t('config.back.text', { at: formatTime(old.at) }),
    confirm: t('config.back.confirm'),
    content: () =>
      html`${renderValueDiff(propertyOf(snapshot.shown, key), old)}
      ${renderGapWarning(snapshot.shown, key)}${renderReasonField()}
      ${renderConflict(snapshot, key)}`,
    action: async ({ reason }) => {
      const value = old.masked ? await loadSecret(config.application, key, old) : old.value;
      await send(snapshot.shown, key, { value, reason });
      onChanged();
    },
    reload: snapshot.reload,
  });
}

const KEY_COLLATOR = new Intl.Collator('en', { numeric: true });

/** Compares by key, and sorts routes[2] before routes[10]. */
export const byKey = (a, b) => KEY_COLLATOR.compare(a.key, b.key);

/** Renders the key of a change in a step, with its profile. */
export function renderStepKey({ profile, key }) {
  const badge = html` <span class="pill">${t('config.step.profile', { profile })}</span>`;
  return html`<code>${breakable(key)}</code>${profile ? badge : nothing}`;
}

/** Renders the lines of a change in a step. One of the values may be absent. */
export function renderChangeLines(before, value, isMasked) {
  return renderDiffLines(markFinalBreak(before), markFinalBreak(value), isMasked);
}

/** Returns the first keys as a list for a sentence. */
export function nameKeys(keys) {
  const names = keys.slice(0, MAX_NAMED_KEYS).join(t('config.refusal.comma'));
  const more = keys.length - MAX_NAMED_KEYS;
  return more > 0 ? t('config.refusal.more', { names, more }) : names;
}

/** Returns the key of a change for a sentence, with its profile. */
export function describeKey({ key, profile }) {
  return profile ? `${key} (${t('config.step.profile', { profile })})` : key;
}

/** Renders the question about the gaps that a step leaves in lists, in a form with a reason. */
export function renderGapNote({ missingKeys = [], isRenumbered }, closeGaps) {
  if (isRenumbered) {
    return html`<p class="note" role="status">${t('config.gap.closed')}</p>`;
  }
  if (missingKeys.length === 0) {
    return nothing;
  }
  const onClick = async ({ target }) => {
    // The button disappears, and would take the focus with it.
    target.form.elements.reason.focus();
    await closeGaps();
    redraw();
  };
  return html`<div class="note warn gap" role="alert">
    <span>${t('config.gap', { keys: nameKeys(missingKeys) })}</span>
    <button type="button" class="quiet small" @click=${onClick}>
      ${t('config.gap.close', { count: missingKeys.length })}
    </button>
  </div>`;
}

/**
 * Renders changes under one heading for each effect.
 * @param groups [{effect, heading, items}], where the items are rendered list entries
 */
export function renderChangeGroups(groups) {
  const renderGroup = ({ effect, heading, items }) =>
    html`<section class=${effect}>
      <h3>${heading}</h3>
      <ul>
        ${items}
      </ul>
    </section>`;
  // The later headings of a long list are out of sight.
  const summary = html`<p><strong>${groups.map(({ heading }) => heading).join(' · ')}</strong></p>`;
  return html`${groups.length > 1 ? summary : nothing}
    <div class="undo" role="group" aria-label=${t('diff.label')} tabindex="0">
      ${groups.map(renderGroup)}
    </div>`;
}
