/** Bundles the code of `inside/`, so that it can be evaluated in the realm. */
import { build, type Plugin } from 'esbuild';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { cached } from './code/bundle-cache.ts';

/** CommonJS source, and the file name that its stack frames show. */
export interface Bundle {
  readonly code: string;
  readonly file: string;
  /** The source map. */
  readonly map?: string;
  /** The real folders that contain its files. */
  readonly folders?: readonly string[];
}

export interface InsideBundle extends Bundle {
  /** Large parts that few programs need, by name. */
  readonly parts: ReadonlyMap<string, Bundle>;
}

/** A checkout runs the TypeScript sources, and an installed package runs the compiled files. */
const ending = import.meta.url.endsWith('.ts') ? 'ts' : 'js';
const pathOf = (name: string) =>
  fileURLToPath(new URL(`./inside/${name}.${ending}`, import.meta.url));

/**
 * Keeps `runtime.ts` out of the bundle, because the host and the realm must share one instance.
 * Replaces undici's coarse timers with simulated ones.
 */
const own: Plugin = {
  name: 'own',
  setup({ onResolve }) {
    onResolve({ filter: /^(?:\.\.\/)+runtime\.[jt]s$/ }, ({ importer }) =>
      /[\\/]sim[\\/]programs[\\/]node[\\/](?!.*node_modules)/.test(importer)
        ? { path: 'schism:runtime', external: true }
        : null,
    );
    onResolve({ filter: /\/engine\/simulator-bug\.[jt]s$/ }, () => ({
      path: 'schism:runtime',
      external: true,
    }));
    onResolve({ filter: /util\/timers(?:\.js)?$/ }, ({ importer }) =>
      /[\\/]undici[\\/]/.test(importer) ? { path: pathOf('web/timers') } : null,
    );
  },
};

/** Makes readable-stream use Node's own stream classes and `nextTick` instead of its copies. */
const realClasses: Plugin = {
  name: 'real classes',
  setup({ onResolve, onLoad }) {
    const real: Readonly<Record<string, string>> = {
      './duplex': "require('node:stream').Duplex",
      './readable': "require('node:stream').Readable",
      './writable': "require('node:stream').Writable",
      './passthrough': "require('node:stream').PassThrough",
      '../shims/process': 'process',
      'abort-controller': 'globalThis',
    };
    onResolve({ filter: /(?:duplex|able|through|process|controller)$/ }, ({ path, importer }) =>
      path in real && /[\\/]readable-stream[\\/]/.test(importer)
        ? { path, namespace: 'real' }
        : null,
    );
    onLoad({ filter: /.*/, namespace: 'real' }, ({ path }) => ({
      contents: `module.exports = ${real[path]};`,
    }));
  },
};

async function bundleOne(name: string): Promise<Bundle> {
  const code = await cached(pathOf(name), () => codeOf(name));
  return { code, file: `schism:${name}` };
}

async function codeOf(name: string): Promise<{ value: string; files: readonly string[] }> {
  const { outputFiles, metafile } = await build({
    entryPoints: [pathOf(name)],
    // The default is the working directory when esbuild was loaded, but `resolve` uses the current
    // one.
    absWorkingDir: process.cwd(),
    bundle: true,
    metafile: true,
    write: false,
    platform: 'node',
    format: 'cjs',
    target: 'node20',
    plugins: [own, realClasses],
    inject: name === 'web/streams' ? [pathOf('web/stream-errors')] : [],
    logLevel: 'silent',
    supported: { 'dynamic-import': false },
  });
  const files = Object.keys(metafile.inputs).map((path) => resolve(path));
  files.push(fileURLToPath(import.meta.url));
  return { value: outputFiles[0]?.text ?? '', files };
}

export async function bundleInside(): Promise<InsideBundle> {
  const [inside, streams, fetch, math] = await Promise.all([
    bundleOne('index'),
    bundleOne('web/streams'),
    bundleOne('web/fetch'),
    bundleOne('math/library'),
  ]);
  return { ...inside, parts: new Map(Object.entries({ streams, fetch, math })) };
}
