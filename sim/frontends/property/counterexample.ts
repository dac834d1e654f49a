/** Tells the failing run of a property once, saves it, and says how to repeat it. */
import * as fc from 'fast-check';
import { isSimulatorBug } from '../../engine/index.ts';
import { plainStyle, reportError, table, type Style } from '../../support/io/index.ts';
import {
  artifactsOf,
  checkerOf,
  failuresText,
  firstWrongStep,
  withOrigin,
  writeArtifacts,
  writeSaved,
} from '../../pipeline/index.ts';
import { needsTime, type Recording } from '../../play/index.ts';
import type { Origin, Place } from '../../pipeline/index.ts';
import { formatStory, foundAgainText, keptText, layOutFailure } from '../../report/index.ts';
import { acceptTextOf, rareNeeds, type FailureParts } from '../../report/index.ts';
import { shortestOf } from './candidates.ts';
import { confirmCounterexample } from './confirm.ts';
import type { Unjudged } from './dropped.ts';
import { GeneratedScenario } from './generated.ts';
import { InconclusiveError } from './evidence.ts';
import { blamedIn, runContextOf } from './holds.ts';
import { originOfValue } from './origin.ts';
import { propertyPlace } from './place.ts';
import { keepRegression, regressionFileOf } from './regressions.ts';
import { describeSchedule, Schedule } from './schedule.ts';
import { limitsOf } from './shrink-limits.ts';
import { withTestFrames } from './stack.ts';

type Run = Schedule | GeneratedScenario;

interface Circumstances {
  readonly place: (kept: Recording) => Place;
  readonly rows: readonly (readonly [string, string])[];
  readonly regressionFile: string | undefined;
  readonly origin: Origin;
}

/** Writes the text of a run whose files are saved. */
type Report = (style: Style) => string;

/**
 * Throws for a failed property, or with `canWait` may return a promise that rejects. It returns
 * nothing if no argument of the predicate is a run.
 */
export function throwCounterexample<T>(
  details: fc.RunDetails<T>,
  folder: string,
  canWait = false,
): Promise<never> | undefined {
  if (isSimulatorBug(details.errorInstance)) throw details.errorInstance;
  const { errorInstance: cause } = details;
  if (cause instanceof InconclusiveError) throw cause;
  const values: unknown[] = Array.isArray(details.counterexample) ? details.counterexample : [];
  const value = values.find((one) => one instanceof Schedule || one instanceof GeneratedScenario);
  if (value === undefined) return undefined;
  const fail = (): never => throwReport(value, values, details, folder);
  return confirmCounterexample(value, canWait)?.then(fail) ?? fail();
}

/** Like `throwCounterexample`, for a run that fast-check does not know to have failed. */
export function throwUnjudged<T>(
  { value: given, path, why }: Unjudged,
  passed: fc.RunDetails<T>,
  folder: string,
  canWait = false,
): Promise<never> {
  const value = given as Run;
  if (value instanceof Schedule) {
    const run = blamedIn(value);
    runContextOf(value).blamed = shortestOf(run, limitsOf(value)) ?? run;
  }
  const details = {
    ...passed,
    counterexamplePath: path,
    errorInstance: null,
    verbose: fc.VerbosityLevel.None,
  } as fc.RunDetails<T>;
  const fail = (): never => throwReport(value, [], details, folder, why);
  return confirmCounterexample(value, canWait)?.then(fail) ?? fail();
}

function throwReport<T>(
  value: Run,
  values: readonly unknown[],
  details: fc.RunDetails<T>,
  folder: string,
  said = messageOf(details),
): never {
  const { errorInstance: cause, seed } = details;
  const regressionFile = regressionFileOf(value);
  // `toHold` has the whole run in its message, and test runners print the cause of an error.
  const addsNothing =
    said === RETURNED_FALSE || said === runContextOf<Run>(blamedIn(value)).matcherMessage;
  if (value instanceof Schedule) shrinkIfEnded(value, details.runConfiguration);
  keepRegression(value);
  const run = blamedIn(value);
  const place = (kept: Recording) => propertyPlace({ seed, out: `${folder}/` }, kept, details);
  const own = said === RETURNED_FALSE ? 'The property returned false' : said.split('\n')[0];
  const others = values.filter((one) => one !== value).map((one) => fc.stringify(one));
  const rows = [
    ...(others.length === 0 ? [] : [['With', others.join(', ')] as const]),
    ['Reproduce', `${optionsText(run, details)} in fc.assert`] as const,
  ];
  const circumstances = { place, rows, regressionFile, origin: originOfValue(value, details) };
  const report =
    run instanceof Schedule ? saveSchedule(run, circumstances) : saveScenario(run, circumstances);
  const before = addsNothing && run.violation !== null ? '' : `${own}\n\n`;
  const after =
    details.verbose === fc.VerbosityLevel.None ? '' : `\n${fc.defaultReportMessage(details)}`;
  throw reportError(
    (style) => before + report(style) + after,
    (message) =>
      withTestFrames(() => new Error(message, addsNothing || cause === null ? {} : { cause })),
  );
}

