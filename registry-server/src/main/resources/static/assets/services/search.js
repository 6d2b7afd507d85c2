// Finds instances by host, address and metadata, among those that the stream has delivered.

import { endpointOf, liveData, toEndpoint } from '../model.js';

/** The texts that a search needs, by instance. The stream replaces an instance that changes. */
const textsByInstance = new WeakMap();

const BATCH_SIZE = 250;
/** Lets the browser draw the view first. */
const PREPARATION_DELAY_MS = 100;
let preparation = null;

/**
 * Returns the one spelling of a host. As in the server, case, brackets, a final dot and the
 * notation of an IPv6 address do not matter.
 */
export function normalizeHost(address) {
  const host = address
    .trim()
    .toLowerCase()
    .replace(/^\[(.*)\]$|\.$/, '$1');
  const isIpv6 = host.includes(':') && URL.canParse(`http://[${host}]`);
  return isIpv6 ? new URL(`http://[${host}]`).hostname.slice(1, -1) : host;
}

/** Returns the host of an instance, or null if it has no address or is a copy of a foreign one. */
export function hostOf({ address, registeredBy }) {
  return address && registeredBy !== 'import' ? normalizeHost(address) : null;
}

/** Returns the hosts that find an instance. A client of Eureka can have a name and an address. */
function hostsOf(instance) {
  const host = hostOf(instance);
  if (!host) {
    return [];
  }
  return instance.ipAddress ? [...new Set([host, normalizeHost(instance.ipAddress)])] : [host];
}

/** Returns the metadata of an instance as an array of 'key=value'. */
export function metadataOf(instance) {
  return Object.entries(instance?.metadata ?? {}).map(([key, value]) => key + '=' + value);
}

/** A URL, which a log may have put in quotes or brackets. Group 1 is its host and port. */
const URL_IN_LOG = /^\W*[a-z][a-z\d+.:-]*:\/\/(?:[^/@]*@)?((?:\[[^\]]+\]|[\w.-]+)(?::\d+)?)/;

/** A socket address as Java prints it: name/address:port. The name and the port are optional. */
const JAVA_ADDRESS =
  /^\W*?([\w.-]*)\/(<unresolved>|\d+(?:\.\d+){3}|\[[^\]]+\]|[\da-f]*:[\da-f:]+)(:\d+)?\W*$/;

/** Quotes, brackets, and the punctuation that follows an address in a sentence. */
const PUNCTUATION = /["'`()[\]{}]|[,;]$|(?<=:\d+\W*)[.:]$/g;

/** Returns the ways to read a word from a log. The console shows [::1]:80 without brackets. */
function addressesIn(word) {
  const [, name, address, port = ''] = JAVA_ADDRESS.exec(word) ?? [];
  if (!address) {
    return [URL_IN_LOG.exec(word)?.[1] ?? word];
  }
  const withoutScope = address.replace(/%[^\]]*/, '');
  const hosts = [name, withoutScope, normalizeHost(withoutScope)];
  return hosts.filter(Boolean).map((host) => host + port);
}

/**
 * Splits a search into words. Each word is an array of spellings, of which one must match: the word
 * as it was typed, and the addresses in it without punctuation.
 */
export function wordsOf(text) {
  const words = text.toLowerCase().split(/\s+/).filter(Boolean);
  return words.map((word) => {
    const addresses = addressesIn(word).map((address) => address.replace(PUNCTUATION, ''));
    return [...new Set([word, ...addresses])].filter(Boolean);
  });
}

const containsWord = (text, word) => word.some((spelling) => text.includes(spelling));

/** Returns whether each word of a search is part of one of the texts, which may be missing. */
export function containsWords(texts, words) {
  const all = texts.join('\n').toLowerCase();
  return words.every((word) => containsWord(all, word));
}

/** Pads the numbers, so that 10.0.0.9 sorts before 10.0.0.10. Faster than a collator. */
const sortKeyOf = (text) => text.replace(/\d+/g, (digits) => digits.padStart(10, '0'));

const byKey = (a, b) => (a.key < b.key ? -1 : Number(a.key > b.key));

/** Returns the first items in the order of their keys, without sorting those beyond the limit. */
function sortBy(items, keyOf, limit = Infinity) {
  let candidates = [];
  let lastKey = null;
  for (const item of items) {
    const key = keyOf(item);
    if (lastKey === null || key < lastKey) {
      candidates.push({ item, key });
    }
    if (candidates.length >= 2 * limit) {
      candidates = candidates.sort(byKey).slice(0, limit);
      lastKey = candidates.at(-1).key;
    }
  }
  return candidates
    .sort(byKey)
    .slice(0, limit)
    .map(({ item }) => item);
}

