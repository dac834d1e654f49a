// Loads the sources the way the package has them. tsx would try several names for each of a
// thousand files, and would add a call to every closure to preserve its name.

import { mkdirSync, readFileSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';
import { threadId } from 'node:worker_threads';

const root = new URL('../../', import.meta.url).href;
const cache = fileURLToPath(new URL('.cache/sources/', root));

function isSource(url = '') {
  return (
    url.startsWith(root) && /^(?:sim|protocols|invariants)\/.*\.ts$/.test(url.slice(root.length))
  );
}

/** @type {import('node:module').ResolveHook} */
export function resolve(specifier, context, next) {
  if (!specifier.startsWith('.') || !isSource(context.parentURL)) return next(specifier, context);
  const url = new URL(specifier, context.parentURL).href;
  return isSource(url) ? { url, format: 'module', shortCircuit: true } : next(specifier, context);
}

/** @type {import('node:module').LoadHook} */
export function load(url, context, next) {
  if (!isSource(url)) return next(url, context);
  const path = fileURLToPath(url);
  const kept = cache + url.slice(root.length).replaceAll('/', '+');
  const stamp = `// ${statSync(path).ctimeMs}\n`;
  let source = attempt(() => readFileSync(kept, 'utf8'));
  if (source?.startsWith(stamp) !== true) {
    source = compile(path, stamp);
    keep(kept, source);
  }
  // tsx may turn a user's module into CommonJS; only an `import()` that it rewrote unwraps that.
  if (/\bimport\(\w/.test(source)) return next(url, context);
  return { format: 'module', source, shortCircuit: true };
}

/**
 * @param {string} path
 * @param {string} stamp its first line
 */
function compile(path, stamp) {
  /** @type {typeof import('esbuild')} */
  const { transformSync } = createRequire(import.meta.url)('esbuild');
  const { code } = transformSync(readFileSync(path), {
    loader: 'ts',
    banner: stamp.trimEnd(),
    sourcefile: path,
    sourcemap: 'inline',
    sourcesContent: false,
  });
  return code;
}

/**
 * @param {string} path is written atomically, because several threads may load at once
 * @param {string} text
 */
function keep(path, text) {
  const unfinished = `${path}.${process.pid}.${threadId}`;
  attempt(() => {
    mkdirSync(cache, { recursive: true });
    writeFileSync(unfinished, text);
    renameSync(unfinished, path);
  });
}

/**
 * A cache that is missing or read-only costs time and nothing else.
 * @template Result
 * @param {() => Result} action
 */
function attempt(action) {
  try {
    return action();
  } catch {
    return undefined;
  }
}
