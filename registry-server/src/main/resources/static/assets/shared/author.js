// Shows who made a change, and why.

import { html, nothing } from '../lib.js';
import { addMessages, t, formatTime } from '../i18n.js';
import { liveData } from '../model.js';
import { state } from '../store.js';

addMessages({
  en: {
    'author.unknown': 'unknown',
    'author.anonymous': 'anonymous',
    'author.open': 'This server does not ask users to sign in, so it records their changes as ' +
      '“anonymous”. Changes with a user name were made on a server that does.',
    'author.by': 'by {by}',
    'author.noreason': 'no reason given',
  },
  zh: {
    'author.unknown': '未知',
    'author.anonymous': '匿名',
    'author.open': '此服务器未启用登录，在这里所做的更改会记为“匿名”。' +
      '带有用户名的更改是在启用了登录的服务器上完成的。',
    'author.by': '操作员：{by}',
    'author.noreason': '未说明原因',
  },
});

/**
 * Returns the display name of a principal. Without credentials the principal is anonymous, as on
 * the command line and in the API.
 */
export function principalName(by) {
  return by === 'anonymous' ? t('author.anonymous') : by || t('author.unknown');
}

/** Renders the author and the reason of a change in one line. */
export function renderAuthor({ by, reason }) {
  const suffix = reason ? html` · ${reason}` : nothing;
  return html`<small class="author">${t('author.by', { by: principalName(by) })}${suffix}</small>`;
}

/**
 * Returns which operator set the status of an instance: {status, at, by, why, reason}, or null if
 * none did. A status set by an earlier version has no author, so the recorded change is used
 * instead.
 */
export function statusAuthor(instance) {
  const change = liveData.changes.find(
    (entry) => entry.registration === instance.registration && entry.detail,
  );
  const matchingChange = change?.detail === instance.status ? change : null;
  const setting = instance.statusSetting ?? matchingChange;
  return (
    setting && {
      status: t('status.' + instance.status),
      at: formatTime(setting.at),
      by: principalName(setting.by),
      why: setting.reason ?? t('author.noreason'),
      reason: setting.reason,
    }
  );
}

/**
 * Returns the statusAuthor() of an endpoint from endpointsOf() if an operator has taken its
 * instance out, and otherwise a falsy value.
 */
export function takenOutBy({ instance, registered }) {
  return registered && instance.status !== 'UP' && statusAuthor(instance);
}

/**
 * Renders a note, on a server without credentials, that explains why changes are anonymous and
 * where named authors come from.
 */
export function renderAnonymousNote() {
  if (state.caller.credentials) {
    return nothing;
  }
  return html`<p class="note" role="note">${t('author.open')}</p>`;
}
