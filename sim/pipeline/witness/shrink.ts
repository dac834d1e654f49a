/**
 * Shrinks a run that has reached a goal, and writes it as a scenario. The premise stays: the
 * schedule, `initial` and the number of nodes.
 */
import { begin, playNow, variantEdits, variantWorld, type Failure } from '../../play/index.ts';
import { aside, isEventual, setAside, UnderSearch, type World } from '../../engine/index.ts';
import { isSometimesRule, SHOWS } from '../../evidence/index.ts';
import type { WrittenStep } from '../../faults/index.ts';
import { draftOf, tryChanged, type Subject } from '../../load/run/index.ts';
import { removing, setting, type Edit } from '../../scenario/index.ts';
import { scheduleOf, shrink, type MakeWorld, type Variant } from '../../shrink/steps/index.ts';
import type { Step } from '../../trace/index.ts';
import {
  limitsLateness,
  minimize,
  shrinkRequestOf,
  withinAssumptions,
} from '../../shrink/index.ts';
import { withTimeline } from '../save/as-scenario.ts';

/** The work of a shrink. It is less than that of a failure, because the search waits for it. */
const BUDGET = 1_000_000;

export interface ShrunkWitness {
  /** Its only run reaches the goal. It still has the catalogue of `seeking`. */
  readonly subject: Subject;
  readonly isMinimal: boolean;
}

/** `found` is a run of a subject from `seeking`. Null if no scenario can express it. */
export async function shrinkWitness(
  found: Failure,
  isOutOfTime: () => boolean,
): Promise<ShrunkWitness | null> {
  const run = withinAssumptions(found);
  const keepsTime = run.timeline !== undefined && limitsLateness(run.subject);
  const timed = keepsTime ? await byFaults(run, isOutOfTime).catch(setAside) : null;
  const shortest =
    timed ??
    aside(() => byEvents(run, isOutOfTime)) ??
    (keepsTime ? null : aside(() => asTimeline(run, false)));
  if (shortest === null) return null;
  let { subject } = shortest;
  for (const path of run.subject.tunedOptions ?? []) {
    subject = reaching(tryChanged(subject, [{ path, value: undefined }]), run) ?? subject;
  }
  return { ...shortest, subject };
}

/** Removing an event would delay it, which a fault model may not allow. */
async function byFaults(run: Failure, isOutOfTime: () => boolean): Promise<ShrunkWitness | null> {
  const { failure, shrunk } = await minimize(run, { budget: BUDGET, isOutOfTime });
  return asTimeline(failure, shrunk?.isMinimal === true, run);
}

/** `found` still has the keys that the shrink has removed from `run`. */
function asTimeline(run: Failure, isMinimal: boolean, found = run): ShrunkWitness | null {
  const { timeline, seed } = run;
  if (timeline === undefined) return null;
  const lasting = (durationUs: number): Subject | null => {
    const faults = timeline.faults.filter(({ atUs }) => atUs < durationUs);
    const timed = withTimeline(run.subject, seed, { ...timeline, faults, durationUs });
    return reaching(timed && tryChanged(timed, askingOnlyGoal(found)), run);
  };
  const whole = lasting(timeline.durationUs);
  if (whole === null) return null;
  const reachedUs = playNow({ subject: whole, seed }).now;
  return { subject: lasting(reachedUs + 1) ?? whole, isMinimal };
}

function byEvents(run: Failure, isOutOfTime: () => boolean): ShrunkWitness | null {
  const request = shrinkRequestOf(run);
  const premise = begin(run.subject, run.seed);
  if (premise.world.violation !== null) return asSchedule(run, request.variant, [], true);
  const makeWorld: MakeWorld = (variant, observer) => {
    if (variant.nodes !== request.variant.nodes) return null;
    // Only a network that duplicates messages may be simplified to one that always does.
    if (variant.weather === 'doubled' && premise.world.config.network.duplicatePpm === 0)
      return null;
    const start = variantWorld(run.subject, variant, run.seed, null, observer, run.isPunctual);
    if (start === null || run.subject.scenario.schedule.length === 0) return start;
    const world = afterPremise(run, variant, premise.labels);
    if (world !== null) world.observer = observer ?? null;
    return world;
  };
  const steps = run.steps.slice(premise.steps.length);
  const shrunk = shrink({ ...request, makeWorld, steps, budget: BUDGET, interrupted: isOutOfTime });
  const written = (variant: Variant, all: readonly Step[], isMinimal: boolean) => {
    // A schedule can name only the oldest of several equal messages.
    const nameable = all.map((step) => ({ ...step, nth: 0 }));
    const inForm = (isExact: boolean) => {
      const world = makeWorld(variant);
      const schedule = world && scheduleOf(world, nameable, isExact);
      return schedule && asSchedule(run, variant, schedule, isMinimal);
    };
    return inForm(false) ?? inForm(true);
  };
  return (
    (shrunk && written(shrunk.variant, shrunk.steps, shrunk.isMinimal)) ??
    written(request.variant, steps, false)
  );
}

/** The world after the scenario's schedule. Null if that has other events in this variant. */
function afterPremise(run: Failure, variant: Variant, labels: readonly string[]): World | null {
  const subject = continuedBy(run, variant, []);
  const begun = subject && begin(subject, run.seed);
  if (begun?.failure !== null || begun.labels.join() !== labels.join()) return null;
  begun.world.director = new UnderSearch(begun.world.director);
  return begun.world;
}

function asSchedule(
  run: Failure,
  variant: Variant,
  steps: readonly WrittenStep[],
  isMinimal: boolean,
): ShrunkWitness | null {
  const subject = reaching(continuedBy(run, variant, steps), run);
  return subject && { subject, isMinimal };
}

/** The scenario that performs its own schedule, then these steps, and stops. */
function continuedBy(
  run: Failure,
  variant: Variant,
  steps: readonly WrittenStep[],
): Subject | null {
  const { subject, seed } = run;
  const own = (draftOf(subject).at('schedule') ?? []) as readonly WrittenStep[];
  const edits = variantEdits(subject, variant, null, [...own, ...steps], seed);
  return tryChanged(subject, [...edits, ...askingOnlyGoal(run)]);
}

/** A witness ends at its goal, so it cannot answer for other goals or for progress. */
function askingOnlyGoal({ subject, seed, violation }: Failure): Edit[] {
  const { scenario, entry, world } = subject.prepare(seed);
  const goal = violation.invariant;
  const rules = entry.invariants.filter(({ id }) => isSometimesRule(scenario, id) && id !== goal);
  const others = [...rules, ...world.invariants.filter(isEventual)].map(({ id }) => id);
  const skip = [...new Set([...(scenario.skip ?? []), ...others])];
  return [
    ...removing('expect', 'strict'),
    ...setting({
      shows: goal === SHOWS ? scenario.shows : undefined,
      skip: skip.length > 0 ? skip : undefined,
    }),
  ];
}

/** The subject if its run reaches the goal, and otherwise null. */
function reaching(subject: Subject | null, { seed, violation }: Failure): Subject | null {
  const ended = subject && aside(() => playNow({ subject, seed }));
  return ended?.violation?.invariant === violation.invariant ? subject : null;
}
