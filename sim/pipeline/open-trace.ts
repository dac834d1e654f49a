/** Opens the scenario that a trace has stored. */
import { catalogue, withSecrets } from '../load/registry/index.ts';
import { openAsWritten, tryChanged, type Subject } from '../load/run/index.ts';
import { Draft, formatProblems, migrated, setting } from '../scenario/index.ts';
import { leadsOutside, relativePath, UsageError } from '../support/io/index.ts';
import { packageVersion } from '../support/package/index.ts';
import { newerRelease } from '../support/values/index.ts';
import { checksMissingIn, type TraceEnds } from '../trace/index.ts';

/** With its secrets. Throws if one of them is lacking. */
export async function scenarioOfTrace({
  header,
  footer,
}: TraceEnds): Promise<{ file: string; text: string }> {
  const { file, text } = header.scenario;
  // A pass, or a trace that the user has named, records only the name of its scenario.
  const { path = file } = footer?.savedBy?.source ?? {};
  const source = leadsOutside(relativePath('.', path)) ? '' : path;
  return { file, text: await withSecrets(text, file, source) };
}

/** The files that are saved from it have no retired key. Throws if it is no longer valid. */
export async function openTrace(trace: TraceEnds): Promise<Subject> {
  const { file, text } = await scenarioOfTrace(trace);
  const opened = await openAsWritten(migrated(Draft.of(text)).text, file, catalogue);
  if (opened.ok) return withItsChecks(opened.open, trace);
  const problems = formatProblems(opened.problems).trimEnd();
  const newer = newerRelease(trace.header.engine, packageVersion());
  const why = newer === null ? '' : ` (${newer})`;
  throw new UsageError(`the scenario in the trace cannot be used here${why}:\n${problems}`);
}

/** Another release had other defaults, and one of today's could end the run before its bug. */
function withItsChecks(subject: Subject, { header, footer }: TraceEnds): Subject {
  if (header.engine === packageVersion()) return subject;
  const missing = checksMissingIn(footer?.omitted?.whole ?? footer, subject.prepare(header.seed));
  if (missing.length === 0) return subject;
  const skip = [...(subject.scenario.skip ?? []), ...missing];
  return tryChanged(subject, setting({ skip })) ?? subject;
}
