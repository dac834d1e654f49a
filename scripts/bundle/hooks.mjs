// Module hooks of `npm run sim`: a user's module that imports Schism gets the running bundle.

import { addHooks } from '../sources/add-hooks.mjs';
import { exported } from './entries.mjs';

const root = new URL('../../', import.meta.url).href;
/** @type {Map<string, string>} entry files, by specifier and by the URL of their source */
const entries = new Map([['schism/observe', `${root}sim/programs/node/observe.ts`]]);

/** @type {import('node:module').InitializeHook<string>} */
export function initialize(folder) {
  for (const [specifier, name] of exported()) {
    for (const key of [specifier, `${root}${name}.ts`]) entries.set(key, `${folder}${name}.mjs`);
  }
}

/** @type {import('node:module').ResolveHook} */
export function resolve(specifier, context, next) {
  // Synchronous hooks also see calls of `require`, which cannot load a URL.
  if (!context.conditions.includes('import')) return next(specifier, context);
  /** @param {import('node:module').ResolveFnOutput} resolved */
  const redirect = (resolved) => {
    // tsx applies the `paths` of tsconfig.json first, and adds a query.
    const entry = entries.get(resolved.url.replace(/\?.*/, ''));
    return entry === undefined ? resolved : next(entry, context);
  };
  const found = next(entries.get(specifier) ?? specifier, context);
  return 'then' in found ? found.then(redirect) : redirect(found);
}

/** @param {string} folder the URL of the bundle's folder */
export function install(folder) {
  return addHooks(new URL(import.meta.url), folder);
}
