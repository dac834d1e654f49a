// Module hooks of `npm run sim`: a user's module that imports Schism gets the running bundle.

import { registerHooks } from 'node:module';
import { exported } from './entries.mjs';

const root = new URL('../../', import.meta.url).href;
/** @type {Map<string, string>} entry files, by specifier and by the URL of their source */
const entries = new Map([['schism/observe', `${root}sim/programs/node/observe.ts`]]);

/** @type {import('node:module').ResolveHookSync} */
function resolve(specifier, context, next) {
  // The hook also sees calls of `require`, which cannot load a URL.
  if (!context.conditions.includes('import')) return next(specifier, context);
  const resolved = next(entries.get(specifier) ?? specifier, context);
  // tsx applies the `paths` of tsconfig.json first, and adds a query.
  const entry = entries.get(resolved.url.replace(/\?.*/, ''));
  return entry === undefined ? resolved : next(entry, context);
}

/** @param {string} folder the URL of the bundle's folder */
export function install(folder) {
  for (const [specifier, name] of exported()) {
    for (const key of [specifier, `${root}${name}.ts`]) entries.set(key, `${folder}${name}.mjs`);
  }
  registerHooks({ resolve });
}
