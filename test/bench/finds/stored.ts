/** Stores the work for each find, and notices when a bug has become dearer. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Budget } from './job.ts';
import { isClearlyDearer, type Finds } from './odds.ts';

const FILE = join(import.meta.dirname, 'stored.json');
/** A check gives a bug this many times its stored work, and stops at its stored number of finds. */
const MOST_TIMES = 10;
/** With fewer stored finds, even a check without any find proves nothing. */
export const FEWEST_FINDS = 4;

export function readStored(): Record<string, Finds> {
  return JSON.parse(readFileSync(FILE, 'utf8')) as Record<string, Finds>;
}

/** Keeps the figures of the other bugs. */
export function store(measured: ReadonlyMap<string, Finds>): void {
  const all = readStored();
  for (const [name, { finds, work }] of measured) all[name] = { finds, work };
  const lines = Object.entries(all).map(
    ([name, { finds, work }]) => `  "${name}": { "finds": ${finds}, "work": ${work} }`,
  );
  writeFileSync(FILE, `{\n${lines.toSorted().join(',\n')}\n}\n`);
}

/** It counts no seconds, so a check gives the same result on every host. */
export function budgetToCheck({ finds, work }: Finds): Budget {
  return { finds, work: MOST_TIMES * work };
}

export function canShowLoss(stored: Finds): boolean {
  return isClearlyDearer(stored, { finds: 0, work: MOST_TIMES * stored.work });
}
