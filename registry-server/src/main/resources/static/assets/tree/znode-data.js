// Shows the data of a znode as text, JSON or a hex dump. Each format has its own URL.

import { html, nothing } from '../lib.js';
import { t } from '../i18n.js';
import { znodeLink } from './branches.js';
import { bytesOf, hexDump, indentJson } from './bytes.js';

const MAX_HEX_BYTES = 16_384;

let cachedFormats = { znode: null };

/**
 * Returns the data in all formats. The result is cached, because the page is redrawn every second
 * and the data may be a megabyte long.
 */
function formatsOf(znode) {
  if (cachedFormats.znode !== znode) {
    const text = znode.encoding === 'utf-8' ? znode.data : null;
    const bytes = bytesOf(znode);
    cachedFormats = {
      znode,
      text,
      json: text ? indentJson(text) : null,
      hex: hexDump(bytes.subarray(0, MAX_HEX_BYTES)),
      length: bytes.length,
    };
  }
  return cachedFormats;
}

export function renderData(znode, query) {
  const formats = formatsOf(znode);
  const available = { text: formats.text !== null, json: formats.json !== null, hex: true };
  const selected = available[query.as] ? query.as : defaultFormat(formats);
  return html`<section class="card">
    <h2>${t('data.title')} <small>${t('data.bytes', { count: formats.length })}</small></h2>
    ${renderContent(znode, query, formats, available, selected)}
  </section>`;
}

function renderContent(znode, query, formats, available, selected) {
  if (formats.length === 0) {
    return html`<p class="soft">${t('data.none')}</p>`;
  }
  const links = Object.keys(available)
    .filter((format) => available[format])
    .map(
      (format) =>
        html` <a
          href=${znodeLink(znode.path, { ...query, as: format })}
          aria-current=${format === selected ? 'true' : nothing}
          >${t('data.' + format)}</a
        >`,
    );
  const isTruncated = selected === 'hex' && formats.length > MAX_HEX_BYTES;
  const truncationNote = html`<p class="soft">${t('data.first', { count: MAX_HEX_BYTES })}</p>`;
  return html`<nav class="segments" aria-label=${t('data.as')}>${links}</nav>
    ${available.text ? nothing : html`<p class="soft">${t('data.binary')}</p>`}
    <pre class="content ${selected}" tabindex="0" role="region" aria-label=${t('data.title')}
      >${formats[selected]}</pre>
    ${isTruncated ? truncationNote : nothing}`;
}

function defaultFormat(formats) {
  if (formats.json !== null) {
    return 'json';
  }
  if (formats.text !== null) {
    return 'text';
  }
  return 'hex';
}
