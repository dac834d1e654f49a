/** Searches for one bug in a process of its own, with the sources of a given checkout. */
import { spawnSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { build, type Plugin } from 'esbuild';
import { stringify } from 'yaml';
import { patched, ROOT } from '../held-out/set.ts';
import type { Bug } from './bugs.ts';
import type { Plan, Trial } from './child.ts';

const CHILD = join(import.meta.dirname, 'child.ts');
/** Two folders below the root, where the product looks for its package.json. */
const BUNDLE = join(ROOT, `.cache/sampled/${process.pid}.mjs`);

/** Empty if the patch does not apply, or the process fails. */
export async function trialsIn(checkout: string, bug: Bug, plan: Plan): Promise<Trial[]> {
  const source = bug.patch && patched(bug.patch, checkout);
  if (source === null) return [];
  const sources: Plugin = {
    name: 'sources',
    setup(bundler) {
      bundler.onResolve({ filter: /^schism\/engine$/ }, () => ({
        path: join(checkout, 'sim/api/engine.ts'),
      }));
      bundler.onResolve({ filter: /^\.\.\/\.\.\/\.\.\/sim\// }, ({ path, importer }) =>
        importer === CHILD ? { path: join(checkout, 'test/bench/sampled', path) } : null,
      );
      if (source === undefined) return;
      const filter = new RegExp(`^${source.path.replaceAll(/[^\w/]/g, '.')}$`);
      bundler.onLoad({ filter }, () => ({ contents: source.contents, loader: 'ts' }));
    },
  };
  await build({
    stdin: { contents: entryOf(checkout, bug, plan), resolveDir: ROOT },
    outfile: BUNDLE,
    bundle: true,
    packages: 'external',
    platform: 'node',
    format: 'esm',
    logLevel: 'error',
    plugins: [sources],
  });
  const { status, stdout } = spawnSync(process.execPath, [BUNDLE], {
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'inherit'],
    // A patched handler may never return.
    timeout: 30_000 + 5 * plan.seeds.length * plan.limitMs,
  });
  rmSync(BUNDLE);
  return status === 0 ? (JSON.parse(stdout) as Trial[]) : [];
}

function entryOf(checkout: string, { module, scenario }: Bug, plan: Plan): string {
  const quoted = JSON.stringify;
  return [
    `import { trialsOf } from ${quoted(CHILD)};`,
    module === undefined ? 'let own;' : `import * as own from ${quoted(join(checkout, module))};`,
    `console.log(JSON.stringify(trialsOf(${quoted(stringify(scenario))}, ${quoted(plan)}, own)));`,
  ].join('\n');
}
