/** Random fault plans: a timeline generated from fault rates when the run begins. */
import { hashPlain, type Director, type FaultAction, type World } from '../engine/index.ts';
import { behaviourNames, type Fault, type TimelineEntry } from './fault.ts';
import { limitedFault, limitsOf } from './limits.ts';
import { Timeline } from './timeline.ts';
import type { Lasting, PlanPart } from './kinds/row.ts';
import { familyOf, kindsWith, rowOf } from './kinds/table.ts';

/** A fault that may begin in any second. */
export interface PlannedFault extends Lasting {
  /** The probability that it begins in a given virtual second, in parts per million. */
  readonly perSecondPpm: number;
}

export interface PlanConfig {
  readonly faults: readonly PlannedFault[];
  /** At this time, in microseconds, all faults are healed and no more begin. */
  readonly healAtUs: number;
}

const SECOND = 1_000_000;

/** A field in the fault would change the hash of every run with random faults. */
const endsOfPlans = new WeakSet<FaultAction>();

/**
 * Generates a plan. Each fault has its own draws for each second, so adding or removing one does
 * not shift the others. Two equal entries get equal draws and act as one.
 */
export function drawPlan(world: World, config: PlanConfig): TimelineEntry[] {
  const { healAtUs } = config;
  const { driftBoundPpm = null } = limitsOf(world.config, false);
  // A protocol that depends on clocks need not survive a jump, nor the correction of a drift.
  const hasJumps = driftBoundPpm === null;
  const faults = config.faults
    .filter(({ fault }) => hasJumps || fault.kind !== 'clock-step')
    .map((planned) => ({ ...planned, fault: limitedFault(planned.fault, { driftBoundPpm }) }));
  const drawn: { readonly us: number; readonly entry: TimelineEntry }[] = [];
  for (const { fault, perSecondPpm, leastUs, mostUs } of faults) {
    const stream = hashPlain(world.draws.streams.faults, fault);
    // A repeat ends with the fault that is in force, so that seeds keep their runs.
    const joins = ['messages', 'liars'].includes(familyOf(fault.kind) ?? '');
    let inForceUntil = -1;
    for (let second = 0; second < healAtUs; second += SECOND) {
      const draw = (bound: number) => world.draws.draw(stream, second, bound);
      if (draw(1_000_000) >= perSecondPpm) continue;
      const us = second + draw(SECOND);
      if (us >= healAtUs) continue;
      const isRepeat = joins && us <= inForceUntil;
      const lasts = Math.min(
        leastUs + draw(mostUs - leastUs + 1),
        (isRepeat ? inForceUntil : healAtUs) - us,
      );
      if (!isRepeat) inForceUntil = us + lasts;
      const trigger = { type: 'at', us } as const;
      drawn.push({ us, entry: mostUs > 0 ? { trigger, fault, forUs: lasts } : { trigger, fault } });
    }
  }
  // The sort is stable, so simultaneous faults keep the order of the plan.
  const entries = drawn.toSorted((a, b) => a.us - b.us).map(({ entry }) => entry);
  const trigger = { type: 'at', us: healAtUs } as const;
  const heal: Fault = { kind: 'heal', what: 'all', ...(!hasJumps && { keepsOffsets: true }) };
  if (config.faults.length > 0) endsOfPlans.add(heal);
  return [...entries, { trigger, fault: heal }];
}

/** Whether this is the `heal` with which random faults end. */
export function endsRandomFaults(action: FaultAction): boolean {
  return endsOfPlans.has(action);
}

/** A director that generates its plan when the run begins. */
export class Plan implements Director {
  private readonly config: PlanConfig;
  private timeline: Timeline;

  constructor(config: PlanConfig) {
    this.config = config;
    this.timeline = new Timeline([]);
  }

  get pending(): number {
    return this.timeline.pending;
  }

  get lasting(): number {
    return this.timeline.lasting;
  }

  begin(world: World): void {
    this.timeline = new Timeline(drawPlan(world, this.config));
    this.timeline.begin(world);
  }

  afterEvent(world: World, actor: number): void {
    this.timeline.afterEvent(world, actor);
  }

  hash(): number {
    return this.timeline.hash();
  }

  fork(): Plan {
    const copy = new Plan(this.config);
    copy.timeline = this.timeline.fork();
    return copy;
  }
}

/** On a slower network, partitions grow with the latency, so that some outlast an election. */
const FAST_LATENCY_MS = 100;
/** A length in microseconds is one draw, which has 31 bits. */
const MOST_SCALE = 400;

/**
 * Implements `partition_probability` (0 to 1): the probability per virtual second that a partition
 * of random shape and length begins, if none is active.
 */
export function randomPartitions(probability: number, latencyMs = 0): PlannedFault {
  const scale = Math.min(MOST_SCALE, Math.max(1, latencyMs / FAST_LATENCY_MS));
  return {
    fault: { kind: 'random-partition' },
    perSecondPpm: Math.round(probability * 1_000_000),
    leastUs: Math.round(200_000 * scale),
    mostUs: Math.round(5_000_000 * scale),
  };
}

/** Activates each Byzantine behaviour about once in `everySeconds`. */
export function randomLies(everySeconds: number): PlannedFault[] {
  const perSecondPpm = Math.min(1_000_000, Math.floor(1_000_000 / everySeconds));
  return behaviourNames.map((name) => ({
    fault: {
      kind: 'byzantine',
      nodes: ['{liars}'],
      behaviours: name === 'collude' ? [name, 'equivocate'] : [name],
    },
    perSecondPpm,
    leastUs: 100_000,
    mostUs: 3_000_000,
  }));
}

export const planParts: readonly PlanPart[] = ['crashes', 'pauses', 'clocks', 'messages', 'disks'];

/** Further faults for nodes that are processes with connections. */
export const processParts: readonly PlanPart[] = ['kills', 'connections', 'upgrades'];

/**
 * Faults that a crash-tolerant protocol must survive: at most `limit` nodes (a minority) are
 * stopped at once, and disks keep synced data. Each occurs about once in `everySeconds`.
 */
export function ordinaryFaults(
  nodes: number,
  parts: readonly PlanPart[],
  everySeconds: number,
  limit = Math.floor((nodes - 1) / 2),
): PlannedFault[] {
  const perSecondPpm = Math.min(1_000_000, Math.floor(1_000_000 / everySeconds));
  return parts
    .flatMap((part) => kindsWith(({ random }) => random?.part === part))
    .flatMap((kind) => rowOf(kind)?.random?.faults(limit) ?? [])
    .map((planned) => ({ ...planned, perSecondPpm }));
}
