/**
 * Caches the determinism check. It starts each program several times, which takes seconds for a
 * large service. The result stays on disk until the scenario, the code or Schism changes.
 */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { recall, store } from './bundle-cache.ts';
import type { Code } from './code.ts';

export interface Checked {
  /** The packages that must not be shared. */
  readonly alone: readonly string[];
  readonly remarks: readonly string[];
}

/** Faster checks are not cached. */
const MIN_MS = 500;
const opened = new Map<string, Code>();

export function noteOpened(code: Code, settings: object): void {
  opened.set(JSON.stringify([code.file, settings]), code);
}

function listRuntime(): string[] {
  return ['node', 'stand-ins', 'programs'].flatMap((name) => {
    const folder = fileURLToPath(new URL(`../../${name}`, import.meta.url));
    const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' });
    return paths.map((one) => join(folder, one));
  });
}

/** The cache entry of a scenario, with the programs that were opened since the last call. */
export function takeCheck(scenario: string): {
  recall(): Checked | undefined;
  store(value: Checked): void;
} {
  const name = JSON.stringify(['checked', process.version, scenario, ...opened.keys()]);
  const codes = [...opened.values()];
  const began = Date.now();
  let isStored = false;
  opened.clear();
  return {
    recall() {
      const found = recall(name) as Checked | undefined;
      isStored = found !== undefined;
      return found;
    },
    store(value) {
      if (isStored || Date.now() - began < MIN_MS) return;
      const files = new Set([...codes.flatMap((code) => code.files), ...listRuntime()]);
      store(name, { value, files: [...files] }, Math.min(...codes.map((code) => code.readAt)));
    },
  };
}
