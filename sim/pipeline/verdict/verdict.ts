/** Decides whether a test passed. Entry points only format the result of `verdictOf`. */
import { NotSimulatedError, type Violation, failureKey, unlessKnown } from '../../engine/index.ts';
import { isMemberCheck } from '../../progress/index.ts';
import { parseSeed, RunError } from '../../support/io/index.ts';
import type { RareNeed } from '../../report/index.ts';
import {
  inconclusiveReasons,
  knownWarnings,
  initialWarnings,
  mayViolate,
  missingFieldReason,
  notReached,
  refusalWarnings,
  runFeatures,
  SHOWS,
  showsReasons,
  suspiciousSteps,
  tallyRun,
  undecidedIn,
  unreachedIn,
  unseenViolationGaps,
  wantsViolation,
  warningsOf,
  withKinds,
  type Tally,
} from '../../evidence/index.ts';
import {
  askedBy,
  described,
  ofSingleRun,
  preventsPass,
  reason,
  type Reason,
} from '../../reasons/index.ts';
import { doubtsIn } from '../../rules/index.ts';
import type { Expectation, Prepared, Scenario } from '../../scenario/index.ts';
import { count, some } from '../../report/story/index.ts';
import type { ScenarioRun } from '../../trace/index.ts';
import { boundsText } from '../explain/bounds-text.ts';
import type { TimeLimit } from '../find/budget.ts';
import { limitedRunsText } from '../find/limited-runs.ts';
import { assertListed } from './listed.ts';
import type { TestOptions } from '../options.ts';
import type { SavedFailure } from '../save/save.ts';
import { expectsViolation, searchFor, type Target } from '../target.ts';
import type { SearchTotals } from '../find/totals.ts';

/** The `verdict` of every command's JSON. docs/verdicts.md describes it. */
export interface Verdict {
  readonly outcome: 'passed' | 'failed' | 'inconclusive' | 'interrupted';
  /** The distinct violations, including those that the scenario expects. */
  readonly failures: readonly ViolationSummary[];
  /** What prevents a pass, apart from failures. A verdict with a reason is never `passed`. */
  readonly reasons: readonly Reason[];
  /** Advice, which changes no outcome. Absent if there is none. */
  readonly warnings?: readonly Reason[];
}

export interface ViolationSummary {
  readonly invariant: string;
  readonly message: string;
  /** With `invariant`, the identity of the failure. Journals up to version 0.5.0 lack it. */
  readonly key?: string;
  /** A crash that a handler would prevent. Its entry of `known` can say `continue: true`. */
  readonly lacksHandler?: true;
  readonly expected: boolean;
  readonly trace: string | null;
  /** The behaviours in its run that POSIX or TCP allows, but that are rare on Linux. */
  readonly needs: readonly RareNeed[];
  /** The violation that its run went past, usually an early warning. */
  readonly firstWrongStep?: Pick<Violation, 'invariant' | 'event' | 'message'>;
}

interface Evidence {
  /** Absent if nothing could run, or if the verdicts of several scenarios are combined. */
  readonly runs?: { readonly scenario: Scenario | undefined; readonly tally: Readonly<Tally> };
  /** The seed of the first run. Default: the scenario's. */
  readonly seed?: string;
  /** The goals that have a witness, which may come from other runs than these. */
  readonly witnessed?: readonly string[];
  readonly expectsViolation?: boolean;
  /** The runs are all that was asked for, as in `schism run`: a missing violation is a failure. */
  readonly isComplete?: boolean;
  readonly failures?: readonly ViolationSummary[];
  /** What the runs do not show, such as a limit that ended the search. Each has its grade. */
  readonly reasons?: readonly Reason[];
  /** Whether thin evidence prevents a pass. Default: `strict` of the runs' scenario. */
  readonly strict?: boolean | undefined;
  readonly isInterrupted?: boolean;
}

export function verdictOf(evidence: Evidence): Verdict {
  const { failures = [], isInterrupted, runs, strict = runs?.scenario?.strict } = evidence;
  const all = [...(evidence.reasons ?? []), ...reasonsIn(evidence)];
  // A test that has failed needs no reason, and its report shows the warnings.
  const reasons = failures.some(isUnexpected) ? [] : all.filter((one) => preventsPass(one, strict));
  const warnings = all.filter((one) => !reasons.includes(one));
  const verdict = concluded({ failures, reasons, warnings }, isInterrupted);
  return lacksViolation(evidence) ? { ...verdict, outcome: 'failed' } : verdict;
}

/** The verdict of several tests, each of which was judged with its own `strict`. */
export function joinedVerdict(
  parts: readonly Omit<Verdict, 'outcome'>[],
  isInterrupted = false,
): Verdict {
  const failures = parts.flatMap((part) => part.failures);
  const reasons = parts.flatMap((part) => part.reasons);
  const warnings = parts.flatMap((part) => part.warnings ?? []);
  return concluded({ failures, reasons, warnings }, isInterrupted);
}

/** The reasons and the warnings, for a verdict that is judged again with further evidence. */
export function remarksOf({ reasons, warnings = [] }: Verdict): Reason[] {
  return [...reasons, ...warnings];
}

