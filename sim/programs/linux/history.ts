/** The steps that a process has taken in all runs so far, as a tree. The runs share its start. */
import { isDeepStrictEqual } from 'node:util';
import { emptyTick, hasCause, Step } from '../machine/index.ts';
import type { Disk, NameOf, ProcessOptions, Tick, Untrapped } from '../machine/index.ts';
import type { Stop } from './machine.ts';
import type { Network } from './net/network.ts';

/** What decides a step, besides the steps before it. */
export interface Cause extends Omit<Tick, 'outputs'> {
  /** Those of the history during the start, and those of the run afterwards. */
  readonly options: ProcessOptions;
}

export interface Taken extends Cause, Tick {
  /** Set if the run cannot go on. */
  readonly stop: Stop | null;
  /** The hash of all calls up to its end. */
  readonly calls: number;
  readonly disk: Disk;
  /** The host files that have been read up to its end. */
  readonly hostFiles: readonly string[];
  readonly untrapped?: Untrapped | undefined;
  readonly servers: Network['servers'];
  readonly streams: Network['streams'];
}

const MOST_STEPS = 50_000;

/** The options without anything that differs between runs that start alike. */
export function optionsAtStart(run: ProcessOptions): ProcessOptions {
  const { runSeed: _, harsh: plan = {}, start, ...settings } = run;
  const { strict_sync, blocking_syncs, folder_order, boot_clocks } = plan;
  const { seed = run.seed, isLong = false } = start ?? {};
  // Of the machine's behaviours, a start has only those that every run has by default.
  const harsh = {
    ...((strict_sync !== undefined || run.isStandIn) && { strict_sync: true as const }),
    ...((!run.isStandIn || start === undefined) && blocking_syncs && { blocking_syncs }),
    ...(!run.isStandIn && folder_order && { folder_order }),
    ...(!run.isStandIn && boot_clocks && { boot_clocks }),
    // No other run shares a restart.
    ...((run.incarnation ?? 0) > 0 && plan.new_ports && { new_ports: plan.new_ports }),
  };
  return { ...settings, seed, harsh, start: { seed, isLong } };
}

export class History {
  readonly options: ProcessOptions;
  readonly root: Step<Taken>;
  private steps = 0;
  /** The runs of the latest seed. A shrink varies the machine. */
  private runs: ProcessOptions[] = [];
  private endOfStart: Step<Taken>;

  constructor(options: ProcessOptions, nameOf: NameOf) {
    const unused = { stop: null, calls: 0, hostFiles: [], servers: new Map(), streams: [] };
    this.options = options;
    this.root = new Step<Taken>({ ...emptyTick(nameOf), ...unused, options, disk: options.disk });
    this.endOfStart = this.root;
  }

  /** Equal options become one object. A shrink often returns to a seed, and a search never. */
  beginRun(given: ProcessOptions): ProcessOptions {
    if (this.runs[0]?.seed !== given.seed || this.steps > MOST_STEPS) this.forgetRuns();
    const known = this.runs.find((one) => isDeepStrictEqual(one, given));
    if (known !== undefined) return known;
    this.runs.push({ ...given });
    return this.runs.at(-1) as ProcessOptions;
  }

  find({ next }: Step<Taken>, { input, moment, options }: Cause): Step<Taken> | undefined {
    return next.find(({ data }) => data.options === options && hasCause(data, input, moment));
  }

  add(before: Step<Taken>, taken: Taken): Step<Taken> {
    const step = before.add(taken);
    this.steps++;
    if (taken.options === this.options) this.endOfStart = step;
    return step;
  }

  /** Keeps only the latest start. Worlds that exist keep their own steps. */
  private forgetRuns(): void {
    [this.runs, this.steps, this.endOfStart.next] = [[], 0, []];
    for (let step = this.endOfStart; step.before !== null; step = step.before)
      if (step.before.next.length !== 1 || step.before.next[0] !== step) step.before.next = [step];
  }
}
