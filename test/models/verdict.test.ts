/** The verdict equals the rules of docs/verdicts.md, for every combination of evidence. */
import assert from 'node:assert/strict';
import { expect, test } from 'vitest';
import { catalogue } from '../../sim/load/registry/catalogue.ts';
import type { Tally } from '../../sim/evidence/index.ts';
import { described, type Reason } from '../../sim/reasons/index.ts';
import { subjectOf } from '../../sim/load/run/subject.ts';
import type { TimeLimit } from '../../sim/pipeline/find/budget.ts';
import type { SavedFailure } from '../../sim/pipeline/save/save.ts';
import { SearchTotals } from '../../sim/pipeline/find/totals.ts';
import { searchVerdict, verdictOf, type Verdict } from '../../sim/pipeline/verdict/verdict.ts';
import { everyOutcome, property } from './property.ts';

type Code = Reason['code'];

/** What is known of a test, however it was run. */
interface Facts {
  /** For each violation, whether the scenario expects it. */
  readonly violations: readonly boolean[];
  readonly wantsViolation: boolean;
  readonly isComplete: boolean;
  readonly isInterrupted: boolean;
  readonly isStrict: boolean;
  readonly runs: keyof typeof tallies | 'unknown';
  readonly reasons: readonly Code[];
  readonly warnings: readonly Code[];
}

const tallies = {
  none: {},
  whole: { runs: 2 },
  'all cut short': { runs: 2, cut: 2 },
  'with a gap': { runs: 2, 'unfit field': 1 },
  'with remarks': { runs: 2, 'call-refused fork': 1, 'raft-suspicion entry-lost': 1 },
} satisfies Record<string, Tally>;
const kindsOfRuns = Object.keys(tallies) as (keyof typeof tallies)[];
const violationLists = [[], [true], [false], [true, false], [false, true], [true, false, true]];
/** The warnings that `strict` leaves alone. */
const remarks: readonly Code[] = ['calls-refused', 'raft-entry-lost'];

function untested({ violations, runs, wantsViolation }: Facts): Code[] {
  if (violations.length > 0) return [];
  if (runs === 'none') return ['no-runs'];
  if (wantsViolation) return ['expected-violation-missing'];
  return runs === 'all cut short' ? ['max-events'] : [];
}

function assertVerdict(verdict: Verdict, facts: Facts): void {
  const { violations, isInterrupted, runs } = facts;
  const lacksViolation = facts.wantsViolation && facts.isComplete && violations.length === 0;
  const hasFinished = violations.length === 0 && !lacksViolation && !isInterrupted;
  const noted = [...facts.warnings];
  if (runs === 'with remarks') noted.push(...remarks);
  if (runs === 'with a gap' && hasFinished) noted.push('raft-other-shape');
  const advice = noted.filter((code) => !facts.isStrict || remarks.includes(code));
  const gaps = noted.filter((code) => !advice.includes(code));
  const against = [...facts.reasons, ...untested(facts), ...gaps];
  // Beside an unexpected violation, all of it is advice.
  const reasons = violations.includes(false) ? [] : against;
  const warnings = violations.includes(false) ? [...advice, ...against] : advice;

  let outcome: Verdict['outcome'] = 'passed';
  if (reasons.length > 0) outcome = 'inconclusive';
  if (isInterrupted) outcome = 'interrupted';
  if (lacksViolation || violations.includes(false)) outcome = 'failed';

  const codesOf = (list?: readonly Reason[]) => list?.map(({ code }) => code).toSorted();
  const failures = verdict.failures.map(({ expected }) => expected);
  const actual = [verdict.outcome, failures, codesOf(verdict.reasons), codesOf(verdict.warnings)];
  const listed = warnings.length > 0 ? warnings.toSorted() : undefined;
  const expected = [outcome, violations, reasons.toSorted(), listed];
  if (JSON.stringify(actual) !== JSON.stringify(expected)) {
    assert.deepEqual({ facts, verdict: actual }, { facts, verdict: expected });
  }
}

const subjects = everyOutcome((draw) => {
  const isStrict = draw(2) === 0;
  const wantsViolation = draw(2) === 0;
  const expectation = wantsViolation ? 'violates' : 'holds';
  const text = JSON.stringify({
    protocol: 'raft',
    cluster_config: { nodes: 3 },
    strict: isStrict,
    expect: expectation,
  });
  return { isStrict, wantsViolation, subject: subjectOf(text, 'test.yaml', catalogue) };
});

