/** One run of `run --runs`, in any thread. */
import { addFact, runFact, unlessKnown, warningIdsIn, workOf } from '../../engine/index.ts';
import { mayViolate, tallyRun, undecidedIn, wantsViolation } from '../../evidence/index.ts';
import type { Tally } from '../../evidence/index.ts';
import { reopen, type Subject, type SubjectSource } from '../../load/run/index.ts';
import {
  Confirmation,
  failedSeed,
  followRun,
  playToVerdict,
  retesting,
  violatedBy,
  withWrongStep,
  type ViolationSummary,
} from '../../pipeline/index.ts';
import { drive } from '../../support/io/index.ts';
import type { Prepared } from '../../scenario/index.ts';
import type { Perform, Task } from '../../support/threads/index.ts';
import { runInSlices, type RunObserver, type ScenarioRun } from '../../trace/index.ts';
import { Meter, type RunFigures } from '../../trace/metrics/index.ts';
import { RunError, UsageError } from '../terminal/index.ts';
import { scriptText } from './report.ts';
import { SLICE } from './run-one.ts';

/** Consecutive seeds: `7`, `8`, `9`, or `word`, `word-1`, `word-2`. */
export function seedAfter(first: string, steps: number): string {
  if (/^\d+$/.test(first)) return String(BigInt(first) + BigInt(steps));
  return steps === 0 ? first : `${first}-${steps}`;
}

export interface Ending {
  readonly failure: ViolationSummary | null;
  /** The run left open what it had to decide. Other runs may cover what else it lacks. */
  readonly isOpen: boolean;
  /** A known failure has ended the run. */
  readonly isKnown: boolean;
  readonly figures: RunFigures | null;
  readonly tally: Tally;
  readonly work: number;
  /** The scenario of the run that has decided, if that is another than the written one. */
  readonly text?: string;
  readonly warningIds: readonly string[];
}

export interface Input {
  /** `name` is the file and the point, for messages. */
  readonly points: readonly { readonly name: string; readonly subject: SubjectSource }[];
  readonly first: string;
}

/** All points run a seed before any runs the next, so a study that ends early has covered each. */
export function runAt<Point>(
  index: number,
  points: readonly Point[],
  first: string,
): { readonly point: Point; readonly seed: string } {
  const point = points[index % points.length] as Point;
  return { point, seed: seedAfter(first, Math.floor(index / points.length)) };
}

/** @public Each work item is one seed of one point. Its result is null if it was interrupted. */
export const task: Task<Input, Ending | null> = {
  module: 'sim/cli/run/run-seed.ts',
  async open({ points, first }) {
    const opened = [];
    for (const { name, subject } of points) opened.push({ name, open: await reopen(subject) });
    return runnerOf(opened, first);
  },
};

export function runnerOf(
  points: readonly { readonly name: string; readonly open: Subject }[],
  first: string,
  { mustStop = (): boolean => false, isLate = (): boolean => false } = {},
): Perform<Ending | null> {
  const limits = { isOutOfTime: mustStop };
  const all = points.map((one) => ({ ...one, confirmation: new Confirmation(one.open, limits) }));
  return (index, tick) => {
    if (mustStop() || (index > 0 && isLate())) return null;
    const play: Play = (prepared, observers) =>
      drive(runInSlices(prepared, { observers, interrupted: mustStop }, SLICE), undefined, tick);
    const { point, seed } = runAt(index, all, first);
    return runSeed(seed, point, play, mustStop);
  };
}

type Play = (prepared: Prepared, observers: RunObserver[]) => Promise<ScenarioRun>;

interface Tested {
  readonly name: string;
  readonly open: Subject;
  readonly confirmation: Confirmation;
}

async function runSeed(
  seed: string,
  point: Tested,
  play: Play,
  mustStop: () => boolean,
): Promise<Ending | null> {
  try {
    const test = (subject: Subject) => runOnce(seed, subject, point, play, mustStop);
    return await retesting({ subject: point.open, seed }, () => {}, test);
  } catch (error) {
    if (error instanceof UsageError) throw error;
    throw new RunError(error, `${point.name}, seed ${seed}`, { seed });
  }
}

async function runOnce(
  seed: string,
  given: Subject,
  { name, open, confirmation }: Tested,
  play: Play,
  mustStop: () => boolean,
): Promise<Ending | null> {
  // Only the run as written is measured. Those that follow to decide its verdict may be longer.
  let figures: RunFigures | null = null;
  const playOnce = async (subject: Subject) => {
    const prepared = subject.prepare(seed);
    const meter = figures === null ? new Meter() : null;
    const run = await play(prepared, meter === null ? [] : [meter]);
    if (meter !== null) figures = meter.figures();
    return { subject, prepared, run };
  };
  const { subject, prepared, run } = await playToVerdict(given, seed, playOnce, mustStop);
  if (run.script !== null) throw new UsageError(`${name}, seed ${seed}: ${scriptText(open, run)}`);
  if (run.reason === 'interrupted') return null;
  const { expectation } = prepared;
  const violation = unlessKnown(run.violation);
  const tally = tallyRun(prepared, run.world);
  if (violation !== null) {
    const isAccepted = mayViolate(expectation, violation.invariant);
    const failed = { subject, seed, violation, isAccepted };
    await confirmation.confirm(failedSeed(failed, mustStop));
    const doubt = confirmation.doubtAbout(violation);
    if (doubt !== undefined) addFact(tally, runFact('unconfirmed', doubt));
  }
  const isUndecided = wantsViolation(expectation)
    ? run.reason === 'events'
    : undecidedIn(run, prepared).length > 0;
  let onward = subject;
  const followed = await followRun(subject, run.violation, async (past) => {
    const played = await playToVerdict(past, seed, playOnce, mustStop);
    onward = played.subject;
    return played.run.violation;
  });
  const harm =
    followed?.harm && withWrongStep(violatedBy(followed.harm, expectation), run.violation);
  const ran = harm ? onward : subject;
  return {
    failure: harm ?? (violation && violatedBy(violation, expectation)),
    isOpen: run.violation === null && isUndecided,
    isKnown: run.violation?.isKnown === true,
    figures,
    tally,
    work: workOf(run.world),
    ...(ran !== open && { text: ran.text }),
    warningIds: warningIdsIn(run.world),
  };
}
