/** Plays the single run of a scenario to its verdict, for `schism run`. */
import { setAside, type World } from '../../engine/index.ts';
import { FAULTY_SHARE } from '../../faults/index.ts';
import { tryChanged, type Subject } from '../../load/run/index.ts';
import { hasPlannedFaults, nodeKindOf, removing, setting } from '../../scenario/index.ts';
import { awaitsWholePhase, concludeGiven, waitsIn } from '../../search/index.ts';
import type { PlayedTimeline, RunTimeline } from '../../search/index.ts';
import { formatDuration } from '../../support/values/index.ts';
import type { ScenarioRun } from '../../trace/index.ts';
import { withEndedChecks } from '../failure.ts';
import { drive } from '../../support/io/index.ts';
import { sameEndOfFaults, withTimeline } from '../save/as-scenario.ts';
import { withTimelineApart } from '../from-trace.ts';
import { TimelinePlayer } from './timeline-player.ts';
import { withUsualRun } from './usual-run.ts';

/** A run that ends when one check is content may catch another at a bad moment. */
const MOST_REPEATS = 3;

/** Why another run takes the place of the written one. */
export type RepeatCause = 'length' | 'late-exit' | 'stops-without-faults' | 'interrupted';

/**
 * Calls `play` with the scenario, and again if another run decides. A trace begins with its
 * scenario, so a run cannot change its length while it is recorded.
 */
export async function playToVerdict<Played extends { readonly run: ScenarioRun }>(
  written: Subject,
  seed: string,
  play: (subject: Subject, cause?: RepeatCause) => Promise<Played>,
  interrupted: () => boolean,
): Promise<Played> {
  let subject = written;
  let played = await play(subject);
  let excusedExit: World['excusedExit'];
  for (let repeats = 0; repeats < MOST_REPEATS && mayBeUndecided(subject, played.run); repeats++) {
    const deciding = await decidingRun(subject, seed, played.run.world, interrupted);
    if (deciding === null) break;
    subject = deciding.subject;
    excusedExit ??= deciding.excusedExit;
    played = await play(subject, deciding.cause);
    // The run with a shorter outage has not been judged yet.
    if (deciding.cause === 'late-exit') continue;
    if (played.run.violation?.invariant === deciding.invariant) break;
  }
  if (excusedExit !== undefined) played.run.world.excusedExit = excusedExit;
  return played;
}

function mayBeUndecided(subject: Subject, { world, reason, script }: ScenarioRun): boolean {
  const { after_schedule: after, schedule, usual_run: usual } = subject.scenario;
  if (script !== null || reason === 'interrupted' || reason === 'events') return false;
  if (after === 'stop') return false;
  if (nodeKindOf(subject).runsPrograms !== true) {
    return schedule.length === 0 && (usual !== undefined || awaitsWholePhase(world));
  }
  return usual !== undefined || world.violation !== null || waitsIn(world).size > 0;
}

interface Deciding extends Pick<World, 'excusedExit'> {
  readonly subject: Subject;
  readonly cause: RepeatCause;
  /** The one that it violates. */
  readonly invariant?: string | undefined;
}

/** Null if the run that has ended as `world` stands, so a stored failure keeps its events. */
async function decidingRun(
  written: Subject,
  seed: string,
  world: World,
  interrupted: () => boolean,
): Promise<Deciding | null> {
  const { duration } = written.scenario;
  const edits = hasPlannedFaults(written.scenario) ? sameEndOfFaults(written) : [];
  const steady = withUsualRun(tryChanged(written, edits) ?? written);
  const apart = withTimelineApart(steady, seed);
  let isCut = false;
  const player = new TimelinePlayer(apart.subject, seed, () => (isCut ||= interrupted()));
  const first = player.runOf(world, apart.timeline ?? { faults: [], durationUs: duration });
  const last = await drive(concludeGiven(player, first, 'as-written')).catch(setAside);
  // The violation is not confirmed, so an interrupted run takes its place.
  if (isCut) return world.violation && { subject: written, cause: 'interrupted' };
  if (last === null) return null;

  const { excusedExit } = last.world;
  if (excusedExit !== undefined) {
    const shorter = withShortOutages(first.timeline, player.usual.durationUs);
    const subject = withTimeline(apart.subject, seed, shorter);
    return subject && { subject, cause: 'late-exit', excusedExit };
  }
  if (last.timeline.isCalm === true) {
    const calm = tryChanged(apart.subject, removing('faults', 'random_faults'));
    const subject = calm && withTimeline(calm, seed, last.timeline);
    return subject && { subject, cause: 'stops-without-faults' };
  }

  if (!tellsMore(last, first)) return null;
  // A longer run that has met the limit of events has judged nothing.
  if (last.violation === null && last.events >= player.usual.maxEvents) return null;
  const lasting = setting({ duration: formatDuration(neededUs(last)) });
  const subject = tryChanged(withEndedChecks(steady, last.timeline), lasting);
  return subject && { subject, cause: 'length', invariant: last.violation?.invariant };
}

/** Cuts each fault that outlasts a usual run to a length that such a run can have. */
function withShortOutages(timeline: RunTimeline, usualUs: number): RunTimeline {
  const forUs = Math.floor(FAULTY_SHARE * usualUs);
  const faults = timeline.faults.map((one) =>
    (one.forUs ?? 0) > usualUs ? { ...one, forUs } : one,
  );
  return { ...timeline, faults };
}

function tellsMore(last: PlayedTimeline, first: PlayedTimeline): boolean {
  if (last.timeline === first.timeline) return false;
  if (last.violation?.invariant !== first.violation?.invariant) return true;
  // A driver would make other requests in a longer run.
  if (last.violation !== null || first.world.driver) return false;
  const hasJudgedMore = first.world.unjudged.some((id) => !last.world.unjudged.includes(id));
  return hasJudgedMore || waitsIn(first.world).size > 0;
}

/** A passing run ends as soon as no check waits. */
function neededUs({ world, violation, timeline }: PlayedTimeline): number {
  if (violation !== null) return timeline.durationUs;
  return Math.min(timeline.durationUs, 1000 * Math.ceil((world.now - world.readyAt) / 1000));
}
