// The history of a property, and the comparison of two of its versions.

import { html, nothing } from '../lib.js';
import { t, formatTime } from '../i18n.js';
import { hasRole } from '../session.js';
import { navigateTo } from '../router.js';
import { renderDiff } from '../shared/diff.js';
import { askRollBack, writerName } from './changes.js';

/** Renders the author of a value and the reason for the change. */
export const renderWriter = (entry) => html`${writerName(entry)}${renderReason(entry)}`;

function renderReason(entry) {
  if (entry.by === null) {
    return nothing;
  }
  return html` <small>· ${entry.reason ?? t('author.noreason')}</small>`;
}

function renderValue(entry) {
  if (entry.value === null) {
    return html`<span class="pill">${t('config.gone')}</span>`;
  }
  return html`<code>${entry.value}</code>`;
}

function renderVersionSelect(name, chosen, versions, onSelect) {
  const renderOption = (entry) =>
    html`<option value=${entry.version} ?selected=${entry.version === chosen?.version}>
      ${formatTime(entry.at)} · ${writerName(entry)}
    </option>`;
  return html`<label>
    ${t('config.' + name)}
    <select @change=${(event) => onSelect(event.target.value)}>
      ${versions.map(renderOption)}
    </select>
  </label>`;
}

function renderComparison(application, key, versions, query) {
  const to = versions.find((entry) => entry.version === query.to) ?? versions[0];
  const from =
    versions.find((entry) => entry.version === query.from) ?? versions[versions.indexOf(to) + 1];
  const show = (selection) =>
    navigateTo('config', [application, key], {
      ...(from && { from: from.version }),
      to: to.version,
      ...selection,
    });
  return html`<section class="card">
    <h2>${t('config.compare')}</h2>
    ${renderDifference(versions, to, from, show)}
  </section>`;
}

function renderDifference(versions, to, from, show) {
  if (!from) {
    return html`<p class="soft">${t('config.nothing')}</p>`;
  }
  const fromSelect = renderVersionSelect('from', from, versions, (version) =>
    show({ from: version }),
  );
  const toSelect = renderVersionSelect('to', to, versions, (version) => show({ to: version }));
  return html`<div class="compare">${fromSelect}${toSelect}</div>
    ${renderDiff(from.value ?? '', to.value ?? '')}`;
}

export function renderHistory({ application, key, versions }, query, onChanged) {
  const current = versions.find((entry) => entry.current);
  return html`<section class="card" id="versions">
      <h2><code>${key}</code></h2>
      <div class="scroll" tabindex="0" role="region" aria-label=${t('config.history')}>
        <table class="properties stack">
          <thead>
            <tr>
              <th scope="col">${t('config.at')}</th>
              <th scope="col">${t('config.by')}</th>
              <th scope="col">${t('config.value')}</th>
              <th scope="col">${t('config.version')}</th>
              <th scope="col"><span class="unseen">${t('config.actions')}</span></th>
            </tr>
          </thead>
          <tbody>
            ${versions.map((entry) => renderVersionRow(application, key, onChanged, current, entry))}
          </tbody>
        </table>
      </div>
    </section>
    ${renderComparison(application, key, versions, query)}`;
}

function renderVersionRow(application, key, onChanged, current, entry) {
  return html`<tr>
    <td data-label=${t('config.at')}>${formatTime(entry.at)}</td>
    <td data-label=${t('config.by')}>${renderWriter(entry)}</td>
    <td data-label=${t('config.value')}>${renderValue(entry)}</td>
    <td data-label=${t('config.version')}>
      <code>${entry.version}</code
      >${entry.current ? html` <span class="pill good">${t('config.current')}</span>` : nothing}
    </td>
    <td class="acts">${renderRollBackButton(application, key, onChanged, current, entry)}</td>
  </tr>`;
}

function renderRollBackButton(application, key, onChanged, current, entry) {
  const canRollBack = hasRole('operator') && !entry.current && entry.value !== null;
  if (!canRollBack) {
    return nothing;
  }
  return html`<button
    class="quiet small"
    @click=${() => askRollBack(application, key, entry, current, onChanged)}
  >
    ${t('config.back')}
  </button>`;
}
