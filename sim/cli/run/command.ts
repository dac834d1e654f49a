/** `schism run`: validates all scenario files, then runs them one by one. */
import { coveredBy, tallyRun } from '../../evidence/index.ts';
import { obstacleWarning, type Subject } from '../../load/run/index.ts';
import { described } from '../../reasons/index.ts';
import {
  addOrigin,
  addToTrace,
  baseNameOf,
  originOfTrace,
  placeOf,
  safeName,
  stemOf,
  limitingStarts,
  loadingOf,
  saveWarningOfSeed,
  verdictOf,
  warningIdsOf,
  withWarningRuns,
  type TestOptions,
} from '../../pipeline/index.ts';
import { basename, dirname, join } from 'node:path';
import {
  annotate,
  attempts,
  chooseSeed,
  discard,
  ExitCode,
  isFile,
  isFolder,
  number,
  openOutput,
  UsageError,
  VERDICT_CODES,
  writeWhole,
} from '../terminal/index.ts';
import type { Output, Session, UserProblem } from '../terminal/index.ts';
import {
  junitText,
  markWrongStep,
  saveWriteUp,
  writeHtmlReport,
  writeUp,
  type TestCase,
} from '../../report/index.ts';
import { caseNotRun, caseOf } from './test-cases.ts';
import { MOST_RUNS, runMany } from './many-seeds.ts';
import {
  jobsOf,
  InputError,
  inputErrorOf,
  optionsOf,
  wholeNumber,
  type Usable,
} from '../input/index.ts';
import { askFirst } from './regressions.ts';
import { noteSearchedFailure } from './reproduce.ts';
import type { TraceEnds } from '../../trace/index.ts';
import { jsonOf } from './report-json.ts';
import { needsIn, printHead, printResult, reasonOf } from './report.ts';
import type { RunFlags } from './flags.ts';
import type { RunReport, Plan } from './run-one.ts';
import { runToHarm } from './to-harm.ts';
import { openPoints, type OpenPoint } from './study/open.ts';
import { pointsOf, type Point } from './study/points.ts';
import { keepJunit, withJunit, writeVerdict } from '../testing/index.ts';

const OUT_WITHOUT_TRACE = '--out: cannot be combined with --no-trace; remove one of them';

/** The runs of each of several points, without --runs. */
const USUAL_RUNS = 10;

