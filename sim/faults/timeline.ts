/** A scenario's timeline: faults at given times, or once a condition holds. */
import { EventKind, mix } from '../engine/index.ts';
import type { Director, FaultAction, PendingEvent, World } from '../engine/index.ts';
import { combine } from './combine.ts';
import { awaitCondition, holds, type Wait } from './condition.ts';
import { performFailpoint } from './effects/failpoints.ts';
import { electoratesKey } from './electorate.ts';
import type { Fault, TimelineEntry } from './fault.ts';
import { isToleratedLie } from './hindrance.ts';
import type { TimedFault } from './kinds/row.ts';
import { excuseIn } from './owed.ts';

/** How often the voters are compared while a fault lasts. */
const VOTERS_LOOK_US = 100_000;

/** The state of a timeline entry. */
type Stage =
  /** The previous entry has not happened yet. */
  | { readonly type: 'blocked' }
  | { readonly type: 'waiting'; readonly wait: Wait }
  | { readonly type: 'scheduled'; readonly event: PendingEvent }
  | { readonly type: 'happened' };

/**
 * Schedules the faults of a timeline. An entry with a time is scheduled when the run begins. An
 * entry with a condition starts to wait once the previous entry has happened, and is scheduled
 * `afterUs` after the event that makes its condition true.
 *
 * `pending` counts blocked and waiting entries and all fault events in the world's schedule, or
 * is 1 while no progress is owed. It is zero exactly when no fault is to come and a quorum is
 * healthy. Only then may a bounded-liveness monitor start counting, from `lastFaultAt`.
 */
export class Timeline implements Director {
  private readonly entries: readonly TimelineEntry[];
  private stages: Stage[];
  /** How many entries wait for a condition. At 0, ordinary events need no work. */
  private waiting = 0;
  /** How many entries are blocked or waiting. */
  private unscheduled: number;
  private isBlocked = false;
  /** The voters for which `isBlocked` is right. */
  private voters = '';
  /** When to compare them next. Infinity unless a fault lasts after the last scheduled one. */
  private votersDueAt = Infinity;
  private scheduledFaults = 0;

  constructor(entries: readonly TimelineEntry[]) {
    this.entries = entries;
    this.unscheduled = entries.length;
    this.stages = entries.map(() => ({ type: 'blocked' }));
  }

  get pending(): number {
    return this.unscheduled + this.scheduledFaults + this.lasting;
  }

  get lasting(): number {
    return this.isBlocked ? 1 : 0;
  }

  /** A failpoint at time 0 also covers the first start. */
  beforeStart(world: World): void {
    for (const { trigger, fault, forUs } of this.entries) {
      if (fault.kind !== 'failpoint' || trigger.type !== 'at' || trigger.us > 0) continue;
      const nodes = fault.nodes.filter((node) => world.nodeIds.includes(node));
      performFailpoint(world, { ...fault, nodes, ...(forUs && { forUs }) });
    }
  }

  begin(world: World): void {
    this.entries.forEach(({ trigger }, i) => {
      if (trigger.type === 'at') this.scheduleEntry(world, i, world.readyAt + trigger.us);
      else if (i === 0) this.wait(world, i);
    });
    this.scheduledFaults = countFaults(world);
  }

  afterEvent(world: World, actor: number): void {
    if (actor === -1) this.afterFault(world);
    else if (world.now >= this.votersDueAt) this.followVoters(world);
    if (this.waiting > 0 && this.afterWait(world, actor)) this.scheduledFaults = countFaults(world);
  }

  hash(): number {
    let h = 0;
    for (const stage of this.stages) {
      if (stage.type === 'waiting') h = mix(mix(h, 1), stage.wait.epoch);
      else h = mix(h, stage.type === 'blocked' ? 2 : stage.type === 'scheduled' ? 3 : 4);
    }
    return h;
  }

  fork(): Timeline {
    const copy = new Timeline(this.entries);
    // Stages are replaced, never changed.
    copy.stages = this.stages.slice();
    copy.unscheduled = this.unscheduled;
    copy.waiting = this.waiting;
    copy.isBlocked = this.isBlocked;
    copy.voters = this.voters;
    copy.votersDueAt = this.votersDueAt;
    copy.scheduledFaults = this.scheduledFaults;
    return copy;
  }