const reasonsOf = (codes: readonly Code[]): Reason[] => codes.map((code) => described(code, code));
const violation = { invariant: 'raft/log-matching', message: 'logs differ', facts: [] };
const outcomes = ['passed', 'failed', 'inconclusive', 'interrupted'];

test('every combination of evidence has the verdict that the rules give', () => {
  const found = everyOutcome((draw) => {
    const pick = <const Item>(items: readonly Item[]): Item => items[draw(items.length)] as Item;
    const { subject, isStrict: isScenarioStrict, wantsViolation } = pick(subjects);
    const isStrict = pick([undefined, !isScenarioStrict]);
    const runs = pick([...kindsOfRuns, 'unknown']);
    const facts: Facts = {
      violations: pick(violationLists),
      wantsViolation,
      isComplete: pick([false, true]),
      isInterrupted: pick([false, true]),
      isStrict: isStrict ?? (isScenarioStrict && runs !== 'unknown'),
      runs,
      reasons: pick([[], ['storm']]),
      warnings: pick([[], ['history-no-read', 'calls-refused']]),
    };
    const verdict = verdictOf({
      ...(runs !== 'unknown' && { runs: { scenario: subject.scenario, tally: tallies[runs] } }),
      expectsViolation: wantsViolation,
      isComplete: facts.isComplete,
      isInterrupted: facts.isInterrupted,
      strict: isStrict,
      failures: facts.violations.map((expected) => ({
        ...violation,
        expected,
        trace: null,
        needs: [],
      })),
      reasons: reasonsOf([...facts.warnings, ...facts.reasons]),
    });
    assertVerdict(verdict, facts);
    return verdict.outcome;
  });
  expect(new Set(found)).toEqual(new Set(outcomes));
});

property('a search hands on all its evidence', { runs: 400, reaches: outcomes }, (trial) => {
  const sometimes = (code: Code): Code[] => (trial.oneIn(5) ? [code] : []);
  const { subject, isStrict, wantsViolation } = trial.pick(subjects);
  const runs = trial.pick(kindsOfRuns);
  const violations = trial.oneIn(2) ? [] : trial.pick(violationLists);
  const failures = violations.map(
    (isExpected) => ({ violation, isExpected }) as unknown as SavedFailure,
  );
  const totals = new SearchTotals();
  Object.assign(totals.tally, tallies[runs]);
  totals.runs = trial.between(1, 2);
  totals.undecided = reasonsOf(sometimes('history-undecided'));
  totals.warnings = reasonsOf(sometimes('history-no-read'));
  const isInterrupted = trial.oneIn(5);
  const [untestedCodes, thinCodes] = [sometimes('storm'), sometimes('request-abandoned')];
  const searched = {
    totals,
    saved: failures[0] ?? null,
    others: failures.slice(1),
    reasons: reasonsOf([...untestedCodes, ...thinCodes]),
    cut: trial.oneIn(2) ? described('search-cut', 'the time is over') : null,
    limit: trial.pick([
      null,
      { kind: 'flag' },
      { kind: 'option' },
      { kind: 'timeout' },
    ]) as TimeLimit | null,
    options: { requireAllRuns: trial.oneIn(4), ...(trial.oneIn(2) && { runs: 4 }) },
    ...(isInterrupted && { isInterrupted }),
  };

  const reasons = [...totals.undecided.map(({ code }) => code), ...untestedCodes];
  const warnings = [...totals.warnings.map(({ code }) => code), ...thinCodes];
  if (searched.cut !== null && !isInterrupted) {
    const { requireAllRuns, runs: stated } = searched.options;
    const isUsersLimit = searched.limit !== null && searched.limit.kind !== 'timeout';
    // One run is under half of the stated runs, and two are not.
    const isTooShort = totals.runs === 1 && (isUsersLimit || stated !== undefined);
    (requireAllRuns || isTooShort ? reasons : warnings).push('search-cut');
  }
  const verdict = searchVerdict({ subject, seed: '1' }, searched);
  const flags = { wantsViolation, isComplete: false, isInterrupted, isStrict };
  assertVerdict(verdict, { ...flags, violations, runs, reasons, warnings });
  trial.reach(verdict.outcome);
});
