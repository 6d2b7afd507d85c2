// Node's hook for imports. It finds the console's modules as 'console/…', and lit-html without its WebJar.

import { pathToFileURL } from 'node:url';

const STATIC = new URL('../../../main/resources/static/', import.meta.url).href;
const PACKAGES = pathToFileURL(process.env.NODE_PATH + '/').href;

export function resolve(specifier, context, nextResolve) {
  const path = specifier.replace(/^console\//, STATIC + 'assets/');
  const url = new URL(path, context.parentURL).href;
  if (!url.startsWith(STATIC)) {
    return nextResolve(specifier, context);
  }
  // No package.json tells Node that the served files are ES modules.
  return { url: url.replace(STATIC + 'webjars/', PACKAGES), format: 'module', shortCircuit: true };
}
