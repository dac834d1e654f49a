// Registers module hooks in the way that the running Node prefers.

import module from 'node:module';

/** This version deprecates `register`. Older ones lack `registerHooks`, or have bugs in it. */
const FIRST_WITH_SYNC_HOOKS = 26;

/**
 * @param {URL} url of a module whose hooks work both synchronously and asynchronously
 * @param {unknown} [data] for its `initialize`
 */
export async function addHooks(url, data) {
  if (parseInt(process.versions.node) < FIRST_WITH_SYNC_HOOKS) {
    module.register(url, { data });
    return;
  }
  const { initialize, resolve, load } = await import(url.href);
  initialize?.(data);
  Reflect.get(module, 'registerHooks')({ resolve, load });
}
