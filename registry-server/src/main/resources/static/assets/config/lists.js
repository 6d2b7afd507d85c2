// Finds and closes gaps in the indexes of lists. Spring Boot cannot bind a list with a gap.

const BRACKETS = /\[([^\]]*)]/g;

const INDEX = /^(?:0|[1-9]\d*)$/;

/** The version of a property or a list that does not exist, as a condition. */
export const NO_VERSION = '0';

/** Returns the part of a key before its first index, or undefined if it has none. */
export const listOf = (key) => key.match(/^(.*?)\[\d+]/s)?.[1];

/** Returns the version that a list has in the server's answer for an application. */
export function versionOfList({ lists = {} }, list) {
  return Object.hasOwn(lists, list) ? lists[list] : NO_VERSION;
}

/** Returns the set of texts in brackets that follow each name, also inside other lists. */
function indexesByName(keys) {
  const indexes = new Map();
  for (const key of keys) {
    for (const match of key.matchAll(BRACKETS)) {
      const name = key.slice(0, match.index);
      indexes.set(name, (indexes.get(name) ?? new Set()).add(match[1]));
    }
  }
  return indexes;
}

const isConsecutive = (indexes) => [...indexes].every((_, index) => indexes.has(String(index)));

/**
 * Returns the lists that get a gap if the stored keys are replaced, as a map from the name to the
 * sorted indexes. Only stored indexes from 0 on make a list, so errors[404] counts as a map.
 */
export function findGaps(storedKeys, keys) {
  const stored = indexesByName(storedKeys);
  const gaps = new Map();
  for (const [name, indexes] of indexesByName(keys)) {
    const wasList = stored.has(name) && isConsecutive(stored.get(name));
    const isNumbered = [...indexes].every((index) => INDEX.test(index));
    if (wasList && isNumbered && !isConsecutive(indexes)) {
      gaps.set(name, [...indexes].sort((a, b) => a - b));
    }
  }
  return gaps;
}

/** Returns the values with the elements of the lists numbered from 0, in their order. */
export function closeGaps(values, gaps) {
  const renumber = (brackets, index, offset, key) => {
    const indexes = gaps.get(key.slice(0, offset));
    return indexes ? `[${indexes.indexOf(index)}]` : brackets;
  };
  return new Map([...values].map(([key, value]) => [key.replace(BRACKETS, renumber), value]));
}

/** Returns the first missing element of each list, such as stops[1]. */
export function missingElements(gaps) {
  const firstMissing = (indexes) => indexes.findIndex((index, i) => index !== String(i));
  return [...gaps].map(([name, indexes]) => `${name}[${firstMissing(indexes)}]`);
}
