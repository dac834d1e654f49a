/** Implements `simulate`: turns its options into a scenario, and passes that to the pipeline. */
import { randomInt } from 'node:crypto';
import { dirname, relative } from 'node:path';
import { recordedHistory } from '../../../invariants/history/index.ts';
import { ModuleError } from '../../engine/index.ts';
import {
  keptInRetries,
  plainStyle,
  printPass,
  realMs,
  reportError,
  RunError,
  testStyle,
  withProgress,
} from '../../support/io/index.ts';
import {
  countingCheck,
  coveredIn,
  integerSeed,
  limitingStarts,
  runTest,
  stopVerdict,
  timeLimitOf,
  unshrunkText,
  whyInconclusive,
  type Test,
  type TestListener,
  type TestResult,
} from '../../pipeline/index.ts';
import { lengthOf } from '../../shrink/index.ts';
import { alwaysInvariants, withClientFiles } from '../../programs/cluster/index.ts';
import { catalogue, movedDraft, withCluster } from '../../load/registry/index.ts';
import { coveredText, exitRows, type Covered } from '../../evidence/index.ts';
import {
  obstacleWarning,
  openRepeatable,
  readSubject,
  withFields,
  type Subject,
} from '../../load/run/index.ts';
import { messagesOf, type OpenReason } from '../../reasons/index.ts';
import { Draft, hasPhases, hint, withAdapterClients, withClients } from '../../scenario/index.ts';
import { PROGRAMS, usualFaultsOf } from '../../scenario/index.ts';
import { firstSeedNear } from '../../search/index.ts';
import { formatDuration } from '../../support/values/index.ts';
import { pathFrom } from './caller.ts';
import { withServices } from './compose.ts';
import { SimulationError } from './error.ts';
import { failureText, namingTest, placesOf, reproduceText } from './failure.ts';
import { withSecretValues } from './secrets.ts';
import { withRunKeys } from './short-form.ts';
import { invalidOptionsError, readOptions, type CheckedOptions } from './read-options.ts';
import { misspeltNotes, phasesOf, withLateServers } from './phases.ts';
import { runnerTimeout } from '../../support/io/index.ts';

/** The result of a test that found no violation. */
export interface Simulated {
  readonly runs: number;
  /** The seed of the first run. */
  readonly seed: number;
  readonly covered: Covered;
  /** What the pass does not cover. They are also printed. Absent without any. */
  readonly warnings?: readonly OpenReason[];
}

/** What `simulate` resolves to. */
export type Passed = Simulated;

/** A few seconds for small programs. */
const DEFAULT_BUDGET = { runs: Infinity, work: 600_000 };

/** For a caller that reports a test in its own way, as `schism try` does. */
interface Watcher extends Pick<TestListener, 'onFound'> {
  warn(text: string): void;
  onRun?(run: number): void;
  onSearched?(covered: Covered, hasFound: boolean): void;
}

interface Tested extends Simulated, TestResult {
  /** Why files could not be written. */
  readonly notes: readonly string[];
  /** Processor time of the search, without loading and shrinking. */
  readonly cpuMs: number;
}

const folderOf = (caller: string | null) => (caller === null ? process.cwd() : dirname(caller));

/** The scenario that a test with these options would search. */
export async function openPrograms(given: unknown, caller: string): Promise<Subject> {
  const folder = folderOf(caller);
  const resolved = await withSecretValues(withRunKeys(given), folder);
  const filled = await withServices(resolved, folder, { warn() {} });
  return (await scenarioOf(readOptions(filled, folder), folder, caller)).subject;
}

const inTest: Watcher = {
  warn: (text) => console.warn(text),
  onFound({ violation, isCostly, tellStory }) {
    const story = isCostly ? tellStory() : null;
    if (story !== null) console.warn(unshrunkText(violation, story, testStyle()).trimEnd());
  },
};

/** Formats the verdict for a test runner: throws unless the test passed. */
export async function simulated(given: unknown, caller: string | null): Promise<Simulated> {
  const tested = await testPrograms(given, caller, inTest, true).catch(throwStopped);
  const { verdict, failures, runs, seed, covered, cpuMs } = tested;
  for (const [, text] of exitRows(covered)) console.warn(`server exits: ${text}`);
  const [failure] = failures;
  if (failure !== undefined) {
    const found = { runs, cpuMs, events: lengthOf(failure), faults: failure.faults?.after ?? 0 };
    throw reportError(
      (style) => failureText(failures, tested, style),
      (message) => new SimulationError(message, { verdict, found }),
    );
  }
  (given as Pick<CheckedOptions, 'signal'>).signal?.throwIfAborted();
  if (verdict.outcome !== 'passed') {
    const reasons = whyInconclusive(verdict).join('\n');
    throw new SimulationError(`inconclusive: ${reasons}`, { verdict });
  }
  printPass(coveredText(covered, "the result's `covered`"));
  for (const message of messagesOf(verdict.warnings ?? [])) console.warn(`warning: ${message}`);
  const { warnings = [] } = verdict;
  return { runs, seed, covered, ...(warnings.length > 0 && { warnings }) };
}

