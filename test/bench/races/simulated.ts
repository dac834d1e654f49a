/** Searches one version of a pair, in a new process, so that no search warms up another. */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { commandOf, root } from './build.ts';
import type { Pair } from './pairs.ts';

export type Version = 'wrong' | 'right';

export interface Budget {
  readonly seed: string;
  readonly runs?: number;
  readonly seconds?: number;
}

export interface Outcome {
  /** On Linux, the starts of the server. */
  readonly runs: number;
  /** Processor time, with the client and the server. */
  readonly seconds: number;
  /** A symptom, or a description of anything else that is not a pass. */
  readonly failure: string | null;
}

const here = (file: string) => join(root, 'test/bench/races', file);

export function simulated(pair: Pair, version: Version, budget: Budget, cwd = root): Outcome {
  const [run, ...first] = commandOf(pair.file);
  const scenario = JSON.stringify({
    programs: {
      server: { run, args: [...first, version, '0.0.0.0', '7000', '/data'] },
      load: { run: './client.ts', args: [pair.symptom, ...pair.verbs], after: ['server'] },
    },
    always: './rules.ts',
    sometimes: './rules.ts',
    faults: pair.needsKills ? { kill: ['server'] } : {},
  });
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    [
      '--import',
      './scripts/sources/register.mjs',
      here('child.ts'),
      scenario,
      JSON.stringify(budget),
    ],
    { cwd, encoding: 'utf8' },
  );
  if (status !== 0) return { runs: 0, seconds: 0, failure: `the search broke: ${stderr}` };
  return JSON.parse(stdout) as Outcome;
}
