/** The one tally of what became of each check of progress. */
import { countsOf, endOf, faultsToCome, isAwaited, outcomesIn } from '../engine/index.ts';
import { recordsIn, runFact, stallCheckOf, UnderSearch } from '../engine/index.ts';
import type { CheckOutcome, RunFact, Tally, World } from '../engine/index.ts';
import { isMemberCheck, PROGRESS, progressOwed } from '../faults/index.ts';
import type { Scenario } from '../scenario/index.ts';

/** What the run has noted, and what its end shows. Each outcome counts once in a run. */
export function outcomeFacts(scenario: Scenario, world: World): RunFact[] {
  if (world.violation !== null) return [];
  const ofPrograms = scenario.programs === undefined ? [] : endOutcomes(scenario, world);
  const outcomes = [
    ...outcomesIn(world),
    ...deadlineOutcomes(scenario, world),
    ...ofPrograms,
    ...cutOutcomes(scenario, world),
  ];
  return [...new Set(outcomes.map((one) => runFact('check-outcome', one)))];
}

/** Programs are checked at the end. A limit may stop a run before it, or while a check waits. */
function endOutcomes({ duration, max_events: maxEvents }: Scenario, world: World): CheckOutcome[] {
  const { now, config, counters, watchers } = world;
  const isCutShort = counters.events >= maxEvents && now < endOf(world, duration);
  if (world.faultsPending > 0 && !isCutShort) return [];
  return watchers.flatMap(({ id, monitor }): CheckOutcome[] => {
    const isOfEnd = monitor.atEnd !== undefined || monitor.overtimeUntil !== undefined;
    if (!isOfEnd || config.checkedUntil?.[id] !== undefined) return [];
    const isWaiting = (monitor.overtimeUntil?.(world) ?? 0) > now;
    const missesEnd = isCutShort && monitor.atEnd !== undefined;
    const isOpen = monitor.judged === false && (isWaiting || missesEnd);
    return [{ invariant: id, outcome: isOpen ? 'open' : 'decided' }];
  });
}

/** A run that ends before the deadline of a named check can pass it, but cannot fail it. */
function deadlineOutcomes({ invariants: named }: Scenario, world: World): CheckOutcome[] {
  if (named === undefined || world.faultsPending > 0) return [];
  // The fault-free phase of a search ends early only once it has seen progress.
  const wouldGoOn = world.director instanceof UnderSearch;
  return world.config.invariants.flatMap((check): CheckOutcome[] => {
    const { id: invariant, deadlineMs } = check;
    if (deadlineMs === undefined || !named.includes(invariant)) return [];
    if (world.unjudged.includes(invariant)) return [{ invariant, outcome: 'open' }];
    const isLate = world.now - world.lastFaultAt > 1000 * deadlineMs(world, world);
    return wouldGoOn || isLate ? [{ invariant, outcome: 'decided' }] : [];
  });
}

/** The checks that were waiting for their deadline when a timed run reached `max_events`. */
function cutOutcomes({ max_events: maxEvents }: Scenario, world: World): CheckOutcome[] {
  if (world.counters.events < maxEvents || world.director instanceof UnderSearch) return [];
  if (faultsToCome(world) > 0) return [];
  return world.config.invariants.flatMap(({ id }): CheckOutcome[] => {
    // These begin only with the commands of a search.
    const check = id === PROGRESS || isMemberCheck(id) ? null : stallCheckOf(world.config, id);
    const isCut =
      check !== null && isAwaited(world, id) && 'deadlineUs' in progressOwed(world, check);
    return isCut ? [{ invariant: id, outcome: 'cut', cause: 'run' }] : [];
  });
}

export type CountedOutcome = CheckOutcome & { readonly count: number };

/** The outcomes of all runs, the most frequent first. Journals up to 0.13.0 have other facts. */
export function outcomesOfRuns(tally: Readonly<Tally>): CountedOutcome[] {
  const former = (kind: 'could-fail' | 'left-open' | 'stalled', rest: object): CountedOutcome[] =>
    Object.entries(countsOf(tally, kind)).map(
      ([invariant, count]) => ({ invariant, count, ...rest }) as CountedOutcome,
    );
  return [
    ...recordsIn(tally, 'check-outcome'),
    ...former('could-fail', { outcome: 'decided' }),
    ...former('left-open', { outcome: 'open' }),
    ...former('stalled', { outcome: 'stalled', cause: 'unasked' }),
  ];
}

/** By check: the runs in which it had this outcome, for any cause or for one. */
export function runsByCheck(
  tally: Readonly<Tally>,
  wanted: CheckOutcome['outcome'],
  wantedCause?: CheckOutcome['cause'],
): Record<string, number> {
  const runs = new Map<string, number>();
  for (const { invariant, outcome, cause, count } of outcomesOfRuns(tally)) {
    if (outcome !== wanted || (wantedCause !== undefined && cause !== wantedCause)) continue;
    runs.set(invariant, (runs.get(invariant) ?? 0) + count);
  }
  return Object.fromEntries(runs);
}

/** The runs in which a named check passed only because the class may decide only once. */
export function singleDecisionRuns(tally: Readonly<Tally>): number {
  const ofSearch = Object.values(runsByCheck(tally, 'decided', 'single-decision'));
  return (tally['single-decision'] ?? 0) + Math.max(0, ...ofSearch);
}