/** A rule that throws, or a program that never returns, fails the test with the run's seed. */
function throwStopped(error: unknown): never {
  const { cause, data } = error instanceof RunError ? error : { cause: null, data: {} };
  const how = data.seed === undefined ? '' : `\n\n${reproduceText(data.seed)}`;
  if (cause instanceof ModuleError) {
    throw new SimulationError(cause.message + how, {}, { cause: cause.cause });
  }
  const verdict = stopVerdict(error);
  throw new SimulationError(`inconclusive: ${messagesOf(verdict.reasons).join()}${how}`, {
    verdict,
  });
}

/**
 * Throws for invalid options, and for what `stopVerdict` turns into a verdict. With `isTest`, the
 * runner's timeout applies, and the first failure does not end the search.
 */
export function testPrograms(
  given: unknown,
  caller: string | null,
  watcher: Watcher,
  isTest = false,
): Promise<Tested> {
  return withClientFiles(() => loadAndTest(given, caller, watcher, isTest));
}

async function loadAndTest(
  given: unknown,
  caller: string | null,
  watcher: Watcher,
  isTest: boolean,
): Promise<Tested> {
  const timeout = isTest ? runnerTimeout(given) : null;
  const placeOf = placesOf(caller, given);
  const folder = folderOf(caller);
  const { SCHISM_SEED, SCHISM_TIME } = process.env;
  const drawn = keptInRetries(given, 'seed of simulate', () => randomInt(2 ** 31));
  const resolved = await withSecretValues(withRunKeys(given), folder);
  const filled = await withServices(resolved, folder, watcher);
  const options = readOptions(SCHISM_TIME ? withTime(filled, SCHISM_TIME) : filled, folder);
  const seed = options.seed ?? seedOf(SCHISM_SEED, drawn);
  const loading = {
    by: 'test',
    timeUs: isTest ? options.time : undefined,
    place: () => placeOf(seed, options.out),
    style: plainStyle(),
  } as const;
  const { subject, checkMs } = await withProgress('loading the programs', () =>
    limitingStarts(loading, () => load(options, seed, caller)),
  );
  const warning = obstacleWarning(subject);
  if (warning !== null) console.warn(warning);
  const { strategy, out } = options;
  const target = {
    subject,
    seed: String(seed),
    strategy,
    hasConsecutiveSeeds: true,
  };
  // The test did not ask for the default faults, so an unused one does not make it inconclusive.
  const { allowed_faults: _, ...unasked } = subject.scenario;
  const needsAllRuns = options.requireAllRuns === true || options.strict === true;
  const regressions = pathFrom(folder, options.regressions);
  const notes: string[] = [];
  const test: Test = {
    target,
    options: { ...(!isTest && { maxFailures: 1 }), ...options, regressions },
    defaultBudget: DEFAULT_BUDGET,
    limit: countingCheck(timeLimitOf(options.time, timeout, needsAllRuns), checkMs),
    placeOf: (run) => placeOf(seed + run, out),
    style: plainStyle(notes),
    standalone: (saved, place) => namingTest(saved, { options, caller, place }),
    asked: options.hasOwnFaults ? subject : withFields(subject, { scenario: unasked }),
    reasonsIn: (tally) => misspeltNotes(subject.scenario, tally),
  };
  const cpu = process.cpuUsage();
  let cpuMs = 0;
  const result = await runTest(test, {
    tell: (line) => watcher.warn(line),
    onFound: watcher.onFound,
    onRun: (run) => watcher.onRun?.(run),
    onSearched(totals) {
      watcher.onSearched?.(coveredIn(target, totals), totals.found !== null);
      const { user, system } = process.cpuUsage(cpu);
      cpuMs = (user + system) / 1000;
    },
  });
  const covered = coveredIn(target, result.totals);
  return { ...result, runs: result.totals.runs, seed, covered, notes, cpuMs };
}

/** SCHISM_TIME applies only if the test sets no `time`. It lets a nightly job search longer. */
function withTime(options: unknown, time: string): unknown {
  return typeof options === 'object' && options !== null ? { time, ...options } : options;
}

/** Parses SCHISM_SEED as the command line does. Without it, the seed is random. */
function seedOf(word: string | undefined, drawn: number): number {
  return word === undefined || word === '' ? firstSeedNear(drawn) : integerSeed(word) >>> 0;
}

