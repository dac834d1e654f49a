/** Performs the runs of a recheck, and counts their work. */
import { play, playNoting, type Failure, type Run } from '../../play/index.ts';
import {
  handlersDoNotThrow,
  runFact,
  stepsAside,
  workOf,
  type KnownEntry,
  type Observer,
  type Work,
  type World,
} from '../../engine/index.ts';
import type { Subject } from '../../load/run/index.ts';
import { nodeKindOf, type Prepared } from '../../scenario/index.ts';
import { concludeGiven, StepNotes, type FaultTimes } from '../../search/index.ts';
import { TimelinePlayer } from '../ending/timeline-player.ts';
import { withEndedChecks } from '../failure.ts';
import { goingPast, warningsIn } from '../find/early-warnings.ts';

export interface Candidate extends Run {
  /** Default: `as-written`. */
  readonly times?: FaultTimes;
}

/** Why the failure of a run does not count. */
export type Excuse = 'late-exit' | 'stops-without-faults';

function isTested(world: World, invariant: string, key = ''): boolean {
  const { unjudged, faultsPending, nodes, watchers } = world;
  if (!unjudged.includes(invariant)) return true;
  // A shrunk run ends at the wrong step, and may have no command that could be decided.
  const monitor = watchers.find(({ id }) => id === invariant)?.monitor;
  if (monitor?.tallied?.(world).includes(runFact('key-tested', key))) return true;
  // One fix of a crash loop is to survive the faults, which leaves no restart to judge.
  const hasSurvived = faultsPending === 0 && nodes.every(({ status }) => status === 'up');
  return invariant === 'programs/comes-back' && hasSurvived;
}

export class Player {
  /** Of the latest run that had one. */
  excuse: Excuse | undefined;
  work = 0;
  /** Whether any run has given the invariant something to check. */
  hasTested = false;
  /** The entries of `known` whose failure the last run had. It may have gone on after them. */
  accepted: readonly KnownEntry[] = [];
  private readonly invariant: string;
  private readonly isOver: () => boolean;
  private readonly key: string | undefined;

  constructor(invariant: string, isOver: () => boolean, key?: string) {
    this.key = key;
    this.invariant = invariant;
    this.isOver = isOver;
  }

  /**
   * Null if nothing is violated. The kept failure may lie behind other violations, so the run goes
   * past them. If it is not there, the result is the first harm, or else the first warning.
   */
  *play(candidate: Candidate, adapt = (one: Prepared) => one): Work<Failure | null> {
    const others: Failure[] = [];
    for (let subject: Subject | null = candidate.subject; subject !== null;) {
      const run = this.playOnce({ ...candidate, subject }, adapt);
      const failure: Failure | null = yield* others.length === 0 ? run : stepsAside(run);
      if (failure === null) break;
      if (failure.violation.invariant === this.invariant) return failure;
      if (failure.violation.isKnown === true) break;
      others.push(failure);
      subject = this.past(failure);
    }
    const warnings = warningsIn(candidate.subject);
    const harm = others.find(({ violation }) => !warnings.includes(violation.invariant));
    return harm ?? others[0] ?? null;
  }

  /** The subject with which the run of this failure goes on, or null if it ends there. */
  private past({ subject, violation: { invariant } }: Failure): Subject | null {
    if (invariant === handlersDoNotThrow.id || subject.scenario.skip?.includes(invariant))
      return null;
    const warnings = warningsIn(subject).filter((id) => id !== this.invariant);
    if (warnings.includes(invariant)) return goingPast(subject, warnings);
    // What follows the crash of a program is a new bug, even if it breaks the same rule.
    return nodeKindOf(subject).runsPrograms === true ? null : goingPast(subject, [invariant]);
  }

  private *playOnce(
    candidate: Candidate,
    adapt: (one: Prepared) => Prepared,
  ): Work<Failure | null> {
    const { times: _, ...run } = candidate;
    const notes = new StepNotes();
    const { world, failure } = yield* playNoting(run, { adapt, interrupted: this.isOver }, notes);
    this.work += workOf(world);
    this.note(world);
    if (run.subject.scenario.schedule.length > 0) return failure;
    if (failure === null && this.isOver()) return null;
    return yield* this.concluded(candidate, world, notes, failure);
  }

  /** The failure of the run that decides, after a first one has ended as `world` with `failure`. */
  private *concluded(
    { subject, seed, timeline: given, times = 'as-written' }: Candidate,
    world: World,
    notes: StepNotes,
    failure: Failure | null,
  ): Work<Failure | null> {
    let isCut = false;
    const player = new TimelinePlayer(subject, seed, () => (isCut ||= this.isOver()));
    player.notes.set(world, notes);
    const first = player.runOf(
      world,
      given ?? { faults: [], durationUs: subject.scenario.duration },
    );
    const last = yield* stepsAside(concludeGiven(player, first, times));
    this.work += player.work;
    // The time has ended in a run that might have shown the recovery.
    if (isCut) return null;
    if (last === null || last === first) return failure;
    this.note(last.world);
    const { violation, timeline } = last;
    if (timeline.isCalm === true) {
      this.excuse = last.world.excusedExit ? 'late-exit' : 'stops-without-faults';
      return null;
    }
    if (violation === null) return null;
    // A stored failure keeps its events.
    if (failure?.violation.invariant === violation.invariant) return failure;
    const { steps, isOver: atEnd } = player.notes.get(last.world) as StepNotes;
    return { subject: withEndedChecks(subject, timeline), seed, timeline, violation, steps, atEnd };
  }

  private note(world: World): void {
    const { known, config } = world;
    this.accepted = known?.entries.flatMap((index) => config.known?.[index] ?? []) ?? [];
    this.hasTested ||= known?.isEarly !== true && isTested(world, this.invariant, this.key);
  }

  /** Shows the beginning of a run to an observer. */
  *look(run: Run, hasSeen: () => boolean, observer: Observer): Work<void> {
    const how = { observers: [observer], stopsAt: hasSeen, interrupted: this.isOver };
    const world = yield* play(run, how);
    this.work += workOf(world);
  }
}
