/** `run --runs` and `--set`: runs every point of a study with the same seeds. */
import type { Covered } from '../../evidence/index.ts';
import { isLimit, limitedRun } from '../../pipeline/index.ts';
import { sourceOf } from '../../load/run/index.ts';
import type { LimitedRun, TestOptions, Verdict } from '../../pipeline/index.ts';
import { realMs } from '../../support/io/index.ts';
import { inOrder, type Jobs } from '../../support/threads/index.ts';
import {
  chooseSeed,
  Interruption,
  LiveLine,
  noteDeath,
  number,
  RunError,
  type Session,
} from '../terminal/index.ts';
import type { RunFlags } from './flags.ts';
import { PointRuns } from './point-runs.ts';
import { runAt, runnerOf, task, type Ending, type Input } from './run-seed.ts';
import type { OpenPoint } from './study/open.ts';
import { StudyOutputs } from './study/outputs.ts';
import { nameOf } from './study/points.ts';
import { resultOf, type Counted } from './study/result.ts';

/** Of all points together. */
export const MOST_RUNS = 10_000_000;

/** Missing runs have this long to finish after Ctrl-C, or to begin after --time. */
const GRACE_MS = 500;

interface Many {
  readonly file: string;
  readonly opened: readonly OpenPoint[];
  /** Of each point. */
  readonly runs: number;
  readonly jobs: Jobs;
  readonly options: TestOptions;
}

export async function runMany(
  { file, opened, runs, jobs, options }: Many,
  flags: RunFlags,
  session: Session,
): Promise<{ readonly verdict: Verdict; readonly covered: Covered }> {
  const { io } = session;
  const first = chooseSeed(flags.seed, opened[0]?.open.scenario.seed, io.env['SCHISM_SEED']);
  const count = runs * opened.length;
  const keys = opened[0]?.point.map(({ key }) => key) ?? [];
  const outputs = new StudyOutputs({ file, keys, count }, flags, session);
  const until = options.time === undefined ? null : io.clock() + options.time / 1000;
  const isTimeUp = (): boolean => until !== null && io.clock() >= until;
  const isOver = (): boolean => interruption.isOn || isTimeUp();
  const shared = {
    file,
    first,
    runs,
    options,
    flags,
    session,
    isOver,
    announced: new Set<string>(),
  };
  const points: PointRuns[] = [];
  for (const [i, one] of opened.entries()) {
    const filePrefix = opened.length === 1 ? '' : `point-${i + 1}-seed-`;
    points.push(new PointRuns(one, filePrefix, shared));
  }
  const interruption = new Interruption(io, 'counting the runs that have finished');
  let deadline = Infinity;
  interruption.passOn(() => void (deadline = realMs() + GRACE_MS));
  for (const point of points) await point.trySavedRegressions();

  const perform = runnerOf(points, first, {
    mustStop: () => realMs() > deadline,
    isLate: () => until !== null && io.clock() >= until + GRACE_MS,
  });
  const sources = points.map(({ name, open }) => ({ name, subject: sourceOf(open) }));
  const input = { points: sources, first };
  const endings = inOrder<Input, Ending | LimitedRun | null>(task, input, {
    count,
    jobs,
    async perform(index, tick) {
      const { point, seed } = runAt(index, points, first);
      try {
        return point.hasGivenUp ? null : await perform(index, tick);
      } catch (error) {
        if (error instanceof RunError && isLimit(error.cause))
          return limitedRun(Math.floor(index / points.length), error);
        return point.throwWithLog(error, seed);
      }
    },
    isOver,
    onDeath: noteDeath(io, (index: number) => {
      const { point, seed } = runAt(index, opened, first);
      return nameOf(`seed ${seed}`, point.point);
    }),
  });

  const line = new LiveLine(io);
  let index = 0;
  try {
    for await (const ending of endings) {
      const { point, seed } = runAt(index++, points, first);
      if (point.hasGivenUp) continue;
      if (ending !== null) outputs.add(point.point, seed, 'error' in ending ? null : ending);
      await point.add(seed, ending);
      if (points.every(({ hasGivenUp }) => hasGivenUp)) break;
      line.show(() => `run ${number(index)} of ${number(count)}`);
    }
  } finally {
    line.clear();
    outputs.keepRows();
  }
  for (const point of points) await point.tryNearRegressions();
  interruption.ignore();

  const counted: Counted[] = [];
  for (const point of points) counted.push(await point.conclude(interruption.isOn));
  const last = runAt(Math.max(0, index - 1), points, first).seed;
  const result = resultOf({ file, keys, first, last, runs, opened, points: counted });
  outputs.finish(result);
  return result;
}
