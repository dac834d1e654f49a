/** One start of an executable. A fork that needs its machine after it has moved on replays. */
import { EndlessError, hex32, mix, NotSimulatedError } from '../../engine/index.ts';
import type { OpenStream, Plain } from '../../engine/index.ts';
import { RecordedProcess, wayTo } from '../machine/index.ts';
import type { Disk, Input, Moment, Outputs, Process, Untrapped } from '../machine/index.ts';
import { hostFactsOf } from './host-facts.ts';
import type { Taken } from './history.ts';
import type { NodeCache, Start } from './node-cache.ts';

type Origin = Start & { readonly cache: NodeCache };

const COSTS = { event: 20, restart: 7 };

export class Incarnation extends RecordedProcess<Origin, Taken> implements Process {
  readonly costs = COSTS;
  /** Its steps do not depend on the seed of the run yet. */
  private isStarting: boolean;

  constructor(origin: Origin, last = origin.history.root, isStarting = true) {
    super(origin, last);
    this.isStarting = isStarting;
  }

  take(input: Input, moment: Moment): Outputs {
    const { cache, history, options: own } = this.origin;
    const options = this.isStarting || this.version === 0 ? history.options : own;
    const step = cache.stepAfter(this.origin, this.last, { input, moment, options });
    this.isStarting &&= own.start?.isLong === true;
    const { stop, outputs } = step.data;
    if (stop === null) return this.advanceTo(step);
    const { message, reason } = stop;
    const error =
      reason === 'limit' ? new EndlessError(message) : new NotSimulatedError(message, reason);
    error.unlogged = outputs.said.map((text) => ({ node: own.id, text }));
    throw error;
  }
  endStartup(): void {
    this.isStarting = false;
  }
  fork(): Incarnation {
    const copy = new Incarnation(this.origin, this.last, this.isStarting);
    this.copyConnectionsTo(copy);
    return copy;
  }

  /** Gives `look` a spare machine before the last step, and the function that takes that step. */
  repeatLastStep(look: Parameters<NodeCache['repeat']>[2]): void {
    this.origin.cache.repeat(this.origin, this.last, look);
  }

  get diskAtStart(): Disk {
    return this.origin.history.options.disk;
  }
  written(): Disk {
    return this.last.data.disk;
  }
  servers(): ReadonlyMap<string, unknown> {
    return this.last.data.servers;
  }
  streams(): OpenStream[] {
    return [...this.last.data.streams];
  }
  ticks(): Taken[] {
    return wayTo(this.last).missed.map(({ data }) => data);
  }
  untrapped(): Untrapped | undefined {
    return this.last.data.untrapped;
  }
  hostFacts(): Readonly<Record<string, string>> {
    return hostFactsOf(this.last.data.hostFiles);
  }
  /** The whole first run is executed twice instead; see `determinism.ts`. */
  findDivergence(): null {
    this.origin.cache.checkAgain();
    return null;
  }

  /** A trace holds this for each event, so a replay compares the calls. */
  toPlain(): Plain {
    return { inputs: this.version, calls: hex32(this.last.data.calls) };
  }
  hash(lane: number): number {
    return mix(this.hashInputs(lane, this.origin.history.options.seed), this.origin.options.seed);
  }
}
