// Merges an edited text into the stored values. The values without a profile and those of each
// profile follow the same rules.
//
// A section has the properties of one profile, or those without a profile, as four maps by key:
// - opened: as they were when the editor was opened
// - originals: as they were when the user began to edit
// - stored: as they are now
// - edited: as the text has them
// The value of a property is what the page may display. If it is masked, secret is the real value.

import { byKey } from './changes.js';
import { fitsIntoText } from './editor-text.js';
import { closeGaps, findGaps, listOf, missingElements } from './lists.js';

const realValueOf = (property) => property?.secret ?? property?.value;

function keysOf({ opened, originals, edited, stored }, others = []) {
  const keys = new Set([...opened.keys(), ...originals.keys(), ...edited.keys(), ...stored.keys(), ...others]);
  return [...keys].filter(fitsIntoText);
}

function isEdited({ originals, edited }, key) {
  const property = edited.get(key);
  return Boolean(property?.isNewSecret) || property?.value !== originals.get(key)?.value;
}

function isChangedMeanwhile({ opened, originals, stored }, key) {
  const version = stored.get(key)?.version;
  return version !== opened.get(key)?.version || version !== originals.get(key)?.version;
}

/** Returns the lists that both the user and somebody else have changed. */
function findContestedLists(section) {
  const isContested = ([list, members]) =>
    list !== undefined &&
    members.some((key) => key.startsWith(list + '[0]')) &&
    members.some((key) => isEdited(section, key)) &&
    members.some((key) => isChangedMeanwhile(section, key));
  return [...Map.groupBy(keysOf(section), listOf)].filter(isContested).map(([list]) => list);
}

/** Returns a contested list in which a mask of the text stands for another secret by now, if any. */
export function findListWithOutdatedMask(section) {
  const isOutdatedMask = ([key, { masked, isNewSecret }]) =>
    masked && !isNewSecret && isChangedMeanwhile(section, key);
  const lists = [...section.edited].filter(isOutdatedMask).map(([key]) => listOf(key));
  return findContestedLists(section).find((list) => lists.includes(list));
}

/**
 * Returns the stored properties with the user's edits. The elements of a contested list may have
 * moved, so the user's list replaces it as a whole.
 */
function applyEdits(section, contestedLists) {
  const result = new Map(section.stored);
  for (const key of keysOf(section)) {
    if (!isEdited(section, key) && !contestedLists.includes(listOf(key))) {
      continue;
    }
    if (section.edited.has(key)) {
      result.set(key, section.edited.get(key));
    } else {
      result.delete(key);
    }
  }
  return result;
}

function effectOf(section, key, wanted) {
  if (isChangedMeanwhile(section, key)) {
    return 'conflict';
  }
  if (!wanted) {
    return 'deleted';
  }
  return section.stored.has(key) ? 'changed' : 'added';
}

function compare(section, result) {
  const { profile, originals, stored } = section;
  const changes = [];
  const keptKeys = [];
  for (const key of keysOf(section, result.keys())) {
    const wanted = result.get(key);
    const current = stored.get(key);
    const value = realValueOf(wanted);
    if (value !== realValueOf(current)) {
      changes.push({ profile, key, value, wanted, current, effect: effectOf(section, key, wanted) });
    } else if (isChangedMeanwhile(section, key)) {
      keptKeys.push(key);
    }
  }
  const isOutdated = keptKeys.some((key) => stored.get(key)?.version !== originals.get(key)?.version);
  return { changes: changes.sort(byKey), keptKeys, isOutdated };
}

/**
 * Returns the changes that the text makes to a section. What others have written since the editor
 * was opened stays (keptKeys), unless the user has edited it too, which is a conflict.
 * @param closesGaps whether to renumber the lists that would get a gap (missingKeys)
 */
export function merge(section, closesGaps) {
  const contestedLists = findContestedLists(section);
  const result = applyEdits(section, contestedLists);
  const gaps = findGaps(section.stored.keys(), result.keys());
  const comparison = compare(section, closesGaps ? closeGaps(result, gaps) : result);
  return { ...comparison, contestedLists, missingKeys: missingElements(gaps) };
}
