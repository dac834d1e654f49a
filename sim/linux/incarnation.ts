/**
 * One start of an executable, represented by the list of its inputs. The running machine is only a
 * cache: a fork that needs it after another fork has moved on starts a new one and replays them.
 */
import { isDeepStrictEqual } from 'node:util';
import { EndlessError, finish, hashPlain, hex32, mix, mixNumber } from '../engine/index.ts';
import type { OpenStream, Plain } from '../engine/index.ts';
import { Outputs, type Disk, type Divergence, type HostPlan, type Input } from '../node/index.ts';
import type { Moment, Process, ProcessOptions, TickCache } from '../node/index.ts';
import { Machine, type Program } from './machine.ts';

interface Step {
  /** Null for the first. */
  readonly before: Step | null;
  readonly number: number;
  readonly input: Input;
  readonly moment: Moment;
  readonly outputs: Outputs;
  /** The hash of all calls up to its end. */
  readonly calls: number;
  readonly disk: Disk;
  /** The steps that have followed it, in all runs so far. */
  readonly next: Step[];
  /** Two hashes of all inputs and calls up to here, computed on demand. */
  lanes: readonly [number, number] | null;
}

/** What all runs share in which a node starts with the same options. */
interface History {
  readonly options: ProcessOptions;
  readonly first: Step[];
  steps: number;
}

/** What is kept of one node between runs. */
export interface NodeCache {
  /** The most recently used come last. */
  histories: History[];
  parked: { readonly machine: Machine; readonly at: Step }[];
}

/** A shrink returns to the starts of one run again and again. A search never does. */
const [MOST_HISTORIES, MOST_STEPS, MOST_PARKED] = [4, 20_000, 2];

interface Origin {
  readonly program: Program;
  readonly history: History;
  readonly cache: NodeCache;
  readonly nameOf: TickCache['nameOf'];
  finalTick?: Outputs;
}

export class Incarnation implements Process {
  readonly isUserCode = true;
  readonly refused = null;
  private readonly origin: Origin;
  private last: Step | null;

  private constructor(origin: Origin, last: Step | null) {
    this.origin = origin;
    this.last = last;
  }
  static begin(
    program: Program,
    options: ProcessOptions,
    cache: NodeCache,
    { nameOf }: TickCache,
  ): Incarnation {
    const isSame = (one: History) =>
      one.options.seed === options.seed &&
      one.steps < MOST_STEPS &&
      isDeepStrictEqual(one.options, options);
    const history = cache.histories.find(isSame) ?? { options, first: [], steps: 0 };
    const others = cache.histories.filter((one) => one !== history);
    cache.histories = [...others.slice(1 - MOST_HISTORIES), history];
    return new Incarnation({ program, history, cache, nameOf }, null);
  }

  get version(): number {
    return this.last?.number ?? 0;
  }
  get id(): object {
    return this.origin;
  }
  get harsh(): HostPlan {
    return this.origin.history.options.harsh ?? {};
  }
  get lastTick(): Outputs {
    return this.last?.outputs ?? this.newOutputs();
  }
  get finalTick(): Outputs | undefined {
    return this.origin.finalTick;
  }
  get diskAtStart(): Disk {
    return this.origin.history.options.disk;
  }
  fork(): Incarnation {
    return new Incarnation(this.origin, this.last);
  }
  written(): Disk {
    return this.last?.disk ?? this.diskAtStart;
  }
  servers(): ReadonlyMap<string, unknown> {
    return new Map();
  }
  streams(): OpenStream[] {
    return [];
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
    return lanes[lane === 0 ? 0 : 1];
  }

  take(input: Input, moment: Moment): Outputs {
    const known = (this.last?.next ?? this.origin.history.first).find(
      (step) => isDeepStrictEqual(step.moment, moment) && isDeepStrictEqual(step.input, input),
    );
    const step = known ?? this.perform(input, moment);
    const { outputs } = step;
    if (outputs.endless !== null) throw new EndlessError(outputs.endless);
    if (outputs.end !== null) this.origin.finalTick = outputs;
    this.last = step;
    return outputs;
  }

  findDivergence(): Divergence | null {
    const machine = this.newMachine();
    try {
      for (const step of stepsAfter(null, this.last)) {
        const outputs = this.newOutputs();
        machine.step(step.input, step.moment, outputs);
        if (!isDeepStrictEqual(outputs, step.outputs)) return { entry: step, outputs };
      }
      return null;
    } finally {
      machine.dispose();
    }
  }

  private perform(input: Input, moment: Moment): Step {
    const { cache, history } = this.origin;
    const before = this.last;
    const [machine, outputs] = [this.currentMachine(), this.newOutputs()];
    machine.step(input, moment, outputs);
    const { callsHash: calls, disk: now } = machine.kernel;
    const disk = now.digest === this.written().digest ? this.written() : { ...now };
    const step = {
      before,
      number: this.version + 1,
      input,
      moment,
      outputs,
      calls,
      disk,
      next: [],
      lanes: null,
    };
    (before?.next ?? history.first).push(step);
    history.steps++;
    if (outputs.end === null && outputs.endless === null) cache.parked.push({ machine, at: step });
    if (cache.parked.length > MOST_PARKED) cache.parked.shift()?.machine.dispose();
    return step;
  }

  /** Takes the machine that is parked at the last step or before it, and brings it up to date. */
  private currentMachine(): Machine {
    const { parked } = this.origin.cache;
    let [from, index] = [this.last, -1];
    for (; from !== null; from = from.before) {
      const wanted = from;
      index = parked.findIndex(({ at }) => at === wanted);
      if (index >= 0) break;
    }
    const machine =
      (index < 0 ? undefined : parked.splice(index, 1)[0]?.machine) ?? this.newMachine();
    for (const { input, moment } of stepsAfter(from, this.last))
      machine.step(input, moment, this.newOutputs());
    return machine;
  }

  private newMachine(): Machine {
    return new Machine(this.origin.program, this.origin.history.options, this.newOutputs());
  }
  private newOutputs(): Outputs {
    return new Outputs(this.origin.nameOf);
  }
}

function stepsAfter(from: Step | null, to: Step | null): Step[] {
  const steps: Step[] = [];
  for (let step = to; step !== null && step !== from; step = step.before) steps.push(step);
  return steps.reverse();
}

function hashStep(hash: number, { input, moment, calls }: Step): number {
  return finish(
    hashPlain(mixNumber(mixNumber(mix(hash, calls), moment.wall), moment.steady), input),
  );
}