  /** Called after any fault, including those of other directors. */
  private afterFault(world: World): void {
    for (let i = 0; i < this.stages.length; i++) {
      const stage = this.stages[i] as Stage;
      if (stage.type !== 'scheduled' || world.schedule.has(stage.event)) continue;
      this.stages[i] = { type: 'happened' };
      if (this.entries[i + 1]?.trigger.type === 'when') this.wait(world, i + 1);
    }
    this.scheduledFaults = countFaults(world);
    // That question looks at every link, and its answer matters only after the last fault.
    this.isBlocked = this.scheduledFaults === 0 && excuseIn(world) !== null;
    const isWatched = this.scheduledFaults === 0 && (this.isBlocked || hasLastingFault(world));
    this.voters = isWatched ? electoratesKey(world) : '';
    this.votersDueAt = isWatched ? world.now + VOTERS_LOOK_US : Infinity;
  }

  /** A change of members can give the healthy nodes a quorum, or take it from them. */
  private followVoters(world: World): void {
    this.votersDueAt = world.now + VOTERS_LOOK_US;
    const voters = electoratesKey(world);
    if (voters === this.voters) return;
    this.voters = voters;
    const wasBlocked = this.isBlocked;
    this.isBlocked = excuseIn(world) !== null;
    // The deadlines of liveness begin only now.
    if (!wasBlocked || this.isBlocked) return;
    world.lastFaultAt = world.now;
    world.excused = world.lookouts = undefined;
  }

  /** Schedules the entries whose condition now holds. Returns whether there were any. */
  private afterWait(world: World, actor: number): boolean {
    let any = false;
    for (let i = 0; i < this.stages.length; i++) {
      const stage = this.stages[i] as Stage;
      const trigger = (this.entries[i] as TimelineEntry).trigger;
      if (stage.type !== 'waiting' || trigger.type !== 'when') continue;
      if (!holds(world, trigger.condition, stage.wait, actor)) continue;
      this.waiting--;
      this.scheduleEntry(world, i, world.now + trigger.afterUs);
      any = true;
    }
    return any;
  }

  private wait(world: World, i: number): void {
    const { trigger } = this.entries[i] as TimelineEntry;
    if (trigger.type !== 'when') return;
    this.stages[i] = { type: 'waiting', wait: awaitCondition(world, trigger.condition) };
    this.waiting++;
  }

  private scheduleEntry(world: World, i: number, at: number): void {
    const { fault, forUs } = this.entries[i] as TimelineEntry;
    const action = forUs === undefined ? fault : lasting(fault, forUs);
    if (this.stages[i]?.type !== 'scheduled') this.unscheduled--;
    this.stages[i] = { type: 'scheduled', event: world.scheduleFault(at, action) };
  }
}

/** A director for faults at fixed times, combined with `beside`. */
export function withTimeline(
  beside: Director | null,
  faults: readonly TimedFault[],
): Director | null {
  if (faults.length === 0) return beside;
  const timeline = new Timeline(
    faults.map(({ atUs: us, ...entry }) => ({ trigger: { type: 'at', us }, ...entry })),
  );
  return beside === null ? timeline : combine(beside, timeline);
}

/** Adds a fault to a run that is in progress. */
export function scheduleTimed(world: World, { atUs, forUs, fault }: TimedFault): void {
  world.scheduleFault(world.readyAt + atUs, forUs === undefined ? fault : lasting(fault, forUs));
}

/** For `stop`, the grace period ends no later than the restart. */
function lasting(fault: Fault, forUs: number): FaultAction {
  if (fault.kind !== 'stop') return { ...fault, forUs };
  return { ...fault, graceUs: Math.min(fault.graceUs, forUs), forUs };
}

function hasLastingFault({ nodes, network }: World): boolean {
  return network.inForce.length > 0 || nodes.some(({ status }) => status !== 'up');
}

function countFaults(world: World): number {
  let count = 0;
  world.schedule.each(({ kind, payload }) => {
    if (kind === EventKind.fault && !isToleratedLie(world, payload as FaultAction)) count++;
  });
  return count;
}
