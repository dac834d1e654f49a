/** The option `regressions` of the arbitraries. */
import type * as fc from 'fast-check';
import type { Subject } from '../../load/run/index.ts';
import { Regressions } from '../../pipeline/index.ts';
import type { Failure } from '../../play/index.ts';
import { FIRST_BIAS, InconclusiveError, type Evidence } from './evidence.ts';
import { belongingTo, blamedIn, type Run } from './holds.ts';

const owners = new WeakMap<Run, KeptFailures<Run>>();

/** Adds a counterexample to the folder of its arbitrary, if that has one. */
export function keepRegression(value: Run): void {
  owners.get(value)?.keep(blamedIn(value));
}

/** The file that has led to a counterexample. */
export function regressionFileOf(value: Run): string | undefined {
  return owners.get(value)?.fileOf(blamedIn(value));
}

/** Makes a new run of one failure each time, because a run remembers what it was asked. */
type MakeRun<T> = () => T | null;

/** The kept failures that still fail. They are part of the first values of every property. */
export class KeptFailures<T extends Run> {
  private readonly folder: Regressions;
  private readonly test: Subject;
  private readonly prepare: (failure: Failure) => MakeRun<T>;
  /** The answers of the folder, until a file is added to it. */
  private failing: { readonly failure: Failure; readonly make: MakeRun<T> }[] | null = null;
  /** Those that the folder gave when it was last asked. A shrink resets `failing`. */
  private foundAgain: readonly Failure[] = [];
  /** What the runs of the arbitrary have cost, of which the files get a share. */
  private readonly cost = { runs: 0, work: 0 };

  constructor(folder: string, test: Subject, prepare: (failure: Failure) => MakeRun<T>) {
    this.folder = new Regressions(folder, test, (line) => console.warn(line));
    this.test = test;
    this.prepare = prepare;
  }

  /** The runs that come before the generated ones in this value. It does not advance `random`. */
  runsFor(random: fc.Random, bias: number | undefined, evidence: Evidence): T[] {
    const { folder } = this;
    if (this.failing === null) {
      this.foundAgain = folder.trySavedNow();
      this.failing = this.foundAgain.map((failure) => ({ failure, make: this.prepare(failure) }));
    }
    const isFoundNow = this.failing.length === 0 && this.triesNear(evidence);
    for (const gap of folder.warnings) evidence.addGap(gap);
    const own = random.clone();
    // An unbiased property does not reveal which values are its first.
    const isEarly = bias === undefined ? own.nextInt(0, 1) === 1 : bias <= FIRST_BIAS;
    if (!(isEarly || isFoundNow) || this.failing.length === 0) {
      if (folder.undecided.length > 0) throw new InconclusiveError(folder.undecided);
      return [];
    }
    for (const gap of folder.undecided) evidence.addGap(gap);
    const runs = this.failing.map(({ failure, make }) => {
      const run = make();
      if (run === null) throw new Error(`a regression fails: ${failure.violation.message}`);
      return belongingTo(this.test, run);
    });
    // A predicate that reads the value itself sees only the first run, so that one varies.
    const first = own.nextInt(0, runs.length - 1);
    return [...runs.slice(first), ...runs.slice(0, first)];
  }

  /** Makes the nearby runs that the values so far have paid for. Returns whether one fails. */
  private triesNear(evidence: Evidence): boolean {
    evidence.onRun = (work) => {
      this.cost.runs++;
      this.cost.work += work;
    };
    const found = this.folder.tryNearNow(this.cost);
    this.foundAgain = [...this.foundAgain, ...found];
    this.failing = found.map((failure) => ({ failure, make: this.prepare(failure) }));
    return found.length > 0;
  }

  /** Marks a value for `keepRegression`. */
  own(value: T): void {
    owners.set(value, this);
  }

  /** A shrink makes new runs, but keeps the seed and the invariant. */
  fileOf({ world, violation }: Run): string | undefined {
    const origin = this.foundAgain.find(
      (failure) =>
        failure.seed === world.config.seed && failure.violation.invariant === violation?.invariant,
    );
    return origin && this.folder.fileOf(origin);
  }

  keep(run: Run): void {
    const recording = run.keep();
    if (recording === null) return;
    this.folder.keep(recording.trace, run.subject);
    this.failing = null;
  }
}
