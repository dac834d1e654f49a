/** What is kept of one node between runs: its histories, idle machines and snapshots. */
import { isDeepStrictEqual } from 'node:util';
import { Outputs, wayTo, type NameOf, type ProcessOptions, type Step } from '../machine/index.ts';
import { CheckedMachine, notDeterministic } from './determinism.ts';
import { History, optionsAtStart, type Cause, type Taken } from './history.ts';
import { Machine, type Program } from './machine.ts';
import { networkOf } from './net/network.ts';
import { canCopy, copyOf } from './snapshot.ts';

/** One process of one run. */
export interface Start {
  readonly history: History;
  readonly options: ProcessOptions;
}

interface Kept {
  readonly machine: Machine;
  readonly at: Step<Taken>;
}

const [MOST_STARTS, MOST_RESTARTS, MOST_PARKED, MOST_SNAPSHOTS] = [2, 4, 2, 2];
/** A world that was only built has taken this many steps after the start: `init` and `topology`. */
const STEPS_BEFORE_A_RUN = 2;
/** A snapshot costs about as much as this many calls. */
const WORTH_A_SNAPSHOT = 2000;

/** A shrink works backwards, so its next run tends to part from the last a little earlier. */
const EARLIER_SHARE = 0.7;
const MOST_RUN_SNAPSHOTS = 6;

/** The caches that hold real processes. */
const occupied = new Set<NodeCache>();

/** Makes `item` the last of the list, and returns the oldest ones that no longer fit. */
function use<Item>(list: Item[], item: Item, most: number): Item[] {
  if (list.includes(item)) list.splice(list.indexOf(item), 1);
  list.push(item);
  return list.splice(0, Math.max(list.length - most, 0));
}

function dispose(kept: readonly Kept[]): void {
  for (const { machine } of kept) machine.dispose();
}

export class NodeCache {
  private readonly program: Program;
  private readonly nameOf: NameOf;
  private readonly outlivesTest: boolean;
  /** Restarts and the snapshots of a shrink have their own lists, so that they evict no start. */
  private readonly histories = { starts: [] as History[], restarts: [] as History[] };
  private readonly snapshots = { starts: [] as Kept[], runs: [] as Kept[] };
  private readonly parked: Kept[] = [];
  /** The first start and the first run are executed twice. */
  private readonly checked = { start: false, steps: 0, runSeed: '' };

  constructor(program: Program, nameOf: NameOf, outlivesTest = false) {
    this.program = program;
    this.nameOf = nameOf;
    this.outlivesTest = outlivesTest;
  }

  /**
   * Ends the processes of earlier tests. A run that needs one again replays its inputs. The next
   * test may use the same servers, so their starts stay.
   */
  static emptyAll(): void {
    for (const cache of occupied) {
      const { parked, snapshots, outlivesTest } = cache;
      dispose([...parked.splice(0), ...snapshots.runs.splice(0)]);
      if (!outlivesTest) dispose(snapshots.starts.splice(0));
    }
    occupied.clear();
  }

  begin(options: ProcessOptions): Start {
    const [wanted, { starts, restarts }] = [optionsAtStart(options), this.histories];
    const isRestart = options.start === undefined;
    const list = isRestart ? restarts : starts;
    const history =
      list.find(({ options: one }) => one.seed === wanted.seed && isDeepStrictEqual(one, wanted)) ??
      new History(wanted, this.nameOf);
    use(list, history, isRestart ? MOST_RESTARTS : MOST_STARTS);
    return { history, options: history.beginRun(options) };
  }

  /** The run so far was only a trial, so the next one is checked too. */
  checkAgain(): void {
    this.checked.steps = 0;
  }

  private newOutputs(): Outputs {
    return new Outputs(this.nameOf);
  }

  /** The step that follows `before`. The program runs only if that is not known. */
  stepAfter(start: Start, before: Step<Taken>, cause: Cause): Step<Taken> {
    const found = start.history.find(before, cause);
    if (found !== undefined) return found;
    occupied.add(this);
    const earlier = before.data;
    let machine = before.number === 0 ? this.newMachine(start) : this.machineAt(start, before);
    if (earlier.options !== cause.options) {
      if (start.options.start !== undefined) this.takeSnapshot(start, machine, before);
      if (!(machine instanceof CheckedMachine) && canCopy(machine) && this.checksRun(start))
        machine = this.doubled(machine, copyOf(machine));
    }
    const callsBefore = machine.kernel.calls;
    this.run(machine, cause);
    const { callsHash: calls, disk, world: outputs, hostFiles } = machine.kernel;
    const isShared = cause.options === start.history.options && start.options.start !== undefined;
    if (!isShared) outputs.systemCalls = machine.kernel.calls - callsBefore;
    const step = start.history.add(before, {
      // A spread is slow here.
      input: cause.input,
      moment: cause.moment,
      options: cause.options,
      outputs,
      stop: machine.stop,
      calls,
      disk: disk.digest === earlier.disk.digest ? earlier.disk : { ...disk },
      hostFiles: earlier.hostFiles.length === hostFiles.size ? earlier.hostFiles : [...hostFiles],
      untrapped: machine.kernel.pauses.untrapped,
      servers: networkOf(machine.kernel).servers,
      streams: networkOf(machine.kernel).streams,
    });
    if (machine instanceof CheckedMachine && cause.options === start.options) {
      this.checked.runSeed = start.options.runSeed ?? '';
      this.checked.steps = machine.stop === null ? this.checked.steps + 1 : 0;
    }
    if (outputs.end === null && machine.stop === null) this.parked.push({ machine, at: step });
    if (this.parked.length > MOST_PARKED) this.parked.shift()?.machine.dispose();
    return step;
  }

