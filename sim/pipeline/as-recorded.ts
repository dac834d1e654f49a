/** Subjects with the behaviours of the release that stored their run; see `sim/earlier`. */
import { asRecorded, storedTrace, withoutFlaws } from '../earlier/index.ts';
import type { Purpose, StoredRun } from '../earlier/index.ts';
import { catalogue } from '../load/registry/index.ts';
import { changed, openAsWritten, withFields, type Subject } from '../load/run/index.ts';
import { formatProblems, type Edit } from '../scenario/index.ts';
import { UsageError } from '../support/io/index.ts';
import { packageVersion } from '../support/package/index.ts';
import { newerRelease } from '../support/values/index.ts';
import type { Trace } from '../trace/index.ts';

/** Opens the scenario stored in a trace. Throws if it is no longer valid. */
export async function openTrace(trace: Trace, purpose: Purpose = 'replay'): Promise<Subject> {
  const { file, text } = trace.header.scenario;
  const opened = await openAsWritten(text, file, catalogue);
  if (opened.ok) return asStored(storedTrace(trace), opened.open, purpose);
  const problems = formatProblems(opened.problems).trimEnd();
  const newer = newerRelease(trace.header.engine, packageVersion());
  const why = newer === null ? '' : ` (${newer})`;
  throw new UsageError(`the scenario in the trace cannot be used here${why}:\n${problems}`);
}

export function asStored(stored: StoredRun, subject: Subject, purpose: Purpose): Subject {
  return withEdits(subject, asRecorded(stored, subject, purpose));
}

export function withoutEarlierFlaws(subject: Subject): Subject {
  return withEdits(subject, withoutFlaws(subject.scenario));
}

/** Keeps the optional fields of the subject. Returns `subject` itself if there is no edit. */
export function withEdits(subject: Subject, edits: readonly Edit[]): Subject {
  return edits.length === 0 ? subject : withFields(subject, changed(subject, edits));
}
