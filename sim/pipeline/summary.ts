/** The result of a search as data: what `schism search --json` prints and `search()` returns. */
import {
  countsOf,
  coveredBy,
  inconclusiveReasons,
  messagesOf,
  type Covered,
} from '../run/index.ts';
import { nodeKindOf } from '../scenario/index.ts';
import { blockStrategyOf } from '../search/index.ts';
import type { SearchTotals } from './totals.ts';
import { fastCheckPlace, integerSeed, type FastCheckPlace } from './run-seeds.ts';
import type { Saved } from './save.ts';
import { expectsViolation, lateServersOf, searchFor, type Target } from './target.ts';

interface Result {
  readonly totals: SearchTotals;
  readonly saved: Saved | null;
  readonly isInterrupted: boolean;
}

/** docs/commands.md describes the fields. */
export function summaryOf(
  target: Target & { readonly file: string },
  { totals, saved, isInterrupted }: Result,
) {
  const none = isInterrupted ? 'interrupted' : 'none';
  return {
    scenario: target.file,
    outcome: saved === null ? none : 'violated',
    seed: target.seed,
    runs: totals.runs,
    events: totals.events,
    states: totals.states.size,
    arms: Object.fromEntries(totals.arms),
    probes: Object.fromEntries(totals.probes),
    covered: coveredIn(target, totals),
    doubts: saved === null ? inconclusiveSearchReasons(target, totals) : [],
    fastCheck: placeInFastCheck(target, totals),
    // A released field: no block is lost, because a dead worker's block is run again.
    lost: [],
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

/** Returns the reasons why a search without a violation is inconclusive; none if it passed. */
export function inconclusiveSearchReasons(target: Target, { runs, tally }: SearchTotals): string[] {
  if (!expectsViolation(target)) {
    const late = [...lateServersOf(target.subject)].map(
      ([name, port]) => `${name} listens only after most faults; give it ready: { port: ${port} }`,
    );
    return [...messagesOf(inconclusiveReasons(target.subject.scenario, tally)), ...late];
  }
  return [`the expected violation was not found in ${runs} runs of seed ${target.seed}`];
}

export function coveredIn({ subject }: Target, { runs, tally, lastNewAt }: SearchTotals): Covered {
  const hasStates =
    nodeKindOf(subject).showsRoles || Object.keys(countsOf(tally, 'shown')).length > 0;
  return coveredBy(tally, hasStates ? lastNewAt > 0.9 * runs : null);
}

/** A run of a block strategy depends on its number, which a fast-check arbitrary lacks. */
function placeInFastCheck(target: Target, { found }: SearchTotals): FastCheckPlace {
  if (found !== null && blockStrategyOf(searchFor(target).portfolio, found.run) === undefined) {
    return fastCheckPlace(target.seed, found.run);
  }
  return { seed: integerSeed(target.seed), path: null };
}
