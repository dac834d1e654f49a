/**
 * One start of an executable, represented by the list of its inputs. The running machine is only a
 * cache: a fork that needs it after another fork has moved on starts a new one and replays them.
 */
import { EndlessError, finish, hashPlain, hex32, mix, mixNumber } from '../../engine/index.ts';
import { NotSimulatedError, type OpenStream, type Plain } from '../../engine/index.ts';
import type { Disk, HostPlan, Input, Moment, Outputs, Process } from '../machine/index.ts';
import { hostFactsOf } from './host-facts.ts';
import type { Step } from './history.ts';
import type { NodeCache, Start } from './node-cache.ts';

/** What all forks of an incarnation share. */
interface Origin extends Start {
  readonly cache: NodeCache;
  finalTick?: Outputs;
}

export class Incarnation implements Process {
  /** A call that is not modelled ends the process, so none can be caught. */
  readonly refused = null;
  private readonly origin: Origin;
  private last: Step | null;
  /** Its steps do not depend on the seed of the run yet. */
  private isStarting: boolean;

  constructor(origin: Origin, last: Step | null = null, isStarting = true) {
    this.origin = origin;
    this.last = last;
    this.isStarting = isStarting;
  }

  take(input: Input, moment: Moment): Outputs {
    const { cache, history, options: own } = this.origin;
    const options = this.isStarting || this.last === null ? history.options : own;
    const step = cache.stepAfter(this.origin, this.last, { input, moment, options });
    this.isStarting &&= own.start?.isLong === true;
    const { outputs, stop } = step;
    if (stop?.reason === 'limit') throw new EndlessError(stop.message);
    if (stop !== null) throw new NotSimulatedError(stop.message, stop.reason);
    if (outputs.end !== null) this.origin.finalTick = outputs;
    this.last = step;
    return outputs;
  }
  endStartup(): void {
    this.isStarting = false;
  }
  fork(): Incarnation {
    return new Incarnation(this.origin, this.last, this.isStarting);
  }

  get version(): number {
    return this.last?.number ?? 0;
  }
  get id(): object {
    return this.origin;
  }
  get isUserCode(): boolean {
    return this.origin.history.options.isStandIn !== true;
  }
  get harsh(): HostPlan {
    return this.origin.options.harsh ?? {};
  }
  get lastTick(): Outputs {
    return this.last?.outputs ?? this.origin.cache.newOutputs();
  }
  get finalTick(): Outputs | undefined {
    return this.origin.finalTick;
  }
  get diskAtStart(): Disk {
    return this.origin.history.options.disk;
  }
  written(): Disk {
    return this.last?.disk ?? this.diskAtStart;
  }
  servers(): ReadonlyMap<string, unknown> {
    return this.last?.servers ?? new Map();
  }
  streams(): OpenStream[] {
    return [...(this.last?.streams ?? [])];
  }
  hostFacts(): Readonly<Record<string, string>> {
    return hostFactsOf(this.last?.hostFiles ?? []);
  }
  /** The whole first run is executed twice instead; see `determinism.ts`. */
  findDivergence(): null {
    this.origin.cache.checkAgain();
    return null;
  }

  /** A trace holds this for each event, so a replay compares the calls. */
  toPlain(): Plain {
    return { inputs: this.version, calls: hex32(this.last?.calls ?? 0) };
  }
  hash(lane: number): number {
    const unknown: Step[] = [];
    let step = this.last;
    for (; step !== null && step.lanes === null; step = step.before) unknown.push(step);
    const { seed } = this.origin.history.options;
    let lanes = step?.lanes ?? ([mix(seed, 1), mix(seed, 2)] as const);
    for (const one of unknown.reverse())
      lanes = one.lanes = [hashStep(lanes[0], one), hashStep(lanes[1], one)];
    return mix(lanes[lane === 0 ? 0 : 1], this.origin.options.seed);
  }
}

function hashStep(hash: number, { input, moment }: Step): number {
  return finish(hashPlain(mixNumber(mixNumber(hash, moment.wall), moment.steady), input));
}
