/** The result of an exhaustive search, as text and as JSON. */
import { NO_REPLY_CHECKED } from '../../evidence/index.ts';
import type { GoalsExhausted, SavedFailure, Verdict } from '../../pipeline/index.ts';
import { failuresText, witnessSummary } from '../../pipeline/index.ts';
import { noteText, widthOf } from '../../support/io/index.ts';
import { number, table, type Session } from '../terminal/index.ts';
import { count } from '../../report/story/index.ts';
import type { SearchFlags } from './flags.ts';
import type { ExhaustPlan } from './exhaust-plan.ts';
import { verdictLine } from './report.ts';
import { reproduceRows } from './reproduce.ts';

export function printModelCheck(
  result: ExhaustResult,
  verdict: Verdict,
  flags: SearchFlags,
  session: Session,
): void {
  const { io } = session;
  const rows = reproduceRows({ plan: result.plan, verdict }, flags, session);
  if (flags.json === true) {
    io.note(table(rows));
    // JSON form: With `--strategy exhaustive`
    io.print(`${JSON.stringify(modelCheckJson(result, verdict))}\n`);
    return;
  }
  const { saved } = result;
  const extent = explored(result, widthOf(session));
  if (saved?.kept) {
    // The path is a shortest one already, so no line tells of a shrink.
    const told = { ...saved, found: null, shrunk: null, isExpected: verdict.outcome === 'passed' };
    const remarks = shortestText(result, session) + (session.isVerbose === true ? extent : '');
    io.print(failuresText([told], session, { remarks, verdict, rows }));
    return;
  }
  io.print(untracedText(result, session));
  const { workload, programs } = result.plan.subject.scenario;
  const replies = workload?.clients || programs ? '' : `; ${NO_REPLY_CHECKED}`;
  io.print(`${verdictLine(verdict, `within these bounds${replies}`, session)}\n${extent}`);
  io.print(table(rows));
}

/** docs/generated/json.md is made from the inferred type of the result. */
function modelCheckJson(
  { plan, exploration, violated, saved, falseClaim, witnesses }: ExhaustResult,
  verdict: Verdict,
) {
  const { bounds, reason, distinct, generated, depth, violation } = exploration;
  const outcome = violated !== null ? 'violated' : reason === 'complete' ? 'none' : reason;
  return {
    scenario: plan.file,
    outcome,
    verdict,
    bounds,
    distinct,
    generated,
    depth,
    /** The invariants that need time, and so were not checked. */
    notAsked: plan.notAsked,
    /** Why the search was repeated with all messages, if it was. */
    falseClaim,
    witnesses: witnesses.map(witnessSummary),
    found:
      violated === null
        ? null
        : {
            invariant: violated.invariant,
            expected: verdict.outcome === 'passed',
            actions: violation?.path.length ?? 0,
            steps: violation?.steps ?? [],
            scenario: saved?.paths?.scenario ?? null,
            trace: saved?.paths?.trace ?? null,
          },
  };
}

function shortestText({ exploration }: ExhaustResult, session: Session): string {
  const actions = count(exploration.violation?.path.length ?? 0, 'action');
  return noteText(`A shortest path: ${actions}; no shorter path leads to a violation`, session);
}

/** The steps of a violation that no run reproduces, and that so has no story. */
function untracedText(result: ExhaustResult, session: Session): string {
  const { exploration, violated } = result;
  const { violation } = exploration;
  if (violated === null || violation === null) return '';
  const least = shortestText(result, session);
  const steps = violation.steps.map((step) => `    ${step}\n`).join('');
  const why = '  No trace: in a normal run, the protocol makes different random choices\n';
  return `  ${violated.invariant} violated\n${steps}\n${least}${why}\n`;
}

function explored({ exploration, falseClaim }: ExhaustResult, columns: number): string {
  const { bounds, reason, distinct, generated, depth } = exploration;
  const whole = reason === 'complete' ? 'completely' : 'incomplete';
  const rows: (readonly [string, string])[] = [
    [
      'Explored',
      `${number(distinct)} distinct states of ${number(generated)} generated, depth ${depth}, ` +
        whole,
    ],
    ['Bounds', bounds],
  ];
  if (falseClaim !== null) {
    const first = 'the first search skipped messages that the protocol declares inert, but ';
    rows.push(['Repeated', `${first}${falseClaim}`]);
  }
  return table(rows, undefined, columns);
}

export interface ExhaustResult extends Omit<GoalsExhausted, 'shortest'> {
  readonly plan: ExhaustPlan;
  /** Also null if no schedule reproduces the path. The report then lists its steps as text. */
  readonly saved: SavedFailure | null;
}
