/** One scenario with many seeds: how often something is violated, and which seed shows it. */
import { mayViolate, outcomeOf, wantsViolation, type Subject } from '../../run/index.ts';
import { runScenario } from '../../trace/index.ts';
import {
  chooseSeed,
  ExitCode,
  Interruption,
  LiveLine,
  noteDeath,
  quoted,
  RunError,
  UsageError,
  type Session,
} from '../terminal/index.ts';
import type { RunFlags } from './flags.ts';
import { scriptText } from './report.ts';
import { count, some } from '../../story/index.ts';
import { inOrder, type Jobs, type Perform, type Task } from '../../threads/index.ts';
import { reopen, sourceOf, type SubjectSource } from '../../pipeline/index.ts';

export const MOST_RUNS = 10_000_000;

/** So many seeds are named for each invariant. */
const NAMED = 10;

export interface Many {
  readonly file: string;
  readonly open: Subject;
  readonly runs: number;
  readonly jobs: Jobs;
}

interface Violated {
  readonly invariant: string;
  readonly expected: boolean;
  runs: number;
  /** The first ones. */
  readonly seeds: string[];
}

/** Runs the scenario with `runs` seeds and prints how often what is violated. */
export async function runMany(
  { file, open, runs, jobs }: Many,
  flags: RunFlags,
  session: Session,
): Promise<ExitCode> {
  const { io } = session;
  const first = chooseSeed(flags.seed, open.scenario.seed, io.env['SCHISM_SEED']);
  const { expectation } = open.prepare(first);
  const found = new Map<string, Violated>();
  const cutShort: string[] = [];
  const interruption = new Interruption(io, 'the runs so far are counted');
  const line = new LiveLine(io, flags.quiet === true);
  const input = { subject: sourceOf(open), file, first };
  const endings = inOrder(task, input, {
    count: runs,
    jobs,
    perform: runnerOf(open, input),
    isOver: () => interruption.isOn,
    onDeath: noteDeath(io, (index: number) => `seed ${seedAfter(first, index)}`),
  });
  let done = 0;
  for await (const { invariant, isOpen } of endings) {
    const seed = seedAfter(first, done);
    if (isOpen) cutShort.push(seed);
    if (invariant !== null) {
      const expected = mayViolate(expectation, invariant);
      const violated = found.get(invariant) ?? { invariant, expected, runs: 0, seeds: [] };
      found.set(invariant, violated);
      violated.runs++;
      if (violated.seeds.length < NAMED) violated.seeds.push(seed);
    }
    done++;
    line.show(() => `run ${done.toLocaleString('en')} of ${runs.toLocaleString('en')}`);
  }
  line.clear();
  interruption.ignore();
  const violations = [...found.values()].toSorted((a, b) => b.runs - a.runs);
  const isMissing = violations.length === 0 && wantsViolation(expectation);
  if (flags.json === true) {
    const result = { scenario: file, runs: done, seed: first, violations };
    const early = cutShort.length === 0 ? {} : { inconclusive: cutShort.length };
    io.print(`${JSON.stringify({ ...result, ...early })}\n`);
  } else io.print(textOf({ file, first, done, violations, isMissing, cutShort }, session));
  if (violations.some(({ expected }) => !expected)) return ExitCode.violated;
  if (interruption.isOn) return ExitCode.interrupted;
  return isMissing || cutShort.length > 0 ? ExitCode.inconclusive : ExitCode.ok;
}

/** `7`, `8`, `9`; after a word `word`, `word-1`, `word-2`. */
function seedAfter(first: string, steps: number): string {
  if (/^\d+$/.test(first)) return String(BigInt(first) + BigInt(steps));
  return steps === 0 ? first : `${first}-${steps}`;
}

interface Ending {
  readonly invariant: string | null;
  /** The run ended before it could be told whether it is as the scenario expects. */
  readonly isOpen: boolean;
}

interface Input {
  readonly subject: SubjectSource;
  readonly file: string;
  readonly first: string;
}

/** @public A part is a seed. */
export const task: Task<Input, Ending> = {
  module: 'sim/cli/run/many-seeds.ts',
  open: async (input) => runnerOf(await reopen(input.subject), input),
};

function runnerOf(open: Subject, { file, first }: Input): Perform<Ending> {
  return (index, tick) => endingWith(seedAfter(first, index), file, open, tick);
}

function endingWith(seed: string, file: string, open: Subject, tick: () => void): Ending {
  try {
    const prepared = open.prepare(seed);
    const interrupted = () => {
      tick();
      return false;
    };
    const run = runScenario(prepared, { interrupted });
    if (run.script !== null)
      throw new UsageError(`${file}, seed ${seed}: ${scriptText(open, run)}`);
    const isOpen = run.violation === null && outcomeOf(run, prepared) === 'inconclusive';
    return { invariant: run.violation?.invariant ?? null, isOpen };
  } catch (error) {
    if (error instanceof UsageError) throw error;
    throw new RunError(error, `${file}, seed ${seed}`);
  }
}

interface Counted {
  readonly file: string;
  readonly first: string;
  readonly done: number;
  readonly violations: readonly Violated[];
  /** The scenario expects a violation, and there was none. */
  readonly isMissing: boolean;
  /** The seeds of runs that ended before it could be told. */
  readonly cutShort: readonly string[];
}

function textOf(counted: Counted, session: Session): string {
  const { file, first, done, violations, isMissing, cutShort } = counted;
  const { paint, call } = session;
  const lines = violations.map(({ invariant, expected, runs, seeds }) => {
    const sign = expected ? paint.good(paint.yes) : paint.bad(paint.no);
    const more = runs > seeds.length ? ', …' : '';
    const which = `${seeds.length === 1 ? 'seed' : 'seeds'} ${seeds.join(', ')}${more}`;
    return `  ${sign} ${invariant} is violated in ${count(runs, 'run')}: ${which}\n`;
  });
  const last = seedAfter(first, Math.max(0, done - 1));
  const head = `${file}: ${count(done, 'run')}, seeds ${first} to ${last}\n`;
  const nothing = isMissing
    ? `  ${paint.warn(paint.open)} nothing is violated, and the scenario expects it\n`
    : `  ${paint.good(paint.yes)} nothing is violated\n`;
  const early =
    `  ${paint.warn(paint.open)} ${count(cutShort.length, 'run')} ended before it could be told: ` +
    `${some(cutShort.map((seed) => `seed ${seed}`))}\n`;
  if (cutShort.length > 0) lines.push(early);
  if (lines.length === 0) lines.push(nothing);
  const seed = violations[0]?.seeds[0] ?? cutShort[0];
  const look =
    seed === undefined ? '' : `\n  Look  ${call} ${quoted(file)} --seed ${quoted(seed)}\n`;
  return `${paint.bold(head.trimEnd())}\n${lines.join('')}${look}`;
}
