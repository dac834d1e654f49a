/** The line of a report that states its verdict. */
import type { Style } from '../../support/io/index.ts';
import { messagesOf } from '../../reasons/index.ts';
import type { Verdict } from './verdict.ts';

/** `✓ passed` */
export function outcomeText(outcome: string, { paint }: Style): string {
  if (outcome === 'passed') return paint.good(`${paint.yes} passed`);
  if (outcome === 'failed') return paint.bad(`${paint.no} failed`);
  return paint.warn(`${paint.open} ${outcome}`);
}

/** `passed` is the whole line for a pass without a violation. */
export function verdictText(verdict: Verdict, passed: string, style: Style): string {
  const { outcome, failures } = verdict;
  if (outcome === 'passed' && failures.length === 0) return passed + warningsText(verdict);
  const violated = failures.map(
    ({ invariant, expected }) =>
      `${invariant} is violated${expected ? ', as the scenario expects' : ''}`,
  );
  const why = outcome === 'inconclusive' ? messagesOf(verdict.reasons) : [...new Set(violated)];
  const none = `no violation ${outcome === 'interrupted' ? 'so far' : 'within these bounds'}`;
  const text = why.join('\n  ') || none;
  return `${outcomeText(outcome, style)}: ${text}${warningsText(verdict)}`;
}

/** What precedes the text of a pass of many runs: `✓ passed: `, unless a rule is in doubt. */
export function passMark({ warnings = [] }: Verdict, style: Style): string {
  const { paint } = style;
  return warnings.some(({ code, data }) => 'rule' in data || code === 'value-only-in-code')
    ? `${paint.warn(`${paint.open} passed`)}: a rule is in doubt; otherwise `
    : `${outcomeText('passed', style)}: `;
}

/** A line for each reason, and then for each warning. */
export function whyInconclusive({ reasons, warnings = [] }: Verdict): string[] {
  return [...messagesOf(reasons), ...warnings.map(({ message }) => `warning: ${message}`)];
}

/** A line for each warning, to append to the line of the outcome. */
export function warningsText({ warnings = [] }: Verdict): string {
  return warnings.map(({ message }) => `\n  warning: ${message}`).join('');
}
