/** Measures one pair. */
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Saved } from '../../../sim/pipeline/index.ts';
import { subjectOf } from '../../../sim/run/index.ts';
import { bisect } from './guilty.ts';
import { judge, storyIn } from './judge.ts';
import type { Failed, Pair } from './pair.ts';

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

interface Figures extends Pick<Failed, 'report' | 'seed' | 'found' | 'shrinkSeconds'> {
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

/** Below the checkout, so that the programs find its packages. */
const SCRATCH = resolve(import.meta.dirname, '../../../out');

/** The run that the report's story tells. */
const toldIn = (saved: Saved) => (saved.told ?? saved).kept;

/** With `out`, leaves the report and the wrong program there. */
export async function examine(pair: Pair, seconds: number, out?: string): Promise<Examined> {
  mkdirSync(SCRATCH, { recursive: true });
  const [before, folder] = [process.cwd(), mkdtempSync(join(SCRATCH, 'pair-'))];
  try {
    await pair.writeWrong(folder);
    if (out !== undefined) cpSync(folder, out, { recursive: true });
    process.chdir(folder);
    const failed = await pair.fail(folder, seconds);
    if (failed && out !== undefined) writeFileSync(join(out, 'report.txt'), `${failed.report}\n`);
    return await measure(pair, failed);
  } finally {
    process.chdir(before);
    rmSync(folder, { recursive: true, force: true });
  }
}

async function measure(pair: Pair, failed: Failed | null): Promise<Examined> {
  const told = failed && toldIn(failed.saved);
  if (!failed || !told) {
    const detail = failed ? 'no run was saved' : 'no run failed in time';
    return { pair, outcome: 'does not apply', detail, failure: null };
  }
  const { report, seed, found, shrinkSeconds, saved, subject } = failed;
  const { wrong, fixedViolates, blame } = await bisect(
    told,
    subjectOf(told.text, subject.file, subject.catalogue),
    await pair.switched(told.text),
  );
  const failure = {
    report,
    seed,
    shrinkSeconds,
    found,
    saved: saved.kept?.trace.events.length ?? NaN,
    told: told.trace.events.length,
    storyLines: storyIn(report).length,
    fixedPasses: fixedViolates === null,
  };
  const result = (outcome: Examined['outcome'], detail: string) =>
    ({ pair, outcome, detail, failure }) as const;
  if ('none' in blame) return result('does not apply', NO_BLAME[blame.none]);
  const { guilty, lacks } = judge(report, wrong, blame.guilty, pair.reads);
  if (lacks === null) return result('does not apply', `${guilty} does nothing visible`);
  const judgeAgain = (other: string) => judge(other, wrong, blame.guilty, pair.reads).lacks;
  if (lacks.length === 0) return { ...result('passes', guilty), judgeAgain };
  return result('fails', `${guilty}; missing: ${lacks.join(', ')}`);
}
