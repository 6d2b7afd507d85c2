// Shows the stat of a znode, with an explanation of each field.

import { html } from '../lib.js';
import { formatDuration, t, formatTime } from '../i18n.js';
import { parseZxid } from '../shared/zxid.js';

/**
 * Derives the kind of a znode from its stat and its name: {ephemeral, names}. The names are
 * suffixes of message keys, and the first one also has an explanation.
 */
export function kindOf({ path, stat: { ephemeralOwner } }) {
  const ephemeral = ephemeralOwner !== '0';
  const lifetime = ephemeral ? 'ephemeral' : 'persistent';
  return { ephemeral, names: /\d{10}$/.test(path) ? [lifetime, 'sequential'] : [lifetime] };
}

const PROTECTED_ROOTS = ['servers', 'services', 'locks', 'config', 'roster'];

/**
 * Returns the rule that protects a path from accidental changes: 'never' if it is read-only, the
 * name of its root, or null. Assumes the default roots, because only the server knows the
 * configured ones.
 */
export function protectionOf(path) {
  const root = path.split('/')[1];
  if (root === 'zookeeper') {
    return 'never';
  }
  if (!PROTECTED_ROOTS.includes(root)) {
    return null;
  }
  return root;
}

const FORMATTERS = {
  czxid: renderZxid,
  mzxid: renderZxid,
  pzxid: renderZxid,
  ctime: renderTime,
  mtime: renderTime,
  version: String,
  cversion: String,
  aversion: String,
  ephemeralOwner: renderSessionId,
  dataLength: String,
  numChildren: String,
};

function renderZxid(value) {
  const { hex, epoch, counter } = parseZxid(value);
  return html`<code>${hex}</code> <small>${t('stat.zxid', { epoch, counter })}</small>`;
}

function renderTime(value) {
  // The root and the znodes that ZooKeeper created with it have no timestamp.
  if (Date.parse(value) === 0) {
    return '–';
  }
  return html`<time datetime=${value}>${formatTime(value)}</time>
    <small>${t('stat.ago', { span: formatDuration(Date.now() - Date.parse(value)) })}</small>`;
}

function renderSessionId(value) {
  if (value === '0') {
    return '0';
  }
  return html`<code>0x${BigInt.asUintN(64, BigInt(value)).toString(16)}</code>`;
}

export function renderStat({ stat: values }) {
  return html`<section class="card">
    <h2>${t('stat.title')}</h2>
    <table class="stat">
      <thead>
        <tr>
          <th scope="col">${t('stat.field')}</th>
          <th scope="col">${t('stat.value')}</th>
          <th scope="col">${t('stat.meaning')}</th>
        </tr>
      </thead>
      <tbody>
        ${Object.keys(FORMATTERS).map((field) => renderField(values, field))}
      </tbody>
    </table>
  </section>`;
}

function renderField(values, field) {
  return html`<tr>
    <th scope="row"><code>${field}</code></th>
    <td>${FORMATTERS[field](values[field])}</td>
    <td class="soft">${t('stat.' + field)}</td>
  </tr>`;
}
