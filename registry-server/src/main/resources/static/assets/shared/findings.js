// Takes colours from the server's list of findings. The console judges nothing of that list again.

import { liveData } from '../model.js';

/** The tone of each level. What operators have done on purpose has none. */
export const TONES = { CRITICAL: 'bad', WARNING: 'warn', NOTICE: 'notice', PLANNED: '' };

/** Returns the findings of some kinds about a subject, the worst first. */
export function findingsAbout(subject, ...kinds) {
  return liveData.findingsBySubject.get(subject)?.filter(({ kind }) => kinds.includes(kind)) ?? [];
}

/** Returns the tone of a pill for a finding, if there is one. A pill without a tone is grey. */
export function pillTone(finding) {
  return finding && finding.level !== 'NOTICE' ? TONES[finding.level] : '';
}
