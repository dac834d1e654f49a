/** Opens the scenario that a trace has stored. */
import { readFileSync } from 'node:fs';
import {
  catalogue,
  hasReferences,
  isScenarioFile,
  learnSecretsOf,
  withSecrets,
} from '../load/registry/index.ts';
import { openAsWritten, tryChanged, type Subject } from '../load/run/index.ts';
import { Draft, formatProblems, migrated, PROGRAMS, setting } from '../scenario/index.ts';
import { maskedValue, resolveSecrets, UsageError } from '../support/io/index.ts';
import { packageVersion } from '../support/package/index.ts';
import { newerRelease } from '../support/values/index.ts';
import { checksMissingIn, type Trace, type TraceEnds, type TraceEvent } from '../trace/index.ts';
import { runsOwnCode, scenarioFileOf, valuesOfTrace } from './saved-secrets.ts';

/** With its secrets. Throws if one of them is lacking. */
export async function scenarioOfTrace(trace: TraceEnds): Promise<{ file: string; text: string }> {
  const { file, text } = trace.header.scenario;
  if (!hasReferences(text)) return { file, text };
  return { file, text: await withSecrets(text, file, scenarioFileOf(trace), valuesOfTrace(trace)) };
}

/** With the secrets of what a replay performs: its scripted requests, lies and search. */
export async function withOwnSecrets(trace: Trace): Promise<Trace> {
  const { header, events, footer } = trace;
  const changes = footer?.search?.changes;
  // Programs get no scripted requests and tell no lies, and their events may not fit into memory.
  const hasEvents = header.protocol !== PROGRAMS;
  const isHidden = ({ faultHash }: TraceEvent): boolean => faultHash !== undefined;
  const isStated = hasReferences(header.scenario.text + JSON.stringify(changes));
  if (!isStated && !(hasEvents && runsOwnCode(header) && events.some(isHidden))) return trace;
  const file = scenarioFileOf(trace);
  if (isScenarioFile(file)) await learnSecretsOf(readFileSync(file, 'utf8'), file);
  const valueOf = valuesOfTrace(trace);
  const resolved = <Value>(value: Value): Value =>
    maskedValue(value, (text) => resolveSecrets(text, valueOf));
  // The words of a lie may refer to any variable, and no run needs them.
  const shown = ({ fault }: TraceEvent): TraceEvent['fault'] =>
    fault?.kind === 'lie' ? fault : resolved(fault);
  const real = (event: TraceEvent): TraceEvent =>
    isHidden(event) ? { ...event, payload: resolved(event.payload), fault: shown(event) } : event;
  return {
    ...trace,
    events: hasEvents ? events.map(real) : events,
    footer: footer?.search ? { ...footer, search: resolved(footer.search) } : footer,
  };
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
