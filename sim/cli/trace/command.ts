/**
 * `schism trace info`, `diff` and `export`. For a damaged trace, they use the intact part and exit
 * with 2. So do `diff` and `export` if they have only the beginning of a run.
 */
import { inPieces, maskedValue, maskSecrets, referencesIn } from '../../support/io/index.ts';
import { printable } from '../../support/values/index.ts';
import { withOwnSecrets } from '../../pipeline/index.ts';
import { diffText, diffTraces, PAGES_KEPT, traceInfo } from '../../trace/index.ts';
import { messagePackParts, reopen, traceShiviz, type Trace } from '../../trace/index.ts';
import {
  holdsWholeRun,
  jsonLines,
  omittedText,
  textLines,
  traceMermaid,
} from '../../trace/index.ts';
import { ExitCode, UsageError, writeWhole, type Session } from '../terminal/index.ts';
import type { ExportFlags } from './flags.ts';
import { refuseLargeFrames } from './large-frames.ts';
import { traceVitest } from './test-text.ts';
import { authorizeCode, learnOlderSecrets, readTraceFile } from '../input/index.ts';
import { readWholeTrace, wholeTraceOf } from '../input/index.ts';

export async function infoCommand(path: string, session: Session): Promise<ExitCode> {
  const { trace, isWhole } = readTraceFile(path, session);
  await learnOlderSecrets(trace);
  session.io.print(traceInfo(trace));
  return isWhole ? ExitCode.ok : ExitCode.usage;
}

export async function diffCommand(
  left: string,
  right: string,
  session: Session,
): Promise<ExitCode> {
  const a = await readWholeTrace(left, {}, session);
  const b = await readWholeTrace(right, {}, session);
  for (const { trace } of [a, b]) await learnOlderSecrets(trace);
  session.io.print(diffText(a.trace, b.trace));
  if ([a, b].some(({ trace, isWhole }) => !isWhole || !holdsWholeRun(trace))) return ExitCode.usage;
  return diffTraces(a.trace, b.trace).index === null ? ExitCode.ok : ExitCode.violated;
}

type Format = ExportFlags['format'];
type Writer = (trace: Trace) => Iterable<string>;

const textWriters: Readonly<Record<Exclude<Format, 'msgpack' | 'vitest'>, Writer>> = {
  text: (trace) => withOmitted(inPieces(textLines(trace)), trace),
  jsonl: (trace) => inPieces(jsonLines(trace)),
  mermaid: (trace) => withOmitted([traceMermaid(trace)], trace, '  %% '),
  shiviz: (trace) => withOmitted([traceShiviz(trace)], trace),
};

/** For the formats that have no footer to say so. */
function* withOmitted(pieces: Iterable<string>, { footer }: Trace, before = ''): Generator<string> {
  yield* pieces;
  const omitted = omittedText(footer);
  if (omitted !== null) yield `${before}incomplete: ${printable(omitted)}\n`;
}

const FILE_FORMATS = {
  text: 'text export',
  jsonl: 'JSON export',
  mermaid: 'diagram',
  shiviz: 'ShiViz export',
  msgpack: 'MessagePack export',
  vitest: 'code',
} as const;

const NO_TEST =
  "the trace's scenario alone violates no invariant, so it cannot be exported as a test; " +
  'use schism replay to reproduce the recorded events';

/** These write each event with its state, in order. The others look back for causes. */
const EVENT_BY_EVENT: readonly Format[] = ['text', 'jsonl', 'msgpack'];
/** A shorter trace is read whole, which is faster. */
const PAGED_FROM_BYTES = 2_000_000;

export async function exportCommand(
  path: string,
  flags: ExportFlags,
  session: Session,
): Promise<ExitCode> {
  const { format, out } = flags;
  const isEventByEvent = EVENT_BY_EVENT.includes(format);
  const framesKept = isEventByEvent ? 1 : PAGES_KEPT;
  refuseLargeFrames(path, framesKept);
  const { trace: stored, isWhole } = readTraceFile(path, session, undefined, PAGED_FROM_BYTES);
  const whole = format === 'vitest' ? null : await wholeTraceOf(path, stored, flags, session);
  if (whole !== null) refuseLargeFrames(path, framesKept, whole);
  const trace = (whole && reopen(whole, PAGED_FROM_BYTES)) ?? stored;
  if (format === 'vitest') await authorizeCode(trace, flags, session);
  if (trace.header.states === false && isEventByEvent) {
    session.io.note(`${path}: this trace has no states; to record them, run its seed with -v\n`);
  }
  if (format === 'msgpack') {
    if (out === undefined)
      throw new UsageError('--format msgpack is binary; name a file with --out');
    const shown = (await learnOlderSecrets(trace)) ? maskedValue : undefined;
    writeWhole(out, FILE_FORMATS[format], messagePackParts(trace, shown), [path]);
  } else {
    const test =
      format === 'vitest' ? await traceVitest(await withOwnSecrets(trace), out ?? null) : '';
    if (test === null) {
      session.io.note(`${path}: ${NO_TEST}\n`);
      return ExitCode.inconclusive;
    }
    const variables = new Set(referencesIn(test).map(({ name }) => name));
    if (variables.size > 0) {
      const names = [...variables].join(', ');
      session.io.note(
        `the test has no secrets: set ${names} in the environment or in .env, ` +
          "unless its scenario's file states them\n",
      );
    }
    const pieces = format === 'vitest' ? [test] : await textOf(trace, textWriters[format]);
    if (out === undefined) await printAll(pieces, format === 'vitest', session);
    else writeWhole(out, FILE_FORMATS[format], pieces, [path]);
  }
  return isWhole && holdsWholeRun(trace) ? ExitCode.ok : ExitCode.usage;
}

async function textOf(trace: Trace, write: Writer): Promise<Iterable<string>> {
  return (await learnOlderSecrets(trace)) ? masked(write(trace)) : write(trace);
}

function* masked(pieces: Iterable<string>): Generator<string> {
  for (const piece of pieces) yield maskSecrets(piece);
}

/** Waits after each piece, because Node would keep all that a slow reader has not taken. */
async function printAll(
  pieces: Iterable<string>,
  isCode: boolean,
  { exact }: Session,
): Promise<void> {
  for (const piece of pieces) {
    if (isCode && exact.printUnmasked) exact.printUnmasked(piece);
    else exact.print(piece);
    await exact.drained?.();
  }
}
