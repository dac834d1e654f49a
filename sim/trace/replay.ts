/** Replays a trace event by event, and finds the first event that differs. */
import {
  checkAtStop,
  eventLabel,
  type FaultAction,
  type Observer,
  type World,
  takeSteps,
} from '../engine/index.ts';
import type { SendRecord, Strategy, Violation } from '../engine/index.ts';
import { isSameButHidden } from '../support/values/index.ts';
import { describeDifferences, differences } from './difference.ts';
import { Digest } from './digest.ts';
import { ReplayStrategy } from './draws.ts';
import { reachEvent } from './follow.ts';
import { labelOf, type Trace, type TracedNode, type TracedSend } from './format.ts';
import type { TracedViolation, TraceEvent } from './format.ts';
import { beginLike, giveInputs } from './inputs.ts';
import { indexLinks } from './links.ts';
import { stateHash } from './node-states.ts';
import { own, same } from './own.ts';
import { rollEvent, Rolling, rollSends } from './rolling.ts';
import { sendOf } from './send.ts';
import { stateAt } from './state.ts';
import { milliseconds, sendText } from './text/format.ts';

/**
 * Creates the initial world of a trace's scenario, with its seed and mutants. It must use the given
 * strategy.
 */
export type MakeWorld = (strategy: Strategy, observer: Observer) => World;

/** The point at which a replay diverged from its trace. */
export interface Divergence {
  /** The first event that differs; -1: the beginning; the number of events: the end of the run. */
  readonly index: number;
  /** A sentence that names both sides. */
  readonly message: string;
  /** The labels of the two events, or null where there is none. */
  readonly expected: string | null;
  readonly actual: string | null;
}

export interface ReplayReport {
  /** Events that were the same. */
  readonly events: number;
  /** The rolling hash after them, 16 hexadecimal digits. */
  readonly hash: string;
  readonly violation: Violation | null;
  /** A violated rule that was not checked here, because it is a function in a test. */
  readonly notAsked: string | null;
  /** Null if the run matched the trace in every respect. */
  readonly divergence: Divergence | null;
}

/**
 * Performs the events of a trace by name in a new world. It compares the time, sends and fault
 * result of each event, and all states at every snapshot and at the end. `release` is the version
 * that replays. Another release may keep other fields in a state, and describe a violation
 * differently, so of its trace only the events and the id of the violated invariant count.
 */
export function replayTrace(
  trace: Trace,
  makeWorld: MakeWorld,
  release = trace.header.engine,
): ReplayReport {
  const watch = new Watch();
  const strategy = new ReplayStrategy(trace.header.order);
  strategy.load(trace.start.draws);
  const world = beginLike(trace.header, makeWorld(strategy, watch));
  indexLinks(world);
  const isExact = release === trace.header.engine;
  const divergence =
    follow(trace, world, strategy, watch, isExact) ?? compareEnd(trace, world, isExact);
  return {
    events: divergence === null ? trace.events.length : Math.max(0, divergence.index),
    hash: watch.value,
    violation: world.violation,
    notAsked: ruleElsewhere(trace, world),
    divergence,
  };
}

/** A digest that also remembers what the last event sent and did. */
class Watch extends Digest {
  sends: SendRecord[] = [];
  fault: FaultAction | null = null;

  beforeEvent(): void {
    this.sends = [];
    this.fault = null;
  }

  override onSend(send: SendRecord): void {
    super.onSend(send);
    this.sends.push(send);
  }

  override onFault(done: FaultAction): void {
    super.onFault(done);
    this.fault = done;
  }
}

function follow(
  trace: Trace,
  world: World,
  strategy: ReplayStrategy,
  watch: Watch,
  comparesStates: boolean,
): Divergence | null {
  const { events, header, snapshots, start } = trace;
  const names = [...world.nodeIds, ...world.clients.map(({ id }) => id)];
  if (names.join() !== [...header.nodes, ...header.clients].join()) {
    return differs(-1, `the trace has ${header.nodes.join(' ')}, the world ${names.join(' ')}`);
  }
  const rolling = new Rolling();
  rollSends(rolling, start.sends);
  if (rolling.value !== watch.value) {
    return differs(-1, `at their start nodes ${compareSends(trace, start.sends, watch)}`);
  }
  if (!comparesStates) return perform(0, events.length, trace, rolling, world, strategy, watch);
  let unchecked = 0;
  for (const snapshot of snapshots) {
    const to = snapshot.index + 1;
    const found = perform(unchecked, to, trace, rolling, world, strategy, watch);
    if (found !== null) return found;
    const differing = compareStates(snapshot.nodes, world, unchecked, snapshot.index);
    if (differing !== null) return differing;
    unchecked = to;
  }
  const found = perform(unchecked, events.length, trace, rolling, world, strategy, watch);
  if (found !== null) return found;
  if (header.states === false) return compareHashes(trace, world);
  const last = events.length - 1;
  return compareStates(stateAt(trace, last), world, unchecked, last);
}

function perform(
  from: number,
  to: number,
  trace: Trace,
  rolling: Rolling,
  world: World,
  strategy: ReplayStrategy,
  watch: Watch,
): Divergence | null {
  let found: Divergence | null = null;
  let index = from;
  takeSteps(world.protocol, () => {
    if (index >= to) return false;
    // A slice would decode all events of a long trace at once.
    const event = trace.events[index++] as TraceEvent;
    found = step(event, trace, world, strategy);
    if (found !== null) return false;
    rollEvent(rolling, event);
    if (rolling.value !== watch.value) found = compareEvent(event, trace, world, watch);
    return found === null;
  });
  return found;
}

