/** The real server, if this machine has one. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePort } from '../free-port.ts';

export const isInstalled = spawnSync('redis-server', ['--version']).status === 0;

/** Ends a server by this signal, and resolves when it is gone. */
export type Stop = (signal: 'SIGTERM' | 'SIGKILL') => Promise<void>;

export function spawnRedis(args: readonly string[]): Stop {
  const child = spawn('redis-server', [...args, '--bind', '127.0.0.1'], { stdio: 'ignore' });
  const exited = once(child, 'exit');
  return async (signal) => {
    child.kill(signal);
    await exited;
  };
}

/** On a free port, without snapshots. */
export async function startRealRedis(): Promise<{ port: number; stop: () => Promise<void> }> {
  const port = await freePort();
  const directory = mkdtempSync(join(tmpdir(), 'real-redis-'));
  const stop = spawnRedis(['--port', String(port), '--save', '', '--dir', directory]);
  return {
    port,
    async stop() {
      await stop('SIGTERM');
      rmSync(directory, { recursive: true });
    },
  };
}