/** Returns the exit code. */
export async function runCommand(
  files: readonly string[],
  flags: RunFlags,
  session: Session,
): Promise<ExitCode> {
  const { io } = session;
  const problems: string[] = [];
  const points = pointsOf(flags.set ?? [], problems);
  const isStudy = (flags.runs ?? flags.csv ?? flags.report) !== undefined || points.length !== 1;
  if (isStudy) return many(files, { points, problems }, flags, session);
  if (problems.length > 0) throw new UsageError(problems.join('\n'));
  if (flags.regressions !== undefined && files.length > 1)
    throw new UsageError('--regressions: a folder belongs to one scenario; run each with its own');
  const { opened, options } = await openAll(files, points, flags, session);
  const { plans, junit } = planAll(opened, options, flags, session);
  let isInterrupted = false;
  const stopListening = io.onInterrupt(() => {
    isInterrupted = true;
    io.note('interrupted: stopping the run and saving its trace; press Ctrl-C again to exit now\n');
  });
  const outcomes: RunReport[] = [];
  const cases: TestCase[] = [];
  try {
    for (const [i, planned] of plans.entries()) {
      if (i > 0 && isInterrupted) break;
      if (i > 0 && flags.json !== true && flags.quiet !== true) io.print('\n');
      const until = options.time === undefined ? null : io.clock() + options.time / 1000;
      const isOver = (): boolean => isInterrupted || (until !== null && io.clock() >= until);
      const asked = await askFirst(planned, flags.regressions, io, isOver);
      const { plan } = asked;
      printHead(plan, flags, session);
      const warning = obstacleWarning(plan.open);
      if (warning !== null) io.note(`${warning}\n`);
      const report = await limitingStarts(loadingOf(plan.file, options, session), async () => {
        const own = await runToHarm(plan, planned.open, flags, session, isOver);
        const near = await asked.further(own);
        if (near === null) return own;
        printHead(near, flags, session);
        return runToHarm(near, planned.open, flags, session, isOver);
      });
      const isCut = report.outcome === 'interrupted' && !isInterrupted;
      const outcome = asked.conclude(isCut ? outOfTime(report) : saveWarnings(report, session));
      const covered = coveredBy(tallyRun(outcome.plan.open, outcome.run.world));
      writeVerdict(io, { ...outcome.verdict, covered });
      cases.push(caseOf(outcome));
      await noteTest(outcome, planned.open);
      const page = outcome.run.violation === null ? null : keepReports(outcome, flags, session);
      printResult(outcome, page, flags, session);
      noteSearchedFailure(outcome, session);
      outcomes.push(outcome);
    }
  } catch (error) {
    const broken = opened[cases.length] as Usable;
    cases.push({ ...caseNotRun(broken), kind: 'error', lines: [textOf(error)] });
    throw error;
  } finally {
    stopListening();
    // Report every scenario to CI, even if one run threw.
    annotate(session.exact, outcomes.filter(({ outcome }) => outcome === 'failed').map(remarkOf));
    if (junit !== null)
      keepJunit(junit, [...cases, ...opened.slice(cases.length).map(caseNotRun)], io);
  }
  if (flags.json === true) {
    const values = outcomes.map(jsonOf);
    // JSON form: One run, or a list of them for several files
    io.print(`${JSON.stringify(files.length === 1 ? values[0] : values)}\n`);
  } else if (outcomes.length > 1) io.print(summary(outcomes));
  return worst(outcomes);
}

function saveWarnings(report: RunReport, style: Session): RunReport {
  if (report.outcome === 'interrupted' || warningIdsOf(report.verdict).length === 0) return report;
  const { open, seed, trace } = report.plan;
  const place = trace !== null && isFile(trace.path) ? report.plan.place : null;
  const verdict = withWarningRuns(report.verdict, (id) =>
    saveWarningOfSeed(open, id, seed, { place, style }),
  );
  return { ...report, verdict };
}

function outOfTime(report: RunReport): RunReport {
  const message = 'the time limit ended the run before its duration; raise --time';
  const verdict = verdictOf({
    reasons: [described('search-cut', message, { runs: 0, wanted: 1, asked: ['duration'] })],
  });
  return { ...report, verdict, outcome: verdict.outcome };
}

function textOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

function remarkOf(outcome: RunReport): UserProblem {
  return { file: outcome.plan.file, message: reasonOf(outcome) };
}

/** --runs saves the runs of warnings, and with --out failing ones. A seed repeats any other. */
async function many(
  files: readonly string[],
  { points, problems }: { readonly points: readonly Point[]; readonly problems: string[] },
  flags: RunFlags,
  session: Session,
): Promise<ExitCode> {
  const { out, log, metrics, junit, verbose } = flags;
  const kept = Object.entries({
    '--log': log,
    '--metrics': metrics,
  })
    .filter(([, value]) => value !== undefined)
    .map(([flag]) => flag);
  if (verbose > 0) kept.push('--verbose');
  const study = flags.runs === undefined ? 'a study' : '--runs';
  for (const flag of kept)
    problems.push(
      `${flag}: cannot be combined with ${study}; find the seed first, then use --seed`,
    );
  if (points.length > 1 && flags.regressions !== undefined)
    problems.push('--regressions: a folder belongs to one scenario; give each --set one value');
  if (!flags.trace && out !== undefined) problems.push(OUT_WITHOUT_TRACE);
  if (files.length > 1) problems.push(`${study}: expected one scenario`);
  const asked = flags.runs ?? String(points.length > 1 ? USUAL_RUNS : 1);
  const runs = attempts(problems)(() => wholeNumber('--runs', asked, MOST_RUNS));
  if (runs && runs * points.length > MOST_RUNS) {
    const most = number(Math.floor(MOST_RUNS / points.length));
    problems.push(`--runs: expected at most ${most} for ${number(points.length)} points`);
  }
  const jobs = attempts(problems)(() => jobsOf(flags.jobs));
  if (problems.length > 0 || !runs || !jobs) throw new UsageError(problems.join('\n'));
  const { opened, options } = await openAll(files, points, flags, session);
  const [{ file, open }] = opened as [OpenPoint];
  const { verdict, covered } = await withJunit(
    junit,
    { file, name: open.scenario.name },
    session.io,
    () => runMany({ file, opened, runs, jobs, options }, flags, session),
  );
  writeVerdict(session.io, { ...verdict, covered });
  return VERDICT_CODES[verdict.outcome];
}

