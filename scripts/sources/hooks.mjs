// Loads the sources the way the package has them. tsx would try several names for each of a
// thousand files, and would add a call to every closure to preserve its name.

import { fileURLToPath } from 'node:url';
import { compiled } from './cache.mjs';

const root = new URL('../../', import.meta.url).href;

function isSource(url = '') {
  return (
    url.startsWith(root) && /^(?:sim|protocols|invariants)\/.*\.ts$/.test(url.slice(root.length))
  );
}

/** @type {import('node:module').ResolveHookSync} */
export function resolve(specifier, context, next) {
  if (!specifier.startsWith('.') || !isSource(context.parentURL)) return next(specifier, context);
  const url = new URL(specifier, context.parentURL).href;
  return isSource(url) ? { url, format: 'module', shortCircuit: true } : next(specifier, context);
}

/** @type {import('node:module').LoadHookSync} */
export function load(url, context, next) {
  if (!isSource(url)) return next(url, context);
  const source = compiled(fileURLToPath(url));
  // tsx may turn a user's module into CommonJS; only an `import()` that it rewrote unwraps that.
  if (/\bimport\(\w/.test(source)) return next(url, context);
  return { format: 'module', source, shortCircuit: true };
}
