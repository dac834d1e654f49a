/** Reads a trace file, or the intact part of a damaged one. */
import { existsSync } from 'node:fs';
import { dirname, relative, resolve } from 'node:path';
import { codeNamedIn, foreignCode, learnSecretsOf } from '../../load/registry/index.ts';
import { scenarioOfTrace, unconfirmedSecrets } from '../../pipeline/index.ts';
import { filesNamedIn, isWritten } from '../../scenario/index.ts';
import {
  foreignFile,
  omittedText,
  readPaged,
  type Trace,
  type TraceEnds,
  wholeRunOf,
} from '../../trace/index.ts';
import { packageVersion } from '../../support/package/index.ts';
import { printable } from '../../support/values/index.ts';
import { peek, readBytes, UsageError, type Session, type TrustOptions } from '../terminal/index.ts';
import { nearestTraces } from './nearest-traces.ts';
import { onDisk } from './on-disk.ts';

export interface TraceFile {
  readonly trace: Trace;
  readonly bytes: Uint8Array;
  /** False if the file is damaged. The warning has already been printed. */
  readonly isWhole: boolean;
}

/** Throws if no part of the file is usable. From `pagedFrom` bytes on, events stay on the disk. */
export function readTraceFile(
  path: string,
  session: Session,
  command?: string,
  pagedFrom?: number,
): TraceFile {
  const source = onDisk(path, pagedFrom) ?? readTraceBytes(path, session, command);
  const { trace, problem } = readPaged(source, pagedFrom, packageVersion());
  if (trace === null) throw unusableTrace(path, problem, session);
  if (problem !== null) session.io.note(`${path}: ${problem}\n`);
  const omitted = omittedText(trace.footer);
  // What to say of an abridged trace depends on what the command does with the rest.
  if (omitted !== null && wholeRunOf(trace) === null)
    session.io.note(`${path}: ${printable(omitted)}\n`);
  return {
    trace,
    get bytes() {
      return source instanceof Uint8Array ? source : readTraceBytes(path, session);
    },
    isWhole: problem === null,
  };
}

/**
 * Call this before running the code that a trace names. It lists the files, or rejects untrusted
 * ones.
 */
export async function authorizeCode(
  trace: TraceEnds,
  { allowOutside }: TrustOptions,
  { io }: Session,
): Promise<void> {
  const { text, file } = await scenarioOfTrace(trace);
  const files = await codeNamedIn(text, file);
  const list = (paths: string[]) => printable(paths.map((path) => relative('.', path)).join(', '));
  const outside = allowOutside === true ? [] : await foreignCode(text, file);
  if (outside.length > 0) {
    throw new UsageError(
      `the trace names code outside this project: ${printable(outside.join(', '))}\n` +
        'That code would run with your permissions. If you trust it, add --allow-outside.',
    );
  }
  const missing = missingTestFiles(trace.header.scenario);
  if (missing.some((path) => /node_modules.\.cache.schism.client-/.test(path))) {
    throw new UsageError(
      "the test's client function was not saved, because it holds a secret\n" +
        'Run the test again with its seed. To replay its failures, move the function to a file: ' +
        "client: './client.ts'",
    );
  }
  if (missing.length > 0) {
    throw new UsageError(
      `the trace needs files that are missing here: ${list(missing)}\nRun the command in the ` +
        'folder in which the test ran. The test saves its rules and its client beside the trace: ' +
        'copy them to these paths, or run the test again with its seed.',
    );
  }
  if (files.length > 0) io.note(`loading ${list(files)}\n`);
  const names = printable(unconfirmedSecrets(trace).join(', '));
  if (names !== '')
    io.note(`the trace cannot tell whether its run had today's value of ${names}\n`);
}

/** A trace of an older release holds its secrets. True if the output must mask them. */
export async function learnOlderSecrets({ header }: TraceEnds): Promise<boolean> {
  if (header.engine === packageVersion()) return false;
  await learnSecretsOf(header.scenario.text, header.scenario.file);
  return true;
}

/** For a trace that `simulate` saved: the files that it names and that do not exist. */
function missingTestFiles({ text, file }: Trace['header']['scenario']): string[] {
  if (!isWritten(text, ['test'])) return [];
  const paths = filesNamedIn(text).map((name) => resolve(dirname(file), name));
  return [...new Set(paths)].filter((path) => !existsSync(path));
}

/**
 * Rejects a file that is not a trace by its first bytes, without reading the rest. With `command`,
 * the error says how to give it the nearest traces, unless the file is a damaged trace.
 */
export function readTraceBytes(path: string, session: Session, command?: string): Uint8Array {
  try {
    const start = peek(path);
    const problem = start && foreignFile(start);
    if (problem !== null) throw unusableTrace(path, problem, session);
    return readBytes(path, session.io, '.msgpack');
  } catch (error) {
    const isDamaged = path.endsWith('.msgpack') && existsSync(path);
    if (!(error instanceof UsageError) || !command || isDamaged) throw error;
    throw new UsageError(error.message + nearestTraces([path], `${session.call} ${command}`));
  }
}

export function unusableTrace(path: string, problem: string | null, { call }: Session): UsageError {
  const hint = /\.ya?ml$/i.test(path) ? `; to run a scenario: ${call} ${path}` : '';
  return new UsageError(`${path}: ${problem ?? 'it is empty'}${hint}`);
}
