/** After an early warning, searches for the harm that it warns of. */
import { isEventual, ModuleError, type Violation, type World } from '../engine/index.ts';
import { changed, subjectOf, tryChanged, type Subject } from '../load/run/index.ts';
import { earlyWarningsOf, mayLie, removing, setting } from '../scenario/index.ts';
import { attack, exploreBatch, isLeaderless, only, worldOf } from '../search/index.ts';
import type { Found, IsWanted } from '../search/index.ts';
import { RunError } from '../support/io/index.ts';
import { followPrepared, followSteps } from '../trace/index.ts';
import type { Recording } from './record.ts';
import { search, type SearchOptions } from './search.ts';
import { expectsViolation, searchFor, type Target } from './target.ts';

/** The runs that continue the run of the warning, and the work of those that begin afresh. */
const CONTINUATIONS = 32;
const FRESH = { runs: 1024, work: 150_000 };

export interface Followed {
  /** The run with the harm and its target, which skips early warnings; or else the given ones. */
  readonly target: Target;
  readonly found: Found;
  /** The runs that looked for harm. */
  readonly runs: number;
}

export async function followThrough(
  given: Target,
  first: Found,
  { signal, isOutOfTime }: SearchOptions,
): Promise<Followed> {
  const { scenario } = given.subject;
  const unchanged = { target: given, found: first, runs: 0 };
  const isHarm = harmIn(given.subject);
  // A scenario that names its invariants has said what it is looking for.
  if (isHarm(first.violation) || scenario.invariants || expectsViolation(given)) return unchanged;
  const skip = [...new Set([...(scenario.skip ?? []), ...warningsIn(given.subject)])];
  const subject = tryChanged(given.subject, setting({ skip }));
  if (subject === null) return unchanged;
  const target = { ...given, subject };
  let runs = 0;
  const isWanted: IsWanted = (_run, violation) => {
    runs++;
    return violation !== null && isHarm(violation);
  };
  const limits = {
    ...FRESH,
    isWanted,
    ...(signal && { signal }),
    ...(isOutOfTime && { isOutOfTime }),
  };
  let harm: Found | null = null;
  try {
    harm = continued(target, first, isWanted) ?? (await search(target, limits)).found;
  } catch (error) {
    // Code that relies on the skipped rule may throw, which must not hide the known failure.
    if (!(error instanceof RunError || error instanceof ModuleError)) throw error;
  }
  if (harm === null) return { ...unchanged, runs };
  // The search is repeated by the run that has led here.
  return { target, found: { ...harm, run: first.run, arm: first.arm }, runs };
}

export function warningsIn({ catalogue, scenario }: Subject): readonly string[] {
  const entry = catalogue.protocols.get(scenario.protocol);
  return entry === undefined ? [] : earlyWarningsOf(entry);
}

/** Lies stall or crash a protocol that does not tolerate them, but the point is its safety. */
function harmIn(subject: Subject): (violation: Violation) => boolean {
  const { catalogue, scenario } = subject;
  const { invariants = [], internal } = catalogue.protocols.get(scenario.protocol) ?? {};
  const warnings = warningsIn(subject);
  const needsSafety =
    internal !== undefined &&
    mayLie(scenario.network_assumptions) &&
    !invariants.some(({ correctOnly }) => correctOnly);
  return ({ invariant }) =>
    !warnings.includes(invariant) &&
    (!needsSafety || invariants.some((one) => one.id === invariant && !isEventual(one)));
}

/** Attacks from the state in which `first` has ended. */
function continued(target: Target, first: Found, isWanted: IsWanted): Found | null {
  const whole = searchFor(target);
  // An attack delays messages at will, which a fault model and a timeline do not allow.
  if (whole.scope.faults !== undefined || first.timeline !== undefined) return null;
  const start = worldOf(whole, first);
  if (start.protocol.assumesSynchrony === true || isLeaderless(start)) return null;
  followSteps(start, first.steps);
  const onward = { ...whole, portfolio: only(attack), makeWorld: (): World => start.fork() };
  const { found } = exploreBatch(onward, 0, CONTINUATIONS, isWanted);
  if (found === null) return null;
  const { worldSeed, steps } = first;
  const { faultFreeFrom } = found;
  return {
    ...found,
    worldSeed,
    steps: [...steps, ...found.steps],
    ...(faultFreeFrom !== undefined && { faultFreeFrom: steps.length + faultFreeFrom }),
  };
}

/** The first early warning of `written` that a recorded run breaks. */
export function firstWrongStep({ text, trace }: Recording, written: Subject): Violation | null {
  const recorded = subjectOf(text, written.file, written.catalogue);
  const edits = [...removing('expect'), ...setting({ skip: written.scenario.skip })];
  const { world } = followPrepared(trace, changed(recorded, edits).prepare(trace.header.seed));
  return warningsIn(written).includes(world.violation?.invariant ?? '') ? world.violation : null;
}
