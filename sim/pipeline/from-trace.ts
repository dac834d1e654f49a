/** The violating run of a trace, ready to be shrunk. */
import { aside, type Violation } from '../engine/index.ts';
import type { TimedFault } from '../faults/index.ts';
import { changed, type Subject } from '../load/run/index.ts';
import { drawnTimeline, faultOf, nodeKindOf, removing } from '../scenario/index.ts';
import { hasHidden, matchesHidden } from '../support/values/index.ts';
import { followPrepared, stepsOf, type Trace } from '../trace/index.ts';
import { openTrace } from './open-trace.ts';
import { withUsualRun } from './ending/usual-run.ts';
import type { Failure } from '../play/index.ts';
import { withoutDrawnFaults } from './find/fault-model.ts';

/** Returns the violating run of a trace, or null if the trace has no violation. */
export async function failureIn(trace: Trace): Promise<Failure | null> {
  const { header, events } = trace;
  const stored = violationOf(trace);
  if (stored === null) return null;
  const subject = await openTrace(trace);
  const violation = unmasked(stored, trace, subject);
  const atEnd = events.at(-1)?.violation === undefined;
  const { seed, asPlayed } = header;
  const usual = withUsualRun(subject);
  const shrunkBy = asPlayed === true ? { subject: usual } : withTimelineApart(usual, seed);
  return { seed, steps: stepsOf(trace), violation, atEnd, ...shrunkBy };
}

/** Other runs are compared with it, and they have their secrets. */
function unmasked(stored: Violation, trace: Trace, subject: Subject): Violation {
  if (!hasHidden(JSON.stringify([stored.key, stored.witness, stored.message]))) return stored;
  const prepared = subject.prepare(trace.header.seed);
  const violation = aside(() => followPrepared(trace, prepared).world.violation);
  const isSame =
    violation?.invariant === stored.invariant &&
    matchesHidden(stored.key ?? '', violation.key ?? '');
  return isSame ? violation : stored;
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
    const fault = faultOf(entry);
    return atUs === undefined ? [] : [{ atUs, fault, ...(forUs && { forUs }) }];
  });
  if (fixed.length < entries.length) return { subject };
  const faults = [...fixed, ...drawnTimeline(written, seed)];
  return {
    subject: changed(subject, removing('faults')),
    timeline: { faults: faults.toSorted((a, b) => a.atUs - b.atUs), durationUs: duration },
  };
}
