/** A process as its place in the tree of known steps. What really runs is only a cache. */
import { ByteOrder } from './byte-order.ts';
import { isEqual, finish, hashPlain, mix, mixNumber } from '../../engine/index.ts';
import type { HostPlan } from './harsh.ts';
import type { Copyable, ProcessOptions } from './process.ts';
import { wayTo, type Step } from './steps.ts';
import { Outputs, type Input, type Moment, type NameOf, type Tick } from './tick.ts';

/** What all forks of a process share. */
interface Origin {
  readonly options: ProcessOptions;
  finalTick?: Outputs;
}

export abstract class RecordedProcess<Own extends Origin, Data extends Tick> {
  readonly byteOrder = new ByteOrder();
  readonly gateways = new Map<string, Copyable>();
  protected readonly origin: Own;
  protected last: Step<Data>;

  constructor(origin: Own, last: Step<Data>) {
    this.origin = origin;
    this.last = last;
  }
  get version(): number {
    return this.last.number;
  }
  get id(): object {
    return this.origin;
  }
  get isUserCode(): boolean {
    return this.origin.options.isStandIn !== true;
  }
  get harsh(): HostPlan {
    return this.origin.options.harsh ?? {};
  }
  get refused(): string | null {
    return this.lastTick.refused;
  }
  get lastInput(): Input {
    return this.last.data.input;
  }
  get lastTick(): Outputs {
    return this.last.data.outputs;
  }
  get finalTick(): Outputs | undefined {
    return this.origin.finalTick;
  }

  /** Gives a fork what is known of the connections outside the process. */
  protected copyConnectionsTo(fork: RecordedProcess<Own, Data>): void {
    fork.byteOrder.copyFrom(this.byteOrder);
    for (const [key, gateway] of this.gateways) fork.gateways.set(key, gateway.fork());
  }

  protected advanceTo(step: Step<Data>): Outputs {
    this.last = step;
    if (this.lastTick.end !== null) this.origin.finalTick = this.lastTick;
    return this.lastTick;
  }

  /** A runtime's `salt` is mixed into every step, including the root. */
  protected hashInputs(lane: number, seed: number, salt?: number): number {
    const { from, missed } = wayTo(this.last, ({ lanes }) => lanes !== null);
    if (salt !== undefined && from.lanes === null) missed.unshift(from);
    let lanes = from.lanes ?? ([mix(seed, 1), mix(seed, 2)] as const);
    for (const one of missed)
      lanes = one.lanes = [hashTick(lanes[0], one.data, salt), hashTick(lanes[1], one.data, salt)];
    return lanes[lane === 0 ? 0 : 1];
  }
}

function hashTick(before: number, { input, moment }: Tick, salt?: number): number {
  const hash = salt === undefined ? before : mix(before, salt);
  return finish(hashPlain(mixNumber(mixNumber(hash, moment.wall), moment.steady), input));
}

/** What the root of a process's tree holds. */
export function emptyTick(nameOf: NameOf): Tick {
  const moment = { wall: 0, steady: 0, diskError: null, dns: null };
  return { input: { kind: 'start' }, moment, outputs: new Outputs(nameOf) };
}

export function hasCause(tick: Tick, input: Input, moment: Moment): boolean {
  if (tick.moment.survives !== moment.survives) return false;
  const { wall, steady, diskError, dns, failpoints } = tick.moment;
  const isSameTime = steady === moment.steady && wall === moment.wall && isEqual(dns, moment.dns);
  const isSameDisk = diskError === moment.diskError && isEqual(failpoints, moment.failpoints);
  const isSameSpeed =
    tick.moment.isStorageSlow === moment.isStorageSlow &&
    isEqual(tick.moment.slowSyncs, moment.slowSyncs);
  const isSameDrift = tick.moment.drift === moment.drift;
  return isSameTime && isSameDrift && isSameDisk && isSameSpeed && isEqual(tick.input, input);
}
