/** Runs `schism view` as a server, in a process of its own. */
import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { main } from '../cli/harness.ts';

export interface Served {
  readonly url: string;
  /** Stops the server, and returns its exit code. */
  readonly stop: () => Promise<number | null>;
}

export async function served(...words: string[]): Promise<Served> {
  const args = [...main, 'view', ...words, '--no-open'];
  const cwd = join(import.meta.dirname, '../..');
  const child = spawn(process.execPath, args, { cwd, stdio: ['ignore', 'pipe', 'pipe'] });
  const url = await new Promise<string>((resolve, reject) => {
    child.stdout.once('data', (data: Buffer) => resolve(data.toString().trim()));
    child.once('exit', (code) => reject(new Error(`it ended with ${code}`)));
  });
  const stop = () =>
    new Promise<number | null>((resolve) => {
      child.once('exit', resolve);
      child.kill('SIGINT');
    });
  return { url, stop };
}
