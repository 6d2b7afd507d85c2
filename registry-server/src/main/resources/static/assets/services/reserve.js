// The instances that a service has in other data centres.

import { html, nothing } from '../lib.js';
import { addMessages, t, formatTime } from '../i18n.js';
import { liveData } from '../model.js';

addMessages({
  en: {
    'reserve.used': 'uses reserve instances in {centre}',
    'reserve.stale': 'Their list has not been updated since {at}.',
    'reserve.ready': 'The data centre {centre} has {instances} reserve ' +
      '{instances|instance|instances}. Callers use the reserve while no local instance is usable.',
  },
  zh: {
    'reserve.used': '正在使用 {centre} 的备用实例',
    'reserve.stale': '该列表自 {at} 起未更新。',
    'reserve.ready': '数据中心 {centre} 有 {instances} 个备用实例。本地没有可用实例时，调用方会使用它们。',
  },
});

const reservesOf = (service) => liveData.reserves.get(service) ?? [];

export function renderReservePills(service) {
  return reservesOf(service)
    .filter(({ inUse }) => inUse)
    .map((reserve) => html` <span class="pill warn">${t('reserve.used', reserve)}</span>`);
}

export const renderReserveNotes = (service) => reservesOf(service).map(renderReserveNote);

function renderReserveNote(reserve) {
  return html`<p class="note ${reserve.staleSince ? 'warn' : ''}">
    ${t('reserve.ready', reserve)}
    ${reserve.staleSince ? t('reserve.stale', { at: formatTime(reserve.staleSince) }) : nothing}
  </p>`;
}
