// What a view shows in place of data that the stream has not delivered.

import { html } from '../lib.js';
import { addMessages, t } from '../i18n.js';
import { liveData } from '../model.js';
import { state } from '../store.js';

addMessages({
  en: {
    'pending.reading': 'Reading …',
    'pending.failed': 'This could not be loaded: {reason}',
    'pending.server': 'there is no connection to the server.',
    'pending.zookeeper': 'the server cannot reach ZooKeeper.',
  },
  zh: {
    'pending.reading': '正在读取…',
    'pending.failed': '无法加载：{reason}',
    'pending.server': '与服务器的连接已断开。',
    'pending.zookeeper': '服务器无法连接 ZooKeeper。',
  },
});

function describeFailure() {
  const { status, error } = state.connection;
  if (status === 'lost') {
    return error?.status > 0 ? error.message : t('pending.server');
  }
  return liveData.freshness.stale ? t('pending.zookeeper') : null;
}

/** Says that the data is being read, or why it could not be loaded. */
export function renderPending(text = t('pending.reading'), look = 'soft') {
  const reason = describeFailure();
  if (reason) {
    return html`<p class="note warn">${t('pending.failed', { reason })}</p>`;
  }
  return html`<p class="${look} reading">${text}</p>`;
}
