/** Works out the options of `simulate` for a project, runs them, and writes them into a test. */
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { ComposeError } from '../compose/index.ts';
import { NotSimulatedError } from '../engine/index.ts';
import { codeOf, maskSecrets, UsageError, writingProblem } from '../io/index.ts';
import { SERVICE_CHECKS } from '../scenario/index.ts';
import { simulated, SimulationError, type Reported } from '../simulate/index.ts';
import { detectRunner, runnerNamed, testCommand, testPath } from '../test-runner/index.ts';
import type { TestRunner } from '../test-runner/index.ts';
import { causeOf } from './cause.ts';
import { planLoad, type Wishes } from './load.ts';
import { StartError } from './probe.ts';
import { readProject } from './project.ts';
import { stagesOf, type Stage } from './stages.ts';
import { asFunction, clientText, testText, type WrittenTest } from './test-text.ts';

export interface TryOptions extends Wishes {
  readonly compose?: string | undefined;
  readonly run?: string | undefined;
  readonly setup?: string | undefined;
  readonly skip?: readonly string[] | undefined;
  /** The budget of all stages together. */
  readonly runs: number;
  readonly timeMs: number;
  readonly signal: AbortSignal;
}

export interface Progress {
  /** What was read or decided. It is also in the report. */
  onSummary(text: string): void;
  /** `run`: how many runs of this step are done. */
  onStep(step: string, run?: number): void;
}

interface Finding {
  /** The id of the violated invariant. */
  readonly check: string;
  readonly message: string;
  readonly place: string | null;
  readonly seed: number;
  readonly trace: string | null;
  readonly page: string | null;
}

export interface Report {
  verdict: 'passed' | 'failed' | 'inconclusive';
  readonly summary: string[];
  readonly seed: number;
  readyMs: number | null;
  runs: number;
  /** By HTTP status, or `no answer`. */
  readonly requests: Record<string, number>;
  readonly findings: Finding[];
  /** Why the result is inconclusive, or why a stage is. */
  readonly doubts: string[];
  test: { readonly file: string; readonly command: string } | null;
}

const ISOLATED =
  'no request reaches a dependency of the service. Name a URL that does, as in: schism try /orders';

/** Tests the project in the current folder. Throws a `UsageError` for the user's mistakes. */
export async function tryService(options: TryOptions, progress: Progress): Promise<Report> {
  const report: Report = {
    verdict: 'inconclusive',
    summary: [],
    seed: options.seed,
    readyMs: null,
    runs: 0,
    requests: {},
    findings: [],
    doubts: [],
    test: null,
  };
  try {
    await work(options, progress, report);
  } catch (error) {
    report.doubts.push(doubtIn(error));
  }
  return report;
}

