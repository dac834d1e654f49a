/** Runs inside a real `node`: lets ES modules import TypeScript and `schism/observe`. */
import { registerHooks, type LoadHookSync, type ResolveHookSync } from 'node:module';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { compiled, imported } from './ask-host.ts';
import { OWN_MODULE, TYPESCRIPT } from './names.ts';

const pathOf = (url = '') => (url.startsWith('file:') ? fileURLToPath(url) : '');

/** `preload.ts` serves `require`, also in programs that need no hooks. */
const isRequired = ({ conditions }: { readonly conditions: readonly string[] }): boolean =>
  conditions.includes('require');

const resolve: ResolveHookSync = (name, context, next) => {
  if (isRequired(context)) return next(name, context);
  const from = pathOf(context.parentURL);
  const onHost = (error?: unknown) => {
    const path = imported(name, from);
    if (path === null && error !== undefined) throw error;
    return next(path === null ? name : pathToFileURL(path).href, context);
  };
  const inNode = () => {
    try {
      return next(name, context);
    } catch (error) {
      return onHost(error);
    }
  };
  const found = OWN_MODULE.test(name) ? onHost() : inNode();
  // TypeScript imports JSON without an attribute.
  const isJson = TYPESCRIPT.test(from) && found.url.endsWith('.json');
  return isJson ? { ...found, importAttributes: { type: 'json' } } : found;
};

const load: LoadHookSync = (url, context, next) => {
  const path = pathOf(url);
  if (isRequired(context) || !TYPESCRIPT.test(path)) return next(url, context);
  const isCommonJs = path.endsWith('.cts');
  const source = compiled(path, isCommonJs ? 'cjs' : 'esm');
  if (source === null) return next(url, context);
  return { format: isCommonJs ? 'commonjs' : 'module', source, shortCircuit: true };
};

registerHooks({ resolve, load });
