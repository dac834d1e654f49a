/** Searches for the bugs of one protocol in one process, with the sources of a given checkout. */
import { spawnSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '../held-out/set.ts';
import type { Bug } from './bugs.ts';
import { bundle } from './bundle.ts';
import type { Plan, Trial } from './child.ts';

/** Two folders below the root, where the product looks for its package.json. */
const BUNDLE = join(ROOT, `.cache/sampled/${process.pid}.mjs`);

/** By the id of the bug. One is missing if its patch does not apply, or the process fails. */
export async function trialsIn(
  checkout: string,
  bugs: readonly Bug[],
  plan: Plan,
): Promise<Map<string, Trial[]>> {
  await bundle(checkout, bugs, plan, BUNDLE);
  const { stdout } = spawnSync(process.execPath, [BUNDLE], {
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'inherit'],
    // A patched handler may never return.
    timeout: 30_000 + 5 * bugs.length * plan.seeds.length * plan.limitMs,
  });
  rmSync(BUNDLE);
  const lines = stdout.split('\n').filter((line) => line !== '');
  return new Map(lines.map((line) => JSON.parse(line) as [string, Trial[]]));
}
