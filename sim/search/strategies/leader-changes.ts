/**
 * Timed runs in which one leader after another is deposed early in its term. In most runs each is
 * isolated until the next one is, so logs diverge as in Figure 8 of the Raft paper. In the others
 * each is restarted, and so is a voter just before a second candidate asks for its vote. Once a
 * server has come back with a lower term, all are restarted together, so that terms are used twice.
 */
import { EventKind, UnderSearch, type World } from '../../engine/index.ts';
import { FAULTY_SHARE, pick, scheduleTimed } from '../../faults/index.ts';
import type { Draw, Fault, TimedFault } from '../../faults/index.ts';
import { observationOf } from '../observation.ts';
import type { Setting } from './setting.ts';
import { playTimeline, takeSlice, timedStrategy } from './timed.ts';

/** Most runs use partitions, after which the old leader still believes that it leads. */
const RESTARTS_ONE_IN = 4;

/** How many messages a server gets in its term before it is deposed. The first is often a vote. */
const MESSAGES = [0, 0, 0, 0, 0, 1, 1, 2, 2, 2, 3, 4, 8];

export const leaderChanges = timedStrategy(
  'leader-changes',
  'Raft (extended), Figure 8',
  function* (run) {
    const { context, setting, worldSeed, draw } = run;
    const { durationUs, maxEvents, needsEnd } = setting;
    const untilUs = Math.floor(durationUs * (needsEnd ? FAULTY_SHARE : 0.95));
    const requests = setting.drawRequests(untilUs, draw);
    // A timeline states the length of each fault, which only a first pass can find out.
    const trial = context.withTimeline(worldSeed, { faults: requests, durationUs });
    trial.director = new UnderSearch(trial.director);
    const plan = new Plan(setting, draw, untilUs);
    while (trial.counters.events < maxEvents && plan.advance(trial)) yield;
    const faults = [...requests, ...plan.faults].toSorted((a, b) => a.atUs - b.atUs);
    return yield* playTimeline(run, { faults, durationUs });
  },
);

class Plan {
  readonly faults: TimedFault[] = [];
  private readonly restarts: boolean;
  private readonly targets: readonly string[];
  private readonly draw: Draw;
  private readonly untilUs: number;
  /** The term of the server that was deposed last, and that server if it is isolated. */
  private epoch = -1;
  private isolated = -1;
  private left: number;
  /** By node, its term before its last restart. */
  private readonly terms = new Map<number, number>();
  private losesTerms = false;

  constructor({ model: { partition, crash } }: Setting, draw: Draw, untilUs: number) {
    this.restarts = partition === undefined || (crash !== undefined && draw(RESTARTS_ONE_IN) === 0);
    this.targets = (this.restarts ? crash : partition) ?? [];
    this.draw = draw;
    this.untilUs = untilUs;
    this.left = pick(draw, MESSAGES);
  }

  /** Performs some events. Returns false after the last fault. */
  advance(world: World): boolean {
    return takeSlice(world, () => this.step(world));
  }

  private step(world: World): boolean {
    const event = world.next();
    const atUs = world.nextTime() - world.readyAt;
    if (event === null || atUs >= this.untilUs || world.violation !== null) return false;
    for (const [node, term] of this.terms) {
      const seen = observationOf(world, node);
      // A program has no log until its first report.
      if (seen?.log && seen.epoch < term) this.losesTerms = true;
    }
    const isAim = event.kind === EventKind.message && this.isAim(world, event.actor, event.from);
    // A fault never shares its time with an event, so the timeline repeats the order exactly.
    if (!isAim || world.readyAt + atUs <= world.now + 2) world.perform(event);
    else if (this.restarts) this.restart(world, event.actor, atUs - 2);
    else this.isolate(world, event.actor, atUs - 1);
    return true;
  }

  /** Whether to hit a server just before a message from another one arrives. */
  private isAim(world: World, node: number, from: number): boolean {
    const seen = observationOf(world, node);
    const sender = observationOf(world, from);
    if (seen === null || sender?.epoch !== seen.epoch || node === this.isolated) return false;
    if (!this.targets.includes(world.nodeIds[node] ?? '')) return false;
    if (this.losesTerms) return seen.leads && this.left-- <= 0;
    if (seen.role === 'follower') return this.restarts && sender.role === 'candidate';
    const isRising = seen.leads || (seen.role === 'candidate' && !this.restarts);
    if (!isRising || seen.epoch <= this.epoch || sender.role !== 'follower') return false;
    return this.left-- <= 0;
  }

  private restart(world: World, node: number, atUs: number): void {
    this.terms.set(node, observationOf(world, node)?.epoch ?? 0);
    const nodes = world.nodeIds.filter(
      (id, i) =>
        i === node ||
        (this.losesTerms && this.targets.includes(id) && observationOf(world, i)?.log),
    );
    const fault: Fault = { kind: 'crash', nodes };
    this.faults.push({ atUs, forUs: 1, fault });
    scheduleTimed(world, { atUs, fault });
    scheduleTimed(world, { atUs: atUs + 1, fault: { ...fault, kind: 'restart' } });
    this.left = pick(this.draw, MESSAGES);
  }

  private isolate(world: World, node: number, atUs: number): void {
    const last = this.faults.pop();
    if (last !== undefined) {
      this.faults.push({ ...last, forUs: atUs - 1 - last.atUs });
      scheduleTimed(world, { atUs: atUs - 1, fault: { kind: 'heal', what: 'partitions' } });
    }
    const fault: Fault = { kind: 'isolate', nodes: [world.nodeIds[node] as string] };
    scheduleTimed(world, { atUs, fault });
    this.faults.push({ atUs, forUs: this.untilUs - atUs, fault });
    this.epoch = observationOf(world, node)?.epoch ?? this.epoch;
    this.isolated = node;
    this.left = pick(this.draw, MESSAGES);
  }
}
