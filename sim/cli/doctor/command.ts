/** `schism doctor`: examines a scenario and prints the findings. */
import {
  findings,
  ImpossibleStep,
  type Diagnosis,
  type Finding,
} from '../../frontends/advice/index.ts';
import { protocolText, type Subject } from '../../load/run/index.ts';
import { readSource } from '../../scenario/index.ts';
import {
  headText,
  ExitCode,
  Interruption,
  parseSeed,
  wrapper,
  type Session,
} from '../terminal/index.ts';
import { nextTurn } from '../../support/io/index.ts';
import type { DoctorFlags } from './flags.ts';
import { InputError, inputErrorOf, openEach } from '../input/index.ts';

export async function doctorCommand(
  file: string,
  flags: DoctorFlags,
  session: Session,
): Promise<ExitCode> {
  const { io } = session;
  const attempts = await openEach([file], session);
  const [attempt] = attempts;
  if (attempt === undefined || !('open' in attempt)) throw inputErrorOf(attempts);
  const { scenario } = attempt.open;
  const seed = parseSeed(flags.seed ?? String(scenario.seed ?? 1));
  const interruption = new Interruption(io, 'printing the checks that have finished');
  const found: Finding[] = [];
  try {
    for (const finding of findingsOf(attempt.open, file, seed)) {
      found.push(finding);
      // Node delivers signals only between ticks of the event loop.
      await nextTurn();
      if (interruption.isOn) break;
    }
  } finally {
    interruption.ignore();
  }
  const diagnosis = { seed, findings: found };
  const { isOn: interrupted } = interruption;
  const more = interrupted ? { interrupted } : {};
  if (flags.json === true) {
    io.print(`${JSON.stringify({ scenario: file, ...diagnosis, ...more })}\n`);
  } else {
    const head = `${file} · ${protocolText(scenario)} · seed ${seed}`;
    io.print(headText(head, file, scenario.name, session));
    io.print(diagnosisText(diagnosis, session));
  }
  if (interrupted) return ExitCode.interrupted;
  const answers = diagnosis.findings.map(({ answer }) => answer);
  if (answers.includes('no')) return ExitCode.violated;
  return answers.includes('unknown') ? ExitCode.inconclusive : ExitCode.ok;
}

/** Reports an impossible schedule step as an error in the file, with its line. */
function* findingsOf(
  { scenario, catalogue, text }: Subject,
  file: string,
  seed: string,
): Generator<Finding, void> {
  try {
    yield* findings(scenario, catalogue, seed);
  } catch (error) {
    if (!(error instanceof ImpossibleStep)) throw error;
    const { step, message } = error;
    const problem = readSource(text, file).locate({
      path: ['schedule', step],
      at: 'value',
      message: `step ${step + 1} of the schedule cannot be performed: ${message}`,
    });
    throw new InputError([problem]);
  }
}

function diagnosisText({ findings }: Diagnosis, session: Session): string {
  const { paint } = session;
  const wrap = wrapper(session);
  const signs = {
    yes: paint.good(paint.yes),
    no: paint.bad(paint.no),
    unknown: paint.warn(paint.open),
    'does not apply': paint.dim('-'),
  };
  const blocks = findings.map(({ question, answer, evidence }) => [
    `  ${signs[answer]} ${question}  ${paint.bold(answer)}\n`,
    ...evidence.map(({ by, text }) => wrap(paint.dim(`      ${by.padEnd(8)}  `), text)),
  ]);
  return [...blocks.flat(), ...remedyLines(findings, session)].join('');
}

/** Lists each suggested change once, with the result of trying it. */
function remedyLines(findings: readonly Finding[], session: Session): string[] {
  const { paint } = session;
  const wrap = wrapper(session);
  // Fixes for a violation come first.
  const causes = findings.filter(({ name }) => name === 'cause');
  const outcomes = new Map(
    [...causes, ...findings].flatMap(({ remedies }) =>
      remedies.map(({ change, outcome }) => [change, outcome]),
    ),
  );
  if (outcomes.size === 0) return [];
  const lines = [...outcomes].flatMap(([change, outcome]) => [
    wrap('      ', change),
    ...(outcome === null ? [] : [wrap(paint.dim('      result  '), outcome)]),
  ]);
  return [`\n  ${paint.bold('What to change')}\n`, ...lines];
}