  repeat(
    start: Start,
    { before, data }: Step<Taken>,
    look: (kernel: Machine['kernel'], step: () => void) => void,
  ): void {
    if (before === null) return;
    const machine = this.boot(start);
    try {
      for (const step of wayTo(before).missed) this.run(machine, step.data);
      look(machine.kernel, () => this.run(machine, data));
    } finally {
      machine.dispose();
    }
  }

  private run(machine: Machine, { input, moment, options }: Cause): void {
    machine.continuedWith(options).step(input, moment, this.newOutputs());
  }

  /** Takes the nearest machine at this step or before it, and brings it up to date. */
  private machineAt(start: Start, last: Step<Taken>): Machine {
    if (this.parked.at(-1)?.at === last) return (this.parked.pop() as Kept).machine;
    const kept = [...this.parked, ...this.snapshots.starts, ...this.snapshots.runs];
    const { from, missed } = wayTo(last, (step) => kept.some(({ at }) => at === step));
    const machine = this.unpark(from) ?? this.restore(from) ?? this.boot(start);
    if (missed.length === 0) return machine;
    const { calls } = machine.kernel;
    const earlier = missed[Math.floor(EARLIER_SHARE * missed.length)];
    for (const { before, data } of missed) {
      const isWorthIt = machine.kernel.calls - calls > WORTH_A_SNAPSHOT / 4;
      if (before === earlier && isWorthIt && before.data.options === start.options)
        this.takeSnapshot(start, machine, before);
      if (before && before.data.options !== data.options && start.options.start !== undefined)
        this.takeSnapshot(start, machine, before);
      this.run(machine, data);
    }
    if (machine.kernel.callsHash !== last.data.calls)
      machine.halt(notDeterministic(machine, last.data.moment));
    // Runs part here, so the next one may need it too.
    else if (machine.kernel.calls - calls > WORTH_A_SNAPSHOT)
      this.takeSnapshot(start, machine, last);
    return machine;
  }

  private unpark(step: Step<Taken>): Machine | undefined {
    const index = this.parked.findIndex(({ at }) => at === step);
    return index < 0 ? undefined : this.parked.splice(index, 1)[0]?.machine;
  }

  private restore(step: Step<Taken>): Machine | undefined {
    for (const list of [this.snapshots.starts, this.snapshots.runs]) {
      const found = list.find(({ at }) => at === step);
      if (found === undefined) continue;
      use(list, found, Infinity);
      return copyOf(found.machine);
    }
    return undefined;
  }

  private takeSnapshot({ history, options }: Start, machine: Machine, at: Step<Taken>): void {
    const isStart = at.data.options === history.options && options.start !== undefined;
    const list = isStart ? this.snapshots.starts : this.snapshots.runs;
    if (list.some((one) => one.at === at) || !canCopy(machine)) return;
    const original = machine instanceof CheckedMachine ? machine.twin : machine;
    dispose(
      use(list, { machine: copyOf(original), at }, isStart ? MOST_SNAPSHOTS : MOST_RUN_SNAPSHOTS),
    );
  }

  private boot({ history }: Start): Machine {
    return new Machine(this.program, history.options, this.newOutputs());
  }

  private newMachine(start: Start): Machine {
    const isLong = start.options.start?.isLong === true;
    const isChecked = isLong ? !this.checked.start : this.checksRun(start);
    this.checked.start ||= isLong;
    return isChecked ? this.doubled(this.boot(start), this.boot(start)) : this.boot(start);
  }

  private doubled(machine: Machine, twin: Machine): Machine {
    return Object.assign(new CheckedMachine(twin, this.newOutputs.bind(this)), machine);
  }

  private checksRun({ options: { runSeed, start } }: Start): boolean {
    if (runSeed === undefined) return false;
    return start === undefined
      ? runSeed === this.checked.runSeed
      : this.checked.steps <= STEPS_BEFORE_A_RUN;
  }
}
