/** Measures the time and memory of a whole Node process. */
import { spawn, spawnSync, type SpawnOptions } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';

export const BUILT = 'dist/sim/cli/main.js';

export interface Cost {
  readonly wallMs: number;
  readonly cpuMs: number;
  readonly peakMb: number;
  readonly out: string;
}

const METERED = ['--require', join(import.meta.dirname, 'meter.cjs')];

/** Throws unless the process ends with one of these codes. */
export function costOf(
  args: readonly string[],
  codes: readonly number[] = [0],
  cwd?: string,
  env: NodeJS.ProcessEnv = {},
): Cost {
  const since = performance.now();
  const options = { ...optionsFor(cwd, env), maxBuffer: Infinity };
  const { status, output } = spawnSync(process.execPath, [...METERED, ...args], options);
  return costIn({ args, since, status, texts: output.slice(1).map(String) }, codes);
}

/** As `costOf`, so that several processes can run at the same time. */
export async function costOfAsync(
  args: readonly string[],
  codes: readonly number[],
  cwd: string,
): Promise<Cost> {
  const since = performance.now();
  const child = spawn(process.execPath, [...METERED, ...args], optionsFor(cwd));
  const reading = Promise.all(child.stdio.slice(1).map((pipe) => text(pipe as Readable)));
  const [texts] = await Promise.all([reading, once(child, 'close')]);
  return costIn({ args, since, status: child.exitCode, texts }, codes);
}

function optionsFor(cwd: string | undefined, env: NodeJS.ProcessEnv = {}): SpawnOptions {
  return {
    cwd,
    stdio: ['ignore', 'pipe', 'pipe', 'pipe'],
    // Reading certificates would triple the start-up cost and make every ratio look better.
    env: { ...process.env, NODE_EXTRA_CA_CERTS: undefined, ...env },
  };
}

interface Ended {
  readonly args: readonly string[];
  readonly since: number;
  readonly status: number | null;
  /** Its output, its errors, and what the meter has written. */
  readonly texts: readonly string[];
}

function costIn({ args, since, status, texts }: Ended, codes: readonly number[]): Cost {
  const wallMs = performance.now() - since;
  const [out = '', err, usage = ''] = texts;
  if (status === null || !codes.includes(status)) {
    throw new Error(`node ${args.join(' ')} ended with ${status}\n${err}${out.slice(-500)}`);
  }
  // Workers report too; the main thread is the last to end.
  const [cpuMs = NaN, peakMb = NaN] = usage.split(' ').slice(-2).map(Number);
  return { wallMs, cpuMs, peakMb, out };
}

/** Milliseconds of a process and its descendants, ended ones included. Linux counts in 10 ms. */
export function treeCpuMs(pid: number | string = process.pid): number {
  try {
    const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1]?.split(' ') ?? [];
    const own = fields.slice(11, 15).reduce((sum, ticks) => sum + 10 * Number(ticks), 0);
    const children = readdirSync(`/proc/${pid}/task`).flatMap(
      (task) => readFileSync(`/proc/${pid}/task/${task}/children`, 'utf8').match(/\d+/g) ?? [],
    );
    return children.reduce((sum, child) => sum + treeCpuMs(child), own);
  } catch {
    return 0;
  }
}