function concluded(
  { failures, reasons, warnings }: Required<Omit<Verdict, 'outcome'>>,
  isInterrupted = false,
): Verdict {
  const details = { failures, reasons, ...(warnings.length > 0 && { warnings }) };
  if (failures.some(isUnexpected)) return { outcome: 'failed', ...details };
  if (isInterrupted) return { outcome: 'interrupted', ...details };
  return { outcome: reasons.length > 0 ? 'inconclusive' : 'passed', ...details };
}

const isUnexpected = ({ expected }: ViolationSummary): boolean => !expected;

function lacksViolation({ expectsViolation, isComplete, failures = [] }: Evidence): boolean {
  return expectsViolation === true && isComplete === true && failures.length === 0;
}

/** All that the runs give to say. */
function reasonsIn(evidence: Evidence): Reason[] {
  const { failures = [], isInterrupted } = evidence;
  const { scenario, tally = {} } = evidence.runs ?? {};
  const violated = failures.map(({ invariant }) => invariant);
  const isMissing = lacksViolation(evidence);
  const hasFinished = failures.length === 0 && !isMissing && !isInterrupted;
  return [
    // A violation ends a search, so what had not happened by then is no reason.
    ...(failures.length > 0 ? [] : untested(evidence)),
    ...(hasFinished ? unreachedGoals(evidence) : []),
    ...(scenario ? knownWarnings(scenario, tally, hasFinished) : []),
    ...(scenario ? initialWarnings(scenario, violated) : []),
    ...(isMissing ? [] : notShown(evidence)),
    ...(scenario && hasFinished ? warningsOf(scenario, tally) : suspiciousSteps(tally)),
    ...(scenario && tally.searched !== undefined ? unseenViolationGaps(scenario, violated) : []),
    ...doubtsIn(tally, failures.length > 0 ? violated : undefined),
    ...refusalWarnings(scenario, tally),
  ];
}

function unreachedGoals({ runs, witnessed = [] }: Evidence): Reason[] {
  if (runs?.scenario === undefined || !runs.tally.runs) return [];
  const { scenario, tally } = runs;
  // Outside a search, `notShown` names the item that is missing.
  const answered = tally.searched === undefined ? [SHOWS] : witnessed;
  return unreachedIn(scenario, tally)
    .filter((goal) => !answered.includes(goal))
    .map((goal) => notReached(scenario, goal, tally));
}

/** An expected violation does not excuse `shows`: it may end the run before its point. */
function notShown(evidence: Evidence): Reason[] {
  const { runs, failures = [], isInterrupted } = evidence;
  if (runs?.scenario === undefined || !runs.tally.runs || isInterrupted) return [];
  // For a search, `shows` is a goal or describes another run.
  if (runs.tally.searched !== undefined || failures.some(isUnexpected)) return [];
  const missing = showsReasons(runs.scenario, runs.tally);
  return hasOwnSeed(evidence) ? missing.map((one) => askedBy(one, SHOWS)) : missing;
}

/** A scenario that states a seed promises its `shows` for that seed only. */
function hasOwnSeed({ runs, seed }: Evidence): boolean {
  const stated = runs?.scenario?.seed;
  return seed === undefined || stated === undefined || parseSeed(String(stated)) === seed;
}

function untested({ runs, expectsViolation }: Evidence): Reason[] {
  if (runs !== undefined && !runs.tally.runs) return [reason('no-runs', {})];
  if (expectsViolation) return [reason('expected-violation-missing', {}, runFeatures(runs?.tally))];
  return runs?.scenario === undefined ? [] : inconclusiveReasons(runs.scenario, runs.tally);
}

type Recorded = Pick<ViolationSummary, 'trace' | 'needs'>;

/** A violation that was not shrunk. */
export function violatedBy(
  violation: Violation,
  expectation: Expectation,
  { trace, needs }: Recorded = { trace: null, needs: [] },
): ViolationSummary {
  const expected = mayViolate(expectation, violation.invariant);
  return { ...identityOf(violation), expected, trace, needs };
}

function identityOf(violation: Violation): Omit<ViolationSummary, 'expected' | keyof Recorded> {
  const { invariant, message, lacksHandler } = violation;
  return { invariant, message, key: failureKey(violation), ...(lacksHandler && { lacksHandler }) };
}

export function violatedIn(saved: SavedFailure): ViolationSummary {
  const { violation, isExpected: expected, paths, rare: needs, firstWrongStep } = saved;
  const trace = paths?.trace ?? null;
  return withWrongStep({ ...identityOf(violation), expected, trace, needs }, firstWrongStep);
}

export function withWrongStep(
  failure: ViolationSummary,
  step: ViolationSummary['firstWrongStep'] | null,
): ViolationSummary {
  if (!step) return failure;
  const { invariant, event, message } = step;
  return { ...failure, firstWrongStep: { invariant, event, message } };
}

