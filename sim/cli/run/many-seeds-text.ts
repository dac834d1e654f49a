/** The verdicts of `run --runs` as text. */
import { coveredRow, exitRows } from '../../evidence/index.ts';
import { messagesOf } from '../../reasons/index.ts';
import { outcomeText, passMark, warningsText, scenarioFlags } from '../../pipeline/index.ts';
import {
  acceptText,
  areOutsideFaultModel,
  firstWrongStepLine,
  foundAgainText,
  failedFaultModelNote,
  passedFaultModelNote,
  rareText,
} from '../../report/index.ts';
import { count, some } from '../../report/story/index.ts';
import type { Scenario } from '../../scenario/index.ts';
import { noteText, widthOf } from '../../support/io/index.ts';
import { quoted, table, type Session } from '../terminal/index.ts';
import type { RunFlags } from './flags.ts';
import { flagsOf } from './study/points.ts';
import type { Counted, StudyResult } from './study/result.ts';

export function verdictsText(result: StudyResult, flags: RunFlags, session: Session): string {
  const { points, covered } = result;
  const verdicts = pointsText(result, flags, session);
  const passed = points.filter(
    ({ verdict, done }) =>
      done > 0 && verdict.outcome === 'passed' && verdict.failures.length === 0,
  );
  const notes = new Set(
    points.flatMap((counted) => {
      const scenario = scenarioOf(result, counted);
      if (scenario === undefined) return [];
      const violated = counted.violations.map(({ invariant }) => invariant);
      const note = passed.includes(counted)
        ? passedFaultModelNote(scenario, counted.covered)
        : failedFaultModelNote(scenario, counted.covered, violated);
      return note ?? [];
    }),
  );
  const isPass = passed.length === points.length && flags.quiet !== true;
  return [
    verdicts,
    ...[...notes].map((note) => noteText(note, session)),
    isPass ? table([coveredRow(covered, session)], undefined, widthOf(session)) : '',
  ].join('');
}

function scenarioOf({ opened }: StudyResult, { point }: Counted): Scenario | undefined {
  return opened.find((one) => one.point === point)?.open.scenario;
}

/** Names only the points that have something to report, and those with the same report together. */
function pointsText(result: StudyResult, flags: RunFlags, session: Session): string {
  const { points } = result;
  const { paint } = session;
  if (points.length === 1) return pointText(result, points[0] as Counted, flags, session);
  const clean = points.filter(isClean).length;
  const namesByText = new Map<string, string[]>();
  for (const counted of points.filter((one) => !isClean(one))) {
    const text = pointText(result, counted, { ...flags, quiet: true }, session);
    namesByText.set(text, [...(namesByText.get(text) ?? []), flagsOf(counted.point).join(', ')]);
  }
  const blocks = [...namesByText].map(([text, names]) => {
    const heading = names.length === points.length ? 'every point' : names.join('\n');
    return `${paint.bold(heading)}\n${text}`;
  });
  if (clean === points.length) {
    const runs = count(result.covered.runs, 'run');
    return `  ${outcomeText('passed', session)}: no invariant is violated in ${runs}\n`;
  }
  const others = count(clean, 'other point');
  if (clean > 0) blocks.push(`  ${paint.good(paint.yes)} no invariant is violated at ${others}\n`);
  return blocks.join('\n');
}

function isClean({ verdict, unfinished, covered }: Counted): boolean {
  const { failures, reasons, warnings = [] } = verdict;
  const lists = [failures, reasons, warnings, unfinished, exitRows(covered)];
  return lists.every(({ length }) => length === 0);
}

function pointText(
  result: StudyResult,
  counted: Counted,
  flags: RunFlags,
  session: Session,
): string {
  const { done, violations, verdict, unfinished } = counted;
  const { paint } = session;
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
    const how = `in ${count(runs, 'run')}${expected ? ', as the scenario expects' : ''}`;
    return `  ${sign} ${invariant} is violated ${how}: ${which}\n${notes}`;
  });
  for (const { invariant } of verdict.failures) {
    if (violations.some((one) => one.invariant === invariant)) continue;
    const where = 'near a regression file; leave out --runs to see that run';
    lines.push(`  ${paint.bad(paint.no)} ${invariant} is violated ${where}\n`);
  }
  lines.push(...counted.regressionFiles.map(foundAgainText));
  const hasKnown = verdict.warnings?.some(({ code }) => code === 'known-failure') === true;
  const clean = hasKnown ? 'no new failure' : 'no invariant is violated';
  const extent = flags.quiet === true ? '' : ` in ${count(counted.covered.runs, 'run')}`;
  const nothing = `  ${passMark(verdict, session)}${clean}${extent}${warningsText(verdict)}\n`;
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
  const scenario = scenarioOf(result, counted);
  const unexpected = verdict.failures.filter(({ expected }) => !expected);
  const kinds = Object.keys(counted.covered.faults);
  const fixable = unexpected.filter(
    ({ invariant }) => !scenario || !areOutsideFaultModel(scenario, kinds, invariant),
  );
  lines.push(acceptText(fixable, session));
  const reproduce = reproduceLine(result.file, counted, flags, session);
  return `${lines.join('')}${reproduce && `\n${reproduce}`}`;
}

/** The command that repeats a point's first violating or inconclusive run, if it has one. */
export function reproduceLine(
  file: string,
  { violations, cutShort, point }: Counted,
  flags: RunFlags,
  { call }: Session,
): string {
  const violation = violations.find(({ expected }) => !expected) ?? violations[0];
  const seed = violation?.seeds[0] ?? cutShort[0];
  if (seed === undefined) return '';
  const more = scenarioFlags({ ...flags, set: flagsOf(point) });
  return `  Reproduce  ${call} ${quoted(file)} --seed ${quoted(seed)}${more}\n`;
}
