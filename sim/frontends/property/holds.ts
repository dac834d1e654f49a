/**
 * `holds` of a schedule and of a generated scenario. A run ends at its first violation. To answer
 * for another invariant, it is repeated with only that invariant.
 */
import { historyOf, type ClientHistory } from '../../history/index.ts';
import { aside, handlersDoNotThrow } from '../../engine/index.ts';
import { PROGRESS } from '../../progress/index.ts';
import { perSubject, tryChanged, type Subject } from '../../load/run/index.ts';
import { described, type Reason } from '../../reasons/index.ts';
import { checkingOnly, goingPast, warningsIn } from '../../pipeline/index.ts';
import { hint, knownInvariants, setting } from '../../scenario/index.ts';
import { warnOnce, type Evidence, type Run, type Source, type Use } from './evidence.ts';

export type { Run };

/** Changes which invariants a subject checks. Null if the result is invalid. */
type Change = (subject: Subject) => Subject | null;

/** What a run needs in order to answer `holds`. It is kept apart from the public classes. */
interface RunContext<T extends Run> {
  /** The subject of the test. That of the run also skips the invariants that it has gone past. */
  written: Subject;
  /** Set if the values of the arbitrary differ in the invariants that they check. */
  source?: Source;
  /** Makes the same run of a changed subject. */
  repeat(change: Change): T | null;
  /** The further runs for which this value answers, such as the rest of its batch. */
  others?: (invariant: string) => Iterable<T>;
  evidence?: Evidence | undefined;
  use: Use;
  /** Set once a generated scenario has been run. */
  hasRun?: true;
  /** Whether the run violates nothing but early warnings, once that is known. */
  isHarmless?: boolean;
  /** The run for which `holds` was last false. */
  blamed?: T;
  /** The message with which `toHold` has failed for this run. It tells the whole run. */
  matcherMessage?: string;
}

const runContexts = new WeakMap<Run, RunContext<Run>>();

/** The constructor of a run calls this. */
export function createRunContext<T extends Run>(run: T, repeat: RunContext<T>['repeat']): void {
  runContexts.set(run, { written: run.subject, repeat, use: { number: 0 } });
}

export function runContextOf<T extends Run>(run: T): RunContext<T> {
  return runContexts.get(run) as RunContext<T>;
}

/** Marks a run as one of the test that has the subject `written`. */
export function belongingTo<T extends Run>(written: Subject, run: T): T {
  runContextOf(run).written = written;
  return run;
}

/** The run to shrink, tell and save if a property fails for this value. */
export function blamedIn<T extends Run>(value: T): T {
  return runContextOf(value).blamed ?? value;
}

/** From now on, every read of the value counts as the predicate's. */
export function watchUse(value: Run, evidence: Evidence, unread?: string): void {
  runContextOf(value).use = Object.assign(evidence.addUse(), { unread });
  noteViolated(value, unread);
}

function noteViolated(value: Run, invariant: string | undefined): void {
  if (invariant === undefined) return;
  const { use } = runContextOf(value);
  use.violated ??= invariant;
  use.value = value;
}

/** A run ends at its first violation, so its history may lack the harm that follows. */
export function historyIn(value: Run): ClientHistory {
  const { world } = value;
  const { use } = runContextOf(value);
  const { hasReadViolation = false } = use;
  use.cutBy = value.violation?.invariant;
  noteViolated(value, use.cutBy);
  use.hasReadViolation = hasReadViolation;
  return historyOf(world);
}

export function holdsIn(value: Run, invariant: string | undefined): boolean {
  const runContext = runContextOf(value);
  const { use } = runContext;
  const { hasReadViolation = false } = use;
  const failing = invariant === undefined ? value.violation && value : failingRun(value, invariant);
  if (failing !== null) runContext.blamed = failing;
  if (invariant === undefined && runContext.evidence) runContext.evidence.asksForAll = true;
  use.refuted ??= failing?.violation?.invariant;
  noteViolated(value, use.refuted);
  // The reads above are not the predicate's.
  use.hasReadViolation = hasReadViolation;
  return failing === null;
}

/** The first run of a value that violates the invariant, or in which a handler throws. */
export function failingRun<T extends Run>(value: T, invariant: string): T | null {
  const { written, source, others, evidence } = runContextOf(value);
  if (value.violation?.invariant === invariant) return value;
  const test = source?.subject ?? written;
  if (!checkedIn(test).includes(invariant)) {
    reportUnchecked(test, invariant, evidence);
    return null;
  }
  evidence?.asked.add(invariant);
  const own = followToEnd(value, invariant);
  if (own !== null) return own;
  for (const other of others?.(invariant) ?? []) {
    const failing = followToEnd(other, invariant);
    if (failing !== null) return failing;
  }
  return null;
}

