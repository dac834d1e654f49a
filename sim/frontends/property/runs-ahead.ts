/**
 * Lets workers make the runs of a property's later values. Only a pass is taken from a worker, so
 * this thread makes every run that fails or throws.
 */
import type * as fc from 'fast-check';
import { tallyOf, type World } from '../../engine/index.ts';
import { sourceOf, type Subject } from '../../load/run/index.ts';
import { drawRunSeed, runSeedsFrom } from '../../pipeline/index.ts';
import { realMs, UsageError } from '../../support/io/index.ts';
import { Ahead } from '../../support/threads/index.ts';
import type { Evidence } from './evidence.ts';
import type { Counted, Play, SearchChoice } from './seeded-runs.ts';
import { Staffing, type Effort } from './staffing.ts';
import { isSameInWorkers } from './subject.ts';
import { task, type Input, type Pass } from './worker-runs.ts';

/** This thread repeats one pass in this many, to see that the workers make the same runs. */
const AUDITED_ONE_IN = 32;

/** The numbers in the state of fast-check's default generator. */
const STATE_LENGTH = 4;

const alone: Play = (_, playHere) => playHere();

/** The workers of one arbitrary. */
export class RunsAhead {
  private readonly written: Subject;
  /** Null if the test has its own strategies, which are functions. */
  private readonly input: Omit<Input, 'state' | 'isStrict'> | null;
  private series: Series | null = null;

  /** `test` is the subject with the options of the arbitrary. */
  constructor(written: Subject, test: Subject, options: SearchChoice, batch: number) {
    const { portfolio, strategy, scope } = options;
    const choice = { ...(strategy !== undefined && { strategy }), ...(scope && { scope }) };
    this.written = written;
    this.input = portfolio === undefined ? { subject: sourceOf(test), choice, batch } : null;
  }

  /** Call it before the value draws its seeds. It does not advance `random`. */
  beginValue(random: fc.Random, { strict: isStrict }: Evidence): Play {
    // Older versions of fast-check lack this method.
    const state = (random as Partial<fc.Random>).getState?.();
    if (this.input === null || state?.length !== STATE_LENGTH) return alone;
    if (this.series?.goesOnWith(drawRunSeed(random.clone()), isStrict) !== true) {
      this.stop();
      this.series = new Series(this.written, { ...this.input, state, isStrict });
    }
    const { series } = this;
    return (runSeed, playHere) => series.play(runSeed, playHere);
  }

  stop(): void {
    this.series?.stop();
  }
}

/** Consecutive runs whose seeds follow from the first. Usually they are those of one property. */
class Series {
  private readonly written: Subject;
  private readonly input: Input;
  private readonly seeds: Iterator<number, never>;
  private readonly ahead: Ahead<Input, Pass | null>;
  private readonly staffing = new Staffing();
  private readonly effort: Effort = { runs: 0, ms: 0, worldsRead: 0 };
  /** The workers that have made a run as this thread makes it. */
  private readonly trusted = new Set<number>();
  /** For each pass that only a worker has seen, the function that makes its run here. */
  private readonly taken: (() => Counted)[] = [];
  private nextSeed: number;
  private passes = 0;
  /** That of any run in this thread. It knows the coverage of a class. */
  private protocol: World['protocol'] | undefined;

  constructor(written: Subject, input: Input) {
    this.written = written;
    this.input = input;
    this.seeds = runSeedsFrom(input.state, input.batch);
    this.nextSeed = this.seeds.next().value;
    this.ahead = new Ahead(task, input);
  }

  goesOnWith(runSeed: number, isStrict: boolean): boolean {
    return runSeed === this.nextSeed && isStrict === this.input.isStrict;
  }

  stop(): void {
    this.ahead.close();
  }

  play(runSeed: number, playHere: () => Counted): Counted {
    const { effort } = this;
    if (runSeed !== this.nextSeed) return playHere();
    this.nextSeed = this.seeds.next().value;
    const pass = this.ahead.resultOf(effort.runs++) ?? null;
    // Only the second value shows that the seeds can be foreseen.
    if (effort.runs > this.input.batch) this.staff();
    if (pass !== null && this.mayTake(pass)) {
      this.taken.push(playHere);
      const tally = { ...pass.counts.tally, ...tallyOf(this.protocol?.tallied?.()) };
      const taken = { ...pass, violation: null, counts: { ...pass.counts, tally } };
      return this.withWorld(taken, () => this.repeat(pass, playHere).world);
    }
    const since = realMs();
    const own = pass === null ? playHere() : this.repeat(pass, playHere);
    effort.ms += realMs() - since;
    this.protocol = own.world.protocol;
    return this.withWorld(own, () => own.world);
  }

  private staff(): void {
    const { ahead } = this;
    if (ahead.isClosed) return;
    const workers = this.staffing.wanted(this.effort, ahead.workers);
    if (workers > ahead.workers && !isSameInWorkers(this.written)) this.stop();
    else ahead.employ(workers);
  }

  /** By repeating each run with new coverage, this thread reaches all code that a worker has. */
  private mayTake({ thread, hasNewCoverage }: Pass): boolean {
    return this.trusted.has(thread) && !hasNewCoverage && ++this.passes % AUDITED_ONE_IN !== 0;
  }

  private repeat(pass: Pass, playHere: () => Counted): Counted {
    const own = playHere();
    // The worker has loaded the files before its first pass, so later changes do not matter.
    const hasSameCode = this.trusted.has(pass.thread) || isSameInWorkers(this.written);
    if (hasSameCode && isSameRun(own, pass)) this.trusted.add(pass.thread);
    else this.dismissWorkers();
    return own;
  }

  /** Their passes prove nothing once a run has differed, so this thread makes those runs too. */
  private dismissWorkers(): void {
    this.stop();
    for (const playHere of this.taken.splice(0)) {
      if (playHere().violation !== null) throw new UsageError(DIFFERS);
    }
  }

  private withWorld(run: Omit<Counted, 'world'>, make: () => World): Counted {
    const { effort } = this;
    let world: World | undefined;
    return {
      ...run,
      get world(): World {
        if (world === undefined) effort.worldsRead++;
        return (world ??= make());
      },
    };
  }
}

const DIFFERS =
  'a run passed in a worker thread, but fails in this one; set SCHISM_PROPERTY_JOBS=1 to see the ' +
  'failure. The cause may be state that outlives a run, such as a mock or a shared package';

function isSameRun({ violation, counts }: Counted, { counts: other }: Pass): boolean {
  return violation === null && counts.work === other.work && counts.tally.us === other.tally.us;
}
