/** Bundles a user's own protocol into a script, so that the page can fork its runs. */
import { createRequire } from 'node:module';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { isCore } from '../../compiled/index.ts';
import { isClassFile } from '../../load/registry/index.ts';

/**
 * The part of esbuild that is used. Schism does not depend on it, but most TypeScript projects do.
 */
interface Bundler {
  build(options: object): Promise<{ readonly outputFiles: readonly { readonly text: string }[] }>;
}

export interface OwnScript {
  /** Null if the protocol could not be bundled. */
  readonly script: string | null;
  /** Why `script` is null; otherwise empty. */
  readonly problem: string;
  /** The problem, and what it means for a page with a trace. */
  readonly note: string;
}

/**
 * Bundles the module `name` (a scenario's `protocol: ./lock.ts`, relative to the working directory)
 * into one script that exposes it to the page and the worker (`model/own-module.ts`).
 */
export async function ownScript(name: string): Promise<OwnScript> {
  const path = resolve(name);
  if (isClassFile(path)) return without(`${name} needs Node.js`);
  const bundler = await findBundler(path);
  if (bundler === null) {
    return without(`esbuild is not installed beside ${name}`);
  }
  const imported = isCore(name)
    ? `import bytes from ${JSON.stringify(path)};\nconst exported = { wasm: bytes.buffer };\n`
    : `import * as exported from ${JSON.stringify(path)};\n`;
  try {
    const { outputFiles } = await bundler.build({
      stdin: {
        contents: `${imported}globalThis.schismOwn = { name: ${JSON.stringify(name)}, exported };`,
        resolveDir: resolve('.'),
      },
      bundle: true,
      loader: { '.wasm': 'binary' },
      write: false,
      minify: true,
      charset: 'ascii',
      format: 'iife',
      target: 'es2025',
      logLevel: 'silent',
    });
    return { script: outputFiles[0]?.text ?? null, problem: '', note: '' };
  } catch (error) {
    const [line] = (error instanceof Error ? error.message : String(error)).split('\n').slice(-1);
    return without(`${name} cannot be bundled: ${line}`);
  }
}

function without(why: string): OwnScript {
  return {
    script: null,
    problem: why,
    note: `${why}: the viewer shows its runs, but cannot fork them`,
  };
}

/** Looks for esbuild in the user's project, then beside Schism. */
async function findBundler(path: string): Promise<Bundler | null> {
  for (const from of [path, import.meta.filename]) {
    try {
      const found = createRequire(from).resolve('esbuild');
      return (await import(pathToFileURL(found).href)) as Bundler;
    } catch {
      // Not installed there.
    }
  }
  return null;
}
