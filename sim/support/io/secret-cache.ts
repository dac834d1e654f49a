/**
 * The secrets that a test has stated itself, so that its failures run on this machine without a
 * variable. They lie outside the project, where no commit, image or artifact picks them up.
 */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { personalCache, shortHash } from './native.ts';

/** A folder for what may hold a secret. Create it with the mode 700. */
export const privateCache = (name: string): string => join(personalCache(), 'schism', name);

const pathOf = (key: unknown): string => join(privateCache('secrets'), shortHash(key));

export function cacheSecrets(key: unknown, secrets: ReadonlyMap<string, string>): void {
  try {
    mkdirSync(dirname(pathOf(key)), { recursive: true, mode: 0o700 });
    writeFileSync(pathOf(key), JSON.stringify([...secrets]), { mode: 0o600 });
  } catch {
    // A run then names the variables that it lacks.
  }
}

/** Null if there are none under this key. */
export function cachedSecrets(key: unknown): Map<string, string> | null {
  try {
    return new Map(JSON.parse(readFileSync(pathOf(key), 'utf8')) as [string, string][]);
  } catch {
    return null;
  }
}
