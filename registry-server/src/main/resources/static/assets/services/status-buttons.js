// The buttons that set the status of one instance, and their dialogs.

import { html } from '../lib.js';
import { t } from '../i18n.js';
import { callApi, apiPath } from '../api.js';
import { openDialog, renderReasonField } from '../dialog.js';
import { endpointsOf, parseLaneName } from '../model.js';
import { describeCallers, isSick } from '../calls/reports.js';
import { statusAuthor, takenOutBy } from '../shared/author.js';
import '../shared/service-messages.js';

/**
 * The key of a button's texts ('drain.do' and others in shared/service-messages.js), and the status
 * that it sets.
 */
const STATUS_BUTTONS = [
  ['drain', 'DRAINING'],
  ['out', 'OUT_OF_SERVICE'],
  ['up', 'UP'],
];

/**
 * Returns whether setting the status would change nothing. An operator can still set a status that
 * only the application has set.
 */
function isSet(instance, status) {
  return instance?.status === status && (status === 'UP' || statusAuthor(instance) !== null);
}

/**
 * Returns an array with a warning if no other working instance would stay up, and otherwise an
 * empty array.
 */
function lastInstanceWarnings(name, place) {
  const others = endpointsOf(name).filter((endpoint) => endpoint.up && endpoint.place !== place);
  if (!others.every((endpoint) => isSick(name, endpoint.place))) {
    return [];
  }
  const key = others.length === 0 ? 'last.warning' : 'last.sick';
  return [t(key, { name }) + ' ' + describeCallers(name)];
}

/**
 * Asks for confirmation, and then sets the status of an instance. The instance may be changed or
 * restarted while the dialog is open, so the action applies to the instance that is at the address
 * on confirmation.
 */
function askStatus(name, { place, instance: selected }, key, status) {
  const currentEntry = () => {
    const here = endpointsOf(name).filter((endpoint) => endpoint.place === place);
    return here.find(({ instance }) => instance?.id === selected?.id) ?? here[0] ?? {};
  };
  const notRegisteredError = () => new Error(t('instance.away', { place }));
  const renderWarnings = () => {
    const entry = currentEntry();
    const author = takenOutBy(entry);
    const warnings = [];
    if (author) {
      warnings.push(t('attention.out', { name: place, ...author }));
    }
    if (status !== 'UP' && !parseLaneName(name) && entry.up) {
      warnings.push(...lastInstanceWarnings(name, place));
    }
    return warnings.map((warning) => html`<p class="note warn">${warning}</p>`);
  };
  openDialog({
    title: t(key + '.title', { place }),
    text: t(key + '.text'),
    confirm: t(key + '.do'),
    danger: status !== 'UP',
    content: () => html`${renderWarnings()}${renderReasonField(status !== 'UP')}`,
    action: async ({ reason }) => {
      const { registered, instance } = currentEntry();
      if (!registered) {
        throw notRegisteredError();
      }
      if (isSet(instance, status)) {
        throw new Error(t('instance.already', { place, status: t('status.' + status) }));
      }
      try {
        await callApi('PATCH', apiPath`services/${name}/instances/${instance.id}`, {
          body: { status, reason },
        });
      } catch (error) {
        if (error.status === 404) {
          throw notRegisteredError();
        }
        throw error;
      }
    },
  });
}

/**
 * Renders all status buttons, disabling those that do not apply. Hiding a button would move another
 * one under the pointer.
 */
export function renderStatusButtons(name, endpoint) {
  return STATUS_BUTTONS.map(
    ([key, status]) =>
      html`<button
        ?disabled=${isSet(endpoint.instance, status)}
        @click=${() => askStatus(name, endpoint, key, status)}
      >
        ${t(key + '.do')}
      </button>`,
  );
}
