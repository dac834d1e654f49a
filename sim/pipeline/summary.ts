/** The result of a search as data: what `schism search --json` prints and `search()` returns. */
import { isSimulatorBug } from '../engine/index.ts';
import { toldJson, toldStory } from '../report/index.ts';
import { countsOf, coveredBy, messagesOf, type Covered } from '../load/run/index.ts';
import { nodeKindOf } from '../scenario/index.ts';
import { SearchContext, SHARED_SEED, strategiesOfSeed, type Found } from '../search/index.ts';
import type { SearchTotals } from './totals.ts';
import { fastCheckPlace, integerSeed, sharesStarts, type FastCheckPlace } from './run-seeds.ts';
import type { SavedFailure } from './save.ts';
import { searchFor, type Target } from './target.ts';
import type { Verdict } from './verdict.ts';

interface Result {
  readonly totals: SearchTotals;
  readonly saved: SavedFailure | null;
  readonly verdict: Verdict;
}

/** docs/commands.md describes the fields. */
export function summaryOf(
  target: Target & { readonly file: string },
  { totals, saved, verdict }: Result,
) {
  const none = verdict.outcome === 'interrupted' ? 'interrupted' : 'none';
  return {
    scenario: target.file,
    outcome: saved === null ? none : 'violated',
    verdict,
    seed: target.seed,
    runs: totals.runs,
    events: totals.events,
    walks: totals.walks,
    states: totals.states.size,
    arms: Object.fromEntries(totals.arms),
    probes: Object.fromEntries(totals.probes),
    covered: coveredIn(target, totals),
    doubts: messagesOf(verdict.reasons),
    fastCheck: placeInFastCheck(target, totals),
    // A released field: no block is lost, because a dead worker's block is run again.
    lost: [],
    story: saved && toldStory(saved),
    told: saved && toldJson(saved, saved.paths),
    found: saved && {
      run: saved.found?.run ?? 0,
      strategy: saved.found?.arm ?? '',
      invariant: saved.violation.invariant,
      message: saved.violation.message,
      expected: saved.isExpected,
      events: saved.found?.steps.length ?? 0,
      shrunkEvents: saved.shrunk?.steps.length ?? null,
      minimal: saved.shrunk?.isMinimal ?? false,
      replays: saved.shrunk?.replays ?? 0,
      scenario: saved.paths?.scenario ?? null,
      trace: saved.paths?.trace ?? null,
    },
  };
}

export function coveredIn({ subject }: Target, { runs, tally, lastNewAt }: SearchTotals): Covered {
  // An observed field is `program.field`. The other marks are about operations.
  const hasFields = Object.keys(countsOf(tally, 'shown')).some((name) => name.includes('.'));
  const hasStates = nodeKindOf(subject).showsRoles || hasFields;
  return coveredBy(tally, hasStates ? lastNewAt > 0.9 * runs : null);
}

function placeInFastCheck(target: Target, { found }: SearchTotals): FastCheckPlace {
  return found !== null && !sharesStarts(target) && isValueOfItsSeed(target, found)
    ? fastCheckPlace(target.seed, found.run)
    : { seed: integerSeed(target.seed), path: null };
}

/** A value of `schedules` is the first failing run among the strategies of its seed. */
function isValueOfItsSeed(target: Target, found: Found): boolean {
  const { portfolio, runSeedOf, makeWorld, scope } = searchFor(target);
  const runSeed = runSeedOf?.(found.run) ?? found.run;
  const strategies = strategiesOfSeed(portfolio, SHARED_SEED, runSeed);
  const place = strategies.findIndex(({ name }) => name === found.arm);
  if (place < 0) return false;
  const context = new SearchContext(makeWorld, scope, SHARED_SEED);
  try {
    const earlier = strategies.slice(0, place);
    return earlier.every((strategy) => {
      const runs = strategy.begin(context);
      if (strategy === portfolio.scout) return !runs.scout?.(runSeed)?.failure;
      return runs.run(runSeed).violation === null;
    });
  } catch (error) {
    if (isSimulatorBug(error)) throw error;
    // The property would end with this error, which must not hide the search's own failure.
    return false;
  }
}
