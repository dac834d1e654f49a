/** All candidate lines for the story of a run of programs, in time order. */
import type { EventRecord } from '../../engine/index.ts';
import { list, ms } from '../../faults/index.ts';
import type { Access } from '../../programs/wire/index.ts';

/** A message, reply or timer that takes this long is reported as late. */
export const LATE_US = 100_000;

export interface Line {
  /** In microseconds. */
  at: number;
  /** Orders lines of the same time. */
  order: number;
  /** The index of the event in which it happened; -1 is the start. */
  readonly event: number;
  /** The events in which its message, and then the reply, arrived. */
  readonly inputs: number[];
  /** The event in which its reply was sent. */
  repliedIn?: number | undefined;
  readonly kind:
    | 'fault'
    | 'process'
    | 'message'
    | 'connection'
    | 'timer'
    | 'log'
    | 'state'
    | 'disk'
    | 'operation';
  /** The nodes that it is about, the acting one first. */
  readonly nodes: readonly number[];
  /** If it is set, `text` follows an arrow from this name to the other nodes. */
  sender?: string | undefined;
  /** An empty line is not shown. */
  text: string;
  /** The parts of `text` that come from the programs: a message and its reply, a value, a print. */
  quotes: readonly string[];
  /** Lines with the same tag are similar if their quotes differ only in numbers. */
  tag?: string;
  /** The request that its sender was serving. */
  request?: Line;
  /** Others refer to it, so it is never joined with an equal message to another node. */
  isSingle?: boolean;
  /** For a message to a database or another stand-in. */
  touch?: Access;
  /** Its request has changed data, and was not rolled back. */
  hasWritten?: boolean;
  /** Storage is slow, or a crash has damaged a file that the node looks for afterwards. */
  isMishap?: boolean;
  /** Something failed, was lost or came late. */
  isTrouble?: boolean;
  /** A message or timer that is late, outdated or a duplicate. */
  isStale?: boolean;
  /** Its request got an error, or no reply. A refusal with a status of 4xx is no failure. */
  hasFailed?: boolean;
  /** It is shown as part of one request, and does not stand for similar lines of others. */
  isFollowed?: boolean;
  /** The run ended while its message was in flight, which says nothing about the programs. */
  isUnfinished?: boolean;
  /** A message that expects no reply, and was lost or is still in flight. */
  isUnreceived?: boolean;
  /** It tells a fact in conflict. */
  isFact?: boolean;
  /** Why it stands out. It is shown after an arrow, states a fact, and blames nothing. */
  remark?: string;
  /** For an SQL statement: all lines of its transaction, including this one. */
  transaction?: readonly Line[];
  /** See `StoryLine`. */
  place?: string;
  statement?: string;
}

/** Gives a line a score, unless it has a higher one. */
export type Rate = (line: Line | undefined, score: number) => void;

export interface Step extends EventRecord {
  /** The last order before it. */
  readonly order: number;
  /** The previous event of the same node, or -1. */
  readonly previous: number;
}

export class Timeline {
  readonly names: readonly string[];
  /** Events happen in any order, so a delay is nothing to report. */
  readonly hasSlowNodes: boolean;
  now = 0;
  event = -1;
  /** In the order in which they were added, including those without text. */
  readonly lines: Line[] = [];
  readonly steps: Step[] = [];
  /** The events that changed the observed state of a node. */
  readonly changes = new Set<number>();
  private orders = 0;
  private readonly lastEvents = new Map<number, number>();
  /** For each node, the order of the latest line about something that it did or received. */
  private readonly latest: number[] = [];
  /** For each node, the last event that changed its observed state. */
  private readonly changedIn: number[] = [];

  constructor(names: readonly string[], hasSlowNodes = false) {
    this.hasSlowNodes = hasSlowNodes;
    this.names = names;
  }

  beginEvent({ index, at, event }: EventRecord): void {
    const previous = this.lastEvents.get(event.actor) ?? -1;
    this.now = at;
    this.event = index;
    this.steps[index] = { index, at, event, order: this.orders, previous };
    this.lastEvents.set(event.actor, index);
  }

  /** Adds a line to a past event: after the message that it received, and before what it did. */
  addOperation(event: number, node: number, text: string): Line {
    const { at = 0, order = 1 } = this.steps[event] ?? {};
    const input = this.lines.findLast(({ inputs }) => inputs.at(-1) === event);
    const between = Math.max(order, input?.order ?? 0) + 0.5;
    const line = { ...this.draft('operation', [node], text), at, event, order: between };
    this.lines.push(line);
    return line;
  }

  name(node: number): string {
    return this.names[node] ?? `node ${node}`;
  }

  /** The whole sentence of a line, or the same with another text. */
  sentence({ sender, nodes, text: own }: Line, text = own): string {
    if (sender === undefined) return text;
    return `${sender} → ${list(nodes.slice(1).map((node) => this.name(node)))} ${text}`;
  }

  /** A line that has its place in the order, but is not among `lines`. */
  draft(kind: Line['kind'], nodes: readonly number[], text: string): Line {
    const { now: at, event } = this;
    return { at, order: ++this.orders, event, inputs: [], kind, nodes, text, quotes: [] };
  }

  add(kind: Line['kind'], nodes: readonly number[], text: string, more?: Partial<Line>): Line {
    const { event } = this;
    const line = Object.assign(this.draft(kind, nodes, text), more);
    this.lines.push(line);
    if (nodes[0] !== undefined) this.latest[nodes[0]] = line.order;
    if (kind === 'state' && nodes[0] !== undefined) {
      this.changes.add(event);
      this.changedIn[nodes[0]] = event;
    }
    return line;
  }

  /** Whether the sender of a line's message has changed its observed state since it sent it. */
  isOutdated({ nodes: [from = -1], event }: Line): boolean {
    return (this.changedIn[from] ?? -1) > event;
  }

  /**
   * A message that expects no reply is listed when it arrives, just above its effects. Returns
   * ` (sent at 20 ms)` if it is late or outdated, and '' otherwise.
   */
  deliver(line: Line, sentAt: number): string {
    const took = this.now - sentAt;
    line.isStale = took >= LATE_US || (took >= 1000 && this.isOutdated(line));
    this.move(line);
    this.receive(line, line.nodes[1] ?? -1);
    line.inputs.push(this.event);
    return line.isStale ? ` (sent at ${ms(sentAt)})` : '';
  }

  /** A copy of a message that has arrived before arrives now. */
  repeat({ nodes, event }: Line, said: string): void {
    const sender = this.name(nodes[0] ?? -1);
    const copy = { event, sender, quotes: [said], inputs: [this.event], tag: 'duplicate' };
    this.add('message', nodes, `${said} (a duplicate)`, {
      ...copy,
      isTrouble: true,
      isStale: true,
    });
  }

  /**
   * A request is listed where it was sent, unless its receiver did something else in the meantime.
   * Then it moves to its arrival, so that a story shows the order in which a server saw requests.
   */
  receive(line: Line, node: number): void {
    if ((this.latest[node] ?? 0) > line.order) this.move(line);
    this.latest[node] = line.order;
  }

  /** Moves a line to the current time. */
  move(line: Line): void {
    line.at = this.now;
    line.order = ++this.orders;
  }

  /** The most recently added line that has text. */
  get last(): Line | undefined {
    return this.lines.findLast(({ text }) => text !== '');
  }

  sorted(): Line[] {
    return this.lines.filter(({ text }) => text !== '').sort((a, b) => a.order - b.order);
  }
}
