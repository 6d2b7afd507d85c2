// Who changed something, and why.

import { html, nothing } from '../lib.js';
import { addMessages, t, formatTime } from '../i18n.js';
import { liveData } from '../model.js';
import { state } from '../store.js';

addMessages({
	en: { 'author.unknown': 'unknown', 'author.anonymous': 'anonymous', 'author.open': 'This server has no credentials. So changes made here are anonymous. A name comes from another server, which asks for credentials.', 'author.by': 'by {by}', 'author.noreason': 'no reason given' },
	zh: { 'author.unknown': '未知', 'author.anonymous': '匿名', 'author.open': '此服务器未启用登录，在这里操作的人显示为“匿名”。', 'author.by': '操作员：{by}', 'author.noreason': '未说明原因' },
});

/** The name of a principal. Without credentials it is anonymous, as in the command and the API. */
export function principalName(by) {
	return (by === 'anonymous') ? t('author.anonymous') : by || t('author.unknown');
}

/** Both in one line, beside the change. */
export function renderAuthor({ by, reason }) {
	const suffix = reason ? html` · ${reason}` : nothing;
	return html`<small class="author">${t('author.by', { by: principalName(by) })}${suffix}</small>`;
}

/**
 * How an operator set the status of an instance: {status, at, by, why, reason}; null if none did. A status that an earlier
 * version has set names nobody: the change does.
 */
export function statusAuthor(instance) {
	const change = liveData.changes.find((entry) => entry.registration === instance.registration && entry.detail);
	const matchingChange = ((change?.detail === instance.status) ? change : null);
	const setting = instance.statusSetting ?? matchingChange;
	return setting && { status: t('status.' + instance.status), at: formatTime(setting.at), by: principalName(setting.by), why: setting.reason ?? t('author.noreason'), reason: setting.reason };
}

/** The operator who took an instance out of the requests, if one did: of model.js's places(), what statusAuthor says. */
export function takenOutBy({ instance, registered }) {
	return registered && instance.status !== 'UP' && statusAuthor(instance);
}

/** Says why names are unknown, and where the others come from. */
export function renderAnonymousNote() {
	if (state.caller.credentials) {
		return nothing;
	}
	return html`<p class="note" role="note">${t('author.open')}</p>`;
}
