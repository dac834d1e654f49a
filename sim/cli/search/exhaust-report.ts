/** The result of an exhaustive search, as text and as JSON. */
import type { Exhausted, SavedFailure, Verdict } from '../../pipeline/index.ts';
import { verdictAfterFailures } from '../../pipeline/index.ts';
import { causeText, keptText } from '../../report/index.ts';
import { widthOf } from '../../support/io/index.ts';
import { number, table, type Session } from '../terminal/index.ts';
import { count } from '../../report/story/index.ts';
import type { SearchFlags } from './flags.ts';
import type { ExhaustPlan } from './exhaust-plan.ts';
import { verdictLine } from './report.ts';

export function printModelCheck(
  result: ExhaustResult,
  verdict: Verdict,
  flags: SearchFlags,
  session: Session,
): void {
  const { io } = session;
  if (flags.json === true) {
    // JSON form: With `--strategy exhaustive`
    io.print(`${JSON.stringify(modelCheckJson(result, verdict))}\n`);
    return;
  }
  io.print(violationText(result, verdict, session));
  const paths = result.saved?.paths;
  if (paths) io.print(keptText(paths, session) + verdictAfterFailures(verdict, session));
  else io.print(verdictLine(verdict, 'within these bounds', session));
  if (!paths || session.isVerbose === true) io.print(`\n${explored(result, widthOf(session))}`);
}

/** docs/generated/json.md is made from the inferred type of the result. */
function modelCheckJson(
  { plan, exploration, violated, saved, falseClaim }: ExhaustResult,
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

function violationText(result: ExhaustResult, verdict: Verdict, session: Session): string {
  const { exploration, violated, saved } = result;
  const { violation } = exploration;
  if (violated === null || violation === null) return '';
  const least =
    `  A shortest path: ${count(violation.path.length, 'action')}; no shorter path leads to a ` +
    'violation\n';
  if (saved?.kept !== null && saved !== null) {
    return causeText({ ...saved, isExpected: verdict.outcome === 'passed' }, session) + least;
  }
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

export interface ExhaustResult extends Omit<Exhausted, 'shortest'> {
  readonly plan: ExhaustPlan;
  /** Also null if no schedule reproduces the path. The report then lists its steps as text. */
  readonly saved: SavedFailure | null;
}
