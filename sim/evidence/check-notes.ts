/** The notes that explain what became of the checks of a run. */
import { endingIn, endOf, faultsToCome, isAwaited, outcomesIn } from '../engine/index.ts';
import { stallCheckOf, UnderSearch } from '../engine/index.ts';
import type { CheckNote, LieDoubt, World } from '../engine/index.ts';
import { isMemberCheck, PROGRESS } from '../progress/index.ts';
import { progressOwed } from '../faults/index.ts';
import type { Scenario } from '../scenario/index.ts';

/** What the run has noted, and what its end shows. */
export function checkNotes(scenario: Scenario, world: World): CheckNote[] {
  const dropped = droppedFindings(scenario, world);
  if (world.violation !== null) return dropped;
  return [
    ...dropped,
    ...outcomesIn(world),
    ...deadlineNotes(scenario, world),
    ...(scenario.programs === undefined ? [] : endNotes(scenario, world)),
    ...cutNotes(scenario, world),
    ...cutShortNotes(scenario, world),
  ];
}

/** Why all checks have stopped before the end of the run, or null. */
export function whyIgnored({ usage, adversary }: World): 'beyond-bounds' | LieDoubt | null {
  if (usage.ignored === null) return null;
  return adversary?.doubtfulLie?.code ?? 'beyond-bounds';
}

function droppedFindings(scenario: Scenario, world: World): CheckNote[] {
  const notes: CheckNote[] = [];
  const cause = whyIgnored(world);
  const { ignored } = world.usage;
  if (cause !== null && ignored !== null) {
    notes.push({ invariant: ignored, outcome: 'dropped', cause });
  }
  for (const [invariant, untilUs] of Object.entries(world.config.checkedUntil ?? {})) {
    const isStated =
      scenario.checked_until?.[invariant] === untilUs &&
      !scenario.usual_run?.ended_early?.includes(invariant);
    if (!isStated) notes.push({ invariant, outcome: 'dropped', cause: 'added-time' });
  }
  return notes;
}

function isCutShort({ duration, max_events: maxEvents }: Scenario, world: World): boolean {
  return world.counters.events >= maxEvents && world.now < endOf(world, duration);
}

function cutShortNotes(scenario: Scenario, world: World): CheckNote[] {
  // The walks of a search have limits of their own.
  if (!isCutShort(scenario, world) || world.director instanceof UnderSearch) return [];
  return endingIn(world).map((invariant) => ({ invariant, outcome: 'cut-short' }));
}

/** Programs are checked at the end. A limit may stop a run before it, or while a check waits. */
function endNotes(scenario: Scenario, world: World): CheckNote[] {
  const { now, config, watchers } = world;
  const isShort = isCutShort(scenario, world);
  if (world.faultsPending > 0 && !isShort) return [];
  return watchers.flatMap(({ id, monitor }): CheckNote[] => {
    const isOfEnd = monitor.atEnd !== undefined || monitor.overtimeUntil !== undefined;
    if (!isOfEnd || config.checkedUntil?.[id] !== undefined) return [];
    const isWaiting = (monitor.overtimeUntil?.(world) ?? 0) > now;
    const missesEnd = isShort && monitor.atEnd !== undefined;
    const isOpen = monitor.judged === false && (isWaiting || missesEnd);
    return [{ invariant: id, outcome: isOpen ? 'open' : 'decided' }];
  });
}

/** A run that ends before the deadline of a named check can pass it, but cannot fail it. */
function deadlineNotes({ invariants: named }: Scenario, world: World): CheckNote[] {
  if (named === undefined || world.faultsPending > 0) return [];
  // The fault-free phase of a search ends early only once it has seen progress.
  const wouldGoOn = world.director instanceof UnderSearch;
  return world.config.invariants.flatMap((check): CheckNote[] => {
    const { id: invariant, deadlineMs } = check;
    if (deadlineMs === undefined || !named.includes(invariant)) return [];
    if (world.unjudged.includes(invariant)) return [{ invariant, outcome: 'open' }];
    const isLate = world.now - world.lastFaultAt > 1000 * deadlineMs(world, world);
    return wouldGoOn || isLate ? [{ invariant, outcome: 'decided' }] : [];
  });
}

/** The checks that were waiting for their deadline when a timed run reached `max_events`. */
function cutNotes({ max_events: maxEvents }: Scenario, world: World): CheckNote[] {
  if (world.counters.events < maxEvents || world.director instanceof UnderSearch) return [];
  if (faultsToCome(world) > 0) return [];
  return world.config.invariants.flatMap(({ id }): CheckNote[] => {
    // These begin only with the commands of a search.
    const check = id === PROGRESS || isMemberCheck(id) ? null : stallCheckOf(world.config, id);
    const isCut =
      check !== null && isAwaited(world, id) && 'deadlineUs' in progressOwed(world, check);
    return isCut ? [{ invariant: id, outcome: 'cut', cause: 'run' }] : [];
  });
}