/** A run that has gone past an early warning skips it, but the check of a fix must not. */
async function noteTest({ plan, trace, firstWrongStep }: RunReport, test: Subject): Promise<void> {
  if (!firstWrongStep || trace === null || plan.trace === null || !isFile(plan.trace.path)) return;
  addOrigin(plan.trace.path, trace, await originOfTrace(trace, test), plan.open);
}

/**
 * Writes the reports beside the trace, unless the trace went to a pipe and cannot be read back.
 * Returns the path of the HTML report.
 */
function keepReports(outcome: RunReport, flags: RunFlags, session: Session): string | null {
  const { trace } = outcome.plan;
  if (trace === null || !isFile(trace.path) || outcome.trace === null) return null;
  const rare = needsIn(outcome);
  const story = markWrongStep(outcome.storyData, outcome.firstWrongStep);
  const { invariants } = outcome.prepared.world;
  const texts = writeUp(outcome.trace, story, { invariants, rare });
  const written = addToTrace(trace.path, outcome.trace, () => ({
    page: flags.html ? writeHtmlReport(trace.path, story, session, rare) : null,
    ...saveWriteUp(trace.path, texts, session),
  }));
  const { page = null, markdown } = written ?? {};
  // Otherwise the result names the report.
  const isBrief = flags.json === true || flags.quiet === true;
  if (page !== null && isBrief) session.io.note(`HTML report: ${page}\n`);
  // Scripts pass --no-html, and expect no note about reports then.
  const isNamed = flags.html && (isBrief || flags.verbose > 0);
  if (markdown !== undefined && isNamed) session.io.note(`Markdown report: ${markdown}\n`);
  return page;
}

/** Opens all scenarios. If any is invalid, records that in the JUnit file and throws. */
async function openAll(
  files: readonly string[],
  points: readonly Point[],
  flags: RunFlags,
  session: Session,
): Promise<{ readonly opened: OpenPoint[]; readonly options: TestOptions }> {
  const { junit } = flags;
  const problems: string[] = [];
  const options = optionsOf(flags, problems);
  const attempts = await limitingStarts(loadingOf(files[0] ?? '-', options, session), () =>
    openPoints(files, points, options, session),
  );
  attempts.push(...problems.map((refusal) => ({ file: files[0] ?? '-', refusal })));
  const opened = attempts.filter((attempt) => 'open' in attempt);
  if (opened.length === attempts.length) return { opened, options };
  const mistakes = inputErrorOf(attempts);
  try {
    if (junit !== undefined)
      writeWhole(junit, 'JUnit file', junitText(attempts.map(caseNotRun)), files);
  } catch (error) {
    session.io.note(`${textOf(error)}\n`);
  }
  throw mistakes;
}

