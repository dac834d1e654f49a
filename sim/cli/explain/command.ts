/** Prints why an invariant is violated in a trace. */
import { explain, explainText } from '../../trace/index.ts';
import { ExitCode, type Session } from '../terminal/index.ts';
import type { ExplainFlags } from './flags.ts';
import { readTraceFile } from '../input/index.ts';

export function explainCommand(path: string, flags: ExplainFlags, session: Session): ExitCode {
  const { trace, isWhole } = readTraceFile(path, session);
  if (flags.json === true) session.io.print(`${JSON.stringify(explain(trace))}\n`);
  else session.io.print(explainText(trace, flags.limit));
  return isWhole ? ExitCode.ok : ExitCode.usage;
}
