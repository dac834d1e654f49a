/** The verdict of a property that has not failed. */
import type * as fc from 'fast-check';
import { addFact, handlersDoNotThrow, runFact } from '../../engine/index.ts';
import {
  addTally,
  coveredBy,
  coveredText,
  judgedIn,
  missingFieldReason,
  type Tally,
} from '../../evidence/index.ts';
import { described, messagesOf, reason, type Reason, isGap } from '../../reasons/index.ts';
import { saveWarning, stoppingAt, verdictOf, withWarningRuns } from '../../pipeline/index.ts';
import { doubtAboutPass } from '../../pipeline/index.ts';
import type { TestOptions, WarningRun } from '../../pipeline/index.ts';
import { passedFaultModelNote } from '../../report/index.ts';
import { number, plainStyle, printPass } from '../../support/io/index.ts';
import { droppedIn } from './dropped.ts';
import { DEFAULT_RUNS, InconclusiveError, warn, type Evidence } from './evidence.ts';
import { propertyPlace } from './place.ts';
import { withTestFrames } from './stack.ts';

export type VerdictOptions = Pick<TestOptions, 'strict' | 'requireAllRuns'>;

const ALWAYS_FALSE =
  'holds() was false for every value; unless the predicate expects that, return its result; ';

/** Says what the runs have covered, and warns of the rest. With `strict`, it throws instead. */
export function reportGaps<T>(
  details: fc.RunDetails<T>,
  options: VerdictOptions,
  groups: readonly Evidence[][],
  folder: string,
): void {
  const reasons: Reason[] = [];
  const warnings: Reason[] = [];
  const all: Tally = {};
  const notes = new Set<string>();
  let remark = '';
  let requireAllRuns = options.requireAllRuns === true || options.strict === true;
  for (const group of groups) {
    const first = group[0] as Evidence;
    const { source } = first;
    const { scenario } = first.asJudged(source.subject);
    const strict = options.strict ?? scenario.strict ?? false;
    requireAllRuns ||= strict || source.requireAllRuns;
    const tally: Tally = {};
    for (const evidence of group) addTally(tally, evidence.tally);
    if (tally.runs === undefined) {
      // A predicate may use a generated scenario without running it, so this never warns.
      if (strict) reasons.push(reason('values-not-run', {}));
      continue;
    }
    addTally(all, tally);
    const note = passedFaultModelNote(scenario, coveredBy(tally));
    if (note !== null) notes.add(note);
    const doubt = doubtAboutSharing(group);
    if (doubt !== null) addFact(tally, runFact('unconfirmed', doubt));
    const uses = group.flatMap((evidence) => evidence.uses);
    const dropped = droppedIn(uses, details.numRuns, strict);
    (strict ? reasons : warnings).push(...dropped.gaps);
    if (dropped.isAlwaysFalse) remark = ALWAYS_FALSE;
    // Unless `shows` is a question, it describes a run that a property does not make.
    const runs = { scenario: scenario.seeksShows ? scenario : { ...scenario, shows: [] }, tally };
    const verdict = withWarningRuns(verdictOf({ runs, strict }), (id) =>
      saveFirstRun(id, group, folder, details),
    );
    const gaps = [...verdict.reasons];
    if (gaps.length === 0) gaps.push(...askedButUntested(group, tally, verdict.warnings ?? []));
    warnings.push(...(verdict.warnings ?? []));
    const isBlind = gaps.some(({ code }) => code === 'known-ends-runs');
    // Otherwise the predicate alone decides whether a property passes.
    if (strict || isBlind) {
      const added = [...new Map(group.flatMap((one) => [...one.gaps])).values()];
      reasons.push(...gaps, ...added.filter(isGap));
    } else warnings.push(...gaps);
  }
  if (details.interrupted) (requireAllRuns ? reasons : warnings).push(timeWasShort(details));
  // A value may take several runs, or none.
  const tried = `${number(details.numRuns)} ${details.numRuns === 1 ? 'value' : 'values'}`;
  const values = all.runs === details.numRuns ? '' : `${tried} in `;
  if (reasons.length === 0 && all.runs !== undefined) {
    printPass(remark + values + coveredText(coveredBy(all)));
    for (const note of notes) console.warn(note);
  }
  for (const message of new Set(messagesOf(warnings))) warn(message);
  if (reasons.length > 0) throw withTestFrames(() => new InconclusiveError(reasons));
}

/** Generated scenarios differ, so only the runs of the first one are repeated. */
function doubtAboutSharing(group: readonly Evidence[]): string | null {
  const runs = group.flatMap(({ earlyRuns }) => earlyRuns);
  const subject = runs[0]?.subject;
  const ofSubject = runs.filter((run) => run.subject === subject);
  return subject === undefined ? null : doubtAboutPass(subject, ofSubject);
}

function saveFirstRun(
  id: string,
  group: readonly Evidence[],
  folder: string,
  details: { readonly seed: number },
): WarningRun | null {
  const [run] = group.flatMap(({ warnedIn }) => warnedIn.get(id) ?? []);
  const subject = run && stoppingAt(run.subject, id);
  if (!subject) return null;
  const kept = run.record(subject);
  const wanted = { name: `${subject.scenario.name}-${run.seed}`, out: `${folder}/` };
  const place = kept && propertyPlace(wanted, kept, details);
  return saveWarning(kept, subject, { place, style: plainStyle() });
}

function askedButUntested(
  group: readonly Evidence[],
  tally: Tally,
  known: readonly Reason[],
): Reason[] {
  const untested = new Set(group.flatMap(({ asked }) => [...asked]));
  untested.delete(handlersDoNotThrow.id);
  const named = known.flatMap(({ data }) => [data['invariant'], data['invariants']].flat());
  const judged = judgedIn(tally);
  const open = [...untested].filter((id) => !named.includes(id) && !judged.includes(id));
  const ofFields = open.flatMap((id) => missingFieldReason(id, tally) ?? []);
  const invariants = open.filter((id) => missingFieldReason(id, tally) === null);
  if (invariants.length === 0) return ofFields;
  const message =
    `no run tested ${invariants.join(', ')}, which the property asks for; ` +
    'add the faults or requests that exercise it, or raise numRuns';
  return [...ofFields, described('named-untested', message, { invariants })];
}

function timeWasShort<T>({ numRuns: runs, runConfiguration }: fc.RunDetails<T>): Reason {
  const wanted = runConfiguration.numRuns ?? DEFAULT_RUNS;
  const remedy = 'raise or remove interruptAfterTimeLimit';
  const message = `there was time for only ${runs} of ${wanted} runs; ${remedy}`;
  return described('search-cut', message, { runs, wanted });
}
