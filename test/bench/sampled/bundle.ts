/**
 * Bundles the searches for several bugs. Each patch gets its own copies of the files that depend on
 * it. The engine is shared, so that V8 compiles it once.
 */
import { readFileSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { build, type BuildOptions, type Metafile, type Plugin } from 'esbuild';
import { stringify } from 'yaml';
import { patched, type Source } from '../held-out/set.ts';
import type { Bug } from './bugs.ts';
import type { Plan } from './child.ts';

const CHILD = 'test/bench/sampled/child.ts';
const OPTIONS: BuildOptions = {
  bundle: true,
  packages: 'external',
  platform: 'node',
  format: 'esm',
  logLevel: 'error',
};

interface Copy {
  readonly source: Source | undefined;
  readonly files: ReadonlySet<string>;
}

/** The program prints a line of JSON for each bug whose patch applies. */
export async function bundle(
  checkout: string,
  bugs: readonly Bug[],
  plan: Plan,
  outfile: string,
): Promise<void> {
  const copies = new Map<string, Copy>();
  const lines: string[] = [];
  const quoted = JSON.stringify;
  for (const { id, scenario, module, patch } of bugs) {
    const source = patch && patched(patch, checkout);
    if (source === null) continue;
    const files = new Set(source && (await dependentsOf(source.path, checkout)));
    copies.set(`?${id}`, { source, files });
    const load = (file: string): string => `(await import(${quoted(`${file}?${id}`)}))`;
    const args = [quoted(stringify(scenario)), quoted(plan), module ? load(module) : 'undefined'];
    const trials = `${load(CHILD)}.trialsOf(${args.join()})`;
    lines.push(`console.log(JSON.stringify([${quoted(id)}, ${trials}]));`);
  }
  const stdin = { contents: lines.join('\n') };
  await build({ ...OPTIONS, stdin, outfile, plugins: [copier(checkout, copies)] });
}

function copier(checkout: string, copies: ReadonlyMap<string, Copy>): Plugin {
  const namespace = 'copy';
  return {
    name: namespace,
    setup(bundler) {
      bundler.onResolve({ filter: /^schism\/engine$/ }, () => ({
        path: join(checkout, 'sim/api/engine.ts'),
      }));
      bundler.onResolve({ filter: /\?/ }, ({ path }) => {
        const at = path.indexOf('?');
        return { path: join(checkout, path.slice(0, at)), suffix: path.slice(at), namespace };
      });
      bundler.onResolve({ filter: /^\./, namespace }, (args) => {
        const path = resolve(args.resolveDir, args.path);
        const suffix = args.pluginData as string;
        return copies.get(suffix)?.files.has(path) ? { path, suffix, namespace } : { path };
      });
      bundler.onLoad({ filter: /./, namespace }, ({ path, suffix }) => {
        const source = copies.get(suffix)?.source;
        // The other checkout may not have this bench.
        const file = path.endsWith(CHILD) ? join(import.meta.dirname, 'child.ts') : path;
        const contents = source?.path === path ? source.contents : readFileSync(file, 'utf8');
        return { contents, loader: 'ts', resolveDir: dirname(path), pluginData: suffix };
      });
    },
  };
}

const importsByCheckout = new Map<string, Metafile['inputs']>();

/** The file and all that import it, directly or not. */
async function dependentsOf(file: string, checkout: string): Promise<Set<string>> {
  const inputs = importsByCheckout.get(checkout) ?? (await importsIn(checkout));
  importsByCheckout.set(checkout, inputs);
  const found = new Set([relative(checkout, file)]);
  for (const imported of found) {
    for (const [importer, { imports }] of Object.entries(inputs)) {
      if (imports.some(({ path }) => path === imported)) found.add(importer);
    }
  }
  return new Set([...found].map((path) => join(checkout, path)));
}

async function importsIn(checkout: string): Promise<Metafile['inputs']> {
  const { metafile } = await build({
    ...OPTIONS,
    absWorkingDir: checkout,
    entryPoints: ['./sim/pipeline/target.ts'],
    metafile: true,
    write: false,
  });
  return metafile.inputs;
}
