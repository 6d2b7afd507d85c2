// The instances that a service has in other data centres.

import { html, nothing } from '../lib.js';
import { add, t, time } from '../i18n.js';
import { known } from '../model.js';

add({
	en: {
		'reserve.used': 'on its reserve in {centre}', 'reserve.stale': 'The list is stale since {at}.',
		'reserve.ready': 'The reserve in {centre} has {instances} {instances|instance|instances}. Callers use it while no instance here is usable.',
	},
	zh: {
		'reserve.used': '正在使用 {centre} 的备用实例', 'reserve.stale': '该列表自 {at} 起未更新。',
		'reserve.ready': '{centre} 有 {instances} 个备用实例。本地没有可用实例时，调用方会使用它们。',
	},
});

const of = (service) => known.reserves.get(service) ?? [];

export const reservePills = (service) => of(service).filter(({ inUse }) => inUse).map((one) => html` <span class="pill warn">${t('reserve.used', one)}</span>`);

export const reserveNotes = (service) => of(service).map((one) => html`<p class="note ${one.staleSince ? 'warn' : ''}">${t('reserve.ready', one)} ${one.staleSince ? t('reserve.stale', { at: time(one.staleSince) }) : nothing}</p>`);
