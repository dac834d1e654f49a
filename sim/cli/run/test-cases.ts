/** Converts scenario results to JUnit test cases. */
import type { Attempt } from '../input/index.ts';
import { gapLines } from '../testing/index.ts';
import { needsIn, reasonOf, scriptText } from './report.ts';
import type { RunReport } from './run-one.ts';
import { idleIn, whyOf } from './verdicts.ts';
import { firstWrongStepLine, rareLines, type TestCase } from '../../report/index.ts';

/** A scenario that was run. */
export function caseOf(outcome: RunReport): TestCase {
  const { plan, run, seconds, verdict, firstWrongStep } = outcome;
  const { name } = plan.open.scenario;
  const common = { file: plan.file, name, seconds };
  // In a single run, a missing violation is the failure and not a gap.
  const reasons = verdict.reasons.filter(({ code }) => code !== 'expected-violation-missing');
  const gaps = gapLines({ ...verdict, reasons });
  if (outcome.outcome === 'passed') {
    const untested = [...run.verdicts.filter((one) => one.outcome === 'unknown'), ...idleIn(run)];
    return {
      ...common,
      kind: 'passed',
      lines: [...untested.map(({ id }) => `untested: ${id}`), ...gaps],
    };
  }
  const facts = run.violation?.facts.map(({ text }) => text) ?? [];
  const end = [...facts, `seed ${plan.seed}`];
  if (outcome.outcome === 'failed') {
    return {
      ...common,
      kind: 'failure',
      lines: [
        reasonOf(outcome),
        ...(firstWrongStep ? [firstWrongStepLine(firstWrongStep)] : []),
        ...rareLines(needsIn(outcome)),
        ...gaps,
        ...end,
      ],
    };
  }
  const why = run.script === null ? whyOf(outcome) : scriptText(plan.open, run);
  return { ...common, kind: 'error', lines: [`${outcome.outcome}: ${why}`, ...end] };
}

/** A scenario that was not run, because it or another one is invalid. */
export function caseNotRun(attempt: Attempt): TestCase {
  const { file } = attempt;
  const common = { file, name: file, seconds: 0 };
  if ('open' in attempt) {
    const { name } = attempt.open.scenario;
    return {
      ...common,
      name,
      kind: 'skipped',
      lines: ['the command ended before this scenario ran'],
    };
  }
  const lines =
    'refusal' in attempt
      ? [attempt.refusal]
      : attempt.problems.map(({ line, column, message }) => `${file}:${line}:${column} ${message}`);
  return { ...common, kind: 'error', lines };
}
