/** The steps that a process has taken in all runs so far, as a tree. The runs share its start. */
import { isDeepStrictEqual } from 'node:util';
import type { Disk, Input, Moment, Outputs, ProcessOptions } from '../machine/index.ts';
import type { Stop } from './machine.ts';
import type { Network } from './net/network.ts';

/** What decides a step, besides the steps before it. */
export interface Cause {
  readonly input: Input;
  readonly moment: Moment;
  /** Those of the history during the start, and those of the run afterwards. */
  readonly options: ProcessOptions;
}

export interface Step extends Cause {
  /** Null for the first. */
  readonly before: Step | null;
  readonly number: number;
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
  /** The steps that have followed it. */
  readonly next: Step[];
  /** Two hashes of all inputs up to here, computed on demand. */
  lanes: readonly [number, number] | null;
}

const MOST_STEPS = 50_000;

/** The options without anything that differs between runs that start alike. */
export function optionsAtStart(run: ProcessOptions): ProcessOptions {
  const { runSeed: _, harsh: { strict_sync } = {}, start, ...settings } = run;
  const { seed = run.seed, isLong = false } = start ?? {};
  // Of the machine's behaviours, only this one shows in what a start leaves on the disk.
  const harsh = strict_sync !== undefined || run.isStandIn ? { strict_sync: true as const } : {};
  return { ...settings, seed, harsh, start: { seed, isLong } };
}

export class History {
  readonly options: ProcessOptions;
  readonly first: Step[] = [];
  private steps = 0;
  /** The runs of the latest seed. A shrink varies the machine. */
  private runs: ProcessOptions[] = [];
  private endOfStart: Step | null = null;

  constructor(options: ProcessOptions) {
    this.options = options;
  }

  /** Equal options become one object. A shrink often returns to a seed, and a search never. */
  beginRun(given: ProcessOptions): ProcessOptions {
    if (this.runs[0]?.seed !== given.seed || this.steps > MOST_STEPS) this.forgetRuns();
    const known = this.runs.find((one) => isDeepStrictEqual(one, given));
    if (known !== undefined) return known;
    this.runs.push({ ...given });
    return this.runs.at(-1) as ProcessOptions;
  }

  find(before: Step | null, { input, moment, options }: Cause): Step | undefined {
    return (before?.next ?? this.first).find(
      (one) =>
        one.options === options && isSameMoment(one.moment, moment) && isSame(one.input, input),
    );
  }

  add(step: Step): void {
    const { before, options } = step;
    (before?.next ?? this.first).push(step);
    this.steps++;
    if (options === this.options) this.endOfStart = step;
  }

  /** Keeps only the latest start. Worlds that exist keep their own steps. */
  private forgetRuns(): void {
    [this.runs, this.steps] = [[], 0];
    this.endOfStart?.next.splice(0);
    for (let step = this.endOfStart; step !== null; step = step.before) {
      const siblings = step.before?.next ?? this.first;
      if (siblings.length !== 1 || siblings[0] !== step) siblings.splice(0, Infinity, step);
    }
  }
}

const isSameMoment = (a: Moment, b: Moment) =>
  a.steady === b.steady &&
  a.wall === b.wall &&
  a.diskError === b.diskError &&
  (a.dns === b.dns || isDeepStrictEqual(a.dns, b.dns));

/** Most inputs have nothing but their kind. */
const isSame = (a: Input, b: Input) =>
  a.kind === b.kind && (a.kind === 'wake' || a.kind === 'synced' || isDeepStrictEqual(a, b));
