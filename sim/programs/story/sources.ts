/** The events that a violation's facts come from, and the lines that led to them. */
import { waitsForProgress, EventKind, type Violation, type World } from '../../engine/index.ts';
import { fieldsReadBy } from '../cluster/index.ts';
import { followAnswers } from './answers.ts';
import { adapterDriverOf, conflictOf } from './history.ts';
import type { RaftLines } from './raft-lines.ts';
import { changedFields, type View } from './state-changes.ts';
import type { Line, Rate, Step, Timeline } from './timeline.ts';
import { groupBy } from '../../report/story/index.ts';

const SCORE = { operation: 300, fact: 200 } as const;
/** What an operation loses for each that is nearer to the first fact. */
const PER_OPERATION = 8;
/** What a score loses on the way to the sender of a message. */
const TO_SENDER = 30;
/** A timer that fires this soon continues the work of the event before it. */
const AT_ONCE_US = 5000;

export class Sources {
  /** By node and field: the event that last changed the value. */
  private readonly changedIn = new Map<string, number>();
  private readonly timeline: Timeline;
  private readonly raft: RaftLines;

  constructor(timeline: Timeline, raft: RaftLines) {
    this.timeline = timeline;
    this.raft = raft;
  }

  seeState(node: number, before: View, now: View): void {
    const { timeline } = this;
    for (const field of changedFields(before, now)) {
      this.changedIn.set(`${timeline.name(node)} ${field}`, timeline.event);
    }
  }

  /** The events in which the facts in conflict came about. */
  factEvents(world: World, violation: Violation): number[] {
    const { invariant, facts, event, node, operations } = violation;
    // The facts of a rule are all observed states, whether or not it read them.
    const read = fieldsReadBy(world, invariant);
    const events =
      read?.map(([id, field]) => this.changedIn.get(`${id} ${field}`)) ??
      facts.map((fact) => fact.event);
    // The last event did not cause a violation that was found when the run had ended. A history
    // may be checked at any later event, such as another client's reply.
    if (node !== null && operations === undefined && !waitsForProgress(world, violation.invariant))
      events.push(event);
    return events.filter((one): one is number => one !== undefined && one >= 0);
  }

  /** Rates the lines that led to these events. `lines`: those that may be shown. */
  rate(world: World, events: Iterable<number>, lines: readonly Line[], rate: Rate): void {
    const { timeline } = this;
    const violation = world.violation as Violation;
    const inputs = groupBy(lines, (line) => line.inputs);
    const changes = groupBy(lines, ({ kind, event }) => (kind === 'state' ? [event] : []));
    // An event has its change, its input, and the input that the sender of that was answering.
    const rateEvent = (event: number, score: number): void => {
      for (const line of changes.get(event) ?? []) rate(line, score);
      for (const line of inputs.get(beginningOf(event, timeline.steps)) ?? []) {
        rate(line, score);
        for (const cause of inputs.get(line.event) ?? []) rate(cause, score - TO_SENDER);
      }
    };
    if (!waitsForProgress(world, violation.invariant)) {
      for (const event of events) rateEvent(event, SCORE.fact);
      for (const [event, score] of this.raft.roots(violation)) rateEvent(event, score);
    }
    const origin = lines.find(({ isFact }) => isFact)?.at ?? violation.at;
    lines
      .filter(({ kind }) => kind === 'operation')
      .sort((a, b) => Math.abs(a.at - origin) - Math.abs(b.at - origin))
      .forEach((line, i) => rate(line, SCORE.operation - PER_OPERATION * i));
    const operations = conflictOf(world);
    if (operations.length === 0) return;
    const clients = adapterDriverOf(world)?.test.clients ?? operations.map(({ client }) => client);
    const isServer = (node: number) =>
      node < world.nodes.length && !clients.includes(timeline.name(node));
    followAnswers(operations, { lines, steps: timeline.steps, isServer }, rate);
  }
}

/** The event with which some work began that goes on after a disk write, or in the next tick. */
function beginningOf(index: number, steps: readonly Step[]): number {
  for (let step = steps[index]; step !== undefined; step = steps[index]) {
    const { event, at, previous } = step;
    const isAtOnce = at - (steps[previous]?.at ?? -Infinity) <= AT_ONCE_US;
    if (event.kind === EventKind.disk) index = event.cause;
    else if (event.kind === EventKind.timer && isAtOnce) index = previous;
    else break;
  }
  return index;
}
