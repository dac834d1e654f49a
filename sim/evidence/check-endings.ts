/** Derives the one ending that each check has in a run. */
import { handlersDoNotThrow, isEventual } from '../engine/index.ts';
import type { CheckEnding, CheckNote, WhyUndecided, World } from '../engine/index.ts';
import type { Scenario } from '../scenario/index.ts';
import { whyIgnored } from './check-notes.ts';

/** What the run shows of its checks, beside its world. */
interface Shown {
  readonly notes: readonly CheckNote[];
  /** The checks that count as judged, although their subject has not occurred. */
  readonly vacuous: readonly string[];
}

export function checkEndings(scenario: Scenario, world: World, shown: Shown): CheckEnding[] {
  const { config, watchers, unjudged } = world;
  // A search adds checks of its own, to the run or to a copy of it.
  const checked = new Set([
    ...[...config.invariants, ...watchers].map(({ id }) => id),
    ...unjudged,
    ...shown.vacuous,
    ...shown.notes.map(({ invariant }) => invariant),
  ]);
  checked.delete(handlersDoNotThrow.id);
  const skipped = (scenario.skip ?? []).filter((id) => !checked.has(id));
  return [
    ...[...checked].map((id) => endingOf(id, world, shown, !unjudged.includes(id))),
    ...skipped.map((invariant): CheckEnding => ({ invariant, outcome: 'off', cause: 'skipped' })),
  ];
}

function endingOf(invariant: string, world: World, shown: Shown, isJudged: boolean): CheckEnding {
  const check = world.config.invariants.find(({ id }) => id === invariant);
  if (shown.vacuous.includes(invariant)) {
    const cause = check?.isOnDemand === true ? 'on-demand' : 'vacuous';
    return { invariant, outcome: 'nothing-to-check', cause };
  }
  const isWaiting = !isJudged && check?.isOnDemand === true;
  const about = { invariant, ...(!isJudged && !isWaiting && { isUnjudged: true as const }) };
  if (wasViolated(invariant, world)) return { ...about, outcome: 'violated' };
  const causes = shown.notes.flatMap((note) =>
    note.invariant === invariant ? (whyUndecided(note) ?? []) : [],
  );
  // Any other cause says why there was no answer.
  const noted = causes.find((cause) => cause !== 'no-answer') ?? causes[0];
  if (noted !== undefined) return { ...about, outcome: 'undecided', cause: noted };
  if (isWaiting) return { ...about, outcome: 'nothing-to-check', cause: 'on-demand' };
  const stop = whyIgnored(world) ?? (world.known?.isEarly === true ? 'known-failure' : null);
  if (stop !== null) return { ...about, outcome: 'undecided', cause: stop };
  if (isJudged) return { ...about, outcome: 'held' };
  return isEventual(check ?? { id: invariant })
    ? { ...about, outcome: 'undecided', cause: 'no-answer' }
    : { ...about, outcome: 'nothing-to-check' };
}

/** A run may go on after a known failure. */
function wasViolated(id: string, { violation, known, config }: World): boolean {
  if (violation?.invariant === id) return true;
  return known?.entries.some((index) => config.known?.[index]?.invariant === id) === true;
}

/** Null if a check with this note may have held, or may have had nothing to check. */
function whyUndecided(note: CheckNote): WhyUndecided | null {
  switch (note.outcome) {
    case 'decided':
    case 'abandoned':
      return null;
    case 'lacks':
      return note.cause === 'subject' || note.cause === 'decision' ? null : `no-${note.cause}`;
    case 'dropped':
      return note.cause;
    case 'gave-up':
      return 'checker-gave-up';
    case 'cut':
    case 'cut-short':
      return 'event-limit';
    case 'excused':
      return 'excused';
    case 'stalled':
      return 'unasked';
    case 'open':
      return 'no-answer';
  }
}
