/** `schism run` of 300 s and the `replay` of what it saves, beside another built checkout. */
import { mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { BUILT, costOf } from './process.ts';
import { figure, type Row } from './table.ts';

interface Flags {
  readonly against?: string;
  /** How often each command is measured. The fastest counts. */
  readonly runs?: string;
}

const SCENARIO = {
  protocol: 'raft',
  cluster_config: { nodes: 3 },
  workload: { clients: 2 },
  duration: '300s',
  seed: 1,
};

/** Each command, and how many times as fast this checkout should be. */
const JOBS: readonly (readonly [name: string, args: readonly string[], goal: number])[] = [
  ['run of 300 s', ['run', 'long.yaml'], 2],
  ['replay of that run', ['replay', 'out/long-1.msgpack'], 2],
  ["the README's first command", [resolve('scenarios/split-brain.yaml')], 1],
];

interface Measured {
  /** Processor seconds, in the order of `JOBS`. */
  readonly seconds: readonly number[];
  readonly megabytes: number;
}

export function longRunBench({ against, runs = '2' }: Flags): { goals: Row[] } {
  if (against === undefined) throw new Error('name another built checkout with --against DIR');
  const there = measure(resolve(against), Number(runs));
  const here = measure(resolve('.'), Number(runs));
  const times = JOBS.map(([name, , goal], i): Row => {
    const [ours = NaN, theirs = NaN] = [here.seconds[i], there.seconds[i]];
    return {
      what: `${name}: times as fast`,
      measured: theirs / ours,
      goal: { atLeast: goal },
      baseline: `${figure(ours)} s here, ${figure(theirs)} s there`,
    };
  });
  const size: Row = {
    what: 'run of 300 s: MB of its trace',
    measured: here.megabytes,
    goal: { atMost: 5 },
    baseline: `${figure(there.megabytes)} MB there`,
  };
  return { goals: [...times, size] };
}

function measure(checkout: string, runs: number): Measured {
  const folder = mkdtempSync(join(tmpdir(), 'schism-bench-'));
  try {
    writeFileSync(join(folder, 'long.yaml'), JSON.stringify(SCENARIO));
    const seconds = JOBS.map(([, args]) => {
      const once = (): number => costOf([join(checkout, BUILT), ...args], [0], folder).cpuMs;
      return Math.min(...Array.from({ length: runs }, once)) / 1000;
    });
    return { seconds, megabytes: statSync(join(folder, 'out/long-1.msgpack')).size / 1e6 };
  } finally {
    rmSync(folder, { recursive: true });
  }
}
