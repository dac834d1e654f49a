/** The verdict of a property for which fast-check has no counterexample. */
import type * as fc from 'fast-check';
import { addFact, handlersDoNotThrow } from '../../engine/index.ts';
import { addTally, coveredBy, coveredText, judgedIn } from '../../evidence/index.ts';
import { missingFieldReason, tallyRun, type Tally } from '../../evidence/index.ts';
import { askedBy, described, messagesOf, reason, type Reason } from '../../reasons/index.ts';
import { extraRuns, failureOf, joinedVerdict } from '../../pipeline/index.ts';
import { saveWarning, stoppingAt, verdictOf, withWarningRuns } from '../../pipeline/index.ts';
import type { Verdict, WarningRun } from '../../pipeline/index.ts';
import { passedFaultModelNote } from '../../report/index.ts';
import { drain } from '../../search/index.ts';
import { number, plainStyle, printPass } from '../../support/io/index.ts';
import { throwUnjudged } from './counterexample.ts';
import { askedIn, unjudgedIn, wouldFail, type Collected, type Unjudged } from './dropped.ts';
import { DEFAULT_RUNS, InconclusiveError, warn, type Evidence } from './evidence.ts';
import { belongingTo } from './holds.ts';
import { propertyPlace } from './place.ts';
import { Schedule, scheduleOf } from './schedule.ts';
import { ShrinkLimits } from './shrink-limits.ts';
import { withTestFrames } from './stack.ts';

export interface Judging {
  /** The folder for the files of a failure or a warning. */
  readonly out: string;
  readonly strict?: boolean | undefined;
  readonly requireAllRuns?: boolean | undefined;
  /** fast-check waits for a promise. */
  readonly canWait?: boolean;
}

/** Says what the runs have covered, or throws if the property fails or is inconclusive. */
export function judgeProperty<T>(
  details: fc.RunDetails<T>,
  collected: Collected,
  judging: Judging,
): Promise<never> | undefined {
  const { out, canWait } = judging;
  const dropped = unjudgedIn(collected, details);
  if (dropped !== null) return throwUnjudged(dropped, details, out, canWait);
  const groups = collected.groups.map((group) => new Group(group, judging));
  for (const group of groups) {
    const failing = group.makeExtraRuns(details.seed);
    if (failing !== null) return throwUnjudged(failing, details, out, canWait);
  }
  const verdicts = groups.map((group) =>
    withWarningRuns(group.verdict(), (id) => group.saveFirstRun(id, details)),
  );
  if (details.interrupted) verdicts.push(verdictOfCut(details, groups, judging));
  const { reasons, warnings = [] } = joinedVerdict(verdicts);
  if (reasons.length === 0) printCovered(groups, details);
  for (const message of new Set(messagesOf(warnings))) warn(message);
  if (reasons.length > 0) throw withTestFrames(() => new InconclusiveError(reasons));
  return undefined;
}

/** The runs that are judged together. */
class Group {
  readonly tally: Tally = {};
  readonly first: Evidence;
  readonly isStrict: boolean;
  private readonly all: readonly Evidence[];
  private readonly out: string;

  constructor(all: readonly Evidence[], { strict, out }: Judging) {
    this.all = all;
    this.first = all[0] as Evidence;
    this.isStrict = strict ?? this.first.source.subject.scenario.strict ?? false;
    this.out = out;
    for (const { tally } of all) addTally(this.tally, tally);
  }

  verdict(): Verdict {
    const { all, first, tally, isStrict: strict } = this;
    const noted = [...new Map(all.flatMap(({ gaps }) => [...gaps])).values()];
    if (tally.runs === undefined) {
      return verdictOf({ reasons: [reason('values-not-run', {}), ...noted], strict });
    }
    const { scenario: written } = first.asJudged(first.source.subject);
    const asked = askedIn(all).filter((id) => id !== handlersDoNotThrow.id);
    // Unless `shows` is a question, it describes a run that a property does not make.
    const scenario = written.seeksShows ? written : { ...written, shows: [] };
    const verdict = verdictOf({ runs: { scenario, tally }, reasons: noted, strict });
    // Any other reason says better why they are untested.
    if (verdict.reasons.length > 0) return verdict;
    return joinedVerdict([verdict, verdictOf({ reasons: askedButUntested(asked, tally) })]);
  }

