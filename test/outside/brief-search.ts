/** `schism search` for tests that need a saved failure, but not the shortest one. */
import { readFileSync } from 'node:fs';
import { catalogue } from '../../sim/load/registry/index.ts';
import { openScenario } from '../../sim/load/run/index.ts';
import { budgetOf, find, placeOf, save } from '../../sim/pipeline/index.ts';
import { causeText } from '../../sim/report/index.ts';
import { plainStyle } from '../../sim/support/io/index.ts';

/** A whole shrink spends a minute on its last few events. */
const BUDGET = 300_000;

/** Saves the first failure of a search in `folder`, and returns its story. */
export async function briefSearch(
  file: string,
  seed: number,
  folder: string,
  { budget = BUDGET, runs, ...how }: { budget?: number; runs?: number; strategy?: string } = {},
): Promise<string> {
  const opened = await openScenario(readFileSync(file, 'utf8'), file, catalogue);
  if (!opened.ok) throw new Error(JSON.stringify(opened.problems));
  const target = { subject: opened.open, seed: String(seed), ...how };
  const shrink = { budget };
  const { shortest, totals } = await find(target, { ...budgetOf(runs, false), shrink });
  if (shortest === null) throw new Error(`no violation in ${totals.runs} runs`);
  if (shortest.shrunk === null) throw new Error(`not shrunk: ${shortest.shrinkError}`);
  const place = placeOf(file, target.seed, `${folder}/`);
  return causeText(save(shortest, target.subject, place, plainStyle()), plainStyle());
}
