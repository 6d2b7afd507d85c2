// Maps URL fragments to routes. For example, #/services/bikesvc?tab=metadata has the view
// 'services', the parts ['bikesvc'] and the query {tab: 'metadata'}.

/** The fragment that a view has set last, or null if the user has gone elsewhere since. */
let ownHash = null;

export function parseRoute(hash) {
  const [path, ...search] = hash.replace(/^#\/?/, '').split('?');
  const [view = '', ...parts] = path.split('/').filter(Boolean).map(decode);
  return {
    view: view || 'overview',
    parts,
    query: Object.fromEntries(new URLSearchParams(search.join('?'))),
  };
}

/** Returns the URL of a view, for use in an href attribute. */
export function link(view, parts = [], query = {}) {
  const search = new URLSearchParams(query).toString();
  const suffix = search ? '?' + search : '';
  return '#/' + [view, ...parts].map(encodeURIComponent).join('/') + suffix;
}

/** Navigates to a view, adding an entry to the browser's history. */
export function navigateTo(view, parts, query) {
  location.hash = link(view, parts, query);
  ownHash = location.hash;
}

/**
 * Navigates to a view without adding a history entry, so that the back button does not visit each
 * letter of a search.
 */
export function replaceRoute(view, parts, query) {
  location.replace(link(view, parts, query));
  ownHash = location.hash;
}

/** Returns whether the URL that has just changed comes from the user, and not from a view. */
export function isNewVisit() {
  if (location.hash !== ownHash) {
    ownHash = null;
  }
  return ownHash === null;
}

/** Returns a copy of the query with the parameter set, or removed if the value is empty. */
export function withParameter(query, name, value) {
  const { [name]: _, ...others } = query;
  return value ? { ...others, [name]: value } : others;
}

/** Decodes a URL segment. Returns a malformed segment unchanged. */
function decode(part) {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}
