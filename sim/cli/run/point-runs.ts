/** Collects the runs of one point of a study: its violations, its figures and its verdict. */
import { failureId, setAside, type Violation } from '../../engine/index.ts';
import { addTally, coveredBy, wantsViolation, type Tally } from '../../evidence/index.ts';
import { changed, subjectOf, type Subject } from '../../load/run/index.ts';
import {
  addLogToError,
  artifactsOf,
  baseNameOf,
  checkPlace,
  Confirmation,
  endsSearch,
  firstLimit,
  originOfTrace,
  placeOf,
  Regressions,
  saveWarningOfSeed,
  unshrunkText,
  verdictOf,
  violatedBy,
  withLog,
  withOrigin,
  warningIdsOf,
  withWarningRuns,
  writeArtifacts,
} from '../../pipeline/index.ts';
import { recordWholeRun, type Failure } from '../../play/index.ts';
import { confirmedNeeds } from '../../shrink/index.ts';
import { drive } from '../../support/io/index.ts';
import type {
  LimitedRun,
  Place,
  TestOptions,
  Verdict,
  ViolationSummary,
} from '../../pipeline/index.ts';
import { askedBy, described } from '../../reasons/index.ts';
import { storyFor } from '../../report/index.ts';
import { count, some } from '../../report/story/index.ts';
import { nodeKindOf, setting, type Expectation } from '../../scenario/index.ts';
import { runInSlices } from '../../trace/index.ts';
import type { Session } from '../terminal/index.ts';
import type { RunFlags } from './flags.ts';
import type { Counted, Counts } from './study/result.ts';
import { SLICE } from './run-one.ts';
import { seedAfter, type Ending } from './run-seed.ts';
import { Samples } from './study/figures.ts';
import type { OpenPoint } from './study/open.ts';
import { flagsOf, nameOf, type Point } from './study/points.ts';

/** The number of failing seeds that are listed for each invariant. */
const NAMED = 10;

/** The number of distinct failures that are listed for each invariant. */
const MOST_KEYS = 5;

/** What all points of a study share. */
interface Shared {
  readonly file: string;
  readonly first: string;
  readonly runs: number;
  readonly options: TestOptions;
  readonly flags: RunFlags;
  readonly session: Session;
  /** The invariants for which a story has been printed. */
  readonly announced: Set<string>;
  readonly isOver: () => boolean;
}

export class PointRuns {
  readonly point: Point;
  readonly name: string;
  readonly open: Subject;
  private readonly shared: Shared;
  private readonly filePrefix: string;
  private readonly expectation: Expectation;
  private readonly regressions: Regressions | null;
  private readonly samples = new Samples();
  private readonly tally: Tally = {};
  private readonly found = new Map<string, Counts>();
  private readonly failures: ViolationSummary[] = [];
  private readonly cutShort: string[] = [];
  private readonly unfinished: string[] = [];
  private readonly limited: LimitedRun[] = [];
  /** By the id of a warning, its first run. */
  private readonly warnedIn = new Map<string, { seed: string; ran: Subject }>();
  /** The failures that regression files have led to. */
  private kept: readonly Failure[] = [];
  private done = 0;
  private work = 0;

  /** `filePrefix` keeps the files of this point apart from those of others with the same seed. */
  constructor({ point, open }: OpenPoint, filePrefix: string, shared: Shared) {
    const { file, first, options, session } = shared;
    this.point = point;
    this.name = nameOf(file, point);
    this.open = open;
    this.shared = shared;
    this.filePrefix = filePrefix;
    this.expectation = open.prepare(first).expectation;
    if (options.out !== undefined) checkPlace(this.placeOf(first), file);
    this.regressions =
      options.regressions === undefined || wantsViolation(this.expectation)
        ? null
        : new Regressions(options.regressions, open, (text) => session.io.note(`${text}\n`));
  }

  /** Too many runs have reached a limit of the simulation. */
  get hasGivenUp(): boolean {
    return this.limited.length > 0 && endsSearch(this.limited);
  }

