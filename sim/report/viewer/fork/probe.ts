/**
 * What a trace does not record: timers, disks and cut links. The worker replays the run up
 * to a step and reads them from the simulated world.
 */
import { World } from '../../../engine/index.ts';
import { activePartitions } from '../../../faults/index.ts';
import {
  beginLike,
  reachEvent,
  identityOf,
  own,
  type TracedDraw,
  type TraceEvent,
  type TraceHeader,
} from '../../../trace/index.ts';
import type { SceneCut } from '../model/scene.ts';
import { knownDraws, prepareText } from './engine.ts';
import type { ProbeAnswer, ProbedNode, Probed, ProbeRequest } from './request.ts';

/** Events between two saved worlds: a step back replays at most this many. */
const SAVE_EVERY = 500;

class Probe {
  private readonly events: TraceEvent[] = [];
  private readonly draws = new Map<TracedDraw[0], number>();
  /** `saved[i]` is the world before event `i * SAVE_EVERY`. */
  private readonly saved: World[];
  private readonly header: TraceHeader;
  private world: World;

  /** Throws when the scenario cannot run in the page. */
  constructor({ header, start }: ProbeRequest) {
    const prepared = prepareText(header.scenario.text, header.scenario.file, header.seed);
    if (typeof prepared === 'string') throw new Error(prepared);
    for (const [key, value] of start.draws ?? []) this.draws.set(key, value);
    this.header = header;
    this.world = beginLike(header, new World(prepared.world, knownDraws(header.order, this.draws)));
    this.saved = [this.world.fork()];
  }

  /** Throws if the replay diverges from the trace. */
  read({ events, step }: ProbeRequest): Probed {
    for (const event of events) {
      this.events[event.index] = event;
      for (const [key, value] of event.draws ?? []) this.draws.set(key, value);
    }
    const nearest = Math.min(Math.floor((step + 1) / SAVE_EVERY), this.saved.length - 1);
    const saved = this.saved[nearest] as World;
    const { eventIndex } = this.world;
    if (eventIndex > step || eventIndex < saved.eventIndex) this.world = saved.fork();
    for (let i = this.world.eventIndex + 1; i <= step; i++) {
      this.perform(this.events[i] as TraceEvent);
      if (i + 1 === this.saved.length * SAVE_EVERY) this.saved.push(this.world.fork());
    }
    return this.describe(step);
  }

  private perform(event: TraceEvent): void {
    const pending = reachEvent(this.world, event, this.header);
    if (pending === null)
      throw new Error(`the replay diverges from the trace at ${identityOf(event)}`);
    this.world.perform(pending);
  }

  private describe(step: number): Probed {
    const { world } = this;
    const timeOf = (cause: number) => this.events[cause]?.at ?? 0;
    const nodes = world.nodes.map(({ index, status, timers, disk }): ProbedNode => ({
      isByzantine: world.isByzantine(index),
      disk: status === 'down' ? own(disk.content) : null,
      timers: [...timers.values()]
        .filter(({ armed }) => armed && status !== 'down')
        .map(({ name, cause, deadline }) => ({ name, setAt: timeOf(cause), deadline })),
    }));
    return { type: 'probed', step, now: world.now, nodes, cuts: cutsOf(world) };
  }
}

export function cutsOf(world: World): SceneCut[] {
  const rules = activePartitions(world);
  return world.nodes.flatMap((_, from) =>
    world.nodes.flatMap((_other, to) => {
      const severing = from === to ? [] : rules.filter((rule) => rule.severs(from, to));
      return severing.length === 0
        ? []
        : [{ from, to, flaps: severing.every(({ flaps }) => flaps) }];
    }),
  );
}

const probes = new Map<number, Probe>();

/** Never throws. */
export function probe(request: ProbeRequest): ProbeAnswer {
  try {
    const found = probes.get(request.run) ?? new Probe(request);
    probes.set(request.run, found);
    for (const run of probes.keys()) if (!request.shown.includes(run)) probes.delete(run);
    return found.read(request);
  } catch (error) {
    return { type: 'failed', problem: error instanceof Error ? error.message : String(error) };
  }
}