/** Performs the trace's next event, if that is possible. */
function step(
  event: TraceEvent,
  { header }: Trace,
  world: World,
  strategy: ReplayStrategy,
): Divergence | null {
  const expected = labelOf(event);
  if (world.violation !== null) {
    const { invariant, message } = world.violation;
    const text = `the run ends with ${invariant} violated (${message})`;
    return differs(event.index, `${text}, the trace continues with ${expected}`, expected);
  }
  strategy.load(event.draws);
  const pending = reachEvent(world, event, header);
  if (pending === null) {
    const next = world.next();
    const actual = next === null ? null : eventLabel(world, next);
    const instead = actual === null ? 'nothing is pending' : `next would be ${actual}`;
    const message = `the trace has ${expected}, which cannot happen here; ${instead}`;
    return differs(event.index, message, expected, actual);
  }
  world.perform(pending);
  return null;
}

/** Describes how an event with a different hash differs. */
function compareEvent(event: TraceEvent, trace: Trace, world: World, watch: Watch): Divergence {
  const label = labelOf(event);
  if (world.now !== event.at) {
    const message = `${label} happens at ${milliseconds(world.now)}`;
    return differs(event.index, `${message}, in the trace at ${milliseconds(event.at)}`, label);
  }
  const fault = own(watch.fault);
  if (!isSameButHidden(event.fault ?? null, fault)) {
    const list = describeDifferences(differences(event.fault ?? null, fault), 'trace', 'run');
    return differs(event.index, `${label} has a different effect: ${list.join('; ')}`, label);
  }
  return differs(event.index, `${label} ${compareSends(trace, event.sends, watch)}`, label);
}

function compareSends(
  { header }: Trace,
  expected: readonly TracedSend[] = [],
  { sends }: Watch,
): string {
  const actual = sends.map(sendOf);
  const at = actual.findIndex((send, i) => !same(send, expected[i]));
  const place = at < 0 ? actual.length : at;
  const [run, before] = [actual[place], expected[place]].map((send) =>
    send === undefined ? 'nothing more' : sendText(header, send),
  );
  return `sends ${run}, in the trace ${before}`;
}

/** Compares all states. A difference arose at some event in [from, to]. */
function compareStates(
  expected: readonly TracedNode[],
  world: World,
  from: number,
  to: number,
): Divergence | null {
  for (const { id, index, status, incarnation, state } of world.nodes) {
    const traced = expected[index];
    const before = traced && {
      status: traced.status,
      incarnation: traced.incarnation,
      state: traced.state,
    };
    // Only a state that seems to differ is worth a plain copy.
    if (same(before, { status, incarnation, state })) continue;
    const actual = { status, incarnation, state: own(state) };
    if (same(before, actual) || isSameButHidden(before, actual)) continue;
    const list = describeDifferences(differences(before, actual), 'trace', 'run');
    const when = to < from ? 'at the beginning' : `after events ${from} to ${to}`;
    return differs(Math.min(from, to), `the state of ${id} differs ${when}: ${list.join('; ')}`);
  }
  return null;
}

function compareHashes({ events, footer }: Trace, world: World): Divergence | null {
  const hashes = footer?.stateHashes;
  const node = hashes && world.nodes.find((one) => stateHash(one) !== hashes[one.index]);
  return node ? differs(events.length, `the state of ${node.id} differs at the end`) : null;
}

/** Runs the end-of-run checks in this world, if the recorded run did. */
export function endLike({ events, footer }: Trace, world: World): void {
  if (footer === null || world.violation !== null) return;
  const { reason, violation, counters, endsFaults } = footer;
  const wasAsked = reason === 'time' || reason === 'quiet' || violation !== null;
  if (!wasAsked) return;
  // The recorded run was stopped at its last event, and did not reach its end.
  if (events.at(-1)?.violation !== undefined) return checkAtStop(world);
  giveInputs(world, { notBefore: counters.virtualUs, ...(endsFaults && { endsFaults }) });
  world.finish(reason !== 'quiet');
}

/**
 * The violated rule, if it is a function in a test. No scenario contains it, so a replay cannot
 * check it. Otherwise null.
 */
function ruleElsewhere({ footer }: Trace, world: World): string | null {
  const broken = footer?.violation?.invariant ?? '';
  const isRule = /^(?:always|eventually|finally)\//.test(broken);
  return isRule && world.config.invariants.every(({ id }) => id !== broken) ? broken : null;
}

function compareEnd(trace: Trace, world: World, isExact: boolean): Divergence | null {
  const { events, footer } = trace;
  if (footer === null) return null;
  endLike(trace, world);
  if (world.violation === null && ruleElsewhere(trace, world)) return null;
  const [recorded, actual] = [footer.violation, world.violation];
  if (recorded?.invariant !== actual?.invariant) {
    const [before, now] = [recorded, actual].map((one) => one?.invariant ?? 'no invariant');
    return differs(
      events.length,
      `the verdict differs: the run violates ${now}, the trace ${before}`,
    );
  }
  if (!isExact || isSameButHidden(withoutWording(recorded), withoutWording(actual))) return null;
  const list = describeDifferences(differences(recorded, own(actual)), 'trace', 'run');
  return differs(events.length, `the verdict differs: ${list.join('; ')}`);
}

/** A user may reword a message, and each version of V8 words its errors differently. */
function withoutWording(violation: Violation | TracedViolation | null): unknown {
  if (violation === null) return null;
  const facts = violation.facts.map(({ node, event }) => ({ node, event }));
  const { invariant, event, at, node, witness = null } = violation;
  return own({ invariant, event, at, node, witness, facts });
}

function differs(
  index: number,
  message: string,
  expected: string | null = null,
  actual: string | null = null,
): Divergence {
  return { index, message, expected, actual };
}
