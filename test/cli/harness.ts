/** Runs the command line in this process, with streams that a test can read. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll } from 'vitest';
import { runCli } from '../../sim/cli/program.ts';

export interface Result {
  readonly code: number;
  readonly out: string;
  readonly err: string;
}

export interface World {
  readonly env?: Readonly<Record<string, string>>;
  readonly isTty?: boolean;
  readonly columns?: number;
  readonly input?: string;
  /** Simulates Ctrl-C as soon as the command listens for it. */
  readonly interrupt?: boolean;
  readonly clock?: () => number;
  /** Omits `--allow-outside`, which code in a temporary folder needs. */
  readonly isWary?: boolean;
}

const RUNS_CODE = /^(replay|shrink|view|trace export|trace refresh) .*\.msgpack/;

/** Runs a command line, and returns its exit code and output. */
export async function cli(args: readonly string[], world: World = {}): Promise<Result> {
  let out = '';
  let err = '';
  let code = 0;
  const isTrusted = world.isWary !== true && RUNS_CODE.test(args.join(' '));
  await runCli(isTrusted ? [...args, '--allow-outside'] : args, {
    env: { ...(world.isTty === true && { TERM: 'xterm' }), ...world.env },
    out: { isTty: world.isTty ?? false, columns: world.columns ?? 100 },
    err: { isTty: world.isTty ?? false },
    print: (text) => void (out += text),
    note: (text) => void (err += text),
    readInput: () => new TextEncoder().encode(world.input ?? ''),
    clock: world.clock ?? (() => 0),
    onInterrupt(listener) {
      if (world.interrupt === true) listener();
      return () => {};
    },
    exit: (given) => void (code = given),
  });
  return { code, out, err };
}

/** A temporary folder that is removed after the test file. */
export function temporaryFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'schism-cli-'));
  afterAll(() => {
    try {
      rmSync(folder, { recursive: true, force: true });
    } catch (error) {
      // A failed command leaves its outputs open until the process exits, and Windows may refuse
      // to delete an open file.
      if (process.platform !== 'win32') throw error;
    }
  });
  return folder;
}

/** A scenario that runs quickly. `more` is appended. */
export function tinyScenario(more = '', duration = '5s'): string {
  return `name: three nodes elect a leader and serve a client
protocol: raft
cluster_config: { nodes: 3 }
workload: { clients: 1, operations: register }
duration: ${duration}
${more}`;
}

/** The arguments with which Node runs the command line as a process, from any folder. */
export const main = [join(import.meta.dirname, '../../scripts/sim.mjs')];

/** For a command that starts workers: they load ten times as fast from the bundle. */
export function cliProcess(args: readonly string[], nodeFlags: readonly string[] = []): Result {
  const ran = spawnSync(process.execPath, [...nodeFlags, ...main, ...args], { encoding: 'utf8' });
  return { code: ran.status ?? -1, out: ran.stdout, err: ran.stderr };
}

/** Tests of memory need a process of their own: earlier tests have filled the heap of this one. */
export const SMALL_HEAP = '--max-old-space-size=320';