  async trySavedRegressions(): Promise<void> {
    await this.keep(await this.regressions?.trySaved(this.shared.isOver));
  }

  async tryNearRegressions(): Promise<void> {
    const { regressions, done: runs, work, tally } = this;
    const { isOver } = this.shared;
    if (this.kept.length + this.failures.length > 0) regressions?.close();
    else await this.keep(await regressions?.tryFurther({ runs, work, tally }, { isOver }));
  }

  private async keep(failures: readonly Failure[] = []): Promise<void> {
    const { isOver, session } = this.shared;
    const tell = (line: string): void => session.io.note(`${line}\n`);
    const confirmation = new Confirmation(this.open, { isOutOfTime: isOver, tell });
    this.kept = await confirmation.withoutExcused(failures);
  }

  async add(seed: string, ending: Ending | LimitedRun | null): Promise<void> {
    if (ending === null) {
      this.unfinished.push(seed);
      return;
    }
    this.done++;
    if ('error' in ending) {
      this.limited.push(ending);
      this.cutShort.push(seed);
      return;
    }
    addTally(this.tally, ending.tally);
    this.work += ending.work;
    if (ending.figures !== null) this.samples.add(ending.figures);
    for (const id of ending.warningIds)
      if (!this.warnedIn.has(id)) this.warnedIn.set(id, { seed, ran: this.ranIn(ending) });
    if (ending.isOpen) this.cutShort.push(seed);
    if (ending.failure !== null) await this.addFailure(seed, ending.failure, ending);
  }

  async conclude(isInterrupted: boolean): Promise<Counted> {
    const { point, open, done, cutShort, unfinished, tally, samples } = this;
    const { first, flags, session } = this.shared;
    const judged = this.judge(isInterrupted);
    const logged = flags.trace
      ? await withLog(judged, { subject: open, seed: first }, this.placeOf(first), session)
      : judged;
    const verdict = withWarningRuns(logged, (id) => {
      const warned = this.warnedIn.get(id);
      if (warned === undefined || isInterrupted || !warningIdsOf(logged).includes(id)) return null;
      const { seed, ran } = warned;
      const place = flags.trace ? this.placeOf(seed) : null;
      return saveWarningOfSeed(ran, id, seed, { place, style: session });
    });
    return {
      point,
      done,
      verdict,
      cutShort,
      unfinished,
      tally,
      covered: coveredBy(tally),
      violations: [...this.found.values()].toSorted((a, b) => b.runs - a.runs),
      regressionFiles: this.kept.flatMap((failure) => this.regressions?.fileOf(failure) ?? []),
      summary: samples.summary(),
    };
  }

  throwWithLog(error: unknown, seed: string): never {
    const { flags, session } = this.shared;
    if (flags.trace)
      addLogToError(error, { subject: this.open, seed }, this.placeOf(seed), session);
    throw error;
  }

  private judge(isInterrupted: boolean): Verdict {
    const { open, done, cutShort, failures, expectation, regressions, tally } = this;
    const { first, runs, options } = this.shared;
    for (const { violation } of this.kept) {
      if (isFurtherFailure(violation, failures)) failures.push(violatedBy(violation, expectation));
    }
    const limit = failures.every(({ expected }) => expected)
      ? firstLimit(this.limited, done)
      : null;
    if (limit !== null) this.throwWithLog(limit.error, seedAfter(first, limit.run));
    const reasons = [...(regressions?.undecided ?? []), ...(regressions?.warnings ?? [])];
    if (cutShort.length > 0) {
      const seeds = some(cutShort.map((seed) => `seed ${seed}`));
      const early = `${count(cutShort.length, 'run')} ended without a verdict: ${seeds}`;
      const data = { runs: cutShort.length, seeds: cutShort.slice(0, NAMED) };
      reasons.push(described('runs-undecided', early, data));
    }
    if (done < runs && !isInterrupted && !this.hasGivenUp) {
      const message = `there was time for only ${done} of ${count(runs, 'run')}; raise --time`;
      const cut = described('search-cut', message, { runs: done, wanted: runs });
      reasons.push(options.requireAllRuns === true ? askedBy(cut, 'requireAllRuns') : cut);
    }
    return verdictOf({
      runs: { scenario: open.scenario, tally },
      seed: first,
      expectsViolation: wantsViolation(expectation),
      failures,
      reasons,
      isInterrupted,
    });
  }

