/** Compares two traces: the first event at which they diverge, and the states after it. */
import { wholeRunOf } from './abridged.ts';
import { differences, type Difference } from './difference.ts';
import { labelOf, type Trace, type TraceEvent, type TraceHeader } from './format.ts';
import { eventLine } from './text/line.ts';
import { withoutNotes } from './notes.ts';
import { holdsWholeRun, omittedText } from './omitted.ts';
import { same } from './own.ts';
import { stateAt } from './state.ts';
import { fieldText, milliseconds, pathText, sendText, valueText } from './text/format.ts';

export interface TraceDiff {
  /** Differences of the headers: versions, seeds, scenarios, mutants. */
  readonly header: readonly Difference[];
  /** The first event that differs, or null if none does. */
  readonly index: number | null;
  /**
   * What differs. `end`: only one run has the event. `footer`: only the verdict differs. `unknown`:
   * nothing before the event, which a trace has left out.
   */
  readonly what:
    | 'event'
    | 'time'
    | 'sends'
    | 'state'
    | 'effects'
    | 'end'
    | 'footer'
    | 'unknown'
    | null;
  readonly left: TraceEvent | null;
  readonly right: TraceEvent | null;
  /** How the states after that event differ; paths begin with the node's index. */
  readonly state: readonly Difference[];
}

/** Compares two traces event by event up to their first divergence. */
export function diffTraces(left: Trace, right: Trace): TraceDiff {
  const header = differences(left.header, right.header);
  const common = Math.min(left.events.length, right.events.length);
  if (
    !same(left.snapshots[0]?.nodes, right.snapshots[0]?.nodes) ||
    !same(withoutNotes(left.start), withoutNotes(right.start))
  ) {
    const none = { left: null, right: null };
    return { header, index: -1, what: 'state', ...none, state: statesAt(left, right, -1) };
  }
  for (let index = 0; index < common; index++) {
    const a = left.events[index] as TraceEvent;
    const b = right.events[index] as TraceEvent;
    const what = haveStates(left, right) ? compare(a, b) : compare(stateless(a), stateless(b));
    if (what === null) continue;
    return { header, index, what, left: a, right: b, state: statesAt(left, right, index) };
  }
  if ([left, right].some((one) => one.events.length === common && !holdsWholeRun(one)))
    return { header, index: common, what: 'unknown', left: null, right: null, state: [] };
  if (left.events.length !== right.events.length) {
    const [a = null, b = null] = [left.events[common], right.events[common]];
    return { header, index: common, what: 'end', left: a, right: b, state: [] };
  }
  const isSame = same(footerOf(left, right), footerOf(right, left));
  const [index, what] = isSame ? [null, null] : [common, 'footer' as const];
  return { header, index, what, left: null, right: null, state: [] };
}

/** The comparison as text. */
export function diffText(left: Trace, right: Trace): string {
  const diff = diffTraces(left, right);
  const lines = diff.header.map(
    ({ path, left: a, right: b }) => `${pathText(path)}: ${valueText(a)} | ${valueText(b)}`,
  );
  for (const [name, trace] of Object.entries({ left, right })) {
    if (holdsWholeRun(trace)) continue;
    lines.push(`${name}: ${omittedText(trace.footer) ?? 'the trace lacks the end of its run'}`);
  }
  if (diff.what === 'unknown') {
    lines.push(`the first ${diff.index} events are the same; ${laterText(left, right)}`);
    return `${lines.join('\n')}\n`;
  }
  if (diff.index === null) {
    const rest = haveStates(left, right) ? ', messages and states' : ' and messages';
    lines.push(`the same ${left.events.length} events, times${rest}`);
    return `${lines.join('\n')}\n`;
  }
  if (diff.what === 'footer') {
    lines.push(`the same ${left.events.length} events; the verdicts differ:`);
    for (const { path, left: a, right: b } of differences(
      footerOf(left, right),
      footerOf(right, left),
    )) {
      lines.push(`  ${pathText(path)}: ${valueText(a)} | ${valueText(b)}`);
    }
    return `${lines.join('\n')}\n`;
  }
  lines.push(headline(diff));
  const before = left.events[diff.index - 1];
  if (before !== undefined) lines.push(`  ${eventLine(left.header, before)}`);
  lines.push(...side('-', left.header, diff.left), ...side('+', right.header, diff.right));
  if (diff.state.length > 0) lines.push('states after it (left | right):');
  for (const { path, left: a, right: b } of diff.state.slice(0, 20)) {
    const [node, ...rest] = path;
    const name = left.header.nodes[Number(node)] ?? `node ${node}`;
    const values = [
      fieldText(left.header.protocol, rest, a),
      fieldText(right.header.protocol, rest, b),
    ];
    lines.push(`  ${name} ${pathText(rest)}: ${values.join(' | ')}`);
  }
  if (diff.state.length > 20) lines.push(`  and ${diff.state.length - 20} more`);
  return `${lines.join('\n')}\n`;
}

/** An abridged trace still has the hash of its whole run. */
function laterText(left: Trace, right: Trace): string {
  const [a, b] = [left, right].map((one) => (holdsWholeRun(one) ? one.footer : wholeRunOf(one)));
  return a && b && a.hash !== b.hash ? 'the runs differ later' : 'the rest cannot be compared';
}

function haveStates(left: Trace, right: Trace): boolean {
  return left.header.states !== false && right.header.states !== false;
}

/** `previous` depends on which states a fault is known to have changed. */
function stateless(event: TraceEvent): TraceEvent {
  return { ...event, changes: undefined, previous: undefined };
}

/** The hashes of the states can be compared only if both have them. A story is only wording. */
function footerOf({ footer }: Trace, other: Trace): Trace['footer'] {
  const stateHashes = other.footer?.stateHashes && footer?.stateHashes;
  return footer && { ...footer, stateHashes, story: undefined, secretFiles: undefined };
}

function compare(a: TraceEvent, b: TraceEvent): TraceDiff['what'] {
  if (same(withoutNotes(a), withoutNotes(b))) return null;
  if (labelOf(a) !== labelOf(b) || a.content !== b.content) return 'event';
  if (a.at !== b.at) return 'time';
  if (!same(a.sends, b.sends)) return 'sends';
  return same(a.changes, b.changes) ? 'effects' : 'state';
}

function headline({ index, what, left, right }: TraceDiff): string {
  const at = `first difference at event ${index}`;
  if (index === -1) return 'the nodes differ from the beginning';
  if (what === 'end') return `${at}: the ${left === null ? 'left' : 'right'} trace has ended`;
  if (what === 'time' && left !== null && right !== null) {
    return `${at}: it happens at ${milliseconds(left.at)} or at ${milliseconds(right.at)}`;
  }
  if (what === 'event') return `${at}: the events differ`;
  if (what === 'sends') return `${at}: it sends different messages`;
  return what === 'state' ? `${at}: it changes the state differently` : `${at}: see below`;
}

function side(mark: string, header: TraceHeader, event: TraceEvent | null): string[] {
  if (event === null) return [];
  const sends = (event.sends ?? []).map((send) => `${mark}        ${sendText(header, send)}`);
  return [`${mark} ${eventLine(header, event)}`, ...sends];
}

function statesAt(left: Trace, right: Trace, index: number): Difference[] {
  if (index >= 0 && !haveStates(left, right)) return [];
  return differences(stateAt(left, index), stateAt(right, index));
}
