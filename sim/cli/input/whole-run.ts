/** Computes what an abridged trace leaves out, by running its seed again. */
import { mkdtempSync, openSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setAside } from '../../engine/index.ts';
import { hasRunHere } from '../../load/registry/index.ts';
import { hidingSecrets, openTrace, scenarioOfTrace } from '../../pipeline/index.ts';
import { codeOf, fileBytes, writingProblem } from '../../support/io/index.ts';
import { packageVersion } from '../../support/package/index.ts';
import { printable } from '../../support/values/index.ts';
import { omittedText, playWhole, reopen, wholeDifference, wholeRunOf } from '../../trace/index.ts';
import type { ByteSource, TraceEnds, WholeRun } from '../../trace/index.ts';
import { UsageError, type Session, type TrustOptions } from '../terminal/index.ts';
import { authorizeCode, readTraceFile, type TraceFile } from './trace-file.ts';

export interface Consent extends TrustOptions {
  /** The user has asked for a command that runs the code of a trace. */
  readonly runsCode?: boolean | undefined;
}

const NOT_RUN_HERE =
  'the rest needs code that `schism run` has not run in this project; ' +
  'if you trust it, add --allow-outside to `view` or `trace export`';

/**
 * The bytes that `--out` would have saved. Null if the trace is not abridged, or if only its stored
 * part can be shown. A note then says why.
 */
export async function wholeTraceOf(
  path: string,
  trace: TraceEnds,
  consent: Consent,
  session: Session,
): Promise<ByteSource | null> {
  const whole = wholeRunOf(trace);
  if (whole === null) return null;
  const note = (text: string): void => session.io.note(`${path}: ${printable(text)}\n`);
  let problem = NOT_RUN_HERE;
  const tell = (error: unknown): void => {
    problem = `its seed cannot be run again: ${(error as Error).message}`;
  };
  try {
    const { text, file } = await scenarioOfTrace(trace);
    if (consent.runsCode === true || consent.allowOutside === true || hasRunHere(text, file)) {
      note(`running its seed again to compute all ${whole.counters.events} events`);
      const { bytes, difference } = await record(trace, whole, consent, session);
      if (difference === null) return bytes;
      problem = `the code has changed, or is not deterministic: ${difference}`;
    }
  } catch (error) {
    setAside(error, tell);
  }
  note(problem);
  note(`${omittedText(trace.footer)}, and only those are shown`);
  return null;
}

/** Like `readTraceFile`, but an abridged trace gives way to its whole run. */
export async function readWholeTrace(
  path: string,
  consent: Consent,
  session: Session,
): Promise<Pick<TraceFile, 'trace' | 'isWhole'>> {
  const { trace, isWhole } = readTraceFile(path, session);
  const whole = await wholeTraceOf(path, trace, consent, session);
  return { trace: (whole && reopen(whole)) ?? trace, isWhole };
}

async function record(
  trace: TraceEnds,
  whole: WholeRun,
  consent: Consent,
  session: Session,
): Promise<{ readonly bytes: ByteSource; readonly difference: string | null }> {
  await authorizeCode(trace, consent, session);
  const { engine, mutants, seed, scenario, states = true } = trace.header;
  const subject = await openTrace(trace);
  const about = { engine, mutants, file: scenario.file, text: subject.text };
  const file = inTemporaryFolder(namelessFile);
  const sink = hidingSecrets((part) => inTemporaryFolder(() => writeFileSync(file, part)));
  const run = playWhole(whole, subject.prepare(seed), { about, sink, states });
  const difference = wholeDifference(whole, run, engine === packageVersion());
  return { bytes: fileBytes(file), difference };
}

/** A long run may not fit into memory. The file goes away with the process, however that ends. */
function namelessFile(): number {
  const folder = mkdtempSync(join(tmpdir(), 'schism-'));
  const file = openSync(join(folder, 'trace'), 'w+');
  rmSync(folder, { recursive: true });
  return file;
}

function inTemporaryFolder<Result>(write: () => Result): Result {
  try {
    return write();
  } catch (error) {
    throw new UsageError(writingProblem(tmpdir(), codeOf(error)));
  }
}
