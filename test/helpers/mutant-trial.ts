/** The search of `schism mutants` without its shrinking, for trials of every mutant. */
import { searchOf } from '../../sim/pipeline/index.ts';
import { catalogue, mutants, mutantScenario } from '../../sim/load/registry/index.ts';
import { subject, type Subject } from '../../sim/load/run/index.ts';
import type { MutantEntry, ProtocolEntry } from '../../sim/scenario/index.ts';
import { explore, type Portfolio } from '../../sim/search/index.ts';
import { threadTimeMs } from '../../sim/support/threads/index.ts';

/** The default of `schism mutants --budget`. */
export const BUDGET_MS = 60_000;

export const errors: readonly MutantEntry[] = mutants().filter(({ control }) => !control);

export function subjectWith(mutant: MutantEntry): Subject {
  return subject(mutantScenario(mutant, catalogue.protocols.get(mutant.protocol) as ProtocolEntry));
}

/** Processor milliseconds to the first violation; Infinity: none within the budget. */
export function timeToFind(
  mutated: Subject,
  options: { readonly seed: string; readonly portfolio?: Portfolio },
  budgetMs = BUDGET_MS,
): number {
  const since = threadTimeMs();
  const goesOn = () => threadTimeMs() - since < budgetMs;
  const { found } = explore(searchOf(mutated, options), { runs: Number.MAX_SAFE_INTEGER }, goesOn);
  return found !== null && goesOn() ? threadTimeMs() - since : Infinity;
}
