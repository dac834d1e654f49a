/** A real Redis on a free loopback port, which can be killed and restarted. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePort } from '../free-port.ts';

/** Resolves when the server is ready. It has no persistence, so it restarts empty. */
export async function ownRedis(options: readonly string[] = [], given?: number) {
  const port = given ?? (await freePort());
  const cwd = mkdtempSync(join(tmpdir(), 'schism-queue-'));
  const place = ['--bind', '127.0.0.1', '--port', String(port)];
  const child = spawn('redis-server', [...place, '--save', '', ...options], { cwd });
  const ended = once(child, 'close').then(() => rmSync(cwd, { recursive: true }));
  await new Promise((resolve, reject) => {
    child.stdout.on('data', (log: Buffer) => log.includes('Ready to accept') && resolve(null));
    ended.then(() => reject(new Error('redis-server did not start')), reject);
  });
  const kill = () => {
    child.kill('SIGKILL');
    return ended;
  };
  return { port, url: `redis://127.0.0.1:${port}`, kill };
}
