/** Tells from a file's imports which tiers it has tests of, so that the others need not load it. */
import { readFileSync } from 'node:fs';

const IMPORT_OF_TEST = /^import \{[^}]*\b(?:test|it)\b[^}]*\} from 'vitest'/m;

export function hasSlowTests(file: string): boolean {
  return readFileSync(file, 'utf8').includes('helpers/slow.ts');
}

/** A helper may declare a quick test, which this misses. tier-runner.ts then fails the file. */
export function hasOnlySlowTests(file: string): boolean {
  return hasSlowTests(file) && !IMPORT_OF_TEST.test(readFileSync(file, 'utf8'));
}
