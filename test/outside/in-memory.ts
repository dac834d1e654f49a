/** An install or a Postgres server has thousands of files, which a disk is slow to remove. */
import { readFileSync, statfsSync } from 'node:fs';
import { afterAll } from 'vitest';

const MEMORY = '/dev/shm';
/** The largest install has 1 GB, and two test files run at once. */
const NEEDED_BYTES = 6e9;

/** A container usually has 64 MB there, and may not run programs from it. */
function isUsable(): boolean {
  if (process.platform !== 'linux') return false;
  const mounts = readFileSync('/proc/mounts', 'utf8').split('\n');
  const mount = mounts.findLast((line) => line.includes(` ${MEMORY} `)) ?? '';
  if (!mount.includes(' tmpfs rw') || mount.includes('noexec')) return false;
  const { bavail, bsize } = statfsSync(MEMORY);
  return bavail * bsize > NEEDED_BYTES;
}

/**
 * From this call to the end of the test file, temporary folders are in memory if there is room.
 * Linux nodes and the real `node` cannot see the host's /dev, so make their folders before it.
 */
export function useMemoryForFiles(): void {
  if (process.env['TMPDIR'] !== undefined || !isUsable()) return;
  process.env['TMPDIR'] = MEMORY;
  afterAll(() => void delete process.env['TMPDIR']);
}
