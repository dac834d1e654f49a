/**
 * The rule for early warnings: note the first wrong step, and go on to the harm. A violation always
 * ends its run, so going on means running again with that invariant under `skip`. The saved
 * scenario then replays like any other.
 */
import { setAside, aside, isEventual, unlessKnown, type Violation } from '../../engine/index.ts';
import { subjectOf, tryChanged, type Subject } from '../../load/run/index.ts';
import type { WrongStep } from '../../report/index.ts';
import { checksOnlyListed, mayLie, removing, setting } from '../../scenario/index.ts';
import type { Found, IsWanted } from '../../search/index.ts';
import { followPrepared, type Trace } from '../../trace/index.ts';
import { onDemandWarningsIn, passableIn, pastWarnings, warningsIn } from './early-warnings.ts';
import { attackedAfter } from './search-harm.ts';
import { search, type SearchOptions } from './search.ts';
import type { Target } from '../target.ts';

/** The budget of the runs that begin afresh. */
const FRESH = { runs: 1024, work: 150_000 };
/** An event of a class counts as one unit, but takes about twenty times as long. */
const FRESH_WORK_OF_CLASS = 7500;

/**
 * Lets one run go on after the violation that has ended it. `repeat` performs that run for another
 * subject. Returns null if the violation is no warning to go past.
 */
export async function followRun(
  written: Subject,
  violation: Violation | null,
  repeat: (subject: Subject) => Promise<Violation | null>,
): Promise<{ readonly subject: Subject; readonly harm: Violation | null } | null> {
  if (violation === null || violation.isKnown === true || violation.isImpossibleStart) return null;
  if (!passableIn(written).includes(violation.invariant)) return null;
  const subject = pastWarnings(written);
  if (subject === null) return null;
  const later = unlessKnown(await repeat(subject).catch(setAside));
  return { subject, harm: later !== null && harmIn(written)(later) ? later : null };
}

export interface Followed {
  /** The run with the harm and its target, which skips early warnings; or else the given ones. */
  readonly target: Target;
  readonly found: Found;
  /** The runs that looked for harm. */
  readonly runs: number;
}

interface FollowOptions extends Pick<SearchOptions, 'signal' | 'isOutOfTime'> {
  /** `first` comes from a regression file, so the target's search cannot continue it. */
  readonly isKept?: boolean;
}

/** Whether the violation of this run is an early warning that a search goes past. */
export function looksForHarm(subject: Subject, { violation }: Found): boolean {
  if (violation.isImpossibleStart || harmIn(subject)(violation)) return false;
  const isNamed = warningsIn(subject).includes(violation.invariant)
    ? !passableIn(subject).includes(violation.invariant)
    : checksOnlyListed(subject.scenario);
  return !isNamed && pastWarnings(subject) !== null;
}

/** Lets a search go on after `first`: from that run if possible, and then with new runs. */
export async function followThrough(
  given: Target,
  first: Found,
  { signal, isOutOfTime, isKept = false }: FollowOptions,
): Promise<Followed> {
  const unchanged = { target: given, found: first, runs: 0 };
  const subject = looksForHarm(given.subject, first) ? pastWarnings(given.subject) : null;
  if (subject === null || signal?.aborted === true || isOutOfTime?.() === true) return unchanged;
  const isHarm = harmIn(given.subject);
  const target = { ...given, subject };
  let runs = 0;
  const isWanted: IsWanted = (_run, violation) => {
    runs++;
    return violation !== null && isHarm(violation);
  };
  const isOfRaft = onDemandWarningsIn(given.subject).includes(first.violation.invariant);
  const aimedBy = isOfRaft ? given.subject : undefined;
  const limits = {
    work: freshWork(given, isKept),
    isWanted,
    aimedBy,
    ...(signal && { signal }),
    ...(isOutOfTime && { isOutOfTime }),
  };
  const attacked = isKept ? null : aside(() => attackedAfter(given, first, subject, isWanted));
  const harm =
    attacked ?? (await searchFrom(target, isKept ? 0 : first.run, limits).catch(setAside));
  if (harm === null) return { ...unchanged, runs };
  // The search is repeated by the run that has led here.
  return { target, found: { ...harm, run: first.run, strategy: first.strategy }, runs };
}

/** A regression file is about its harm, so it keeps the whole budget. */
function freshWork({ subject, seed }: Target, isKept: boolean): number {
  const isClass = subject.prepare(seed).world.protocol.isClass === true;
  return isClass && !isKept ? FRESH_WORK_OF_CLASS : FRESH.work;
}

/** Earlier runs had no violation, so the search for harm begins at the run of the warning. */
async function searchFrom(
  target: Target,
  run: number,
  limits: Omit<SearchOptions, 'runs'>,
): Promise<Found | null> {
  return (await search(target, { ...limits, from: run, runs: run + FRESH.runs })).found;
}

/** Lies stall or crash a protocol that does not tolerate them, but the point is its safety. */
function harmIn(subject: Subject): (violation: Violation) => boolean {
  const { catalogue, scenario } = subject;
  const { invariants = [], internal } = catalogue.protocols.get(scenario.protocol) ?? {};
  const warnings = warningsIn(subject);
  const needsSafety =
    internal !== undefined &&
    mayLie(scenario.network_assumptions) &&
    !invariants.some((one) => isEventual(one) && one.correctOnly === true);
  return ({ invariant }) =>
    !warnings.includes(invariant) &&
    (!needsSafety || invariants.some((one) => one.id === invariant && !isEventual(one)));
}

/** The first violation in a trace of an invariant that `written` checks and `ran` skips. */
export function firstWrongStep(trace: Trace, ran: Subject, written: Subject): WrongStep | null {
  const passed = (ran.scenario.skip ?? []).filter((id) => !written.scenario.skip?.includes(id));
  if (passed.length === 0) return null;
  const { seed, scenario } = trace.header;
  // A shrunk schedule skips time, which would look like a lack of progress.
  const invariants = written
    .prepare(seed)
    .world.invariants.filter((one) => passed.includes(one.id) && !isEventual(one))
    .map(({ id }) => id);
  if (invariants.length === 0) return null;
  const recorded = subjectOf(scenario.text, ran.file, ran.catalogue);
  const watching = tryChanged(recorded, [
    ...removing('skip'),
    ...setting({
      invariants,
      expect: Object.fromEntries(invariants.map((id) => [id, 'violates'])),
    }),
  ]);
  if (watching === null) return null;
  const violation = aside(() => followPrepared(trace, watching.prepare(seed)).world.violation);
  if (violation === null || !invariants.includes(violation.invariant)) return null;
  return { ...violation, isEarlyWarning: warningsIn(written).includes(violation.invariant) };
}
