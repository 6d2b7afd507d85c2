// Reads what the review of a text needs: one section for the values without a profile, and one for
// each profile that has a document in the text. editor-merge.js describes a section.

import { t } from '../i18n.js';
import { WITH_MASKS, WITH_SECRETS, callApi, apiPath } from '../api.js';
import { parseText } from './editor-text.js';

const TIMEOUT_MS = 20_000;

const toMap = (properties = {}) => new Map(Object.entries(properties));

const readConfig = (name, options) => callApi('GET', apiPath`config/${name}`, options);

function profilesOf(application, { applications }) {
  const prefix = application + ',';
  const names = applications.map(({ name }) => name).filter((name) => name.startsWith(prefix));
  return names.map((name) => name.slice(prefix.length));
}

/** Returns the properties of an application's profiles by profile, or null if they cannot be read. */
export async function readProfiles(application) {
  const options = { signal: AbortSignal.timeout(TIMEOUT_MS), headers: WITH_MASKS };
  const read = async (profile) => {
    const { properties } = await readConfig(`${application},${profile}`, options);
    return [profile, properties];
  };
  try {
    const profiles = profilesOf(application, await callApi('GET', 'config', options));
    return new Map(await Promise.all(profiles.map(read)));
  } catch {
    return null;
  }
}

/** The secrets are read after the versions, so a secret that changes in between fails the write. */
async function withSecrets({ application, properties }, signal) {
  const stored = toMap(properties);
  const masked = [...stored].filter(([, property]) => property.masked);
  if (masked.length > 0) {
    const real = toMap((await readConfig(application, { signal, headers: WITH_SECRETS })).properties);
    masked.forEach(([key, property]) => stored.set(key, { ...property, secret: real.get(key)?.value }));
  }
  return stored;
}

async function originalsOf(draft, profile) {
  if (profile === undefined) {
    return { opened: toMap(draft.opened), originals: toMap(draft.properties) };
  }
  const profiles = await draft.openedProfiles;
  if (!profiles) {
    throw new Error(t('editor.profiles.unread'));
  }
  const opened = toMap(profiles.get(profile));
  return { opened, originals: opened };
}

/**
 * Returns {sections, keptProfiles, warnings, hasComments} for a draft. The kept profiles are the
 * stored ones that have no document in the text.
 */
export async function readSections(draft) {
  const { application, originalText, text, showsSecrets } = draft;
  const signal = AbortSignal.timeout(TIMEOUT_MS);
  const untouched = { documents: new Map([[undefined, toMap(draft.properties)]]) };
  const { documents, warnings = [], hasComments } =
    text === originalText ? untouched : await parseText(application, text, signal, showsSecrets);
  const options = { signal, headers: showsSecrets ? WITH_SECRETS : WITH_MASKS };
  const listing = await callApi('GET', apiPath`config?selected=${application}`, options);
  const sections = [];
  for (const [profile, edited] of documents) {
    const config = profile ? await readConfig(`${application},${profile}`, options) : listing.selected;
    const stored = await withSecrets(config, signal);
    sections.push({ profile, config, edited, stored, ...(await originalsOf(draft, profile)) });
  }
  const keptProfiles = profilesOf(application, listing).filter((profile) => !documents.has(profile));
  return { sections, keptProfiles, warnings, hasComments };
}
