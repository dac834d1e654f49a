/** Skips the running test, with the reason, if the host lacks what it needs. CI then fails. */
import { existsSync, mkdtempSync, readlinkSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { TestRunner } from 'vitest';

export function needs(what: string, isHere: boolean): void {
  if (isHere) return;
  const test = TestRunner.getCurrentTest();
  if (test === undefined) throw new Error('call needs() inside a test');
  // The default reporter does not print the reason of a skip.
  console.log(`skipped: it needs ${what}`);
  test.context.skip(`it needs ${what}`);
}

export function needsLinux(): void {
  needs('Linux', process.platform === 'linux');
}

/** Programs of Unix. Their ports to Windows end in `.exe`, and do not count. */
export function needsTools(...names: string[]): void {
  const folders = (process.env['PATH'] ?? '').split(delimiter);
  for (const name of names) {
    const isOnPath = folders.some((folder) => existsSync(join(folder, name)));
    needs(`${name} on PATH`, isOnPath);
  }
}

/** Windows lets a user create them only in Developer Mode. */
function canLink(): boolean {
  const folder = mkdtempSync(join(tmpdir(), 'schism-link-'));
  try {
    symlinkSync('target', join(folder, 'link'));
    return readlinkSync(join(folder, 'link')) === 'target';
  } catch {
    return false;
  } finally {
    rmSync(folder, { recursive: true });
  }
}

export const hasSymlinks: boolean = canLink();

export function needsSymlinks(): void {
  needs('symbolic links', hasSymlinks);
}
