/** How `run` and `search` pass their verdict to the action, which also needs their text. */
import { existsSync, readFileSync } from 'node:fs';
import type { Covered } from '../../evidence/index.ts';
import type { Verdict } from '../../pipeline/index.ts';
import { maskedValue, writeWhole } from '../../support/io/index.ts';
import type { Io } from '../terminal/index.ts';

/** The environment variable that names the file. */
export const VERDICT_FILE = 'SCHISM_VERDICT_FILE';

/** An exhaustive search counts states and not runs, so it has no `covered`. */
type CoveredVerdict = Verdict & { readonly covered?: Covered };

export function writeVerdict({ env }: Io, verdict: CoveredVerdict): void {
  const path = env[VERDICT_FILE];
  if (path) writeWhole(path, 'verdict', JSON.stringify(maskedValue(verdict)));
}

/** Null if the command ended without a verdict, as it does for an invalid scenario. */
export function readVerdict(path: string): CoveredVerdict | null {
  return existsSync(path) ? (JSON.parse(readFileSync(path, 'utf8')) as CoveredVerdict) : null;
}
