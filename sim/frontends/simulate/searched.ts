/** Implements `search()`: passes a scenario file to the pipeline, and formats the outcome. */
import {
  chooseSeed,
  decodeText,
  freshSeed,
  keptInRetries,
  plainStyle,
  printPass,
  readBytes,
  reportError,
  UsageError,
  withProgress,
} from '../../support/io/index.ts';
import {
  checkPlace,
  failuresText,
  limitingStarts,
  loadingOf,
  placeOf,
  runTest,
  stopVerdict,
  summaryOf,
  testOptions,
  timeLimitOf,
  unknownOptions,
  checkSearchable,
  whyInconclusive,
  withBins,
  withOptions,
  witnessText,
  type Verdict,
  type WitnessSummary,
} from '../../pipeline/index.ts';
import { catalogue } from '../../load/registry/index.ts';
import { coveredText, type Covered } from '../../evidence/index.ts';
import { openScenario, type Subject } from '../../load/run/index.ts';
import { messagesOf } from '../../reasons/index.ts';
import { passedFaultModelNote } from '../../report/index.ts';
import { cutTextWarnings, formatProblems, shapeProblems } from '../../scenario/index.ts';
import { pathFrom } from './caller.ts';
import { SimulationError } from './error.ts';
import type { Faults, SimulateOptions } from './options.ts';
import { runnerTimeout } from '../../support/io/index.ts';
import type { StatedBounds } from '../../engine/index.ts';

/** Throws a `SimulationError` or a `UsageError` where the test has to fail. */
export function searched(file: string, options: object, folder = '.'): Promise<Searched> {
  return searchFile(file, options, folder).catch((error: unknown) => {
    throw inconclusiveError(file, stopVerdict(error));
  });
}

function inconclusiveError(file: string, verdict: Verdict): SimulationError {
  const reasons = whyInconclusive(verdict).join('\n');
  return new SimulationError(`inconclusive: ${file}: ${reasons}`, { verdict });
}

async function searchFile(file: string, options: object, folder: string): Promise<Searched> {
  const timeout = runnerTimeout(options);
  const drawn = keptInRetries(options, 'seed of search', freshSeed);
  const mistakes = [
    ...unknownOptions('search', options, Object.keys(testOptions.shape)),
    ...shapeProblems(testOptions.strip(), options).map(
      ({ path: [name], message }) => `${name}: ${message}`,
    ),
  ];
  const given = testOptions.safeParse(options).data ?? {};
  const loading = { ...loadingOf(file, given, plainStyle()), by: 'test' } as const;
  const written = await limitingStarts(loading, () => open(file, given.bin)).catch(
    (error: unknown) => {
      if (!(error instanceof UsageError)) throw error;
      mistakes.push(error.message);
      return null;
    },
  );
  if (written === null || mistakes.length > 0) throw new UsageError(mistakes.join('\n'));
  const { time, out, strategy, signal } = given;
  const subject = withOptions(written, given);
  const seed = chooseSeed(
    given.seed?.toString(),
    subject.scenario.seed,
    process.env['SCHISM_SEED'] || drawn,
  );
  const place = placeOf(file, seed, out, { ...given, scenario: subject.scenario });
  const notes: string[] = [];
  const style = plainStyle(notes);
  const problems = await limitingStarts(loading, () =>
    checkSearchable({ subject, seed }, place, style),
  );
  if (problems.length > 0) throw new UsageError(`${file}: ${problems.join('\n')}`);
  checkPlace(place, file);
  const target = { file, subject, seed, ...(strategy && { strategy }) };
  // Most such searches need more than the assumed timeout, so their tests have a longer one.
  const known = timeout?.isAssumed === true ? null : timeout;
  const limit = timeLimitOf(time, known, false);
  const regressions = pathFrom(folder, given.regressions);
  const { totals, failures, verdict } = await runTest(
    { target, options: { jobs: 1, ...given, regressions }, limit, placeOf: () => place, style },
    {
      tell: (line) => console.warn(line),
      onWitness: (witness) => console.warn(witnessText(witness, style).trimEnd()),
    },
  );
  const [saved = null] = failures;
  if (saved === null) signal?.throwIfAborted();
  if (verdict.outcome === 'inconclusive') throw inconclusiveError(file, verdict);
  if (saved !== null && verdict.outcome === 'failed') {
    const bySeed = ['Reproduce', `${file} with seed ${seed}`] as const;
    const rows = saved.regressionFile === undefined ? [bySeed] : [];
    throw reportError(
      (shown) => failuresText(failures, shown, { rows, notes }),
      (message) => new SimulationError(message, { verdict }),
    );
  }
  const summary = summaryOf(target, { totals, saved, verdict });
  if (saved === null)
    printPass(`${file}: ${coveredText(summary.covered, "the result's `covered`")}`);
  else printPass(`${file}: ${saved.violation.invariant} is violated, as the scenario expects`);
  const note = saved === null && passedFaultModelNote(subject.scenario, summary.covered);
  if (note) console.warn(note);
  for (const message of messagesOf(verdict.warnings ?? [])) console.warn(`warning: ${message}`);
  return summary;
}

