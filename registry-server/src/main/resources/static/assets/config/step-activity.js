// The steps of a service's configuration, as entries of the activity list on the service's page.

import { t } from '../i18n.js';
import { callApi, apiPath } from '../api.js';
import { redraw } from '../store.js';
import { link } from '../router.js';
import { byKey, describeKey } from './changes.js';
import { describeReversal, givenReason } from './reversal.js';
import './messages.js';

/** Older steps are in the tab Configuration. */
const MAX_STEPS = 20;
/** A step with more properties shows only their number. */
const MAX_NAMED_KEYS = 3;

let loaded = { application: null, steps: [] };
let latestRequestId = 0;

/** Loads the latest steps of an application and its profiles. */
export async function loadStepActivity(application) {
  const requestId = ++latestRequestId;
  const path = apiPath`config/${application}/history/steps?limit=${MAX_STEPS}`;
  // The state of the connection is shown elsewhere.
  const answer = await callApi('GET', path).catch(() => null);
  if (answer && requestId === latestRequestId) {
    loaded = { application, steps: answer.steps };
    redraw();
  }
}

/**
 * Returns one entry for each loaded step of an application, newest first.
 * @param service the service whose list of steps the entries link to
 */
export function stepActivity(application, service) {
  const steps = loaded.application === application ? loaded.steps : [];
  return steps.map((step) => ({
    id: 'step ' + step.version,
    kind: 'config',
    subject: [application],
    change: 'STEP',
    title: describeChanges(step.changes),
    href: link('services', [service], { tab: 'config', show: 'steps' }),
    count: 1,
    since: Date.parse(step.at),
    at: Date.parse(step.at),
    places: {},
    placeCount: 0,
    principal: step.by,
    reason: describePurpose(step),
  }));
}

function describeChanges(changes) {
  if (changes.length > MAX_NAMED_KEYS) {
    return t('config.count', { count: changes.length });
  }
  return changes.toSorted(byKey).map(describeKey).join(t('list.and'));
}

function describePurpose(step) {
  const reversal = step.reversal && describeReversal(step.reversal);
  return [reversal, givenReason(step)].filter(Boolean).join(' · ');
}