async function work(options: TryOptions, progress: Progress, report: Report): Promise<void> {
  const say = (text: string) => {
    report.summary.push(maskSecrets(text));
    progress.onSummary(maskSecrets(text));
  };
  const project = readProject(options);
  say(project.summary);
  const runner = detectRunner('.') ?? runnerNamed('node', '.');
  const anyTest = testPath(runner, 'sim');
  const { setup, signal } = options;
  const programs: Readonly<Record<string, unknown>> = {
    ...project.options(anyTest),
    ...(setup !== undefined && { setup }),
    checks: SERVICE_CHECKS,
    // A slow exit loses nothing by itself; graceful-shutdown checks the requests.
    skip: ['programs/stops-in-time', ...(options.skip ?? [])],
  };
  progress.onStep('loading and starting the programs');
  const load = await planLoad(project, options, programs, resolve(anyTest));
  report.readyMs = load.readyMs;
  say(load.summary);

  const file = freePath(runner, load.service);
  const stages = stagesOf(project, load.service);
  const runs = Math.ceil(options.runs / stages.length);
  const seconds = Math.ceil(options.timeMs / stages.length / 1000);
  const { service, ready } = load;
  const own = (programs['programs'] ?? {}) as Readonly<Record<string, object>>;
  const shared = {
    ...programs,
    ...(ready !== null && { programs: { ...own, [service]: { ...own[service], ready } } }),
    duration: '10s',
    runs,
    time: `${seconds}s`,
  };
  const client = asFunction(clientText(load));
  const tests: WrittenTest[] = [];
  for (const stage of stages) {
    const { title, faults } = stage;
    const given = { ...shared, client, faults, seed: options.seed, signal };
    const found = signal.aborted ? null : await search(stage, given, file, progress, report);
    const comment = found === null ? undefined : `schism try found: ${found.message}`;
    tests.push({ title, comment, options: { faults, ...(found && { seed: found.seed }) } });
    // Without any fault, both stages meet the same bug.
    const isKnown = report.findings.some(
      (one) => one.check === found?.check && one.place === found.place,
    );
    if (found !== null && !isKnown) report.findings.push(found);
  }
  // The stages notice the same two problems, but know less about their causes.
  const isUnbroken = report.doubts.some((one) => /^no fault of these kinds.*\bbreak\b/.test(one));
  const cause = load.doubt ?? (load.isIsolated && isUnbroken ? ISOLATED : null);
  if (cause !== null) {
    const others = report.doubts.filter((one) => !/^no (?:request of a|fault of these)/.test(one));
    report.doubts.splice(0, Infinity, maskSecrets(cause), ...others);
  }
  if (report.findings.length === 0 && (report.doubts.length > 0 || signal.aborted)) return;
  report.verdict = report.findings.length > 0 ? 'failed' : 'passed';
  // Loading a large service may take a minute or two, and `time` does not include it.
  writeNew(file, testText(runner, shared, load, tests, 1000 * (seconds + 150)));
  report.test = { file, command: testCommand(runner, file) };
}

async function search(
  { title }: Stage,
  given: { readonly signal: AbortSignal },
  file: string,
  progress: Progress,
  report: Report,
): Promise<Finding | null> {
  progress.onStep(`checking that ${title}`);
  let reported: Reported | undefined;
  try {
    await simulated(given, resolve(file), {
      onRun: (run) => progress.onStep(title, run + 1),
      onSearched({ runs, requests = {} }, hasFound) {
        report.runs += runs;
        for (const [status, n] of Object.entries(requests)) {
          report.requests[status] = (report.requests[status] ?? 0) + n;
        }
        if (hasFound) progress.onStep('shrinking the failure');
      },
      onFailure: (failure) => (reported = failure),
      warn() {},
    });
  } catch (error) {
    const doubt = reported !== undefined || error === given.signal.reason ? null : doubtIn(error);
    if (doubt !== null && !report.doubts.includes(doubt)) report.doubts.push(doubt);
  }
  if (reported === undefined) return null;
  const { text, place, missingHost } = causeOf(reported);
  if (missingHost !== undefined) {
    const doubt = maskSecrets(`${text}, but ${missingHost}`);
    if (!report.doubts.includes(doubt)) report.doubts.push(doubt);
    return null;
  }
  const { violation, paths } = reported.saved;
  return {
    check: violation.invariant,
    message: maskSecrets(place === null ? text : `${text} (${place})`),
    place,
    seed: reported.runSeed,
    trace: paths?.trace ?? null,
    page: paths?.page ?? null,
  };
}

/** Why nothing could be tested. Throws for a mistake of the user's, and for one of ours. */
function doubtIn(error: unknown): string {
  if (!(error instanceof Error)) throw error;
  const text = maskSecrets(error.message).replace(/add '(\S+)' to skip/, 'pass --skip $1');
  const isUnsupported = error instanceof ComposeError && error.isUnsupported;
  if (isUnsupported || error instanceof StartError || error instanceof NotSimulatedError)
    return text;
  if (error instanceof SimulationError && text.startsWith('inconclusive: ')) {
    return text
      .slice('inconclusive: '.length)
      .replace(/\n+ *Reproduce .*/, '')
      .replace(/For more, set time: .*/, 'Raise --time');
  }
  if (![ComposeError, SimulationError, UsageError].some((type) => error instanceof type))
    throw error;
  throw new UsageError(
    text.replace(/^the options of simulate have .*\n/, '').replaceAll(/^ {2}/gm, ''),
  );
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