/** Sorts endpoints by the numbers in their address and port, and then by the instance id. */
export function sortByAddress(endpoints) {
  return sortBy(endpoints, ({ place, instance }) => {
    if (!instance) {
      return addressKeyOf(place);
    }
    return orderOf(instance);
  });
}

/** Sorts objects by the numbers in their field host. */
export const sortByHost = (items) => sortBy(items, ({ host }) => sortKeyOf(host));

/** A blank sorts before all characters of an address, so the instances of a host stay together. */
const addressKeyOf = (place) => sortKeyOf(place.replace(/:(?=\d+$)/, ' '));

const orderOf = (instance) => textsOf(instance).order;

function textsOf(instance) {
  let texts = textsByInstance.get(instance);
  if (!texts) {
    const place = endpointOf(instance);
    const places = instance.ipAddress ? [place, instance.ipAddress + ':' + instance.port] : [place];
    texts = {
      hosts: hostsOf(instance),
      id: instance.id.toLowerCase(),
      service: instance.name.toLowerCase(),
      details: [...places, ...metadataOf(instance)].join('\n').toLowerCase(),
      order: [addressKeyOf(place), instance.id].join(' '),
    };
    textsByInstance.set(instance, texts);
  }
  return texts;
}

/**
 * Computes the texts of all instances in short tasks. For 10,000 instances, the first search would
 * otherwise need more than 100 ms.
 */
export function prepareSearch() {
  const remaining = allInstances();
  const prepareBatch = () => {
    remaining.splice(-BATCH_SIZE).forEach(textsOf);
    if (remaining.length > 0) {
      preparation = setTimeout(prepareBatch);
    }
  };
  clearTimeout(preparation);
  preparation = setTimeout(prepareBatch, PREPARATION_DELAY_MS);
}

/** Returns whether each word is part of the address, the id or the metadata of an endpoint. */
export function endpointMatches({ place, instance }, words) {
  const { id, details } = instance ? textsOf(instance) : { id: '', details: place.toLowerCase() };
  return words.every((word) => containsWord(details, word) || containsWord(id, word));
}

function allInstances() {
  const all = [];
  liveData.services.forEach((instances) => instances.forEach((instance) => all.push(instance)));
  return all;
}

/** Returns the instances on a host, sorted by service and port. */
export function instancesOnHost(address) {
  const host = normalizeHost(address);
  const found = allInstances().filter((instance) => textsOf(instance).hosts.includes(host));
  return sortBy(found, (instance) => instance.name + ' ' + orderOf(instance));
}

/**
 * Returns the first hosts whose address contains the text, as {host, count}, the first matching
 * instances, and the totals of both. If the text is the whole address of a host, that is the
 * exactHost, and only its instances match.
 */
export function searchInstances(text, maxHosts, maxInstances) {
  const words = wordsOf(text);
  const wantedHosts = words.length === 1 ? words[0].map(normalizeHost).filter(Boolean) : [];
  const hosts = new Map();
  let matches = [];
  for (const instance of allInstances()) {
    const texts = textsOf(instance);
    for (const host of texts.hosts) {
      if (containsWord(host, wantedHosts)) {
        hosts.set(host, { host, order: texts.order, count: (hosts.get(host)?.count ?? 0) + 1 });
      }
    }
    if (matchesSearch(texts, words)) {
      matches.push(instance);
    }
  }
  const exactHost = wantedHosts.find((host) => hosts.has(host)) ?? null;
  if (exactHost) {
    matches = instancesOnHost(exactHost);
  }
  return {
    exactHost,
    hostCount: hosts.size,
    hosts: sortBy(hosts.values(), ({ host, order }) => (host === exactHost ? '' : order), maxHosts),
    instanceCount: matches.length,
    instances: sortBy(matches, orderOf, maxInstances),
  };
}

/** The name of a service only narrows a search. Alone, it finds the service and no instances. */
export function matchesSearch({ id, service, details }, words) {
  const isInInstance = (word) => containsWord(details, word) || word.includes(id);
  const isInInstanceOrService = (word) => isInInstance(word) || containsWord(service, word);
  return words.some(isInInstance) && words.every(isInInstanceOrService);
}

/** Converts instances of any services to the rows of a table. */
export function rowsOf(instances) {
  return instances.map((instance) => ({
    ...toEndpoint(instance),
    service: instance.name,
    key: instance.path,
  }));
}
