/** Opens the scenario files of a command, and collects their problems. */
import { referencesIn } from '../../support/io/index.ts';
import { printable } from '../../support/values/index.ts';
import { catalogue, rememberChosen } from '../../load/registry/index.ts';
import { openScenario, type Subject } from '../../load/run/index.ts';
import { withBins, withOptions, type TestOptions } from '../../pipeline/index.ts';
import { cutTextWarnings, isWritten, LONGEST_TEXT, type Problem } from '../../scenario/index.ts';
import {
  attempts,
  decodeText,
  peek,
  readBytes,
  UsageError,
  type Session,
} from '../terminal/index.ts';
import { InputError } from './input-error.ts';

/** An opened scenario, its validation problems, or the reason why the file is unreadable. */
export type Attempt =
  | Usable
  | { readonly file: string; readonly problems: readonly Problem[] }
  | { readonly file: string; readonly refusal: string };

/** By naming this scenario, the user agreed to run the code that it refers to. */
async function openChosen(
  text: string,
  file: string,
  { io }: Session,
  { isForRun = false } = {},
): ReturnType<typeof openScenario> {
  const opened = await openScenario(text, file, catalogue, { isForRun });
  if (!opened.ok) return opened;
  await rememberChosen(text, file);
  for (const warning of cutTextWarnings(text, file)) io.note(`warning: ${warning}\n`);
  const names = [...new Set(referencesIn(text).map(({ name }) => name))].join(', ');
  if (names !== '' && isWritten(text, ['test']))
    io.note(
      `${file} was saved without its secrets, and gets today's value of ${printable(names)}\n`,
    );
  return opened;
}

/** Reads and validates every file, even if an earlier one has problems. */
export async function openEach(
  files: readonly string[],
  session: Session,
  options: TestOptions = {},
  { isForRun = false, read = scenarioText } = {},
): Promise<Attempt[]> {
  const attempts: Attempt[] = [];
  for (const file of files) {
    try {
      const text = withBins(read(file, session), options.bin, '--');
      const result = await openChosen(text, file, session, { isForRun });
      if (result.ok) attempts.push({ file, open: withOptions(result.open, options, '--') });
      else attempts.push({ file, problems: result.problems });
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      attempts.push({ file, refusal: error.message });
    }
  }
  return attempts;
}

/** Combines the problems of all files into one error. */
export function inputErrorOf(attempts: readonly Attempt[]): InputError {
  const refusals = attempts.flatMap((attempt) => ('refusal' in attempt ? [attempt.refusal] : []));
  const problems = attempts.flatMap((attempt) => ('problems' in attempt ? attempt.problems : []));
  return new InputError(problems, refusals);
}

/** Reads a scenario file, and rejects a trace that was passed by mistake. */
export function scenarioText(file: string, { io, call }: Session): string {
  // A UTF-16 code unit takes at most three bytes in UTF-8.
  const read = () => readBytes(file, io, '.yaml', 3 * LONGEST_TEXT);
  const start = peek(file);
  const bytes = start ?? read();
  if (bytes[0] === 0x89 && bytes[1] === 0x53) {
    throw new UsageError(
      `${file} is a trace, not a scenario; to replay it: ${call} replay ${file}`,
    );
  }
  return decodeText(start === null ? bytes : read());
}

export interface Usable {
  readonly file: string;
  readonly open: Subject;
}

/** Opens a scenario. On failure, appends to `problems` or `places` and returns null. */
export async function openSubject(
  file: string,
  session: Session,
  problems: string[],
  places: Problem[],
  options: TestOptions = {},
): Promise<Subject | null> {
  const attempt = attempts(problems);
  const text = attempt(() => withBins(scenarioText(file, session), options.bin, '--'));
  if (text === null) return null;
  const opened = await openChosen(text, file, session);
  if (opened.ok) return attempt(() => withOptions(opened.open, options, '--'));
  places.push(...opened.problems);
  return null;
}
