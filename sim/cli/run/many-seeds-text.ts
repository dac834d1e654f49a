/** The result of `run --runs` as text. */
import { coveredText, exitRows, type Covered } from '../../evidence/index.ts';
import { messagesOf } from '../../reasons/index.ts';
import { outcomeText, warningsText, type Verdict } from '../../pipeline/index.ts';
import { acceptText, firstWrongStepLine, foundAgainText, rareText } from '../../report/index.ts';
import { count, some } from '../../report/story/index.ts';
import { quoted, table, type Session } from '../terminal/index.ts';
import type { RunFlags } from './flags.ts';
import { scenarioFlags } from './report.ts';

export interface Counts {
  readonly invariant: string;
  readonly expected: boolean;
  runs: number;
  /** The first few failing seeds. */
  readonly seeds: string[];
}

interface Counted {
  readonly file: string;
  readonly first: string;
  readonly last: string;
  readonly done: number;
  readonly violations: readonly Counts[];
  readonly verdict: Verdict;
  /** The seeds of the inconclusive runs. */
  readonly cutShort: readonly string[];
  /** The seeds of runs that were interrupted. They are not among `done`. */
  readonly unfinished: readonly string[];
  readonly covered: Covered;
  /** Those that still lead to a failure. */
  readonly regressionFiles: readonly string[];
}

export function manySeedsText(counted: Counted, flags: RunFlags, session: Session): string {
  const { file, first, last, done, violations, verdict, cutShort, unfinished } = counted;
  const { paint, call } = session;
  const lines = violations.map(({ invariant, expected, runs, seeds }) => {
    const sign = expected ? paint.good(paint.yes) : paint.bad(paint.no);
    const more = runs > seeds.length ? ', …' : '';
    const which = `${seeds.length === 1 ? 'seed' : 'seeds'} ${seeds.join(', ')}${more}`;
    const {
      needs = [],
      firstWrongStep,
      trace,
    } = verdict.failures.find((one) => one.invariant === invariant) ?? {};
    const step = firstWrongStep
      ? `    seed ${seeds[0]}: ${firstWrongStepLine(firstWrongStep)}\n`
      : '';
    const notes = step + (trace ? `    trace: ${trace}\n` : '') + rareText(needs, session);
    return `  ${sign} ${invariant} is violated in ${count(runs, 'run')}: ${which}\n${notes}`;
  });
  for (const { invariant } of verdict.failures) {
    if (violations.some((one) => one.invariant === invariant)) continue;
    const where = 'near a regression file; leave out --runs to see that run';
    lines.push(`  ${paint.bad(paint.no)} ${invariant} is violated ${where}\n`);
  }
  lines.push(...counted.regressionFiles.map(foundAgainText));
  const head = `${file}: ${count(done, 'run')}, seeds ${first} to ${last}\n`;
  const hasKnown = verdict.warnings?.some(({ code }) => code === 'known-failure') === true;
  const clean = hasKnown ? 'no new failure' : 'no invariant is violated';
  const extent = flags.quiet === true ? '' : ` in ${coveredText(counted.covered)}`;
  const nothing = `  ${paint.good(paint.yes)} ${clean}${extent}${warningsText(verdict)}\n`;
  const inconclusive = outcomeText('inconclusive', session);
  lines.push(...verdict.reasons.map(({ message }) => `  ${inconclusive}: ${message}\n`));
  if (lines.length > 0) {
    lines.push(...messagesOf(verdict.warnings ?? []).map((text) => `  warning: ${text}\n`));
  }
  if (lines.length === 0 && done > 0) lines.push(nothing);
  lines.push(table(exitRows(counted.covered)));
  if (unfinished.length > 0) {
    const seeds = some(unfinished.map((seed) => `seed ${seed}`));
    lines.push(`  ${paint.warn(paint.open)} interrupted and not counted: ${seeds}\n`);
  }
  lines.push(
    acceptText(
      verdict.failures.filter(({ expected }) => !expected),
      session,
    ),
  );
  const seed = violations[0]?.seeds[0] ?? cutShort[0];
  const again = `${call} ${quoted(file)} --seed ${quoted(seed ?? '')}${scenarioFlags(flags)}`;
  const look = seed === undefined ? '' : `\n  Reproduce  ${again}\n`;
  return `${paint.bold(head.trimEnd())}\n${lines.join('')}${look}`;
}
