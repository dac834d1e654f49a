/** Opens the scenario that a trace has stored. */
import { catalogue } from '../load/registry/index.ts';
import { openAsWritten, type Subject } from '../load/run/index.ts';
import { Draft, formatProblems, migrated } from '../scenario/index.ts';
import { UsageError } from '../support/io/index.ts';
import { packageVersion } from '../support/package/index.ts';
import { newerRelease } from '../support/values/index.ts';
import type { Trace } from '../trace/index.ts';

/** The files that are saved from it have no retired key. Throws if it is no longer valid. */
export async function openTrace(trace: Trace): Promise<Subject> {
  const { file, text } = trace.header.scenario;
  const opened = await openAsWritten(migrated(Draft.of(text)).text, file, catalogue);
  if (opened.ok) return opened.open;
  const problems = formatProblems(opened.problems).trimEnd();
  const newer = newerRelease(trace.header.engine, packageVersion());
  const why = newer === null ? '' : ` (${newer})`;
  throw new UsageError(`the scenario in the trace cannot be used here${why}:\n${problems}`);
}
