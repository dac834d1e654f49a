/** Reads a trace file, or the intact part of a damaged one. */
import { relative } from 'node:path';
import { codeNamedIn, foreignFiles } from '../../registry/index.ts';
import { foreignFile, readPaged, type Trace } from '../../trace/index.ts';
import { printable } from '../../values/index.ts';
import { peek, readBytes, UsageError, type Session, type TrustOptions } from '../terminal/index.ts';

export interface TraceFile {
  readonly trace: Trace;
  /** False if the file is damaged. The warning has already been printed. */
  readonly isWhole: boolean;
}

/** Throws if no part of the file is usable. */
export function readTraceFile(path: string, session: Session): TraceFile {
  const { trace, problem } = readPaged(readTraceBytes(path, session));
  if (trace === null) throw unusableTrace(path, problem, session);
  if (problem !== null) session.io.note(`${path}: ${problem}\n`);
  return { trace, isWhole: problem === null };
}

/**
 * Call this before running the code that a trace names. It lists the files, or rejects untrusted
 * ones.
 */
export async function authorizeCode(
  { header }: Pick<Trace, 'header'>,
  { allowOutside }: TrustOptions,
  { io }: Session,
): Promise<void> {
  const files = await codeNamedIn(header.scenario.text, header.scenario.file);
  const list = (paths: string[]) => printable(paths.map((path) => relative('.', path)).join(', '));
  const outside = allowOutside === true ? [] : foreignFiles(files);
  if (outside.length > 0) {
    throw new UsageError(
      `the trace names code outside this project: ${list(outside)}\nThat code would run with ` +
        'your permissions. If you trust it, add --allow-outside.',
    );
  }
  if (files.length > 0) io.note(`loading ${list(files)}\n`);
}

/** Rejects a file that is not a trace by its first bytes, without reading the rest. */
export function readTraceBytes(path: string, session: Session): Uint8Array {
  const start = peek(path);
  const problem = start && foreignFile(start);
  if (problem !== null) throw unusableTrace(path, problem, session);
  return readBytes(path, session.io, '.msgpack');
}

export function unusableTrace(path: string, problem: string | null, { call }: Session): UsageError {
  const hint = /\.ya?ml$/i.test(path) ? `; to run a scenario: ${call} ${path}` : '';
  return new UsageError(`${path}: ${problem ?? 'it is empty'}${hint}`);
}
