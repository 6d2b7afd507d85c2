// The buttons that set the status of one instance, and their dialogs.

import { html } from '../lib.js';
import { t } from '../i18n.js';
import { callApi, apiPath } from '../api.js';
import { openDialog, renderReasonField } from '../dialog.js';
import { endpointsOf, parseLaneName, toEndpoint } from '../model.js';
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

/** Returns the other endpoints that are up. Normal instances can take the requests of a lane. */
function replacementsOf(name, place) {
  const service = parseLaneName(name)?.service;
  const others = endpointsOf(name).filter((endpoint) => endpoint.place !== place);
  return [...others, ...(service ? endpointsOf(service) : [])].filter(({ up }) => up);
}

const isEjected = ({ instance, place }) => isSick(instance.name, place);

/** Returns what the dialog says about an endpoint: {instance, isDone, author, lastWarning}. */
function describeState(name, endpoint, status, isLast) {
  const { instance, place } = endpoint;
  const key = replacementsOf(name, place).some(isEjected) ? 'last.sick' : 'last.warning';
  return {
    instance,
    isDone: isSet(instance, status),
    author: takenOutBy(endpoint),
    lastWarning: isLast ? t(key, { name }) + ' ' + describeCallers(name) : null,
  };
}

function conditionsOf({ instance, lastWarning }) {
  const setAt = instance?.statusSetting?.at;
  return new URLSearchParams({
    ifStatus: instance?.status ?? 'UP',
    ...(setAt && { ifSetAt: setAt }),
    unlessLast: lastWarning === null,
  });
}

function renderWarnings(place, status, { isDone, author, lastWarning }) {
  const warnings = [
    isDone && t('instance.already', { place, status: t('status.' + status) }),
    author && t('instance.setby', { place, ...author }),
    lastWarning,
  ];
  return warnings.filter(Boolean).map((warning) => html`<p class="note warn">${warning}</p>`);
}

/**
 * Asks for confirmation, and then sets the status of an instance. The instance may be restarted
 * while the dialog is open, so the action applies to the instance that is at the address on
 * confirmation, if that is in the state that the dialog has shown.
 */
function askStatus(name, endpoint, key, status) {
  const { place } = endpoint;
  const isLast = status !== 'UP' && endpoint.up && replacementsOf(name, place).every(isEjected);
  let shown = describeState(name, endpoint, status, isLast);
  openDialog({
    title: t(key + '.title', { place }),
    text: t(key + '.text'),
    confirm: t(key + '.do'),
    danger: status !== 'UP',
    content: () =>
      html`${renderWarnings(place, status, shown)}${renderReasonField(status !== 'UP')}`,
    canConfirm: () => !shown.isDone,
    action: ({ reason }) => send(name, place, shown, { status, reason }),
    reload: ({ problem }) => {
      shown = describeState(name, toEndpoint(problem.current), status, problem.last);
    },
  });
}

async function send(name, place, shown, body) {
  const here = endpointsOf(name).filter((endpoint) => endpoint.place === place);
  const current = here.find(({ instance }) => instance?.id === shown.instance?.id) ?? here[0];
  const notRegisteredError = () => new Error(t('instance.away', { place }));
  if (!current?.registered) {
    throw notRegisteredError();
  }
  const path = apiPath`services/${name}/instances/${current.instance.id}`;
  try {
    await callApi('PATCH', path + '?' + conditionsOf(shown), { body });
  } catch (error) {
    throw error.status === 404 ? notRegisteredError() : error;
  }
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
