/** Makes an install from one of the tests' lockfiles quick. */
import { execSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

interface Lock {
  readonly packages: Record<string, { name?: string; version: string; resolved?: string }>;
}

/**
 * Copies the lockfile of a folder, and adds each tarball's address at the configured registry.
 * Without it, npm downloads and parses the list of all versions of every package.
 */
export function copyLock(from: string, to: string): void {
  const registry = execSync('npm config get registry', { cwd: to, encoding: 'utf8' });
  const lock = JSON.parse(readFileSync(join(from, 'package-lock.json'), 'utf8')) as Lock;
  for (const [place, entry] of Object.entries(lock.packages)) {
    if (place === '') continue;
    const { name = place.replace(/.*node_modules\//, ''), version } = entry;
    const file = `${name.replace(/.*\//, '')}-${version}.tgz`;
    entry.resolved = `${registry.trim().replace(/\/$/, '')}/${name}/-/${file}`;
  }
  writeFileSync(join(to, 'package-lock.json'), JSON.stringify(lock));
}