async function open(file: string, bin: readonly string[] | undefined): Promise<Subject> {
  const noInput = { readInput: () => new Uint8Array() };
  const text = withBins(decodeText(readBytes(file, noInput, '.yaml')), bin);
  const opened = await withProgress(`loading ${file}`, () => openScenario(text, file, catalogue));
  if (!opened.ok) throw new UsageError(formatProblems(opened.problems).trimEnd());
  for (const warning of cutTextWarnings(text, file)) console.warn(`warning: ${warning}`);
  return opened.open;
}

/** The options of `search`. Each but `signal` is a flag of `schism search` too. */
export interface SearchOptions {
  /** The number of runs. Default: 20,000, or fewer if they are costly; with `time`, no limit. */
  readonly runs?: number;
  /** A limit in real time, such as `30s`. The result then depends on the machine's speed. */
  readonly time?: string;
  /**
   * The test is inconclusive if `time` or its timeout ends the search. Default: only if the timeout
   * leaves under half of the stated `runs`, or `time` a single run.
   */
  readonly requireAllRuns?: boolean;
  /** The test is inconclusive if a check had no evidence. It includes `requireAllRuns`. */
  readonly strict?: boolean | string;
  /** Ids of invariants that are not checked, in addition to the scenario's `skip`. */
  readonly skip?: readonly string[];
  /** Each replaces the same one of the scenario's `bounds`: `{ crashes: 1, restarts: 0 }`. */
  readonly bounds?: StatedBounds;
  /** One strategy in place of the portfolio, such as `'timelines'`. */
  readonly strategy?: string;
  /** The executables of real servers: `'/opt/etcd'`, or `'kv=/opt/etcd'` if there are several. */
  readonly bin?: readonly string[];
  /** Looks for up to this many distinct failures. Default: 1 for a protocol, 5 for programs. */
  readonly maxFailures?: number;
  /** Finds and shrinks this many violations, and reports the shortest. Default 1. */
  readonly shrinkAttempts?: number;
  /** Overrides the seed of the scenario. */
  readonly seed?: number | string;
  /** Worker threads; the result is the same for any number. Default 1. */
  readonly jobs?: number;
  /** The folder for the trace, scenario and HTML report of a violation. Default `out/`. */
  readonly out?: string;
  /** The fault model, in place of the scenario's: `{ kill: ['worker'], partition: true }`. */
  readonly faults?: Faults;
  /** For programs: in place of the scenario's `machine`. */
  readonly machine?: NonNullable<SimulateOptions['machine']>;
  /** A folder of this test, relative to its file. Failures are kept there, and tried first. */
  readonly regressions?: string;
  /** Ends the search or the shrink early. What was found by then is reported. */
  readonly signal?: AbortSignal;
}

/** A search that ended as its scenario expects. */
export interface Searched {
  readonly seed: string;
  readonly runs: number;
  readonly events: number;
  readonly covered: Covered;
  /** Of a protocol or a class: a short run for each `sometimes` rule, and for `shows`. */
  readonly witnesses?: readonly WitnessSummary[];
  /** The violation that the scenario expects; null where it expects none. */
  readonly found: {
    readonly invariant: string;
    readonly message: string;
    readonly trace: string | null;
  } | null;
}
