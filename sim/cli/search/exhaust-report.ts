/** The result of an exhaustive search, for people and for machines. */
import { PROGRAMS } from '../../scenario/index.ts';
import { mayViolate } from '../../run/index.ts';
import { expectsViolation, type Exhausted, type Saved } from '../../pipeline/index.ts';
import { failureText, keptText } from '../../report/index.ts';
import { number, table, type Session } from '../terminal/index.ts';
import { count } from '../../story/index.ts';
import type { SearchFlags } from './flags.ts';
import type { ExhaustPlan } from './exhaust-plan.ts';

export function printExhaustion(result: ExhaustResult, flags: SearchFlags, session: Session): void {
  const { io } = session;
  if (flags.json === true) {
    io.print(`${JSON.stringify(exhaustionJson(result))}\n`);
    return;
  }
  io.print(violationText(result, session));
  io.print(`${verdict(result, session)}\n\n${explored(result)}`);
  if (result.saved?.paths) io.print(`\n${keptText(result.saved.paths, session)}`);
}

/** Whether the beginning was all there was, as where only signed requests are taken. */
export function isIdle({ distinct }: ExhaustResult['exploration']): boolean {
  return distinct <= 1;
}

/** See the help of `schism search`. */
function exhaustionJson({ plan, exploration, violated, saved, falseClaim }: ExhaustResult): object {
  const { bounds, reason, distinct, generated, depth, violation } = exploration;
  const outcome = violated !== null ? 'violated' : reason === 'complete' ? 'none' : reason;
  return {
    scenario: plan.file,
    outcome,
    bounds,
    distinct,
    generated,
    depth,
    notAsked: plan.notAsked,
    falseClaim,
    found:
      violated === null
        ? null
        : {
            invariant: violated,
            expected: isExpected(plan, violated),
            actions: violation?.path.length ?? 0,
            steps: violation?.steps ?? [],
            scenario: saved?.paths?.scenario ?? null,
            trace: saved?.paths?.trace ?? null,
          },
  };
}

function isExpected({ subject, seed }: ExhaustResult['plan'], violated: string): boolean {
  return mayViolate(subject.prepare(seed).expectation, violated);
}

function violationText(result: ExhaustResult, session: Session): string {
  const { plan, exploration, violated, saved } = result;
  const { violation } = exploration;
  if (violated === null || violation === null) return '';
  const least =
    `  A shortest path: ${count(violation.path.length, 'action')}; ` +
    'none with fewer leads to a violation\n\n';
  if (saved?.kept !== null && saved !== null) {
    return `${failureText(saved.kept.trace, isExpected(plan, violated), session)}\n${least}`;
  }
  const steps = violation.steps.map((step) => `    ${step}\n`).join('');
  const why = '  No trace: the draws of the protocol in a run of its own are others\n';
  return `  ${violated} violated\n${steps}\n${least}${why}\n`;
}

function verdict({ plan, exploration, violated }: ExhaustResult, { paint }: Session): string {
  if (violated !== null) {
    return isExpected(plan, violated)
      ? `${paint.good(`${paint.yes} passed`)}: ${violated} is violated, as the scenario expects`
      : `${paint.bad(`${paint.no} failed`)}: ${violated} is violated`;
  }
  const open = (why: string) => paint.warn(`${paint.open} ${why}`);
  if (exploration.reason !== 'complete') {
    const why = exploration.reason === 'states' ? 'inconclusive' : 'interrupted';
    return `${open(why)}: no violation so far, but not everything within the bounds was explored`;
  }
  if (isIdle(exploration)) {
    return open('inconclusive: nothing can happen within these bounds, so nothing is shown');
  }
  const nothing = 'no violation within these bounds';
  return expectsViolation(plan)
    ? `${open('inconclusive')}: ${nothing}, and the scenario expects one`
    : `${paint.good(paint.yes)} ${nothing}`;
}

function explored({ plan, exploration, falseClaim }: ExhaustResult): string {
  const { bounds, reason, distinct, generated, depth } = exploration;
  const whole = reason === 'complete' ? 'completely' : 'not to the end';
  const { faults: own, random_faults: random } = plan.subject.scenario;
  const hasFaults = own.length > 0 || random !== undefined;
  const faults = hasFaults ? "the scenario's own faults (and whoever lies in them); " : '';
  const rows: (readonly [string, string])[] = [
    [
      'Explored',
      `${number(distinct)} distinct states of ${number(generated)} generated, depth ${depth}, ` +
        whole,
    ],
    ['Bounds', bounds],
    [
      'Not tried',
      'time: clocks stand still and every draw is the least; clients with retries; ' +
        `${faults}more than the bounds`,
    ],
  ];
  if (plan.subject.scenario.protocol === PROGRAMS) {
    const why = 'what a running program holds cannot be compared, so no two of its states are one';
    rows.push(['Not merged', why]);
  }
  if (plan.notAsked.length > 0) rows.push(['Not asked', `${plan.notAsked.join(', ')}: need time`]);
  if (falseClaim !== null) {
    const first = 'first without messages that the protocol calls inert, but ';
    rows.push(['Twice', `${first}${falseClaim}`]);
  }
  return table(rows);
}

export interface ExhaustResult extends Omit<Exhausted, 'shortest'> {
  readonly plan: ExhaustPlan;
  /** Null too when a schedule cannot repeat the path: it is then told in words only. */
  readonly saved: Saved | null;
}
