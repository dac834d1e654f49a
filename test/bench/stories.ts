/** The rows that a user's plain file prints at 80 columns, and what its story leaves out. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { leftOut, PLAIN_FILES } from '../story/plain-files.ts';
import type { Row } from './table.ts';

const SEEDS = 10;
const TERMINAL = 'data:text/javascript,Object.assign(process.stdout,{isTTY:true,columns:80})';

interface Options {
  /** Another checkout, which is built. */
  readonly against?: string;
  /** The first of the seeds. */
  readonly seed?: string;
  readonly print?: boolean;
}

type Printed = Readonly<Record<'story' | 'output', readonly string[]>>;

export async function storiesBench({ against, seed = '1', print }: Options): Promise<object> {
  const seeds = Array.from({ length: SEEDS }, (_, i) => String(Number(seed) + i));
  const medianRows: Record<string, number> = {};
  const goals: Row[] = [];
  for (const [name, file] of Object.entries(PLAIN_FILES)) {
    const own: Printed[] = [];
    for (const one of seeds) {
      const rows = printed('scripts/sim.mjs', file, one);
      if (print) console.error(`${name}, seed ${one}\n${rows.story.join('\n')}\n`);
      const missing = await leftOut(file, one, rows.story.join('\n'));
      if (missing.length > 0) throw new Error(`${name}, seed ${one} omits ${missing.join('; ')}`);
      own.push(rows);
    }
    const main = against && join(against, 'dist/sim/cli/main.js');
    const other = main && seeds.map((one) => printed(main, file, one));
    for (const part of ['story', 'output'] as const) {
      const what = `${name}: rows of the ${part}`;
      const rows = median(own, part);
      medianRows[what] = rows;
      if (!other) continue;
      const before = median(other, part);
      const baseline = `${rows} rows here, ${before} there`;
      const limit = 'each fault, each leader and the verdict keep their rows';
      goals.push({ what, measured: rows / before, goal: { atMost: 0.85 }, baseline, limit });
    }
  }
  return against ? { goals } : { medianRows };
}

function printed(main: string, input: string, seed: string): Printed {
  const args = ['--import', TERMINAL, main, 'run', '-', '--seed', seed, '--no-trace', '--no-color'];
  const text = execFileSync(process.execPath, args, { input, encoding: 'utf8' });
  const output = text.trimEnd().split('\n');
  const first = output.findIndex((row) => /^ +0 ms {2}/.test(row));
  return { output, story: output.slice(first, output.indexOf('', first)) };
}

function median(runs: readonly Printed[], part: keyof Printed): number {
  const sorted = runs.map((run) => run[part].length).sort((a, b) => a - b);
  const [low = 0, high = 0] = sorted.slice(SEEDS / 2 - 1);
  return (low + high) / 2;
}
