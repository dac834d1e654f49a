/** The packed package, as the global set-up installed it once. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { inject } from 'vitest';

/**
 * Adds Schism and its peer fast-check to a folder's `node_modules`. Hard links would let a test
 * change the files of others, and each new link changes a file's ctime, which empties caches.
 */
export function copyInstalled(folder: string): void {
  execFileSync('cp', ['-RP', join(inject('installed'), 'node_modules'), folder]);
}
