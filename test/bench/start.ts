/** The start-up cost, as a multiple of the CPU time of an empty Node process. */
import { execSync } from 'node:child_process';
import { BUILT, costOf } from './process.ts';

const ROUNDS = 11;
const small = 'scenarios/raft/basic-election.yaml';
const starts = {
  help: { args: [BUILT, '--help'], bound: 3 },
  package: { args: [BUILT, small], bound: 8 },
  import: { args: ['--input-type=module', '--eval', "import 'schism'"], bound: 8 },
  program: { args: [BUILT, 'run', 'test/bench/small-program/scenario.yaml'], bound: 12 },
  checkout: { args: ['scripts/sim.mjs', small], bound: 20 },
};

export function startBench(): object {
  execSync('npm run --silent build');
  const cpuMs = (args: readonly string[]) => costOf(args).cpuMs;
  const rows = Object.entries(starts).map(([name, { args, bound }]) => {
    const firstMs = Math.round(cpuMs(args));
    // The second start completes the code cache.
    cpuMs(args);
    const pairs = Array.from({ length: ROUNDS }, () => [cpuMs(args), cpuMs(['-e', '0'])] as const);
    const ratio = median(pairs.map(([own, bare]) => own / bare));
    const ms = median(pairs.map(([own]) => own));
    return [name, { ratio, bound, isWithin: ratio <= bound, ms, firstMs }] as const;
  });
  return Object.fromEntries(rows);
}

function median(numbers: readonly number[]): number {
  return Number(numbers.toSorted((a, b) => a - b)[numbers.length >> 1]?.toFixed(1));
}