function followToEnd<T extends Run>(first: T, invariant: string): T | null {
  // No run can go on past an error, and correct code throws none.
  if (first.violation?.invariant === handlersDoNotThrow.id) return first;
  if (hasOnlyOtherWarnings(first, invariant)) return null;
  const hasGonePast = first.subject.scenario.skip?.includes(invariant) === true;
  let run = hasGonePast ? repeated(first, (subject) => checking(subject, invariant)) : first;
  // The subject of a stall names that check in any case, so only the test's can tell.
  let listsProgress = checkedIn(runContextOf(first).written).includes(PROGRESS);
  while (run !== null && run.violation !== null) {
    const ending = run.violation.invariant;
    if (ending === invariant) return run;
    // A strategy reports a lack of progress by itself, once its run is over.
    if (ending === PROGRESS && !listsProgress) return null;
    listsProgress &&= ending !== PROGRESS;
    run = onwardFrom(run, ending, invariant);
    // Only generated runs count as evidence; the candidates of a shrink do not.
    if (run === null && invariant !== handlersDoNotThrow.id) {
      runContextOf(first).evidence?.addGap(endedEarly(invariant, ending));
    }
  }
  return null;
}

/** Most early warnings lead to no harm. One repeated run then answers for all other invariants. */
function hasOnlyOtherWarnings(run: Run, asked: string): boolean {
  if (run.violation === null || run.subject.scenario.skip?.includes(asked)) return false;
  const warnings = warningsIn(run.subject);
  if (warnings.includes(asked) || !warnings.includes(run.violation.invariant)) return false;
  const runContext = runContextOf(run);
  runContext.isHarmless ??= repeated(run, (one) => goingPast(one, warnings))?.violation === null;
  return runContext.isHarmless;
}

function onwardFrom<T extends Run>(run: T, ending: string, asked: string): T | null {
  if (ending === handlersDoNotThrow.id) return null;
  // A scenario cannot select the invariant that handlers do not throw.
  return repeated(run, (subject) => checkingOnly(subject, asked) ?? goingPast(subject, [ending]));
}

function repeated<T extends Run>(run: T, change: Change): T | null {
  const runContext = runContextOf(run);
  return aside(() => {
    const again = runContext.repeat(change);
    if (again === null) return null;
    runContextOf(again).evidence = runContext.evidence;
    // A run is performed on first access, which has to happen inside this block.
    void again.world;
    return belongingTo(runContext.written, again);
  });
}

const checking = perSubject((subject, invariant: string) => {
  const skip = subject.scenario.skip?.filter((id) => id !== invariant);
  return tryChanged(subject, setting({ skip }));
});

const checkedIn = perSubject((subject): string[] => {
  const { invariants } = subject.prepare('0').world;
  return [...invariants, handlersDoNotThrow].map(({ id }) => id);
});

/** A run that no arbitrary has made can only warn that the invariant is not checked. */
function reportUnchecked(test: Subject, invariant: string, evidence?: Evidence): void {
  const gap = notChecked(test, invariant);
  if (evidence === undefined) warnOnce(test, gap);
  else evidence.addGap(gap);
}

/** Throws for an id that the protocol does not have. */
function notChecked({ scenario, catalogue }: Subject, invariant: string): Reason {
  const { protocol, skip = [] } = scenario;
  const entry = catalogue.protocols.get(protocol);
  const known = (entry === undefined ? [] : knownInvariants(entry, catalogue)).map(({ id }) => id);
  if (!known.includes(invariant)) {
    const nearest = hint(invariant, known);
    throw new Error(`there is no invariant "${invariant}" for ${protocol}${nearest}`);
  }
  const remedy = skip.includes(invariant) ? 'remove it from skip' : 'add it to invariants';
  const message = `the property asks for ${invariant}, which is not checked; ${remedy}`;
  return described('named-untested', message, { invariants: [invariant] });
}

function endedEarly(invariant: string, ending: string): Reason {
  const message =
    `${invariant} was not tested to the end of some runs, which could not go on after ` +
    `${ending} was violated; ask for holds() to see their first violation`;
  return described('invariants-untested', message, { invariants: [invariant] });
}
