// Takes colours and English sentences from the server's list of findings. The console judges
// nothing of that list again.

import { formatTime, t } from '../i18n.js';
import { liveData } from '../model.js';

/** The tone of each level. What operators have done on purpose has none. */
export const TONES = { CRITICAL: 'bad', WARNING: 'warn', NOTICE: 'notice', PLANNED: '' };

/** Returns the findings of some kinds about a subject, the worst first. */
export function findingsAbout(subject, ...kinds) {
  return liveData.findingsBySubject.get(subject)?.filter(({ kind }) => kinds.includes(kind)) ?? [];
}

/** Returns the server's sentences, with the local time. */
export function englishOf({ arguments: { since, lostAt }, text, detail }) {
  const times = [since, lostAt].filter(Boolean);
  const local = times.reduce((result, time) => result.replaceAll(time, formatTime(time)), text);
  return detail ? local + ' ' + detail : local;
}

/** Returns the message 'attention.KIND' with the values, or else the server's sentences. */
export function sentenceOf(finding, values) {
  const key = 'attention.' + finding.kind;
  return t(key) === key ? englishOf(finding) : t(key, values);
}

/** Returns the tone of a pill for a finding, if there is one. A pill without a tone is grey. */
export function pillTone(finding) {
  return finding && finding.level !== 'NOTICE' ? TONES[finding.level] : '';
}
