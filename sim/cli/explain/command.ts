/** Prints why an invariant is violated in a trace. */
import { rareNeeds, rareText } from '../../report/index.ts';
import { explain, explainText } from '../../trace/index.ts';
import { ExitCode, type Session } from '../terminal/index.ts';
import type { ExplainFlags } from './flags.ts';
import { readTraceFile } from '../input/index.ts';

export function explainCommand(path: string, flags: ExplainFlags, session: Session): ExitCode {
  const { trace, isWhole } = readTraceFile(path, session);
  const needs = rareNeeds(trace);
  if (flags.json === true) {
    const found = explain(trace);
    session.io.print(`${JSON.stringify(found && { ...found, needs })}\n`);
  } else {
    // The first line names the violation.
    const text = explainText(trace, flags.limit);
    session.io.print(text.replace('\n', () => `\n${rareText(needs)}`));
  }
  return isWhole ? ExitCode.ok : ExitCode.usage;
}
