// The addresses that a search finds among those that have left in the last hour.

import { html, nothing } from '../lib.js';
import { addMessages, t } from '../i18n.js';
import { link } from '../router.js';
import { endpointsOf, isInLastHour, liveData } from '../model.js';
import { namesAllPlaces } from '../shared/activity.js';
import { matchesSearch, normalizeHost, sortByAddress } from './search.js';

addMessages({
  en: {
    'departures.title': 'Left in the last hour',
    'departures.cut': 'So many instances have left that not all their addresses were searched. ' +
      'The page of a host lists its events.',
  },
  zh: {
    'departures.title': '最近一小时内下线',
    'departures.cut': '下线的实例过多，未能搜索全部地址。主机页面会列出该主机的事件。',
  },
});

const MAX_LISTED = 12;

const hostIn = (place) => normalizeHost(place.replace(/:\d+$/, ''));

/**
 * Returns the matching addresses at which their service has no instance now, as {service, place},
 * and whether all addresses were searched.
 * @param scope.service the only service to search, if any
 * @param scope.host the only host to search, if any
 */
export function searchDepartures(words, { service: onlyService, host }) {
  const found = [];
  let isComplete = true;
  for (const [service, entries] of words.length > 0 ? liveData.byService : []) {
    if (onlyService && service !== onlyService) {
      continue;
    }
    const left = entries.filter((entry) => entry.change === 'LEFT' && isInLastHour(entry));
    isComplete &&= left.every(namesAllPlaces);
    const matches = (place) =>
      host
        ? hostIn(place) === host
        : matchesSearch({ service: service.toLowerCase(), details: place.toLowerCase() }, words);
    const places = new Set(left.flatMap((entry) => Object.keys(entry.places)).filter(matches));
    if (places.size > 0) {
      endpointsOf(service).forEach(({ place }) => places.delete(place));
    }
    places.forEach((place) => found.push({ service, place }));
  }
  return { found: sortByAddress(found), isComplete };
}

/** Renders links to the pages of the found addresses, which have their events. */
export function renderDepartures({ found }) {
  if (found.length === 0) {
    return nothing;
  }
  const renderLink = ({ service, place }) =>
    html`<a href=${link('services', [service, place])}
      ><code>${place}</code> <small>${service}</small></a
    >`;
  const omitted = found.length - MAX_LISTED;
  return html`<h2 class="found-title" id="departures">${t('departures.title')}</h2>
    <nav class="segments chips" aria-labelledby="departures">
      ${found.slice(0, MAX_LISTED).map(renderLink)}
      ${omitted > 0 ? html`<small>${t('attention.more', { count: omitted })}</small>` : nothing}
    </nav>`;
}

/** Renders the result of a search without a current match: the departures, or else the text. */
export function renderDeparturesOr(text, departures) {
  if (departures.found.length > 0) {
    return renderDepartures(departures);
  }
  const cut = departures.isComplete ? nothing : t('departures.cut');
  return html`<p class="empty">${text} ${cut}</p>`;
}
