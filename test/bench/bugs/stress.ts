/** A baseline without simulation: the same programs as real processes, killed at random. */
import { spawn, type ChildProcess } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { build } from 'esbuild';
import { observePath } from '../../../sim/programs/node/code/build.ts';
import type { Shown } from '../../../sim/programs/cluster/index.ts';
import type { Pair, Version } from './pair.ts';

/** Pairs that need only signals, one process per program, and `always` rules. */
export const STRESSED = [
  'bad-shutdown',
  'keys-in-memory',
  'lost-ack',
  'offset-before-work',
  'commit-not-logged',
];

/**
 * All processes append their observations to one file, which keeps causes before effects. They exit
 * when their input closes, so none outlives a bench that was killed.
 */
const PRELUDE = `
  globalThis[Symbol.for('schism.program')] = {
    observe: (view) => require('node:fs').appendFileSync(
      '../observed', JSON.stringify({ ...view, id: process.argv[2] }) + '\\n'),
  };
  process.stdin.on('end', () => process.exit()).resume();`;

/** Real seconds to the first violation; null if there was none within `limitSeconds`. */
export async function stress(pair: Pair, version: Version, limitSeconds: number) {
  const ports = await choosePorts(pair);
  const folder = mkdtempSync(join(tmpdir(), 'schism-stress-'));
  const running = new Map<string, { child: ChildProcess; exited: Promise<unknown> }>();
  const env = { FIXED: version === 'fixed' ? '1' : '0', PORTS: JSON.stringify(ports) };
  function launch(name: string): void {
    const cwd = join(folder, name);
    mkdirSync(cwd, { recursive: true });
    const child = spawn(process.execPath, ['../main.cjs', name], {
      cwd,
      env,
      stdio: ['pipe', 'ignore', 'inherit'],
    });
    running.set(name, { child, exited: once(child, 'exit') });
  }
  async function end(name: string, signal: NodeJS.Signals): Promise<void> {
    running.get(name)?.child.kill(signal);
    await running.get(name)?.exited;
  }
  try {
    await compile(pair, join(folder, 'main.cjs'));
    writeFileSync(join(folder, 'observed'), '');
    Object.keys(ports).forEach(launch);
    const { kill, stop } = pair.faults;
    const [victim] = (kill ?? stop) as readonly [string];
    const began = performance.now();
    const elapsed = () => (performance.now() - began) / 1000;
    while (elapsed() < limitSeconds) {
      // Long enough for the restarted program to do some work.
      await sleep(randomInt(500, 2000));
      if (isViolated(pair, readFileSync(join(folder, 'observed'), 'utf8'))) return elapsed();
      await end(victim, kill === undefined ? 'SIGTERM' : 'SIGKILL');
      launch(victim);
    }
    return null;
  } finally {
    await Promise.allSettled([...running.keys()].map((name) => end(name, 'SIGKILL')));
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Fixed ports, since programs restart. Rejects if one is in use, so no request goes astray. */
async function choosePorts(pair: Pair): Promise<Record<string, number>> {
  const first = Number(process.env['BUGS_PORT'] ?? 21_100) + 10 * STRESSED.indexOf(pair.name);
  const ports = Object.keys(pair.programs).map((name, i) => [name, first + i] as const);
  for (const [, port] of ports) {
    const probe = createServer().listen(port, '127.0.0.1');
    await once(probe, 'listening');
    await once(probe.close(), 'close');
  }
  return Object.fromEntries(ports);
}

/** Loading TypeScript would slow down every restart. */
async function compile(pair: Pair, outfile: string): Promise<void> {
  await build({
    entryPoints: [join(import.meta.dirname, Object.values(pair.programs)[0]?.run as string)],
    outfile,
    bundle: true,
    platform: 'node',
    alias: { 'schism/observe': observePath },
    banner: { js: PRELUDE },
  });
}

function isViolated({ programs, always = {} }: Pair, observed: string): boolean {
  const views = Object.fromEntries(Object.keys(programs).map((name) => [name, [] as Shown[]]));
  const lines = observed.split('\n').slice(0, -1);
  return lines.some((line) => {
    const view = JSON.parse(line) as Shown;
    views[view.id] = [view];
    return Object.values(always).some(
      (rule) => rule(views, { nowMs: 0, sinceFaultMs: 0 }) !== true,
    );
  });
}
