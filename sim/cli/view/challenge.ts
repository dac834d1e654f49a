/** A lesson's challenge: its mistakes, and `schism view --solution`. */
import {
  judge,
  requestProblem,
  startProblem,
  type Judgement,
  type Played,
} from '../../report/viewer/index.ts';
import { printable } from '../../support/values/index.ts';
import {
  decodeText,
  ExitCode,
  isFile,
  readBytes,
  UsageError,
  type Session,
} from '../terminal/index.ts';

const MOST_BYTES = 1_000_000;
const CODES = {
  solved: ExitCode.ok,
  'not solved': ExitCode.violated,
  unreadable: ExitCode.usage,
} as const;

export function challengeProblems({ entry, lesson, own }: Played): string[] {
  const { challenge } = lesson;
  if (challenge === null) return [];
  const { scenario, catalogue } = entry.subject;
  const needsNode = scenario.programs !== undefined || own?.script === null;
  const problem = needsNode ? 'the page cannot run this code' : startProblem(challenge, catalogue);
  if (problem !== null) {
    return [
      printable(`${entry.file}: the challenge cannot start, so change or remove it: ${problem}`),
    ];
  }
  return (challenge.requests ?? []).flatMap((request) => {
    const why = requestProblem(challenge, request, catalogue);
    if (why === null) return [];
    return printable(`${entry.file}: correct the challenge's request "${request}": ${why}`);
  });
}

/** Prints a line for each link or file. One that is unreadable does not stop the others. */
export function checkSolutions(
  { entry, lesson: { challenge } }: Played,
  solutions: readonly string[],
  { io }: Session,
): ExitCode {
  if (challenge === null) {
    throw new UsageError(`--solution: ${printable(entry.file)} has no "challenge" in its lesson`);
  }
  let code: ExitCode = ExitCode.ok;
  for (const [i, solution] of solutions.entries()) {
    const isLink = solution.includes('#') && !isFile(solution);
    let judgement: Judgement;
    try {
      const link = isLink ? solution : decodeText(readBytes(solution, io, '.txt', MOST_BYTES));
      judgement = judge(challenge, link, entry.subject.catalogue);
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      judgement = { outcome: 'unreadable', reason: error.message };
    }
    const name = isLink ? `link ${i + 1}` : solution;
    const line = `${name}: ${textOf(judgement, challenge.maxActions)}`;
    // A student's text must not be able to add a line of its own.
    io.print(`${printable(line.replaceAll(/\s+/g, ' '))}\n`);
    if (CODES[judgement.outcome] > code) code = CODES[judgement.outcome];
  }
  return code;
}

function textOf(judgement: Judgement, maxActions: number): string {
  if (judgement.outcome !== 'solved') return `${judgement.outcome}. ${judgement.reason}`;
  return `solved with ${judgement.actions} of ${maxActions} actions. ${judgement.violation}`;
}
