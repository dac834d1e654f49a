/** How `run` and `search` pass their verdict to the action, which also needs their text. */
import { existsSync, readFileSync } from 'node:fs';
import type { Verdict } from '../../pipeline/index.ts';
import { maskedValue, writeWhole } from '../../support/io/index.ts';
import type { Io } from '../terminal/index.ts';

/** The environment variable that names the file. */
export const VERDICT_FILE = 'SCHISM_VERDICT_FILE';

export function writeVerdict({ env }: Io, verdict: Verdict): void {
  const path = env[VERDICT_FILE];
  if (path) writeWhole(path, JSON.stringify(maskedValue(verdict)));
}

/** Null if the command ended without a verdict, as it does for an invalid scenario. */
export function readVerdict(path: string): Verdict | null {
  return existsSync(path) ? (JSON.parse(readFileSync(path, 'utf8')) as Verdict) : null;
}