/** Opens all output files before the first run, so that an unwritable path is reported at once. */
function planAll(
  opened: readonly Usable[],
  options: TestOptions,
  flags: RunFlags,
  { io }: Session,
): { readonly plans: readonly Plan[]; readonly junit: Output | null } {
  const files = opened.map(({ file }) => file);
  const seeds = opened.map(({ open }) =>
    chooseSeed(flags.seed, open.scenario.seed, io.env['SCHISM_SEED']),
  );
  const names = traceNames(files, seeds);
  const problems: string[] = [];
  const attempt = attempts(problems);
  const output = (
    flag: string,
    value: string | undefined,
    name: string,
    format: Output['format'],
  ) =>
    value === undefined
      ? null
      : attempt(() => openOutput(outputPath(flag, value, name, files), format, files));
  const { trace, out, log, metrics, junit } = flags;
  if (flags.jobs !== undefined)
    problems.push('--jobs: applies only with --runs; a single run uses one thread');
  if (!trace && out !== undefined) problems.push(OUT_WITHOUT_TRACE);
  const plans = opened.map(({ file, open }, i): Plan => {
    const name = names[i] as string;
    const seed = seeds[i] as string;
    const { owner } = placeOf(
      file,
      seed,
      out,
      { ...options, set: flags.set, input: open.text, scenario: open.scenario },
      'run',
    );
    const hasMade = ({ header, footer }: TraceEnds): boolean =>
      header.scenario.text === open.text && header.seed === seed && !footer?.search;
    const place = { name, out, owner: { ...owner, hasMade }, hasPage: flags.html };
    const free = basename(stemOf(place));
    return {
      file,
      open,
      seed,
      place,
      trace: output('--out', trace ? (out ?? 'out/') : undefined, `${free}.msgpack`, 'trace'),
      log: output('--log', log, `${name}.jsonl`, 'JSON log'),
      metrics: output('--metrics', metrics, `${name}.prom`, 'file of metrics'),
    };
  });
  const results =
    junit === undefined ? null : attempt(() => openOutput(junit, 'JUnit file', files));
  if (problems.length === 0) return { plans, junit: results };
  const outputs = [...plans.flatMap((plan) => [plan.trace, plan.log, plan.metrics]), results];
  for (const one of outputs) if (one !== null) discard(one);
  throw new InputError([], [...new Set(problems)]);
}

/**
 * Unique names such as `split-brain-42`. If two scenarios have the same name, adds the folder, and
 * then a number.
 */
function traceNames(files: readonly string[], seeds: readonly string[]): string[] {
  const bases = files.map(baseNameOf);
  const taken = new Set<string>();
  return files.map((file, i) => {
    const base = bases[i] as string;
    const isTwin = bases.indexOf(base) !== bases.lastIndexOf(base);
    const folder = isTwin ? `${basename(dirname(file))}-` : '';
    const name = safeName(`${folder}${base}-${seeds[i]}`);
    let free = name;
    for (let n = 2; taken.has(free); n++) free = `${name}-${n}`;
    taken.add(free);
    return free;
  });
}

/** Resolves an output flag, which names either a file or a folder to put `name` in. */
function outputPath(flag: string, value: string, name: string, files: readonly string[]): string {
  if (/[/\\]$/.test(value) || isFolder(value)) return join(value, name);
  if (files.length === 1) return value;
  throw new UsageError(
    `${flag} ${value}: with several scenarios, name a folder, such as ${value}/`,
  );
}

const codes = { ...VERDICT_CODES, unusable: ExitCode.usage };

/** The first of these outcomes that occurs determines the exit code. */
const severity = ['interrupted', 'unusable', 'failed', 'inconclusive', 'passed'] as const;

function worst(outcomes: readonly RunReport[]): ExitCode {
  const found = severity.find((word) => outcomes.some(({ outcome }) => outcome === word));
  // A saved schedule may have needed a retired key, which is no mistake of its user.
  const isMistake = ({ outcome, plan }: RunReport): boolean =>
    outcome === 'unusable' && plan.open.scenario.retired === undefined;
  if (found === 'unusable' && !outcomes.some(isMistake)) return ExitCode.diverged;
  return found === undefined ? ExitCode.interrupted : codes[found];
}

function summary(outcomes: readonly RunReport[]): string {
  const counts = severity
    .toReversed()
    .map((word) => [word, outcomes.filter(({ outcome }) => outcome === word).length] as const)
    .filter(([, number]) => number > 0)
    .map(([word, number]) => `${number} ${word}`);
  return `\n${outcomes.length} scenarios: ${counts.join(', ')}\n`;
}
