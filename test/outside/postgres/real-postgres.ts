/** Starts the real server, if it is installed, in a temporary folder and on a free port. */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chownSync, existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Client } from 'pg';
import { freePort } from '../free-port.ts';

const root = '/usr/lib/postgresql';
const [version] = existsSync(root) ? readdirSync(root) : [];
export const isInstalled = version !== undefined;

/** Postgres refuses to run as root, so root runs it as the user `postgres`. */
function owner(): { uid?: number; gid?: number } {
  if (process.getuid?.() !== 0) return {};
  const idOf = (option: string) =>
    Number(execFileSync('id', [option, 'postgres'], { encoding: 'utf8' }));
  return { uid: idOf('-u'), gid: idOf('-g') };
}

export async function startRealPostgres(): Promise<{ port: number; stop: () => Promise<void> }> {
  const port = await freePort();
  const directory = mkdtempSync(join(tmpdir(), 'real-postgres-'));
  const { uid, gid } = owner();
  const user = uid === undefined || gid === undefined ? {} : { uid, gid };
  if (uid !== undefined && gid !== undefined) chownSync(directory, uid, gid);
  const data = join(directory, 'data');
  const program = (name: string) => join(root, version ?? '', 'bin', name);
  const options = ['-D', data, '-U', 'postgres', '-A', 'trust', '-N', '--locale=C', '-E', 'UTF8'];
  execFileSync(program('initdb'), options, { ...user, cwd: directory, stdio: 'ignore' });
  const listening = ['-D', data, '-p', String(port), '-h', '127.0.0.1', '-k', directory];
  const child = spawn(program('postgres'), listening, { ...user, cwd: directory, stdio: 'ignore' });
  await untilReady(port);
  return {
    port,
    async stop() {
      child.kill('SIGINT');
      await once(child, 'exit');
      rmSync(directory, { recursive: true });
    },
  };
}

async function untilReady(port: number): Promise<void> {
  for (let attempt = 1; ; attempt++) {
    const client = new Client({ port, host: '127.0.0.1', user: 'postgres' });
    try {
      await client.connect();
      await client.end();
      return;
    } catch (error) {
      if (attempt === 100) throw error;
      await sleep(100);
    }
  }
}
