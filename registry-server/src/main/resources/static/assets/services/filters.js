// The filters above the instances of a service: a text, and a choice of status, zone and version.
// They are part of the URL.

import { html, nothing } from '../lib.js';
import { t } from '../i18n.js';
import { fieldValue } from '../focus.js';
import { link, replaceRoute, withParameter } from '../router.js';
import { state } from '../store.js';
import { endpointMatches, wordsOf } from './search.js';
import '../shared/service-messages.js';

/** A facet with more values than this is left to the text filter. */
const MAX_FACET_VALUES = 8;
/** A shorter list can be read at a glance. */
const MIN_ROWS_FOR_FACETS = 10;

const FACETS = [
  { name: 'status', valueOf: (row) => row.state, labelOf: (value) => t('status.' + value) },
  { name: 'zone', valueOf: (row) => row.instance?.metadata.zone, labelOf: String },
  { name: 'version', valueOf: (row) => row.instance?.metadata.version, labelOf: String },
];

const byNumber = new Intl.Collator('en', { numeric: true });

export function filterRows(rows, query) {
  const words = wordsOf(query.q ?? '');
  const chosen = FACETS.filter(({ name }) => query[name]);
  const hasChosenValues = (row) =>
    chosen.every(({ name, valueOf }) => valueOf(row) === query[name]);
  return rows.filter((row) => hasChosenValues(row) && endpointMatches(row, words));
}

function setParameter(name, value) {
  const { view, parts, query } = state.route;
  replaceRoute(view, parts, withParameter(query, name, value));
}

export function renderFilters(rows, found, query) {
  const isFiltered = found.length < rows.length;
  const summary = t('instance.found', { found: found.length, count: rows.length });
  return html`<div class="instance-filters">
      <input
        type="search"
        aria-label=${t('instance.filter')}
        placeholder=${t('instance.filter')}
        autocomplete="off"
        spellcheck="false"
        .value=${fieldValue(query.q ?? '')}
        @input=${({ target }) => setParameter('q', target.value)}
      />
      <span class="soft" role="status">${isFiltered ? summary : nothing}</span>
      ${renderDetailsSwitch(query)}
    </div>
    <div class="facets">${FACETS.map((facet) => renderFacet(facet, rows, query))}</div>`;
}

export function renderDetailsSwitch(query) {
  return html`<label>
    <input
      type="checkbox"
      .checked=${'details' in query}
      @change=${({ target }) => setParameter('details', target.checked ? 'all' : '')}
    />${t('instance.details')}
  </label>`;
}

/** Renders a link for each value. The link of the chosen value removes the choice. */
function renderFacet({ name, valueOf, labelOf }, rows, query) {
  const chosen = query[name];
  const rowsByValue = Map.groupBy(rows.filter(valueOf), valueOf);
  const offersChoice =
    rows.length >= MIN_ROWS_FOR_FACETS &&
    rowsByValue.size > 1 &&
    rowsByValue.size <= MAX_FACET_VALUES;
  const values = new Set(offersChoice ? rowsByValue.keys() : []);
  if (chosen) {
    values.add(chosen);
  }
  if (values.size === 0) {
    return nothing;
  }
  const renderValue = (value) => {
    const target = withParameter(query, name, value === chosen ? '' : value);
    return html`<a
      href=${link(state.route.view, state.route.parts, target)}
      aria-current=${value === chosen ? 'true' : nothing}
      >${labelOf(value)} <small>(${rowsByValue.get(value)?.length ?? 0})</small></a
    >`;
  };
  const label = t('instance.' + name);
  return html`<nav class="segments chips" aria-label=${label}>
    <small>${label}</small>${[...values].sort(byNumber.compare).map(renderValue)}
  </nav>`;
}
