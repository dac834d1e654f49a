/** How soon the default search finds each mutant, compared with a plain random walk. */
import { only, randomWalk } from '../../sim/search/index.ts';
import { BUDGET_MS, errors, benchSubject, timeToFind } from '../helpers/mutant-trial.ts';
import type { Row } from './table.ts';

const SOON_MS = 500;

/** With one seed; `npm run soak -- mutants` tries three. */
export function mutantsBench(): object {
  const trials = errors.map((mutant) => {
    const mutated = benchSubject(mutant);
    const ms = timeToFind(mutated, { seed: '1' });
    const walkMs = timeToFind(mutated, { seed: '1', portfolio: only(randomWalk) }, SOON_MS);
    return { id: mutant.id, ms, walkMs };
  });
  const missed = trials.filter(({ ms }) => ms === Infinity).map(({ id }) => id);
  const walked = trials.filter(({ walkMs }) => walkMs <= SOON_MS).length;
  const baseline = `random walk: ${walked} within ${SOON_MS} ms`;
  const goals: Row[] = [
    {
      what: `mutants found within ${BUDGET_MS / 1000} s, of ${errors.length}`,
      measured: errors.length - missed.length,
      goal: { atLeast: errors.length },
      baseline,
      limit: `missed: ${missed.join(', ')}; see test/bench/README.md`,
    },
    {
      what: `mutants found within ${SOON_MS} ms, of ${errors.length}`,
      measured: trials.filter(({ ms }) => ms <= SOON_MS).length,
      goal: { atLeast: Math.ceil(errors.length / 2) },
      baseline,
    },
  ];
  return { missed, goals };
}
