/** Runs inside a real `node`: lets ES modules import TypeScript and `schism/observe`. */
import { register, type LoadHook, type ResolveHook } from 'node:module';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { compiled, imported } from './ask-host.ts';
import { OWN_MODULE, TYPESCRIPT } from './names.ts';

// Node loads this file again, in the thread that runs the hooks.
if (!import.meta.url.endsWith('?hooks')) register(`${import.meta.url}?hooks`);

const pathOf = (url = '') => (url.startsWith('file:') ? fileURLToPath(url) : '');

export const resolve: ResolveHook = async (name, context, next) => {
  const from = pathOf(context.parentURL);
  const onHost = (error?: unknown) => {
    const path = imported(name, from);
    if (path === null && error !== undefined) throw error;
    return next(path === null ? name : pathToFileURL(path).href, context);
  };
  const found = await (OWN_MODULE.test(name)
    ? onHost()
    : Promise.resolve(next(name, context)).catch(onHost));
  // TypeScript imports JSON without an attribute.
  const isJson = TYPESCRIPT.test(from) && found.url.endsWith('.json');
  return isJson ? { ...found, importAttributes: { type: 'json' } } : found;
};

export const load: LoadHook = (url, context, next) => {
  const path = pathOf(url);
  if (path.endsWith('.cts')) return { format: 'commonjs', shortCircuit: true };
  const source = TYPESCRIPT.test(path) ? compiled(path, 'esm') : null;
  return source === null ? next(url, context) : { format: 'module', source, shortCircuit: true };
};
