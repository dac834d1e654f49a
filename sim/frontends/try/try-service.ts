/** Works out the options of `simulate` for a project, runs them, and writes them into a test. */
import { existsSync, mkdirSync, realpathSync, writeFileSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { ComposeError } from '../../programs/compose/index.ts';
import { codeOf, maskSecrets, UsageError, writingProblem } from '../../support/io/index.ts';
import { foldersOf, unknownHostText } from '../../programs/cluster/index.ts';
import { joinedVerdict, remarksOf, stopVerdict, violatedIn } from '../../pipeline/index.ts';
import type { TestListener } from '../../pipeline/index.ts';
import type { SavedFailure, TestOptions, Verdict, ViolationSummary } from '../../pipeline/index.ts';
import {
  askedBy,
  described,
  preventsPass,
  reason,
  rowOf,
  type Reason,
} from '../../reasons/index.ts';
import { CLIENT, SERVICE_CHECKS } from '../../scenario/index.ts';
import { ClientSource, SimulationError, seedOfFailure, testPrograms } from '../simulate/index.ts';
import {
  detectRunner,
  runnerNamed,
  testCommand,
  testPath,
} from '../../support/test-runner/index.ts';
import type { TestRunner } from '../../support/test-runner/index.ts';
import { causeOf } from './cause.ts';
import { clientOf } from './client-text.ts';
import { ClientVariables } from './client-variables.ts';
import type { Wanted } from './project.ts';
import type { Reached } from './reached.ts';
import { dataChecksOf, stagesOf, type Stage } from './stages.ts';
import { startProject, switchText } from './start.ts';
import { WARM_UP_S } from './target.ts';
import { folderNameOf, testText, type WrittenTest } from './test-text.ts';
import type { Wishes } from './wishes.ts';

export interface TryOptions extends Wishes, Wanted, Omit<TestOptions, 'seed'> {
  readonly setup?: string | undefined;
  /** The budget of all stages together. */
  readonly runs: number;
  readonly signal: AbortSignal;
}

export interface Progress extends Pick<TestListener, 'onFound'> {
  /** What was read or decided. It is also in the report. */
  onSummary(text: string): void;
  /** `run`: how many runs of this step are done. */
  onStep(step: string, run?: number): void;
}

interface Finding extends ViolationSummary {
  readonly place: string | null;
  readonly seed: number;
  readonly page: string | null;
}

export interface Report {
  readonly verdict: Verdict;
  readonly summary: string[];
  readonly seed: number;
  readyMs: number | null;
  /** What one run without faults reached. */
  reached: Reached | null;
  runs: number;
  /** As in `Covered`, for all stages together. */
  virtualMs: number;
  readonly faults: Record<string, number>;
  readonly hits: Record<string, number>;
  /** By HTTP status, or `no answer`. */
  readonly requests: Record<string, number>;
  /** The checks of data that the clients could turn on. */
  dataChecks: readonly string[];
  /** The service checks that no stage exercised. */
  untested: readonly string[];
  readonly findings: Finding[];
  test: {
    readonly file: string;
    readonly command: string;
    /** The variables that the user must set before it runs, each with what it stands for. */
    readonly variables: Readonly<Record<string, string>>;
  } | null;
}

/** A report in the making, with the reasons of all stages. */
type Draft = Omit<Report, 'verdict'> & { reasons: Reason[]; readonly warnings: Reason[] };

/** Tests the project in the current folder. Throws a `UsageError` for the user's mistakes. */
export async function tryService(options: TryOptions, progress: Progress): Promise<Report> {
  const summary: string[] = [];
  const say = (text: string) => {
    // Another attempt reads the same project.
    if (summary.includes(maskSecrets(text))) return;
    summary.push(maskSecrets(text));
    progress.onSummary(maskSecrets(text));
  };
  for (const onRealNode: string[] = []; ;) {
    const draft: Draft = {
      summary,
      seed: options.seed,
      readyMs: null,
      reached: null,
      runs: 0,
      virtualMs: 0,
      faults: {},
      hits: {},
      requests: {},
      dataChecks: [],
      untested: SERVICE_CHECKS.map((name) => `service/${name}`),
      findings: [],
      reasons: [],
      warnings: [],
      test: null,
    };
    await work({ ...options, onRealNode }, progress, draft, say).catch((error) =>
      draft.reasons.push(...reasonsIn(error)),
    );
    const { reasons, warnings: _, ...report } = draft;
    const needy = reasons.flatMap(({ data }) => data['needsRealNode'] ?? []).map(String);
    const next = needy.find((one) => !onRealNode.includes(one));
    const canSwitch = process.platform === 'linux' && process.arch === 'x64' && !report.test;
    if (!next || !canSwitch) return { ...report, verdict: combined(draft, options.signal) };
    say(switchText(next));
    onRealNode.push(next);
  }
}

type Say = (text: string) => void;

function combined({ findings, reasons, warnings }: Draft, signal: AbortSignal): Verdict {
  const failures = findings.map(({ place: _place, seed: _seed, page: _page, ...rest }) => rest);
  const judged = { failures, reasons: withoutRepeats(reasons), warnings: withoutRepeats(warnings) };
  return joinedVerdict([judged], signal.aborted);
}

function addJudged(report: Draft, reasons: readonly Reason[], strict?: boolean): void {
  for (const one of reasons)
    (preventsPass(one, strict) ? report.reasons : report.warnings).push(one);
}

function withoutRepeats(reasons: readonly Reason[]): Reason[] {
  return [...new Map(reasons.map((one) => [one.message, one])).values()];
}

async function work(
  options: TryOptions,
  progress: Progress,
  report: Draft,
  say: Say,
): Promise<void> {
  const runner = detectRunner('.') ?? runnerNamed('node', '.');
  const anyTest = testPath(runner, 'sim');
  const { setup, machine, signal, strict, requireAllRuns, maxFailures = 1, out } = options;
  const timeMs = options.time === undefined ? null : options.time / 1000;
  // A slow exit loses nothing by itself; graceful-shutdown checks the requests.
  const skip = ['programs/stops-in-time', ...(options.skip ?? [])];
  const rest = {
    ...(setup !== undefined && { setup }),
    checks: SERVICE_CHECKS,
    skip,
  };
  progress.onStep('loading and starting the programs');
  const { project, programs, load, answered } = await startProject(options, rest, anyTest, say);
  report.readyMs = load.readyMs;
  report.reached = load.reached;
  report.dataChecks = dataChecksOf(load);
  report.untested = [...report.untested, ...report.dataChecks];
  say(load.summary);

  const file = freePath(runner, load.service);
  const { service, ready, warmUpS } = load;
  const own = (programs['programs'] ?? {}) as Readonly<Record<string, object>>;
  const waits = {
    ...(ready !== null && { [service]: { ...own[service], ready } }),
    ...(warmUpS > 0 && { 'warm-up': { run: `sleep ${warmUpS}`, after: [service], ready: 'exit' } }),
  };
  const shared = {
    ...programs,
    ...(Object.keys(waits).length > 0 && { programs: { ...own, ...waits } }),
    // The type of the written test's options knows `linux` only in this form.
    ...(machine && { machine: machine === 'linux' ? { linux: true } : machine }),
  };
  const variables = new ClientVariables();
  const source = clientOf(load, clientRoot(file), variables);
  const { stopSignal } = project.apps.find(({ name }) => name === service) ?? {};
  // A run has to outlast the warm-up that follows a restart.
  const restartS = ready === null ? 0 : WARM_UP_S;
  const tests: WrittenTest[] = [];
  let isUnbroken = false;
  for (const stage of stagesOf(project, load, options.runs)) {
    const { title, faults, runs, flow } = stage;
    const apart = flow && clientOf({ ...load, flows: [flow] }, clientRoot(file), variables);
    // A race that needs no fault would end every later search at once.
    const raced = report.findings
      .map(({ invariant }) => invariant)
      .filter((id) => id === 'service/no-duplicate');
    // An unexpected request may get any answer, even a 500 each time.
    const skipped = [...raced, ...(flow === undefined ? [] : ['service/recovery'])];
    const changed = {
      faults,
      // Only the failures of dependencies gain from long outages.
      ...(faults.crash === undefined && { duration: `${10 + restartS}s` }),
      runs,
      ...(skipped.length > 0 && { skip: [...new Set([...skip, ...skipped])] }),
      ...(options.regressions !== undefined && {
        regressions: folderOf(stage, options.regressions, file),
      }),
    };
    const client = new ClientSource(apart ?? source);
    const seconds = Math.ceil(((timeMs ?? 0) * runs) / options.runs / 1000);
    const limit = timeMs === null ? { requireAllRuns: true } : { time: `${seconds}s` };
    const flags = { seed: options.seed, signal, strict, maxFailures, out: out && `${out}/` };
    const given = {
      ...withClientEnv(shared, variables.values),
      skip,
      client,
      ...changed,
      ...limit,
      ...flags,
    };
    const tested = signal.aborted ? null : await search(stage, given, file, progress, report);
    if (timeMs !== null && tested?.failures.length === 0 && tested.runs < runs && !signal.aborted) {
      const more = `--time ${Math.ceil((2 * seconds * options.runs) / tested.runs)}s`;
      const done = `there was time for only ${tested.runs} of ${runs} runs`;
      const message = `${title}: ${done}; use ${more}`;
      const cut = described('search-cut', message, { runs: tested.runs, wanted: runs });
      // A search without faults has little time, and the later ones repeat its requests.
      const isTooShort = tested.runs === 1 && Object.keys(faults).length > 0;
      addJudged(
        report,
        [requireAllRuns === true || isTooShort ? askedBy(cut, 'time') : cut],
        strict,
      );
    }
    const findings = (tested?.failures ?? []).flatMap(
      (saved) => findingIn(saved, report, answered, stopSignal) ?? [],
    );
    const [found = null] = findings;
    if (tested?.failures.length === 0 && 'break' in faults)
      isUnbroken = !tested.covered.faults['break'];
    const comment = found === null ? undefined : `schism try found: ${found.message}`;
    const seed = found && { seed: found.seed };
    tests.push({ title, comment, options: { ...changed, ...seed }, client: apart });
    // Without any fault, both stages meet the same bug.
    for (const finding of findings) {
      const isKnown = report.findings.some(
        ({ invariant, place }) => invariant === finding.invariant && place === finding.place,
      );
      if (!isKnown) report.findings.push(finding);
    }
  }
  // The stages notice the same problems, but know less about their causes.
  const unused = load.isIsolated && isUnbroken ? reason('dependency-unused', {}) : null;
  const cause = load.inconclusiveReason ?? unused;
  if (cause !== null) {
    report.reasons = [cause, ...report.reasons.filter(({ code }) => !rowOf(code).isSymptom)];
  }
  const { outcome } = combined(report, signal);
  if (outcome !== 'passed' && outcome !== 'failed') return;
  writeNew(file, testText(runner, withClientEnv(shared, variables.references), source, tests));
  report.test = { file, command: testCommand(runner, file), variables: variables.lacking };
}

/** Gives the clients their secrets, so that their code has none. */
function withClientEnv(options: { programs?: unknown }, env: Readonly<Record<string, string>>) {
  if (Object.keys(env).length === 0) return options;
  const programs = { ...(options.programs as object) };
  const name = 'client' in programs ? 'clients' : 'client';
  return { ...options, programs: { ...programs, [name]: { run: CLIENT, count: 2, env } } };
}

/** The stage's folder of regressions, relative to the test's file. */
function folderOf({ title }: Stage, regressions: string, file: string): string {
  const own = join(regressions, folderNameOf(title));
  return relative(dirname(file), own).replaceAll('\\', '/');
}

async function search(
  { title, flow }: Stage,
  given: { readonly skip: readonly string[]; readonly strict: boolean | undefined },
  file: string,
  progress: Progress,
  report: Draft,
) {
  progress.onStep(`checking that ${title}`);
  const tested = await testPrograms(given, resolve(file), {
    onRun: (run) => progress.onStep(title, run + 1),
    onSearched(
      { runs, virtualMs, faults: injected, hits, requests = {}, untested = [] },
      hasFound,
    ) {
      const isSkipped = (id: string) => given.skip.includes(id);
      if (runs > 0 && flow === undefined)
        report.untested = report.untested.filter((id) => untested.includes(id) || isSkipped(id));
      report.runs += runs;
      report.virtualMs += virtualMs;
      addCounts(report.faults, injected);
      addCounts(report.hits, hits);
      addCounts(report.requests, requests);
      if (hasFound) progress.onStep('shrinking the failure');
    },
    onFound: progress.onFound,
    warn() {},
  }).catch((error: unknown) => void report.reasons.push(...reasonsIn(error)));
  // `work` words a cut itself, because the stages share --time.
  const remarks = tested
    ? remarksOf(tested.verdict).filter(({ code }) => code !== 'search-cut')
    : [];
  if (tested?.verdict.outcome === 'failed') report.warnings.push(...remarks);
  else {
    const hasHadFault = Object.keys(tested?.covered.faults ?? {}).length > 0;
    const isTooFew = (tested?.runs ?? 0) < MANY_RUNS;
    addJudged(report, hasHadFault || isTooFew ? remarks.map(asDefault) : remarks, given.strict);
  }
  return tested;
}

/** A stage that has had no fault at all in this many runs has tested nothing. */
const MANY_RUNS = 20;

/** `try` has chosen the faults of a stage, so one that hits nothing is only thin evidence. */
function asDefault(given: Reason): Reason {
  const { asked: _asked, ...data } = given.data;
  return given.code === 'fault-hit-nothing' ? { ...given, data } : given;
}

function addCounts(sum: Record<string, number>, part: Readonly<Record<string, number>>): void {
  for (const [name, n] of Object.entries(part)) sum[name] = (sum[name] ?? 0) + n;
}

/** Null if the failure may be due to a host that the simulation lacks. That becomes a reason. */
function findingIn(
  saved: SavedFailure,
  report: Draft,
  answered: readonly string[],
  signal?: string,
): Finding | null {
  const { text, place, missingHost, hasFaults } = causeOf(saved, report.reached, signal);
  if (missingHost !== undefined || (!hasFaults && answered.length > 0)) {
    const why =
      missingHost === undefined
        ? `it gets only a default answer from ${answered.join(', ')}: ` +
          'write a test with the real ones (run: http)'
        : unknownHostText(missingHost);
    report.reasons.push(described('not-supported', `${text}, but ${why}`));
    return null;
  }
  const seed = seedOfFailure(saved, report.seed);
  if (saved.violation.invariant === 'service/no-lost-write' && !hasFaults) {
    const remedy = 'If the service removes it on purpose, pass --skip service/no-lost-write';
    report.reasons.push(described('not-supported', `${text}. ${remedy}`));
    return null;
  }
  const message = maskSecrets(place === null ? text : `${text} (${place})`);
  return { ...violatedIn(saved), message, place, seed, page: saved.paths?.page ?? null };
}

/** Why nothing could be tested. Throws for a mistake of the user's, and for one of ours. */
function reasonsIn(error: unknown): readonly Reason[] {
  if (error instanceof ComposeError && error.isUnsupported) {
    return [described('not-supported', error.message)];
  }
  if (error instanceof ComposeError || error instanceof SimulationError) {
    throw new UsageError(maskSecrets(error.problems?.join('\n') ?? error.message));
  }
  return stopVerdict(error).reasons;
}

/** A client sees the project whose node_modules has its module, and that folder may be a link. */
function clientRoot(test: string): string {
  const [root] = foldersOf(resolve(test));
  const modules = join(root, 'node_modules');
  return existsSync(modules) ? foldersOf(realpathSync(modules))[0] : root;
}

function freePath(runner: TestRunner, service: string): string {
  for (let n = 1; ; n++) {
    const path = testPath(runner, `${service}${n === 1 ? '' : `-${n}`}.sim`);
    if (!existsSync(path)) return path;
  }
}

function writeNew(path: string, text: string): void {
  try {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text, { flag: 'wx' });
  } catch (error) {
    throw new UsageError(writingProblem(path, codeOf(error)));
  }
}
