/** Measures one pair. */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { plainStyle } from '../../../sim/support/io/index.ts';
import { causeText, replayStory, shrinkText } from '../../../sim/report/index.ts';
import { subjectOf } from '../../../sim/load/run/index.ts';
import { examineFinally } from '../../../sim/pipeline/explain/harm.ts';
import { bisect, play } from './guilty.ts';
import { judge, storyIn } from './judge.ts';
import type { Pair } from './pair.ts';
import { folderOf, load, store, type Measured } from './stored.ts';

export interface Examined {
  readonly pair: Pair;
  readonly outcome: 'passes' | 'fails' | 'does not apply';
  /** The guilty event and what the report lacks, or why the measure does not apply. */
  readonly detail: string;
  /** Null if no run failed. */
  readonly failure: Figures | null;
  /** What another report of the same run would lack. */
  readonly judgeAgain?: (report: string) => readonly string[] | null;
}

interface Figures extends Pick<Measured, 'report' | 'seed' | 'found' | 'shrinkSeconds'> {
  /** The events of the run that is saved, and of the one that is told. */
  readonly saved: number;
  readonly told: number;
  readonly storyLines: number;
  readonly fixedPasses: boolean;
}

const NO_BLAME = {
  'not replayed': 'the bench cannot replay the told run',
  'switch changes the run': 'the run differs although the fix never applies',
  'not cured': 'the fixed program fails the told run too',
  'nothing differs': 'the fix changes no event of the run',
};

interface Options {
  /** Gets the report and the wrong program. */
  readonly out?: string | undefined;
  /** Writes a new report of the run that was measured last, if there is one. */
  readonly reuse?: boolean | undefined;
}

export async function examine(
  pair: Pair,
  seconds: number,
  { out, reuse }: Options = {},
): Promise<Examined> {
  const [before, folder] = [process.cwd(), folderOf(pair)];
  const stored = reuse === true ? load(pair) : null;
  if (stored === null) rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  if (stored === null) await pair.writeWrong(folder);
  try {
    process.chdir(folder);
    const measured = await (stored ? retell(pair, stored) : measure(pair, folder, seconds));
    if (typeof measured === 'string') {
      return { pair, outcome: 'does not apply', detail: measured, failure: null };
    }
    if (stored === null) store(pair, measured);
    if (out !== undefined) {
      mkdirSync(out, { recursive: true });
      await pair.writeWrong(out);
      writeFileSync(join(out, 'report.txt'), `${measured.report}\n`);
    }
    return judged(pair, measured);
  } finally {
    process.chdir(before);
  }
}

/** Searches, shrinks and bisects. A text says why there is no run to judge. */
async function measure(pair: Pair, folder: string, seconds: number): Promise<Measured | string> {
  const failed = await pair.fail(folder, seconds);
  if (failed === null) return 'no run failed in time';
  const { subject, ...figures } = failed;
  const { failure: _, ...saved } = failed.saved;
  const told = (saved.told ?? saved).kept;
  if (told === null) return 'no run was saved';
  const wrong = subjectOf(told.text, subject.file, subject.catalogue);
  return { ...figures, saved, ...(await bisect(told, wrong, await pair.switched(told.text))) };
}

async function retell(pair: Pair, stored: Measured): Promise<Measured | string> {
  const run = stored.saved.told ?? stored.saved;
  if (run.kept === null) return 'no run was saved';
  const subject = await pair.opened(folderOf(pair), run.kept.text);
  // The story needs the outcome of `finally`.
  await play(subject, run.kept);
  const { seed } = run.kept.trace.header;
  const timeline = { faults: [], durationUs: subject.scenario.duration };
  const failure = { subject, seed, timeline, violation: run.violation, steps: [], atEnd: true };
  const examined = await examineFinally({ failure, shrunk: run.shrunk });
  const storyData = replayStory(run.kept.bytes, subject.catalogue, examined?.harm);
  if (storyData === null) return 'the stored run no longer replays: measure without --reuse';
  const { told } = stored.saved;
  const saved = { ...stored.saved, ...(told ? { told: { ...told, storyData } } : { storyData }) };
  return { ...stored, report: causeText(saved, plainStyle()) + shrinkText(saved, plainStyle()) };
}

function judged(pair: Pair, measured: Measured): Examined {
  const { report, seed, found, shrinkSeconds, saved, wrong, fixedViolates, blame } = measured;
  const failure = {
    report,
    seed,
    shrinkSeconds,
    found,
    saved: saved.kept?.trace.events.length ?? NaN,
    told: (saved.told ?? saved).kept?.trace.events.length ?? NaN,
    storyLines: storyIn(report).length,
    fixedPasses: fixedViolates === null,
  };
  const result = (outcome: Examined['outcome'], detail: string) =>
    ({ pair, outcome, detail, failure }) as const;
  if ('none' in blame) return result('does not apply', NO_BLAME[blame.none]);
  const { guilty, lacks } = (pair.judge ?? judge)(report, wrong, blame.guilty, pair.reads);
  if (lacks === null) return result('does not apply', `${guilty} does nothing visible`);
  const judgeAgain = (other: string) =>
    (pair.judge ?? judge)(other, wrong, blame.guilty, pair.reads).lacks;
  if (lacks.length === 0) return { ...result('passes', guilty), judgeAgain };
  return result('fails', `${guilty}; missing: ${lacks.join(', ')}`);
}
