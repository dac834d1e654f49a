/** Measures the time and memory of a whole Node process. */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';

export const BUILT = 'dist/sim/cli/main.js';

export interface Cost {
  readonly wallMs: number;
  readonly cpuMs: number;
  readonly peakMb: number;
  readonly out: string;
}

/** Throws unless the process ends with one of these codes. */
export function costOf(args: readonly string[], codes: readonly number[] = [0]): Cost {
  const meter = join(import.meta.dirname, 'meter.cjs');
  const since = performance.now();
  const { status, output } = spawnSync(process.execPath, ['--require', meter, ...args], {
    stdio: ['ignore', 'pipe', 'pipe', 'pipe'],
    maxBuffer: Infinity,
    // Reading certificates would triple the start-up cost and make every ratio look better.
    env: { ...process.env, NODE_EXTRA_CA_CERTS: undefined },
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