interface Searched extends Pick<Evidence, 'reasons' | 'isInterrupted'> {
  readonly totals: SearchTotals;
  readonly saved: SavedFailure | null;
  /** Further distinct failures. */
  readonly others?: readonly SavedFailure[];
  /** Set if a time limit has ended the search early; see `cutOf`. */
  readonly cut?: Reason | null;
  readonly limit?: TimeLimit | null;
  readonly options?: Pick<TestOptions, 'runs' | 'requireAllRuns'>;
}

export function searchVerdict(target: Target, searched: Searched): Verdict {
  const { totals, saved, others = [], reasons = [], isInterrupted = false } = searched;
  const cuts = isInterrupted ? [] : cutReasons(searched);
  const verdict = verdictOf({
    runs: { scenario: target.subject.scenario, tally: totals.tally },
    witnessed: totals.witnesses.map(({ goal }) => goal),
    expectsViolation: expectsViolation(target),
    failures: saved === null ? [] : [saved, ...others].map(violatedIn),
    reasons: [...totals.undecided, ...totals.warnings, ...reasons, ...cuts],
    isInterrupted,
  });
  const all = verdict.reasons.map((one) => withBounds(one, target));
  return { ...verdict, reasons: totals.runs === 1 ? all.map(ofSingleRun) : all };
}

function cutReasons({ cut, limit, totals, options = {} }: Searched): Reason[] {
  if (!cut) return [];
  if (options.requireAllRuns === true) return [askedBy(cut, 'requireAllRuns')];
  if (limit?.kind === 'flag' || limit?.kind === 'option') {
    return [totals.runs === 1 ? askedBy(cut, 'time') : cut];
  }
  // A test that states no runs must not turn red because its machine is busy.
  return [2 * totals.runs < (options.runs ?? 0) ? askedBy(cut, 'runs') : cut];
}

/** Says how far the search has looked for a goal. */
function withBounds(given: Reason, target: Target): Reason {
  if (given.code !== 'not-reached') return given;
  const { code, data, message } = withKinds(
    given,
    target.subject.scenario,
    target.subject.catalogue,
  );
  const bounds = boundsText(target.subject, searchFor(target));
  return { code, data: { ...data, bounds }, message: `${message}\n    bounds: ${bounds}` };
}

/** The verdict of a single run, which must cover everything that its scenario asks for. */
export function runVerdict(run: ScenarioRun, prepared: Prepared, recorded: Recorded): Verdict {
  const { scenario, expectation } = prepared;
  const violation = unlessKnown(run.violation);
  assertListed(violation, prepared.world);
  const failures = violation === null ? [] : [violatedBy(violation, expectation, recorded)];
  const evidence = {
    runs: { scenario, tally: tallyRun(prepared, run.world) },
    seed: prepared.world.seed,
    expectsViolation: wantsViolation(expectation),
    isComplete: run.reason !== 'events' && run.reason !== 'interrupted',
    isInterrupted: run.reason === 'interrupted',
    failures,
  };
  // As with an expected violation, what would have come after it is no gap.
  if (run.violation?.isKnown === true && !evidence.expectsViolation) {
    return verdictOf({ reasons: knownWarnings(scenario, evidence.runs.tally, false) });
  }
  const verdict = verdictOf(evidence);
  const open = undecidedIn(run, prepared);
  // Nearly any other reason says better why invariants are untested.
  const isExplained =
    ['failed', 'interrupted'].includes(verdict.outcome) ||
    verdict.reasons.some(({ code }) => code !== 'liveness-untested');
  if (open.length === 0 || (isExplained && run.reason !== 'events')) return verdict;
  const why = described('invariants-untested', untestedText(run, open), { invariants: open });
  const named = open.filter((id) => prepared.named.has(id));
  const ofFields = named.flatMap((id) => missingFieldReason(id, evidence.runs.tally) ?? []);
  return verdictOf({ ...evidence, reasons: [why, ...ofFields] });
}

/** Invariants that were never evaluated are named first. */
function untestedText({ reason, events, violation, world }: ScenarioRun, open: readonly string[]) {
  const never = open.filter((id) => world.unjudged.includes(id));
  const names = some([...new Set([...never, ...open])], 5);
  const still = `${names} ${open.length === 1 ? 'is' : 'are'} still untested`;
  if (violation !== null) return `the run ended when ${violation.invariant} was violated; ${still}`;
  if (reason === 'events') return `after ${count(events, 'event')} (max_events) ${still}`;
  const ended = `the run ended before ${names} ${open.length === 1 ? 'was' : 'were'} tested`;
  if (!open.some(isMemberCheck)) return ended;
  return `${ended}; only \`schism search\` and properties check the progress of a class`;
}

/** The verdict of a test that Schism could not go on with. Rethrows any other error. */
export function stopVerdict(error: unknown): Verdict {
  const { cause, data: run } = error instanceof RunError ? error : { cause: error, data: {} };
  if (!(cause instanceof NotSimulatedError)) throw error;
  const files = [run.trace && `trace: ${run.trace}`, run.log && `log: ${run.log}`];
  const message = [cause.message, limitedRunsText(run), ...files].filter(Boolean).join('\n');
  return verdictOf({ reasons: [described(cause.reason, message, { ...cause.data, ...run })] });
}
