/** What is kept of one node between runs: its steps, idle machines and a snapshot of its start. */
import { isDeepStrictEqual } from 'node:util';
import { Outputs, type Disk, type Input, type Moment } from '../node/index.ts';
import type { ProcessOptions, TickCache } from '../node/index.ts';
import { CheckedMachine, notDeterministic } from './determinism.ts';
import { Machine, startSeedOf, type Program, type Stop } from './machine.ts';
import { networkOf, type Network } from './net/network.ts';
import { canCopy, copyOf } from './snapshot.ts';

export interface Step {
  /** Null for the first. */
  readonly before: Step | null;
  readonly number: number;
  readonly input: Input;
  readonly moment: Moment;
  readonly outputs: Outputs;
  /** Set if the run cannot go on. */
  readonly stop: Stop | null;
  /** The hash of all calls up to its end. */
  readonly calls: number;
  readonly disk: Disk;
  /** The host files that have been read up to its end. */
  readonly hostFiles: readonly string[];
  readonly servers: Network['servers'];
  readonly streams: Network['streams'];
  /** The steps that have followed it, in all runs so far. */
  readonly next: Step[];
  /** Two hashes of all inputs up to here, computed on demand. */
  lanes: readonly [number, number] | null;
}

/** What all runs share in which a node starts with the same options. */
export interface History {
  readonly options: ProcessOptions;
  readonly first: Step[];
  steps: number;
}

interface Snapshot {
  /** Everything that the start depends on. */
  readonly key: unknown;
  readonly machine: Machine;
}

/** A shrink returns to the starts of one run again and again. A search never does. */
const [MOST_HISTORIES, MOST_STEPS, MOST_PARKED] = [4, 50_000, 2];
/** A world that was only built has taken this many steps: the start, `init` and `topology`. */
const STEPS_BEFORE_A_RUN = 3;

/** The caches that hold real processes. */
const occupied = new Set<NodeCache>();

export class NodeCache {
  private readonly program: Program;
  private readonly nameOf: TickCache['nameOf'];
  /** The most recently used come last. */
  private histories: History[] = [];
  private readonly parked: { readonly machine: Machine; readonly at: Step }[] = [];
  private snapshot: Snapshot | null = null;
  /** The first run, in which everything is executed twice. */
  private checked: History | null = null;

  constructor(program: Program, nameOf: TickCache['nameOf']) {
    this.program = program;
    this.nameOf = nameOf;
  }

  /** Ends the processes of earlier tests. A run that needs one again replays its inputs. */
  static emptyAll(): void {
    for (const cache of occupied) {
      for (const { machine } of cache.parked.splice(0)) machine.dispose();
      cache.snapshot?.machine.dispose();
      cache.snapshot = null;
    }
    occupied.clear();
  }

  historyFor(options: ProcessOptions): History {
    const isSame = (one: History) =>
      one.options.seed === options.seed &&
      one.steps < MOST_STEPS &&
      isDeepStrictEqual(one.options, options);
    const history = this.histories.find(isSame) ?? { options, first: [], steps: 0 };
    const others = this.histories.filter((one) => one !== history);
    this.histories = [...others.slice(1 - MOST_HISTORIES), history];
    return history;
  }

  /** The run so far was only a trial, so the next one is checked too. */
  checkAgain(): void {
    this.checked = null;
  }

  newOutputs(): Outputs {
    return new Outputs(this.nameOf);
  }

  /** The step that follows `before` on this input. The program runs only if that is not known. */
  stepAfter(history: History, before: Step | null, input: Input, moment: Moment): Step {
    const known = before?.next ?? history.first;
    const found = known.find(
      (one) => isDeepStrictEqual(one.moment, moment) && isDeepStrictEqual(one.input, input),
    );
    if (found !== undefined) return found;
    const machine = before === null ? this.start(history, moment) : this.machineAt(history, before);
    if (before !== null) machine.step(input, moment, this.newOutputs());
    const { callsHash: calls, disk, world: outputs, hostFiles } = machine.kernel;
    const earlier = before?.disk ?? history.options.disk;
    const step: Step = {
      before,
      number: (before?.number ?? 0) + 1,
      input,
      moment,
      outputs,
      stop: machine.stop,
      calls,
      disk: disk.digest === earlier.digest ? earlier : { ...disk },
      hostFiles: before?.hostFiles.length === hostFiles.size ? before.hostFiles : [...hostFiles],
      servers: networkOf(machine.kernel).servers,
      streams: networkOf(machine.kernel).streams,
      next: [],
      lanes: null,
    };
    known.push(step);
    history.steps++;
    if (step.stop !== null && history === this.checked) this.checkAgain();
    if (outputs.end === null && step.stop === null) this.parked.push({ machine, at: step });
    if (this.parked.length > MOST_PARKED) this.parked.shift()?.machine.dispose();
    return step;
  }

  /** Takes the machine that is parked at this step or before it, and brings it up to date. */
  private machineAt(history: History, last: Step): Machine {
    const missed: Step[] = [];
    let machine = this.unpark(last);
    for (let step = last; machine === undefined; step = step.before ?? step) {
      if (step.before === null) machine = this.start(history, step.moment);
      else {
        missed.push(step);
        machine = this.unpark(step.before);
      }
    }
    for (const { input, moment } of missed.reverse())
      machine.step(input, moment, this.newOutputs());
    if (machine.kernel.callsHash !== last.calls)
      machine.halt(notDeterministic(machine, last.moment));
    return machine;
  }

  private unpark(step: Step): Machine | undefined {
    const index = this.parked.findIndex(({ at }) => at === step);
    return index < 0 ? undefined : this.parked.splice(index, 1)[0]?.machine;
  }

  /** A machine after its first step. */
  private start(history: History, moment: Moment): Machine {
    const { options } = history;
    const { seed: _, runSeed: __, harsh: ___, disk, ...settings } = options;
    const key = [settings, startSeedOf(options), moment, disk.digest];
    const isChecked = this.isChecked(history);
    occupied.add(this);
    if (!isChecked && this.snapshot !== null && isDeepStrictEqual(key, this.snapshot.key))
      return copyOf(this.snapshot.machine).continuedWith(options);
    const fresh = () => new Machine(this.program, options, this.newOutputs());
    const machine = isChecked ? new CheckedMachine(fresh(), this.newOutputs.bind(this)) : fresh();
    machine.step({ kind: 'start' }, moment, this.newOutputs());
    const { end, acts } = machine.kernel.world;
    // What a sync does depends on the behaviours of the machine, which each run draws anew.
    const isReusable =
      end === null && machine.stop === null && acts.every(({ kind }) => kind !== 'disk');
    if (isReusable && !options.incarnation && canCopy(machine)) {
      this.snapshot?.machine.dispose();
      this.snapshot = {
        key,
        machine: copyOf(machine instanceof CheckedMachine ? machine.twin : machine),
      };
    }
    return machine;
  }

  private isChecked(history: History): boolean {
    const { runSeed, incarnation } = history.options;
    if (history.steps > STEPS_BEFORE_A_RUN || runSeed === undefined) return false;
    if (incarnation) return runSeed === this.checked?.options.runSeed;
    if (this.checked !== null && this.checked.steps > STEPS_BEFORE_A_RUN) return false;
    this.checked = history;
    return true;
  }
}
