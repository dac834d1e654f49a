/** Searches protocols from papers with the built command and its defaults. Needs Linux. */
import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { BUILT, treeCpuMs } from '../process.ts';

const FIRST_SET = ['fab', 'fast-paxos', 'chord'];
export const SECOND_SET = [
  'paxos-simple',
  'raft-membership',
  'mongo-pull',
  'kafka-truncation',
  'vr-state-transfer',
  'vr-recovery',
  'hotstuff-indirect',
  'tendermint-unlock',
];
const SEEDS = ['1', '2', '3'];
const CPU_LIMIT_MS = 60_000;
const FIXED_RUNS = '20000';
const POLL_MS = 100;

interface Selection {
  /** `first`, `second` or names of protocols, separated by commas. */
  readonly only?: string;
  /** `flawed`, `fixed` or both. */
  readonly columns?: string;
  readonly seed?: string;
}

interface Printed {
  readonly runs: number;
  readonly verdict: { readonly outcome: string };
  readonly found: { readonly invariant: string; readonly message: string } | null;
}

interface Trial {
  readonly scenario: string;
  readonly seed: string;
  readonly outcome: string;
  readonly runs: number;
  /** Of the whole command, with its start and the shrinking. */
  readonly cpuSeconds: number;
  readonly violation: string | null;
}

export async function papersBench(selection: Selection): Promise<{ trials: Trial[] }> {
  const columns = selection.columns?.split(',') ?? ['flawed', 'fixed'];
  const trials: Trial[] = [];
  for (const paper of (selection.only ?? 'first,second').split(',').flatMap(pathsOf)) {
    if (columns.includes('flawed')) {
      for (const seed of selection.seed?.split(',') ?? SEEDS) {
        trials.push(await trial(paper, seed, ['--until-fail'], CPU_LIMIT_MS));
      }
    }
    if (columns.includes('fixed')) {
      trials.push(await trial(`${paper}-fixed`, '1', ['--runs', FIXED_RUNS], Infinity));
    }
  }
  return { trials };
}

/** The scenarios of a set or of one protocol, without `.yaml`. */
export function pathsOf(name: string): string[] {
  if (name === 'first') return FIRST_SET;
  if (name === 'second') return SECOND_SET.flatMap(pathsOf);
  if (FIRST_SET.includes(name)) return [name];
  if (SECOND_SET.includes(name)) return [`second/${name}`];
  const known = ['first', 'second', ...FIRST_SET, ...SECOND_SET].join(', ');
  throw new Error(`--only: expected one of ${known}, but got ${name}`);
}

async function trial(
  scenario: string,
  seed: string,
  flags: string[],
  cpuLimitMs: number,
): Promise<Trial> {
  const file = join(import.meta.dirname, `${scenario}.yaml`);
  const args = [BUILT, 'search', file, '--seed', seed, '--jobs', '1', '--json', ...flags];
  const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit'] });
  let cpuMs = 0;
  // `--time` counts wall time, which depends on the load of the machine.
  const poll = setInterval(() => {
    cpuMs = Math.max(cpuMs, treeCpuMs(child.pid));
    if (cpuMs >= cpuLimitMs && !child.killed) child.kill('SIGINT');
  }, POLL_MS);
  const printed = await text(child.stdout);
  clearInterval(poll);
  if (printed === '') throw new Error(`${BUILT} printed no result; run \`npm run build\` first`);
  const { runs, verdict, found } = JSON.parse(printed) as Printed;
  const violation = found === null ? null : `${found.invariant}: ${found.message}`;
  return { scenario, seed, outcome: verdict.outcome, runs, cpuSeconds: cpuMs / 1000, violation };
}
