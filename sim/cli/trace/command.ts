/**
 * `schism trace info`, `diff` and `export`. For a damaged trace, they use the intact part and exit
 * with 2.
 */
import { diffText, diffTraces, traceInfo } from '../../trace/index.ts';
import { traceMessagePack, traceShiviz, type Trace } from '../../trace/index.ts';
import { traceJsonLines, traceMermaid, traceText } from '../../trace/index.ts';
import { ExitCode, UsageError, writeWhole, type Session } from '../terminal/index.ts';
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

type Writer = (trace: Trace, out: string | null) => string | Uint8Array | Promise<string>;

const writers: Readonly<Record<ExportFlags['format'], Writer>> = {
  text: traceText,
  jsonl: traceJsonLines,
  mermaid: traceMermaid,
  shiviz: traceShiviz,
  vitest: traceVitest,
  msgpack: traceMessagePack,
};

export async function exportCommand(
  path: string,
  flags: ExportFlags,
  session: Session,
): Promise<ExitCode> {
  const { trace, isWhole } = readTraceFile(path, session);
  if (flags.format === 'vitest') await authorizeCode(trace, flags, session);
  if (trace.header.states === false && ['text', 'jsonl', 'msgpack'].includes(flags.format)) {
    session.io.note(`${path}: this trace has no states; to record them, run its seed with -v\n`);
  }
  const content = await writers[flags.format](trace, flags.out ?? null);
  const { exact } = session;
  if (flags.out !== undefined) writeWhole(flags.out, content, [path]);
  else if (typeof content !== 'string') {
    throw new UsageError(`--format ${flags.format} is binary; name a file with --out`);
  } else if (flags.format === 'vitest' && exact.printUnmasked) exact.printUnmasked(content);
  else exact.print(content);
  return isWhole ? ExitCode.ok : ExitCode.usage;
}
