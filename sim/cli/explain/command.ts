/** Prints why an invariant is violated in a trace. */
import { formatLines, printable, rareNeeds, rareText } from '../../report/index.ts';
import { replayStory, storyJson, storyLines, whyText } from '../../report/index.ts';
import { explain, violationText, wholeRunOf } from '../../trace/index.ts';
import { ExitCode, UsageError, type Session } from '../terminal/index.ts';
import type { ExplainFlags } from './flags.ts';
import { learnOlderSecrets, readTraceFile } from '../input/index.ts';
import { scenariosNamed } from './scenarios-named.ts';

export async function explainCommand(
  path: string,
  flags: ExplainFlags,
  session: Session,
): Promise<ExitCode> {
  const file = readOrLeadToLessons(path, session);
  const { trace, isWhole } = file;
  await learnOlderSecrets(trace);
  const needs = rareNeeds(trace);
  const found = explain(trace);
  // A witness has a story, but no violation.
  const storyData =
    (wholeRunOf(trace) ?? trace.footer)?.story ?? (found && replayStory(file.bytes));
  const lines = storyData ? storyLines(storyData) : null;
  if (found !== null && lines === null)
    session.io.note('this trace has no story; open it with view --story\n');
  if (flags.json === true) {
    session.io.print(`${JSON.stringify(found && { ...found, needs, story: storyJson(lines) })}\n`);
  } else {
    const story = lines === null ? '' : `${formatLines(lines, session)}\n`;
    const why = found === null ? story && `\n${story}` : `\n${story}${whyText(trace, flags.limit)}`;
    session.io.print(printable(violationText(trace)) + rareText(needs, session) + why);
  }
  return isWhole ? ExitCode.ok : ExitCode.usage;
}

function readOrLeadToLessons(path: string, session: Session): ReturnType<typeof readTraceFile> {
  try {
    return readTraceFile(path, session, 'explain');
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    throw new UsageError(error.message + scenariosNamed(path, session.call));
  }
}
