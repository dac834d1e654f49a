/** Explains a violation: the conflicting facts, and the events that caused them. */
import { chainTo, hasTellingStates, mayChangeState } from './chain.ts';
import type { Trace, TracedViolation, TraceEvent } from './format.ts';
import { eventLine } from './text/line.ts';
import { milliseconds } from './text/format.ts';

export interface Explanation {
  readonly violation: TracedViolation;
  /** Every event that happened before it (Lamport, 1978), itself included, in order. */
  readonly causes: readonly number[];
  /**
   * The events behind the facts, in order: those that sent their messages, set their timers or
   * wrote the state of their nodes, and so on, plus all faults.
   */
  readonly chain: readonly number[];
}

/** Null when the trace has no violation. */
export function explain(trace: Trace): Explanation | null {
  return explainWithin(trace, 0)?.explanation ?? null;
}

interface Abridged {
  readonly explanation: Explanation;
  /** The part of the chain that fits, in order. */
  readonly shown: readonly number[];
}

/** Of a chain of more than `limit` events, those nearest to the facts are shown. */
function explainWithin(trace: Trace, limit: number): Abridged | null {
  const violation = violationOf(trace);
  if (violation === null) return null;
  const { events } = trace;
  const facts = violation.facts.flatMap(({ event }) => event ?? []);
  // The last event did not cause a violation that an end-of-run check found.
  const seen = facts.length > 0 && momentOf(trace, violation) === 'end' ? [] : [violation.event];
  const roots = [...seen, ...facts].filter((index) => events[index] !== undefined);
  // A fault affects all nodes without messages, so it precedes everything after it.
  const faults = events
    .filter(({ kind, index }) => kind === 'fault' && index <= violation.event)
    .map(({ index }) => index);
  const causes = pastOf(events, [...roots, ...faults]);
  const followsState = hasTellingStates(trace.header);
  const nearestFirst = chainTo(roots, faults, (index) => {
    const { cause = -1, previous = -1, changes } = events[index] as TraceEvent;
    const changesState = mayChangeState(trace.header, changes !== undefined);
    return { cause, previous: followsState ? previous : -1, changesState };
  });
  const chain = nearestFirst.toSorted((a, b) => a - b);
  const shown = (followsState ? nearestFirst : chain.toReversed()).slice(0, limit);
  return { explanation: { violation, causes, chain }, shown: shown.toSorted((a, b) => a - b) };
}

/** Counts the events of a chain that are not shown; null if all are. */
function leftOutText(chain: readonly number[], shown: readonly number[]): string | null {
  const left = chain.length - shown.length;
  if (left === 0) return null;
  return `… ${left} ${chain[left] === shown[0] ? 'earlier' : 'omitted as less direct'}`;
}

/** When a violation was detected: in the initial state, after an event, or at the end. */
export type Moment = 'start' | 'event' | 'end';

export function momentOf(
  { events }: Trace,
  { event, at }: Pick<TracedViolation, 'event' | 'at'>,
): Moment {
  // Time may run out without a single event.
  if (event < 0) return at > 0 ? 'end' : 'start';
  // A run goes on after a wrong reply until its history is checked.
  if (event < events.length - 1) return 'event';
  return events[event]?.violation === undefined ? 'end' : 'event';
}

/** `at event 34`, `in the first state`, `at the end`. */
export function whenText({ event }: Pick<TracedViolation, 'event'>, moment: Moment): string {
  return { start: 'in the first state', event: `at event ${event}`, end: 'at the end' }[moment];
}

/** Which invariant is violated, when and how. */
export function violationText(trace: Trace): string {
  const violation = violationOf(trace);
  if (violation === null) {
    const part = trace.footer === null ? 'the part of this trace that can be read' : 'this trace';
    return `no invariant is violated in ${part}\n`;
  }
  const where = violation.node === null ? '' : `, ${violation.node}`;
  return (
    `${violation.invariant} violated ${whenText(violation, momentOf(trace, violation))}` +
    ` (${milliseconds(violation.at)}${where})\n  ${violation.message}\n`
  );
}

/** The facts and the chain. Empty if the trace has no violation. */
export function causesText(
  trace: Trace,
  limit: number,
  shown: (event: TraceEvent) => TraceEvent,
): string {
  const abridged = explainWithin(trace, limit);
  if (abridged === null) return '';
  const { explanation } = abridged;
  const { violation, chain } = explanation;
  const { header, events } = trace;
  const lines: string[] = [];
  if (violation.facts.length > 0) lines.push('Facts in conflict');
  for (const [i, fact] of violation.facts.entries()) {
    const event = fact.event === undefined ? undefined : events[fact.event];
    const when = event === undefined ? '' : `  (event ${event.index}, ${milliseconds(event.at)})`;
    const who = fact.node === undefined || fact.text.includes(fact.node) ? '' : `${fact.node}: `;
    lines.push(`  ${i + 1}  ${who}${fact.text}${when}`);
  }
  if (lines.length > 0) lines.push('');
  lines.push(`Why  (${beforeText(trace, explanation)})`);
  const leftOut = leftOutText(chain, abridged.shown);
  if (leftOut !== null) lines.push(`  ${leftOut}`);
  const marks = factMarks(trace, violation);
  for (const index of abridged.shown) {
    const mark = marks.get(index);
    const line = eventLine(header, shown(events[index] as TraceEvent));
    lines.push(mark === undefined ? `  ${line}` : `  ${line}   ← ${mark}`);
  }
  return `${lines.join('\n')}\n`;
}

/** The heading of the causal chain. */
function beforeText(trace: Trace, { violation, chain }: Explanation): string {
  if (momentOf(trace, violation) === 'start') return 'nothing happened before it';
  const hasRequest = chain.some((index) => trace.events[index]?.fault?.kind === 'request');
  return (
    `${chain.length} of ${trace.events.length} events lead to the violation; ` +
    `a<-b means that a receives from b; other lines are ${hasRequest ? 'requests, ' : ''}` +
    'timers, disk writes and faults'
  );
}

/** The violation in the footer, or else in the last event. */
function violationOf({ events, footer }: Trace): TracedViolation | null {
  return footer?.violation ?? events.at(-1)?.violation ?? null;
}

function factMarks(trace: Trace, violation: TracedViolation): Map<number, string> {
  const { event, facts } = violation;
  const isSeen = momentOf(trace, violation) === 'event';
  const marks = new Map(isSeen ? [[event, 'violation']] : []);
  facts.forEach((fact, i) => {
    if (fact.event === undefined) return;
    const before = marks.get(fact.event);
    const mark = `fact ${i + 1}`;
    marks.set(fact.event, before === undefined ? mark : `${before}, ${mark}`);
  });
  return marks;
}

/** Everything that can be reached backwards from the roots, in order. */
function pastOf(events: readonly TraceEvent[], roots: readonly number[]): number[] {
  const open = new Set(roots);
  const reached: number[] = [];
  // Causes come earlier, so one backward pass suffices. That also suits a paged trace.
  for (let index = events.length - 1; index >= 0 && open.size > 0; index--) {
    if (!open.delete(index)) continue;
    reached.push(index);
    const { cause, previous } = events[index] as TraceEvent;
    for (const before of [cause, previous]) {
      if (before !== undefined) open.add(before);
    }
  }
  return reached.reverse();
}