interface Loaded {
  readonly subject: Subject;
  /** The real time of the check that the programs are deterministic. */
  readonly checkMs: number;
}

async function load(options: CheckedOptions, seed: number, caller: string | null): Promise<Loaded> {
  const folder = folderOf(caller);
  const asWritten = await scenarioOf(options, folder, caller);
  const withReady = withLateServers(options, asWritten.subject);
  const again = withReady && (await scenarioOf(withReady, folder, caller));
  const { subject } = again ?? asWritten;
  // Run the setup now at the latest, so that it does not count as search time.
  subject.prepare(String(seed));
  return { subject, checkMs: asWritten.checkMs + (again?.checkMs ?? 0) };
}

/** Builds a scenario from the options. Its paths are relative to the working directory. */
async function scenarioOf(
  options: CheckedOptions,
  folder: string,
  caller: string | null,
): Promise<Loaded> {
  const { written, programs, always, eventually, sometimes, consistency, faults, durationUs } =
    options;
  const phases = await phasesOf(options, folder);
  const { workload } = options;
  const cluster = {
    programs: workload ? withAdapterClients(programs, workload) : withClients(programs, phases),
    client: phases.client,
    setup: phases.setup,
    checks: options.checks,
    finally: options.finally,
    describe: options.describe,
    compose: options.compose,
    hasPhases: workload !== undefined || hasPhases({ programs, ...phases }),
    folder,
    always,
    eventually,
    sometimes,
    histories: recordedHistory(consistency ?? 'linearizable'),
  };
  const known = await withCluster(cluster, catalogue, undefined, {
    adapter_workload: workload,
  }).catch(refused);
  const { maySendDatagrams } = known.protocols.get(PROGRAMS)?.nodeKind ?? {};
  const rules = alwaysInvariants(always, []);
  const idOf = (name: string): string => rules.find(({ title }) => title === name)?.id ?? name;
  const timeless = options.independentOfTime.map(idOf);
  const duration = formatDuration(durationUs);
  const ends = Object.entries(options.checkedUntil).map(
    ([name, us]) => [idOf(name), formatDuration(us)] as const,
  );
  const scenario = {
    name: `the programs of ${caller === null ? 'a test' : relative('.', caller)}`,
    ...(options.compose !== undefined && { compose: options.compose }),
    programs: written,
    ...phases,
    ...(workload && { workload: options.writtenWorkload }),
    consistency_requirement: consistency,
    duration,
    ...(options.hasDefaultDuration && { usual_run: { duration, varies: true } }),
    ...(ends.length > 0 && { checked_until: Object.fromEntries(ends) }),
    allowed_faults: options.hasOwnFaults
      ? faults
      : usualFaultsOf(programs, workload, maySendDatagrams),
    ...(options.machine !== undefined && { machine: options.machine }),
    ...(options.checks.length > 0 && { checks: options.checks }),
    ...(options.independentOfTime.length > 0 && { independent_of_time: timeless }),
    ...(options.earlyWarnings.length > 0 && { early_warnings: options.earlyWarnings.map(idOf) }),
    ...(options.skip.length > 0 && { skip: options.skip }),
    ...(options.known.length > 0 && { known: options.known }),
    ...(options.strict && { strict: true }),
  };
  const draft = movedDraft(Draft.of(scenario), folder, '.');
  const read = readSubject(draft, 'scenario.yaml', known);
  // The user has never seen this scenario, so its lines mean nothing to them.
  if (!read.ok) throw invalidOptionsError(read.problems.map(({ message }) => message));
  const unchecked = read.open;
  checkEndedIds(unchecked);
  const began = realMs();
  // A seed reproduces a run only if the programs are deterministic.
  const opened = await openRepeatable(unchecked).catch((error: unknown) => {
    if (!(error instanceof ModuleError)) throw error;
    // A rule throws before any fault. The search hits the same error, and reports it with a seed.
    return { ok: true, open: unchecked } as const;
  });
  if (opened.ok) return { subject: opened.open, checkMs: realMs() - began };
  throw new SimulationError(opened.problems.map(({ message }) => message).join('\n'));
}

function checkEndedIds(subject: Subject): void {
  const named = Object.keys(subject.scenario.checked_until ?? {});
  if (named.length === 0) return;
  const ids = subject.prepare('1').world.invariants.map(({ id }) => id);
  const problems = named
    .filter((id) => !ids.includes(id))
    .map((id) => `checkedUntil: there is no check "${id}"${hint(id, ids)}`);
  if (problems.length > 0) throw invalidOptionsError(problems);
}

function refused(error: unknown): never {
  if (!(error instanceof Error) || error.name !== 'BundleError') throw error;
  throw new SimulationError(`the programs cannot be run: ${error.message}`);
}
