/** Runs esbuild on a part of `inside/`. A process of its own may load this file, and no other. */
import { build, type Plugin } from 'esbuild';
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

export const BUILDER_URL: string = import.meta.url;

export interface Built {
  readonly value: string;
  readonly files: readonly string[];
}

/** A checkout runs the TypeScript sources, and an installed package runs the compiled files. */
const ending = import.meta.url.endsWith('.ts') ? 'ts' : 'js';
export const pathOf = (name: string): string =>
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

/** undici draws the masks of WebSocket frames in advance, in a pool that all programs share. */
const unpooledMasks: Plugin = {
  name: 'unpooled masks',
  setup({ onLoad }) {
    onLoad({ filter: /undici.lib.web.websocket.frame\.js$/ }, ({ path }) => ({
      contents: readFileSync(path, 'utf8').replace(/(?<=const BUFFER_SIZE = ).*/, '4'),
    }));
  },
};

/** undici times each `fetch` and each idle connection. Its readings take no time. */
const untimedFetch: Plugin = {
  name: 'untimed fetch',
  setup({ onLoad }) {
    onLoad({ filter: /undici.lib.(?:web.fetch.util|dispatcher.client-h1)\.js$/ }, ({ path }) => ({
      contents: readFileSync(path, 'utf8').replaceAll(
        'performance.now()',
        'performance.nodeTiming.duration',
      ),
    }));
  },
};

export async function buildInside(name: string): Promise<Built> {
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
    target: 'node26',
    plugins: [own, realClasses, unpooledMasks, untimedFetch],
    inject: name === 'web/streams' ? [pathOf('web/stream-errors')] : [],
    logLevel: 'silent',
    supported: { 'dynamic-import': false },
  });
  const files = Object.keys(metafile.inputs).map((path) => resolve(path));
  files.push(fileURLToPath(import.meta.url));
  return { value: outputFiles[0]?.text ?? '', files };
}
