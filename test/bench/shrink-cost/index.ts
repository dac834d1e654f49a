/**
 * `npm run bench -- shrink-cost [--against CHECKOUT] [--only NAME,SET,…] [--print]`: the processor
 * time from a find to its shrunk report, in one thread. `perf` counts the nodes' processes too.
 */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { editScenario, readSource, setting } from '../../../sim/scenario/index.ts';
import { figure, type Row } from '../table.ts';
import type { Result } from './child.ts';

interface Options {
  readonly against?: string;
  readonly only?: string;
  readonly print?: boolean;
}

/** An entry of failures.yaml. */
interface Stated {
  readonly name: string;
  readonly set: 'tuning' | 'held-out';
  /** The scenario that `changes` applies to. Without one, `changes` is a test of the Raft in Go. */
  readonly file?: string;
  /** This checkout takes the folder of `file` from that commit, whose workload the seed needs. */
  readonly commit?: string;
  readonly changes: Record<string, unknown>;
  /** The machine that the failing run needs. */
  readonly machine?: Record<string, boolean>;
}

export function shrinkCostBench({ against, only, print = false }: Options): { goals: Row[] } {
  const text = readFileSync(join(import.meta.dirname, 'failures.yaml'), 'utf8');
  const { failures } = readSource(text, '').data as { failures: Stated[] };
  const chosen = failures.filter(
    ({ name, set }) => only?.split(',').some((word) => word === name || word === set) ?? true,
  );
  const folder = mkdtempSync(join(tmpdir(), 'schism-bench-'));
  const factors = new Map<string, number>();
  try {
    execFileSync('mkfifo', [join(folder, 'control')]);
    if (chosen.some(({ file }) => file === undefined)) buildRaft(folder);
    for (const failure of chosen) {
      const here = measure(failure, '.', folder, print);
      if (against === undefined) continue;
      const there = measure(failure, against, folder, print);
      if (here.found === there.found) factors.set(failure.name, there.seconds / here.seconds);
      else console.error(`${failure.name} is left out: the two checkouts play different runs`);
    }
  } finally {
    rmSync(folder, { recursive: true });
  }
  if (factors.size === 0) return { goals: [] };
  const logSum = [...factors.values()].reduce((sum, factor) => sum + Math.log(factor), 0);
  const row: Row = {
    what: `from find to report: geometric mean of ${factors.size} factors`,
    measured: Math.exp(logSum / factors.size),
    goal: { atLeast: 2 },
    baseline: [...factors].map(([name, factor]) => `${name} ${figure(factor)}`).join(', '),
    limit: 'each fault and each request that stays takes a run to show that it is needed',
  };
  return { goals: [row] };
}

function buildRaft(folder: string): void {
  const env = { ...process.env, CGO_ENABLED: '0', GOTOOLCHAIN: 'local' };
  const flags = ['-trimpath', '-buildvcs=false', '-o', join(folder, 'raft')];
  execFileSync('go', ['build', ...flags], { cwd: 'test/outside/go-raft', env });
}

function extract(commit: string, path: string, folder: string): void {
  const input = execFileSync('git', ['archive', commit, path]);
  execFileSync('tar', ['-x', '-C', folder], { input });
}

function measure(
  { name, file, commit, changes, machine }: Stated,
  checkout: string,
  folder: string,
  print: boolean,
) {
  const isPinned = file !== undefined && commit !== undefined && checkout === '.';
  if (isPinned) extract(commit, dirname(file), folder);
  const root = isPinned ? folder : checkout;
  const path = file === undefined ? join(folder, 'raft.yaml') : resolve(root, file);
  const all = machine ? { ...changes, machine } : changes;
  const text = editScenario(file ? readFileSync(path, 'utf8') : 'name: raft', setting(all));
  const counts = join(folder, 'counts');
  const control = join(folder, 'control');
  const perf = [
    'stat',
    '-x,',
    '-e',
    'task-clock',
    '-o',
    counts,
    '--delay=-1',
    `--control=fifo:${control}`,
  ];
  const node = [process.execPath, '--import', './scripts/sources/register.mjs'];
  const child = [join(import.meta.dirname, 'child.ts'), path, text, folder, control];
  const out = execFileSync('perf', [...perf, ...node, ...child], { cwd: checkout });
  const { found, left, told, report } = JSON.parse(String(out)) as Result;
  const seconds = Number(/,task-clock[^,]*,(\d+)/.exec(readFileSync(counts, 'utf8'))?.[1]) / 1e9;
  const second = told === undefined ? '' : `, told in ${told}`;
  console.error(`${name} in ${checkout}: ${figure(seconds)} s; ${found} → ${left}${second}`);
  if (print) console.error(report);
  return { found, seconds };
}
