/** The file of a Unix socket. It remains when its server is killed, and then causes EADDRINUSE. */
import type fs from 'node:fs';
import { fsModule } from '../fs/index.ts';

const files = () => fsModule as unknown as typeof fs;
const isAbstract = (path: string) => path.startsWith('\0');

export function hasSocketFile(path: string): boolean {
  return !isAbstract(path) && files().existsSync(path);
}

export function createSocketFile(path: string): void {
  ignoringErrors(() => files().writeFileSync(path, ''));
}

export function removeSocketFile(path: string): void {
  ignoringErrors(() => files().unlinkSync(path));
}

/** The simulated disk lacks folders that every machine has, such as /var/run. */
function ignoringErrors(call: () => void): void {
  try {
    call();
  } catch {
    // The socket works without its file.
  }
}