/**
 * With `endOnFailure`, fast-check tries no candidate, and a test may count on the time that this
 * saves. Two runs are shrunk all the same: that of a `path`, so that the options after `Reproduce`
 * repeat the report, and a stall, which takes longer to tell unshrunk.
 */
function shrinkIfEnded<T>(value: Schedule, { endOnFailure, path = '' }: fc.Parameters<T>): void {
  const runContext = runContextOf(value);
  const { blamed } = runContext;
  if (endOnFailure !== true || blamed === undefined) return;
  const failure = blamed.caught();
  if (path === '' && (failure === null || !needsTime(failure))) return;
  runContext.blamed = shortestOf(blamed, limitsOf(value)) ?? blamed;
}

const RETURNED_FALSE = 'Property failed by returning false';

function messageOf<T>(details: fc.RunDetails<T>): string {
  const { errorInstance: cause } = details;
  if (cause instanceof Error) return cause.message;
  // If the property returns false, early versions of fast-check 3 have only this text.
  const { error } = details as { readonly error?: unknown };
  return cause === undefined && typeof error === 'string' ? error : fc.stringify(cause);
}

/** The rest of a schedule's path would skip the predicate, which chooses the run to shrink. */
function optionsText<T>(run: Run, details: fc.RunDetails<T>): string {
  const { seed, counterexamplePath, numRuns } = details;
  if (counterexamplePath === null) return `{ seed: ${seed}, numRuns: ${numRuns} }`;
  const path = run instanceof Schedule ? counterexamplePath.split(':')[0] : counterexamplePath;
  return `{ seed: ${seed}, path: "${path}", endOnFailure: true }`;
}

function saveSchedule(run: Schedule, circumstances: Circumstances): Report {
  const { place, rows, regressionFile, origin } = circumstances;
  const property = 'subject';
  const saved = describeSchedule(run, origin);
  if (!saved?.kept) {
    // The first line of a schedule's text has the seed of its world, which is of no use here.
    const steps = `${run.toString().replace(/^.*\n/, '')}\n\n`;
    if (saved === null) return () => steps + table(rows);
    const found = steps + foundAgainText(regressionFile);
    return (style) =>
      layOutFailure({ failures: [saved], found, rows, paths: null, property }, style);
  }
  const notes: string[] = [];
  const paths = writeSaved(saved, run.subject, place(saved.kept), plainStyle(notes));
  return (style) =>
    failuresText([{ ...saved, paths, regressionFile }], style, { rows, notes, property });
}

/** The scenario is the value that fast-check has generated, so it is shown with its story. */
function saveScenario(run: GeneratedScenario, circumstances: Circumstances): Report {
  const { place, rows, regressionFile, origin } = circumstances;
  const { violation, subject } = run;
  const scenario = `${run.toString().replaceAll(/^/gm, '  ')}\n\n`;
  const kept = withOrigin(run.keep(), origin, subject);
  const notes: string[] = [];
  const step = violation && kept && firstWrongStep(kept.trace, subject, runContextOf(run).written);
  const failure = violation && {
    violation,
    title: null,
    isExpected: false,
    firstWrongStep: step,
    rare: kept === null ? [] : rareNeeds(kept.trace),
    kept,
  };
  const accepting = acceptTextOf(failure ? [failure] : [], plainStyle());
  const artifacts = kept && artifactsOf(kept, subject, { accepting });
  const paths = artifacts && writeArtifacts(artifacts, place(kept), plainStyle(notes));
  const storyData = artifacts?.storyData ?? null;
  if (failure === null) {
    return (style) => {
      const story = storyData ? `${formatStory(storyData, style)}\n` : '';
      return scenario + story + table(rows) + (paths ? keptText(paths, style) : notes.join(''));
    };
  }
  const parts: FailureParts = {
    failures: [{ ...failure, storyData }],
    found: scenario + foundAgainText(regressionFile),
    rows,
    paths: paths && { ...paths, checkedBy: checkerOf(subject) },
    notes,
    property: 'base',
  };
  return (style) => layOutFailure(parts, style);
}
