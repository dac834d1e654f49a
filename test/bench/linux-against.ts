/** Confirmed operations per processor second of Linux nodes, beside another built checkout. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import type { Covered } from '../../sim/evidence/index.ts';
import { BUILT } from './process.ts';
import { figure, type Row } from './table.ts';

const ETCD = 'search scenarios/servers/etcd.yaml --runs 24 --jobs 1';
/** The load of challenge 5b, in shorter runs. */
const KAFKA =
  'maelstrom test -w kafka --node-count 2 --concurrency 2n --rate 1000 ' +
  '--time-limit 2 --test-count 4';

/** Measures the whole command. `perf` counts the nodes' processes, which `time` leaves out. */
function rateOf(checkout: string, args: readonly string[], folder: string) {
  const counts = join(folder, 'counts');
  const perf = ['stat', '-x,', '-e', 'task-clock', '-o', counts];
  const command = [process.execPath, BUILT, ...args, '--seed', '1', '--json'];
  const out = execFileSync('perf', [...perf, ...command], { cwd: checkout, stdio: 'pipe' });
  const { ok = 0 } = (JSON.parse(String(out)) as { covered: Covered }).covered.operations;
  const seconds = Number(/,task-clock[^,]*,(\d+)/.exec(readFileSync(counts, 'utf8'))?.[1]) / 1e9;
  const text = `${ok} in ${figure(seconds)} s`;
  console.error(`${checkout}: ${args[0]}: ${text}`);
  return { rate: ok / seconds, text };
}

/** `only`: the names of some workloads, with commas. */
export function linuxAgainst(other: string, only?: string): { goals: Row[] } {
  const folder = mkdtempSync(join(tmpdir(), 'schism-bench-'));
  const compare = (name: string, args: readonly string[]): Row => {
    const [here, there] = [rateOf('.', args, folder), rateOf(resolve(other), args, folder)];
    return {
      what: `${name}: operations per processor second, as a factor`,
      measured: here.rate / there.rate,
      goal: { atLeast: 2 },
      baseline: `${here.text} here, ${there.text} in the other checkout`,
      limit: "the profile is flat: the nodes, their signals, the clients and V8's compiler",
    };
  };
  try {
    const node = join(folder, 'kafka');
    execFileSync('go', ['build', '-o', node, 'test/linux/nodes/kafka/main.go']);
    const workloads = {
      kafka: [...KAFKA.split(' '), '--bin', node],
      etcd: [...ETCD.split(' '), '--faults', 'none'],
      // Two versions may choose different faults. A run that is repeated with more counts once.
      'etcd-faults': ETCD.split(' '),
    };
    const chosen = Object.entries(workloads).filter(
      ([name]) => only?.split(',').includes(name) ?? true,
    );
    return { goals: chosen.map(([name, args]) => compare(name, args)) };
  } finally {
    rmSync(folder, { recursive: true });
  }
}
