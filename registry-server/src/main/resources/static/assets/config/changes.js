// Dialogs that write and delete properties. Each change is conditional on the version that the
// user saw.

import { html, nothing } from '../lib.js';
import { t, formatTime } from '../i18n.js';
import { WITH_SECRETS, callApi, apiPath } from '../api.js';
import { openDialog, renderReasonField, restoreLineEndings } from '../dialog.js';
import { redraw } from '../store.js';
import { navigateTo } from '../router.js';
import { renderDiff } from '../shared/diff.js';
import { hasMasks } from '../shared/secrets.js';
import { principalName } from '../shared/author.js';
import { breakable } from './breakable.js';
import { findGaps, missingElements } from './lists.js';

const propertyPath = (application, key) => apiPath`config/${application}/${key}`;
/** Returns the display name of a value's author. Programs other than Roster record no author. */
export const writerName = ({ by }) => (by === null ? t('config.other') : principalName(by));
const ifMatch = (version) => ({ 'If-Match': '"' + version + '"' });
const IF_ABSENT = { 'If-None-Match': '*' };

function renderValueField(value) {
  return html`<label>
    ${t('config.value')} <textarea name="value" spellcheck="false" .value=${value}></textarea>
  </label>`;
}

export function askAdd(application, onChanged) {
  openDialog({
    title: t('config.add.title'),
    text: t('config.add.text'),
    confirm: t('config.add.confirm'),
    content: () => renderAddFields(application),
    action: async (fields) => {
      await callApi('PUT', propertyPath(fields.application, fields.key), {
        body: { value: fields.value, reason: fields.reason },
        headers: IF_ABSENT,
      });
      navigateTo('config', [fields.application]);
      onChanged();
    },
  });
}

function renderAddFields(application) {
  return html`<label>
      ${t('config.application')}
      <input
        name="application"
        required
        autocomplete="off"
        spellcheck="false"
        .value=${application ?? ''}
      />
    </label>
    <label>
      ${t('config.key')}
      <input
        name="key"
        required
        autocomplete="off"
        spellcheck="false"
        placeholder="ride.price"
      /> </label
    >${renderValueField('')}${renderReasonField()}`;
}

/** Asks for a value and writes it over the version that is shown. */
export function askEdit(application, key, property, onChanged) {
  const edit = { application, key, base: property, now: undefined };
  openDialog({
    title: t('config.edit.title', { key }),
    confirm: t('config.edit.confirm'),
    content: () => {
      const conflictNote = edit.now === undefined ? nothing : renderConflict(edit);
      const maskNote = property.masked ? html`<p class="soft">${t('secrets.kept')}</p>` : nothing;
      return html`<p>${describeEdit(application, key, edit)}</p>
        ${renderValueField(property.value)}${maskNote}${renderReasonField()}${conflictNote}`;
    },
    action: ({ value, reason }) =>
      write(edit, { value: restoreLineEndings(value, property.value), reason }, onChanged),
  });
}

function describeEdit(application, key, edit) {
  if (edit.base) {
    return t('config.edit.text', { key, application, version: edit.base.version });
  }
  return t('config.deleted');
}

/**
 * Writes the edited value. On a version conflict, stores the current property in edit.now (null if
 * it was deleted) and rethrows the error.
 */
async function write(edit, body, onChanged) {
  const { application, key, base } = edit;
  try {
    const headers = base ? ifMatch(base.version) : IF_ABSENT;
    await callApi('PUT', propertyPath(application, key), { body, headers });
  } catch (error) {
    if (error.status === 412) {
      edit.now = (await callApi('GET', apiPath`config/${application}`)).properties[key] ?? null;
    }
    throw error;
  }
  onChanged();
}

/** Renders a concurrent change, with a button that makes it the base version of the edit. */
function renderConflict(edit) {
  const { base, now } = edit;
  const acceptAsBase = () => {
    edit.base = now;
    edit.now = undefined;
    redraw();
  };
  return html`<section class="note warn" role="alert">
    <strong>${describeConflict(now)}</strong>
    ${now ? renderDiff(base?.value ?? '', now.value, now.masked) : nothing}
    <button type="button" class="quiet" @click=${acceptAsBase}>${t('config.goon')}</button>
  </section>`;
}

function describeConflict(now) {
  if (now) {
    return t('config.meanwhile', { by: writerName(now), at: formatTime(now.at) });
  }
  return t('config.deleted');
}

function renderGapWarning(storedKeys, deletedKey) {
  const remaining = storedKeys.filter((key) => key !== deletedKey);
  const [missing] = missingElements(findGaps(storedKeys, remaining));
  if (!missing) {
    return nothing;
  }
  return html`<div class="note warn" role="alert">
    <p>${t('config.gap', { keys: missing })}</p>
    <p>${t('config.gap.advice')}</p>
  </div>`;
}

export function askRemove({ application, properties }, key, onChanged) {
  const { version } = properties[key];
  openDialog({
    title: t('config.delete.title', { key }),
    text: t('config.delete.text', { key, application, version }),
    confirm: t('config.delete'),
    danger: true,
    content: html`${renderGapWarning(Object.keys(properties), key)}${renderReasonField(true)}`,
    action: async ({ reason }) => {
      await callApi(
        'DELETE',
        propertyPath(application, key) + '?reason=' + encodeURIComponent(reason),
        { headers: ifMatch(version) },
      );
      onChanged();
    },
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
export function askRollBack(application, key, old, current, onChanged) {
  openDialog({
    title: t('config.back.title', { key }),
    text: t('config.back.text', { at: formatTime(old.at) }),
    confirm: t('config.back.confirm'),
    content: () =>
      html`${renderDiff(current?.value ?? '', old.value, hasMasks([current, old]))}
      ${renderReasonField()}`,
    action: async ({ reason }) => {
      const headers = current?.value != null ? ifMatch(current.version) : IF_ABSENT;
      const value = old.masked ? await loadSecret(application, key, old) : old.value;
      await callApi('PUT', propertyPath(application, key), { body: { value, reason }, headers });
      onChanged();
    },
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
