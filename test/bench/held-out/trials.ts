/** Searches each mutant in a bundle and a process of its own; the sources stay as they are. */
import { spawnSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { context, type Plugin } from 'esbuild';
import { stringify } from 'yaml';
import type { Limit, Searched } from './child.ts';
import { patched, ROOT, type MutantSet, type Source } from './set.ts';

export interface Budget {
  readonly seed: string;
  /** `harm` skips the early warnings. Default: `any`. */
  readonly column?: string;
  readonly mutant: Limit;
  /** For the unpatched protocol in each world. Without it, that is not searched. */
  readonly control?: Limit;
}

export interface Trial extends Partial<Searched> {
  readonly id: string;
  /** Only `found` and `missed` count. */
  readonly outcome: 'found' | 'missed' | 'does not apply' | 'control fails' | 'search fails';
}

/** Two folders below the root, where the product looks for its package.json. */
const BUNDLE = join(ROOT, `.cache/held-out/${process.pid}.mjs`);

export async function* trialsOf(set: MutantSet, budget: Budget): AsyncGenerator<Trial> {
  const { protocol, worlds, mutants } = set;
  let source: Source | null = null;
  const bundler = await bundlerOf(() => source);
  const search = async (world: string, changed: Source | null, limit: Limit) => {
    source = changed;
    await bundler.rebuild();
    return searchBundle(stringify({ name: world, protocol, ...worlds[world] }), budget, limit);
  };
  try {
    for (const world of new Set(mutants.map((mutant) => mutant.world))) {
      const control = budget.control && (await search(world, null, budget.control));
      for (const mutant of mutants.filter((one) => one.world === world)) {
        const id = `${protocol}/${mutant.id}`;
        const changed = patched(mutant);
        if (changed === null) yield { id, outcome: 'does not apply' };
        else if (control && control.outcome !== 'missed')
          yield { id, ...control, outcome: 'control fails' };
        else yield { id, ...(await search(world, changed, budget.mutant)) };
      }
    }
  } finally {
    await bundler.dispose();
    rmSync(BUNDLE, { force: true });
  }
}

function bundlerOf(changed: () => Source | null) {
  const patch: Plugin = {
    name: 'patch',
    setup(build) {
      build.onLoad({ filter: /protocols|ledger/ }, ({ path }) => {
        const source = changed();
        return source?.path === path ? { contents: source.contents, loader: 'ts' } : null;
      });
    },
  };
  return context({
    entryPoints: [join(import.meta.dirname, 'child.ts')],
    outfile: BUNDLE,
    bundle: true,
    packages: 'external',
    platform: 'node',
    format: 'esm',
    logLevel: 'error',
    plugins: [patch],
  });
}

function searchBundle(
  scenario: string,
  { seed, column = 'any' }: Budget,
  limit: Limit,
): Omit<Trial, 'id'> {
  const args = [BUNDLE, scenario, seed, JSON.stringify(limit), column];
  const { status, stdout } = spawnSync(process.execPath, args, {
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'inherit'],
    // A patched handler may never return.
    timeout: 'cpuMs' in limit ? 60_000 + 10 * limit.cpuMs : 1_200_000,
  });
  if (status !== 0) return { outcome: 'search fails' };
  const searched = JSON.parse(stdout) as Searched;
  return { outcome: searched.invariant === null ? 'missed' : 'found', ...searched };
}
