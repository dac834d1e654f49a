/** Runs one test with one built checkout, in a fresh project, and measures its processor time. */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { BUILT, treeCpuMs } from '../process.ts';

export interface Trial {
  readonly test: string;
  readonly seed: string;
  /** With `wrong`, the test has its bug. */
  readonly variant: string;
  /** The processor seconds after which the test is stopped. */
  readonly mostSeconds: number;
}

/** What `project/run.mjs` and `schism search --json` both print. */
interface Printed {
  readonly runs: number;
  readonly found: { readonly faults?: number; readonly shrunkEvents: number } | null;
}

export interface Measured {
  readonly seconds: number;
  /** Null if the test was stopped. */
  readonly result: Printed | null;
  readonly stderr: string;
}

const PROJECT = join(import.meta.dirname, 'project');
const POLL_MS = 100;
const RUNS_OF_CLASS = 1000;
const classes: Readonly<Record<string, { readonly protocol: string; readonly bug: string }>> = {
  raft: { protocol: './raft/node.ts', bug: 'leader-counts-twice' },
  paxos: { protocol: './paxos/node.mjs', bug: 'first-value-wins' },
};

export const TESTS: readonly string[] = ['lock', 'lease', 'queue', 'feed', ...Object.keys(classes)];

export function installPackages(store: string): void {
  cpSync(join(PROJECT, 'package.json'), join(store, 'package.json'));
  execFileSync('npm', ['install', '--no-audit', '--prefer-offline', '--legacy-peer-deps'], {
    cwd: store,
  });
}

/** `store` has the packages. The project gets its own copy, so that no cache is warm. */
export async function measure(checkout: string, trial: Trial, store: string): Promise<Measured> {
  const folder = mkdtempSync(`${store}-project-`);
  try {
    cpSync(PROJECT, folder, { recursive: true });
    cpSync(join(import.meta.dirname, '../../corpus/call-raft'), join(folder, 'raft'), {
      recursive: true,
    });
    execFileSync('cp', ['-al', join(store, 'node_modules'), folder]);
    symlinkSync(checkout, join(folder, 'node_modules/schism'));
    return await timed(commandOf(checkout, trial, folder), folder, trial.mostSeconds);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function commandOf(checkout: string, { test, seed, variant }: Trial, folder: string): string[] {
  const node = classes[test];
  if (node === undefined) return ['run.mjs', test, seed, variant];
  const options = { bug: variant === 'wrong' ? node.bug : 'none' };
  const scenario = { protocol: node.protocol, cluster_config: { nodes: 3 }, options };
  writeFileSync(join(folder, 'class.yaml'), JSON.stringify(scenario));
  const flags = ['--seed', seed, '--runs', String(RUNS_OF_CLASS), '--jobs', '1', '--json'];
  return [join(checkout, BUILT), 'search', 'class.yaml', ...flags];
}

async function timed(args: string[], cwd: string, mostSeconds: number): Promise<Measured> {
  const child = spawn(process.execPath, args, { cwd, stdio: ['ignore', 'pipe', 'pipe'] });
  let seconds = 0;
  // The test does not wait for its servers to end, so their time is visible only while they run.
  const poll = setInterval(() => {
    seconds = Math.max(seconds, treeCpuMs(child.pid) / 1000);
    if (seconds >= mostSeconds) child.kill('SIGKILL');
  }, POLL_MS);
  const [stdout, stderr] = await Promise.all([
    text(child.stdout),
    text(child.stderr),
    once(child, 'close'),
  ]).finally(() => clearInterval(poll));
  if (child.killed) return { seconds, result: null, stderr };
  const json = /^\{.*/ms.exec(stdout)?.[0] ?? '{}';
  const { runs, found = null } = JSON.parse(json) as Partial<Printed>;
  if (runs === undefined) throw new Error(`${args.join(' ')} has no verdict\n${stdout}${stderr}`);
  return { seconds, result: { runs, found }, stderr };
}
