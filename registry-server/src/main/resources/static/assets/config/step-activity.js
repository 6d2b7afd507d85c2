// The steps of a service's configuration, as entries of the activity list on the service's page.

import { html, nothing } from '../lib.js';
import { t } from '../i18n.js';
import { apiPath } from '../api.js';
import { redraw } from '../store.js';
import { link } from '../router.js';
import { byKey, describeKey } from './changes.js';
import { readInTime } from './read.js';
import { describeReversal, givenReason } from './reversal.js';
import './messages.js';

/** Older steps are in the tab Configuration. */
const MAX_STEPS = 20;
/** A step with more properties shows only their number. */
const MAX_NAMED_KEYS = 3;
const RETRY_DELAY_MS = 2_000;

/** The steps are missing until they are loaded. The error is that of the last request. */
let loaded = { application: null };
let latestRequestId = 0;

/** Loads the latest steps of an application and its profiles. */
export async function loadStepActivity(application) {
  if (loaded.application !== application) {
    loaded = { application };
  }
  loaded.mayRetry = false;
  const requestId = ++latestRequestId;
  const path = apiPath`config/${application}/history/steps?limit=${MAX_STEPS}`;
  const result = await readInTime(path).then(
    ({ steps }) => ({ steps, error: null }),
    // A service may have a name that the configuration does not allow.
    (error) => (error.status === 400 ? { steps: [], error: null } : { error }),
  );
  if (requestId !== latestRequestId) {
    return;
  }
  Object.assign(loaded, result);
  if (result.error) {
    setTimeout(() => {
      loaded.mayRetry ||= requestId === latestRequestId;
      redraw();
    }, RETRY_DELAY_MS);
  }
  redraw();
}

/** Returns whether the last request for the steps of an application has succeeded. */
export const areStepsKnown = (application) => loaded.application === application && loaded.error === null;

/** Renders why steps may be missing. After a failure, the next drawing tries again. */
export function renderStepsNote(application) {
  if (loaded.application !== application || areStepsKnown(application)) {
    return nothing;
  }
  if (loaded.mayRetry) {
    loadStepActivity(application);
  }
  if (!loaded.error) {
    return html`<p class="soft reading">${t('config.steps.reading')}</p>`;
  }
  return html`<p class="note warn">${t('config.steps.unread', { reason: loaded.error.message })}</p>`;
}

/**
 * Returns one entry for each loaded step of an application, newest first.
 * @param service the service whose list of steps the entries link to
 */
export function stepActivity(application, service) {
  const steps = (loaded.application === application && loaded.steps) || [];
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
