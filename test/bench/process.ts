/** Measures the time and memory of a whole Node process. */
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

export const BUILT = 'dist/sim/cli/main.js';

export interface Cost {
  readonly wallMs: number;
  readonly cpuMs: number;
  readonly peakMb: number;
  readonly out: string;
}

/** Throws unless the process ends with one of these codes. */
export function costOf(
  args: readonly string[],
  codes: readonly number[] = [0],
  cwd?: string,
  env: NodeJS.ProcessEnv = {},
): Cost {
  const meter = join(import.meta.dirname, 'meter.cjs');
  const since = performance.now();
  const { status, output } = spawnSync(process.execPath, ['--require', meter, ...args], {
    cwd,
    stdio: ['ignore', 'pipe', 'pipe', 'pipe'],
    maxBuffer: Infinity,
    // Reading certificates would triple the start-up cost and make every ratio look better.
    env: { ...process.env, NODE_EXTRA_CA_CERTS: undefined, ...env },
  });
  const wallMs = performance.now() - since;
  const [, out = '', err, usage = ''] = output.map(String);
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
