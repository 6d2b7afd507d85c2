// The tone of each kind of problem, which follows the exit code of `roster status`: bad for 2, warn
// for 1, and notice for 0. The manual has the same table, in reference/findings.md.

/** The kinds by urgency. */
export const TONES = {
  'ensemble-critical': 'bad',
  stale: 'bad',
  down: 'bad',
  failure: 'bad',
  'locks-gone': 'bad',
  deadlock: 'bad',
  'ensemble-warning': 'warn',
  nolocks: 'warn',
  limit: 'warn',
  degraded: 'warn',
  sick: 'warn',
  flapping: 'warn',
  reserve: 'warn',
  unreachable: 'warn',
  wait: 'warn',
  missed: 'warn',
  refused: 'warn',
  share: 'warn',
  import: 'warn',
  centre: 'warn',
  open: 'warn',
  missing: 'notice',
  failing: 'notice',
  cutoff: 'notice',
  suspects: 'notice',
  reduced: 'notice',
  'ensemble-notice': 'notice',
  outage: 'notice',
  even: 'notice',
  // What operators have done on purpose has no tone.
  out: '',
  host: '',
};