  private async addFailure(seed: string, failure: ViolationSummary, ending: Ending): Promise<void> {
    const { found, failures } = this;
    const { announced, flags } = this.shared;
    const { invariant, expected } = failure;
    const isFurther = !expected && isFurtherFailure(failure, failures);
    if (!found.has(invariant) || isFurther) {
      const ran = this.ranIn(ending);
      if (!expected && !announced.has(invariant) && flags.quiet !== true) {
        announced.add(invariant);
        await this.announce(ran, seed).catch(setAside);
      }
      failures.push({ ...failure, ...(await this.examine(ran, seed).catch(setAside)) });
    }
    const violated = found.get(invariant) ?? { invariant, expected, runs: 0, seeds: [] };
    found.set(invariant, violated);
    violated.runs++;
    if (violated.seeds.length < NAMED) violated.seeds.push(seed);
  }

  private ranIn({ text }: Ending): Subject {
    const { open } = this;
    return text === undefined ? open : subjectOf(text, open.file, open.catalogue);
  }

  /** There may be a trace for each invariant, so `--out` is always a folder. */
  private placeOf(seed: string): Place {
    const { file, options, flags } = this.shared;
    const { text, scenario } = this.open;
    const asked = { ...options, set: flagsOf(this.point), input: text, scenario };
    const place = placeOf(file, seed, options.out && `${options.out}/`, asked, 'run');
    return { ...place, name: `${baseNameOf(file)}-${this.filePrefix}${seed}`, hasPage: flags.html };
  }

  /** The counts come only when all seeds have run, so the story is printed before them. */
  private async announce(ran: Subject, seed: string): Promise<void> {
    const { isOver, session } = this.shared;
    if (isOver()) return;
    const story = storyFor(ran);
    const how = { observers: [story], interrupted: isOver };
    const { violation } = await drive(runInSlices(ran.prepare(seed), how, SLICE));
    if (violation === null) return;
    session.io.note(`${nameOf(`Seed ${seed}`, this.point)} violates ${violation.invariant}\n`);
    session.io.note(unshrunkText(violation, story.finish(), session));
  }

  /** Records a failing run: to save it, and to find the rare behaviours that it needs. */
  private async examine(ran: Subject, seed: string): Promise<Partial<ViolationSummary>> {
    const { regressions } = this;
    const { isOver, options, session } = this.shared;
    const hasMachine = nodeKindOf(ran).failsBy !== 'events';
    if (!hasMachine && regressions === null && options.out === undefined) return {};
    const recording = recordWholeRun(changed(ran, setting({ seed })), seed);
    if (recording === null) return {};
    const { trace } = recording;
    regressions?.keep(trace, ran);
    // A run that has gone past an early warning skips it, but the check of a fix must not.
    const hasGonePast = ran.scenario.skip?.length !== this.open.scenario.skip?.length;
    const origin = hasGonePast ? await originOfTrace(trace, this.open) : null;
    const kept = withOrigin(recording, origin, ran) ?? recording;
    const paths =
      options.out === undefined
        ? null
        : writeArtifacts(artifactsOf(kept, ran), this.placeOf(seed), session);
    const violation = (trace.footer?.violation ?? null) as Violation | null;
    const needs = hasMachine ? await confirmedNeeds(ran, violation, trace, isOver) : [];
    return { trace: paths?.trace ?? null, needs };
  }
}

function isFurtherFailure(
  failure: Violation | ViolationSummary,
  listed: readonly ViolationSummary[],
): boolean {
  const alike = listed.filter(({ invariant }) => invariant === failure.invariant);
  return alike.length < MOST_KEYS && alike.every((one) => failureId(one) !== failureId(failure));
}