  /** Returns one that fails, if any. */
  makeExtraRuns(seed: number): Unjudged | null {
    const { all, first, tally } = this;
    const { subject, extra } = first.source;
    if (extra === undefined || this.verdict().outcome === 'passed') return null;
    const { search, isWithoutFaults } = extra();
    const count: typeof search.count = (world, counts) => {
      tallyRun(first.asJudged(subject), world, counts);
      if (tally.searched !== undefined) addFact(counts, 'searched');
    };
    const found = drain(
      extraRuns({
        subject,
        search: { ...search, seed: String(seed), count },
        tally,
        isWithoutFaults,
        reasons: () => this.verdict().reasons,
        isWanted: ({ invariant }) => wouldFail(all, invariant),
      }),
    );
    if (found === null) return null;
    const failure = failureOf(subject, found);
    const run =
      scheduleOf(new ShrinkLimits().minimize(failure)) ??
      new Schedule(failure.subject, failure.seed, { steps: failure.steps });
    const why = 'This run was added, because the values had left something untested';
    return { value: belongingTo(subject, run), path: null, why };
  }

  saveFirstRun(id: string, details: { readonly seed: number }): WarningRun | null {
    const [run] = this.all.flatMap(({ warnedIn }) => warnedIn.get(id) ?? []);
    const subject = run && stoppingAt(run.subject, id);
    if (!subject) return null;
    const kept = run.record(subject);
    const wanted = { seed: run.seed, out: `${this.out}/` };
    const place = kept && propertyPlace(wanted, kept, details);
    return saveWarning(kept, subject, { place, style: plainStyle() });
  }
}

function printCovered(
  groups: readonly Group[],
  details: Pick<fc.RunDetails<unknown>, 'numRuns' | 'verbose'>,
): void {
  const { numRuns: values, verbose } = details;
  const ran = groups.filter(({ tally }) => tally.runs !== undefined);
  if (ran.length === 0) return;
  const all: Tally = {};
  for (const { tally } of ran) addTally(all, tally);
  // A value may take several runs, or none.
  const tried = `${number(values)} ${values === 1 ? 'value' : 'values'} in `;
  const more = verbose ? undefined : '`verbose: true`';
  printPass((all.runs === values ? '' : tried) + coveredText(coveredBy(all), more));
  const notes = ran.flatMap(
    ({ first, tally }) =>
      passedFaultModelNote(first.source.subject.scenario, coveredBy(tally)) ?? [],
  );
  for (const note of new Set(notes)) console.warn(note);
}

function askedButUntested(asked: readonly string[], tally: Tally): Reason[] {
  const judged = judgedIn(tally);
  const { untested = [] } = coveredBy(tally);
  const open = asked.filter((id) => !judged.includes(id) || untested.includes(id));
  const ofFields = open.flatMap((id) => missingFieldReason(id, tally) ?? []);
  const invariants = open.filter((id) => missingFieldReason(id, tally) === null);
  if (invariants.length === 0) return ofFields;
  const message =
    `no run tested ${invariants.join(', ')}, which the property asks for; ` +
    'add the faults or requests that exercise it, raise numRuns, or ask for run.holds()';
  return [...ofFields, described('named-untested', message, { invariants })];
}

function verdictOfCut<T>(
  { numRuns: runs, runConfiguration }: fc.RunDetails<T>,
  groups: readonly Group[],
  { strict, requireAllRuns }: Judging,
): Verdict {
  const wanted = runConfiguration.numRuns ?? DEFAULT_RUNS;
  const remedy = 'raise or remove interruptAfterTimeLimit';
  const message = `there was time for only ${runs} of ${wanted} runs; ${remedy}`;
  const cut = described('search-cut', message, { runs, wanted });
  const isRequired = requireAllRuns || groups.some(({ first }) => first.source.requireAllRuns);
  return verdictOf({
    reasons: [isRequired ? askedBy(cut, 'requireAllRuns') : cut],
    strict: strict || groups.some(({ isStrict }) => isStrict),
  });
}
