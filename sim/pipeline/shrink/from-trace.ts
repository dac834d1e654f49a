/** The violating run of a trace, ready to be shrunk. */
import type { Violation } from '../../engine/index.ts';
import type { ReleasedFault, TimedFault } from '../../faults/index.ts';
import { UsageError } from '../../support/io/index.ts';
import { packageVersion } from '../../support/package/index.ts';
import { newerRelease } from '../../support/values/index.ts';
import { catalogue } from '../../load/registry/index.ts';
import { changed, openAsWritten, withFields, type Subject } from '../../load/run/index.ts';
import {
  drawnTimeline,
  faultOf,
  formatProblems,
  nodeKindOf,
  PROGRAMS,
  removing,
} from '../../scenario/index.ts';
import { stepsOf, type Trace } from '../../trace/index.ts';
import { goingPast, onDemandWarningsIn } from '../find/early-warnings.ts';
import { withRecordedDraws } from './earlier-draws.ts';
import { withEarlier, withTimingOf } from '../earlier-machine.ts';
import { withUsualRun } from '../ending/usual-run.ts';
import type { Failure } from '../failure.ts';
import { withoutDrawnFaults } from '../find/fault-model.ts';
import { withHostDetails } from '../verdict/host-math.ts';

/** Up to this version of the model of Linux, nodes saw the details of the host's files. */
const LAST_KERNEL_WITH_HOST_DETAILS = 2;
/** Up to this one, a process saw only itself in /proc. */
const LAST_KERNEL_WITH_MINIMAL_PROC = 3;

/** Opens the scenario stored in a trace. Throws if it is no longer valid. */
export async function openTrace(trace: Trace): Promise<Subject> {
  const { file, text } = trace.header.scenario;
  const opened = await openAsWritten(text, file, catalogue);
  if (opened.ok) {
    const subject = withHostAsRecorded(withServersAsRecorded(opened.open, trace), trace);
    const recorded = withTimersAsRecorded(withProcAsRecorded(subject, trace), trace);
    return withRecordedDraws(withClientAsRecorded(recorded, trace), trace);
  }
  const problems = formatProblems(opened.problems).trimEnd();
  const newer = newerRelease(trace.header.engine, packageVersion());
  const why = newer === null ? '' : ` (${newer})`;
  throw new UsageError(`the scenario in the trace cannot be used here${why}:\n${problems}`);
}

/** If no node of the trace is marked, its servers under test were spared. */
function withServersAsRecorded(subject: Subject, { header, snapshots }: Trace): Subject {
  const plan = nodeKindOf(subject).machine?.(subject.scenario, header.seed);
  if (plan?.spares_servers !== false) return subject;
  const isMarked = snapshots[0]?.nodes.some(({ state }) => 'isTestedServer' in Object(state));
  if (isMarked !== false) return subject;
  const machine = { ...plan, spares_servers: true };
  return withFields(subject, changed(subject, [{ path: ['machine'], value: machine }]));
}

function sawHostDetails({ header, footer }: Trace): boolean {
  if (footer === null) return false;
  // The releases that gave programs the host's `Math` did not record their build of Node.
  if (footer.host === undefined)
    return header.protocol === PROGRAMS && footer.nodeBuild === undefined;
  return Number(footer.host['kernel'] ?? 1) <= LAST_KERNEL_WITH_HOST_DETAILS;
}

function withHostAsRecorded(subject: Subject, trace: Trace): Subject {
  return sawHostDetails(trace) ? withHostDetails(subject, trace.header.seed) : subject;
}

function withProcAsRecorded(subject: Subject, { header, footer }: Trace): Subject {
  if (footer?.host === undefined) return subject;
  if (Number(footer.host['kernel'] ?? 1) > LAST_KERNEL_WITH_MINIMAL_PROC) return subject;
  return withEarlier('minimal_proc', subject, header.seed);
}

function withTimersAsRecorded(subject: Subject, { header, footer }: Trace): Subject {
  return footer === null ? subject : withTimingOf(footer, subject, header.seed);
}

/** Clients count an injected 429 since the release that brought fine clocks. */
function withClientAsRecorded(subject: Subject, { header, footer }: Trace): Subject {
  const isEarlier = footer !== null && footer.fineClocks !== true;
  if (!isEarlier || subject.scenario.client === undefined) return subject;
  return withEarlier('uncounted_429', subject, header.seed);
}

/** Returns the violating run of a trace, or null if the trace has no violation. */
export async function failureIn(trace: Trace): Promise<Failure | null> {
  const { header, events } = trace;
  const violation = violationOf(trace);
  if (violation === null) return null;
  const subject = pastUnrecorded(await openTrace(trace), trace);
  const atEnd = events.at(-1)?.violation === undefined;
  const { seed, asPlayed } = header;
  const usual = withUsualRun(subject);
  const shrunkBy = asPlayed === true ? { subject: usual } : withTimelineApart(usual, seed);
  return { seed, steps: stepsOf(trace), violation, atEnd, ...shrunkBy };
}

/** The release that recorded a Raft's run may have lacked an early warning that it violates. */
function pastUnrecorded(subject: Subject, { footer }: Trace): Subject {
  const checked = footer?.verdicts.map(({ id }) => id) ?? [];
  if (footer?.violation?.invariant.startsWith('raft/') !== true) return subject;
  const warnings = onDemandWarningsIn(subject).filter((id) => !checked.includes(id));
  if (warnings.length === 0) return subject;
  return goingPast(subject, warnings) ?? subject;
}

export function violationOf({ events, footer }: Trace): Violation | null {
  // The trace schema types a witness only as plain data.
  return (footer?.violation ?? events.at(-1)?.violation ?? null) as Violation | null;
}

/** Separates the timeline from the scenario, if its runs are shrunk by their faults. */
export function withTimelineApart(
  written: Subject,
  seed: string,
): Pick<Failure, 'subject' | 'timeline'> {
  const { faults: entries, allowed_faults: model, schedule, duration } = written.scenario;
  const subject = withoutDrawnFaults(written);
  const byEvents = model === undefined && nodeKindOf(subject).failsBy === 'events';
  if (schedule.length > 0 || byEvents || written.scenario.slow_nodes === true) return { subject };
  const fixed = entries.flatMap((entry): TimedFault[] => {
    const { at: atUs, for: forUs } = entry;
    const fault = faultOf(entry) as ReleasedFault;
    return atUs === undefined ? [] : [{ atUs, fault, ...(forUs && { forUs }) }];
  });
  if (fixed.length < entries.length) return { subject };
  const faults = [...fixed, ...drawnTimeline(written, seed)];
  return {
    subject: changed(subject, removing('faults')),
    timeline: { faults: faults.toSorted((a, b) => a.atUs - b.atUs), durationUs: duration },
  };
}
