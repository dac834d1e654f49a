/** Lets one process at a time choose names in a folder and write under them. */
import { existsSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { threadId } from 'node:worker_threads';
import { codeOf, makeFolder } from './files.ts';

const MARK = /^\.saving-(\d+)-\d+$/;

/** After this wait, a mark counts as left behind: another process may have got its pid. */
const PATIENCE_MS = 30_000;

/** The number of locks that this thread holds. */
let depth = 0;

/**
 * `work` must be synchronous, and may lock the folder again. If the folder is not writable, it runs
 * and reports that itself.
 */
export function withFolderLock<Result>(folder: string, work: () => Result): Result {
  const own = `.saving-${process.pid}-${threadId}`;
  // A killed process with the same pid may have left such a mark too.
  if (depth > 0 && existsSync(join(folder, own))) return work();
  try {
    makeFolder(folder);
    acquire(folder, own);
  } catch {
    return work();
  }
  depth++;
  try {
    return work();
  } finally {
    depth--;
    rmSync(join(folder, own), { force: true });
  }
}

/**
 * A process sets its own mark, and has the lock if it then sees no other. With a single lock file,
 * two processes could both take over that of a killed one.
 */
function acquire(folder: string, own: string): void {
  for (let waitedMs = 0; ;) {
    writeFileSync(join(folder, own), '');
    const others = readdirSync(folder).filter((name) => name !== own && MARK.test(name));
    const isHeld = others.some((name) => isAlive(Number(MARK.exec(name)?.[1])));
    if (!isHeld || waitedMs > PATIENCE_MS) {
      for (const name of others) rmSync(join(folder, name), { force: true });
      return;
    }
    rmSync(join(folder, own), { force: true });
    const ms = process.getBuiltinModule('node:crypto').randomInt(5, 50);
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);
    waitedMs += ms;
  }
}

export function isAlive(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return codeOf(error) === 'EPERM';
  }
}
