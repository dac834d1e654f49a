/**
 * `schism trace info`, `diff` and `export`. For a damaged trace, they use the intact part and exit
 * with 2.
 */
import { diffText, diffTraces, traceInfo } from '../../trace/index.ts';
import { traceShiviz, type Trace } from '../../trace/index.ts';
import { traceJsonLines, traceMermaid, traceText } from '../../trace/index.ts';
import { ExitCode, writeWhole, type Session } from '../terminal/index.ts';
import type { ExportFlags } from './flags.ts';
import { traceVitest } from './test-text.ts';
import { authorizeCode, readTraceFile } from '../input/index.ts';

export function infoCommand(path: string, session: Session): ExitCode {
  const { trace, isWhole } = readTraceFile(path, session);
  session.io.print(traceInfo(trace));
  return isWhole ? ExitCode.ok : ExitCode.usage;
}

export function diffCommand(left: string, right: string, session: Session): ExitCode {
  const a = readTraceFile(left, session);
  const b = readTraceFile(right, session);
  session.io.print(diffText(a.trace, b.trace));
  if (!a.isWhole || !b.isWhole) return ExitCode.usage;
  return diffTraces(a.trace, b.trace).index === null ? ExitCode.ok : ExitCode.violated;
}

const writers: Readonly<
  Record<ExportFlags['format'], (trace: Trace, out: string | null) => string | Promise<string>>
> = {
  text: traceText,
  jsonl: traceJsonLines,
  mermaid: traceMermaid,
  shiviz: traceShiviz,
  vitest: traceVitest,
};

export async function exportCommand(
  path: string,
  flags: ExportFlags,
  session: Session,
): Promise<ExitCode> {
  const { trace, isWhole } = readTraceFile(path, session);
  if (flags.format === 'vitest') await authorizeCode(trace, flags, session);
  if (trace.header.states === false && ['text', 'jsonl'].includes(flags.format)) {
    session.io.note(`${path}: this trace has no states; to record them, run its seed with -v\n`);
  }
  const text = await writers[flags.format](trace, flags.out ?? null);
  const { exact } = session;
  if (flags.out !== undefined) writeWhole(flags.out, text, [path]);
  else if (flags.format === 'vitest' && exact.printUnmasked) exact.printUnmasked(text);
  else exact.print(text);
  return isWhole ? ExitCode.ok : ExitCode.usage;
}
