/** Searches for the bugs of one protocol in one process, with the sources of a given checkout. */
import { spawnSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Bug } from './bugs.ts';
import { bundle } from './bundle.ts';
import type { Plan, Trial } from './child.ts';

/** By the id of the bug. One is missing if its patch does not apply, or the process fails. */
export async function trialsIn(
  checkout: string,
  bugs: readonly Bug[],
  plan: Plan,
): Promise<Map<string, Trial[]>> {
  // From two folders below its root, a checkout finds its package.json and its own packages.
  const program = join(checkout, `.cache/sampled/${process.pid}.mjs`);
  await bundle(checkout, bugs, plan, program);
  const { stdout } = spawnSync(process.execPath, [program], {
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'inherit'],
    // A patched handler may never return.
    timeout: 30_000 + 5 * bugs.length * plan.seeds.length * plan.limitMs,
  });
  rmSync(program);
  const lines = stdout.split('\n').filter((line) => line !== '');
  return new Map(lines.map((line) => JSON.parse(line) as [string, Trial[]]));
}
