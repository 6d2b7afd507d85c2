// Converts the data of a znode to its other encoding, to JSON or to a hex dump.

/** Decodes the data of a znode from the API's representation into bytes. */
export function bytesOf({ data, encoding }) {
  if (encoding === 'base64') {
    return Uint8Array.from(atob(data ?? ''), (c) => c.charCodeAt(0));
  }
  return new TextEncoder().encode(data ?? '');
}

/** Returns the same bytes in the given encoding. Throws if they are invalid in one of the two. */
export function recode(znode, encoding) {
  const bytes = bytesOf(znode);
  if (encoding === 'base64') {
    return btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
  }
  return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes);
}

/**
 * Returns a hex dump. Each line has an offset, sixteen bytes, and their printable ASCII characters.
 */
export function hexDump(bytes) {
  const lines = [];
  for (let offset = 0; offset < bytes.length; offset += 16) {
    const row = [...bytes.subarray(offset, offset + 16)];
    const numbers = row
      .map((byte) => byte.toString(16).padStart(2, '0'))
      .join(' ')
      .padEnd(47);
    const text = row
      .map((byte) => (byte >= 32 && byte < 127 ? String.fromCharCode(byte) : '.'))
      .join('');
    lines.push(offset.toString(16).padStart(8, '0') + '  ' + numbers + '  ' + text);
  }
  return lines.join('\n');
}

/**
 * Pretty-prints JSON. Returns null if the text is not a JSON object or array. Numbers are copied
 * verbatim, because they may have 64 bits.
 */
export function indentJson(text) {
  try {
    const value = JSON.parse(text);
    if (value === null || typeof value !== 'object') {
      return null;
    }
  } catch {
    return null;
  }
  const tokens = text.match(/"(?:[^"\\]|\\.)*"|[{}[\],:]|[^\s{}[\],:"]+/g);
  let depth = 0;
  let out = '';
  const lineBreak = () => '\n' + '  '.repeat(depth);
  tokens.forEach((token, i) => {
    if (token === '{' || token === '[') {
      depth++;
      out += token;
      if (!'}]'.includes(tokens[i + 1])) {
        out += lineBreak();
      }
    } else if (token === '}' || token === ']') {
      depth--;
      if (!'{['.includes(tokens[i - 1])) {
        out += lineBreak();
      }
      out += token;
    } else if (token === ',') {
      out += ',' + lineBreak();
    } else if (token === ':') {
      out += ': ';
    } else {
      out += token;
    }
  });
  return out;
}
