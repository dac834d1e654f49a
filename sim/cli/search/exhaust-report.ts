/** The result of an exhaustive search, as text and as JSON. */
import { PROGRAMS } from '../../scenario/index.ts';
import { mayViolate } from '../../run/index.ts';
import { expectsViolation, type Exhausted, type Saved } from '../../pipeline/index.ts';
import { failureText, keptText } from '../../report/index.ts';
import { number, table, type Session } from '../terminal/index.ts';
import { count } from '../../story/index.ts';
import type { SearchFlags } from './flags.ts';
import type { ExhaustPlan } from './exhaust-plan.ts';

export function printModelCheck(result: ExhaustResult, flags: SearchFlags, session: Session): void {
  const { io } = session;
  if (flags.json === true) {
    io.print(`${JSON.stringify(modelCheckJson(result))}\n`);
    return;
  }
  io.print(violationText(result, session));
  io.print(`${verdict(result, session)}\n\n${explored(result)}`);
  if (result.saved?.paths) io.print(`\n${keptText(result.saved.paths, session)}`);
}

/**
 * Whether the initial state was the only one, as in a protocol that accepts only signed requests.
 */
export function isIdle({ distinct }: ExhaustResult['exploration']): boolean {
  return distinct <= 1;
}

/** The format is documented in docs/commands.md. */
function modelCheckJson({ plan, exploration, violated, saved, falseClaim }: ExhaustResult): object {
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
    `  A shortest path: ${count(violation.path.length, 'action')}; no shorter path leads to a ` +
    'violation\n\n';
  if (saved?.kept !== null && saved !== null) {
    return `${failureText(saved.kept.trace, isExpected(plan, violated), session)}\n${least}`;
  }
  const steps = violation.steps.map((step) => `    ${step}\n`).join('');
  const why = '  No trace: in a normal run, the protocol makes different random choices\n';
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
    return open('inconclusive: no event is possible within these bounds, so nothing was tested');
  }
  const nothing = 'no violation within these bounds';
  return expectsViolation(plan)
    ? `${open('inconclusive')}: ${nothing}, but the scenario expects one`
    : `${paint.good(paint.yes)} ${nothing}`;
}

function explored({ plan, exploration, falseClaim }: ExhaustResult): string {
  const { bounds, reason, distinct, generated, depth } = exploration;
  const whole = reason === 'complete' ? 'completely' : 'incomplete';
  const { faults: own, random_faults: random } = plan.subject.scenario;
  const hasFaults = own.length > 0 || random !== undefined;
  const faults = hasFaults ? "the scenario's own faults, including Byzantine nodes; " : '';
  const rows: (readonly [string, string])[] = [
    [
      'Explored',
      `${number(distinct)} distinct states of ${number(generated)} generated, depth ${depth}, ` +
        whole,
    ],
    ['Bounds', bounds],
    [
      'Not tried',
      'timing (clocks are frozen, random choices take their lowest value); client retries; ' +
        `${faults}anything beyond the bounds`,
    ],
  ];
  if (plan.subject.scenario.protocol === PROGRAMS) {
    const why =
      'the memory of running programs cannot be compared, so all their states count as distinct';
    rows.push(['Not merged', why]);
  }
  if (plan.notAsked.length > 0)
    rows.push(['Unchecked', `${plan.notAsked.join(', ')} (time is not modelled)`]);
  if (falseClaim !== null) {
    const first = 'the first search skipped messages that the protocol declares inert, but ';
    rows.push(['Repeated', `${first}${falseClaim}`]);
  }
  return table(rows);
}

export interface ExhaustResult extends Omit<Exhausted, 'shortest'> {
  readonly plan: ExhaustPlan;
  /** Also null if no schedule reproduces the path. The report then lists its steps as text. */
  readonly saved: Saved | null;
}
