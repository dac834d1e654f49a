/** All candidate lines for the story of a run of programs, in time order. */
import type { LineKind } from '../../report/story/index.ts';
import type { EventRecord } from '../../engine/index.ts';
import { list, ms } from '../../faults/index.ts';
import type { Access } from '../wire/index.ts';

/** A message, reply or timer that takes this long is reported as late. */
export const LATE_US = 100_000;

/** When something happened. */
export interface Instant extends Readonly<Pick<Line, 'at' | 'order' | 'event'>> {
  /** Of a message that a sync has held back: the order of the program's last write to it. */
  readonly written?: number;
}

export interface Line {
  /** In microseconds. */
  at: number;
  /** Orders lines of the same time. */
  order: number;
  /** The index of the event in which it happened; -1 is the start. */
  readonly event: number;
  /** The events in which its message, and then the reply, arrived. */
  readonly inputs: number[];
  /** Of a message. `order.ts` lists it at one of the first two. */
  sent?: Instant;
  arrived?: Instant;
  /** When the end of its reply was sent, and when that arrived. */
  replied?: Instant;
  answered?: Instant;
  /** Its message is a request that is listed where it was sent, if that hides no order. */
  prefersSending?: boolean;
  /** Its text has the time of sending, or that of the reply. */
  saysSent?: boolean;
  saysAnswered?: boolean;
  /** It tells all that a Raft server did with one input: these events ended its syncs. */
  syncs?: number[];
  /** Which input of which process made its file operations, and their positions in it. */
  fileCall?: { readonly process: object; readonly input: number; readonly indexes: number[] };
  /** For a broadcast, the lines of its messages. */
  parts?: readonly Line[];
  readonly kind: LineKind;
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
  /** Those of its writes that its reply proves. A script, for example, may only have read. */
  provenWrites?: readonly { readonly verb: string; readonly places: readonly string[] }[];
  /** An application has printed it to standard error. */
  isStderr?: boolean;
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
  /** An order after its input, and before all that the node did. */
  order: number;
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

  /** The input of the current event has been recorded. Returns the instant after it. */
  endInput(): Instant {
    const instant = this.instant();
    const step = this.steps[this.event];
    if (step !== undefined) step.order = instant.order;
    return instant;
  }

  /** An instant after all earlier ones. */
  instant(): Instant {
    return { at: this.now, order: ++this.orders, event: this.event };
  }

  /** Adds a line to a past event: after the message that it received, and before what it did. */
  addOperation(event: number, node: number, text: string): Line {
    const { at = 0, order = 1 } = this.steps[event] ?? {};
    const line = this.draft('operation', [node], text, { at, event, order });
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
  draft(kind: Line['kind'], nodes: readonly number[], text: string, more?: Partial<Line>): Line {
    return { ...this.instant(), inputs: [], kind, nodes, text, quotes: [], ...more };
  }

  add(kind: Line['kind'], nodes: readonly number[], text: string, more?: Partial<Line>): Line {
    const { event } = this;
    const line = this.draft(kind, nodes, text, more);
    this.lines.push(line);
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

  /** A message that expects no reply arrives. Returns ` (sent at 20 ms)` if it is stale. */
  deliver(line: Line): string {
    const took = this.now - line.at;
    line.isStale = took >= LATE_US || (took >= 1000 && this.isOutdated(line));
    line.saysSent = line.isStale;
    line.arrived = this.instant();
    line.inputs.push(this.event);
    return line.isStale ? ` (sent at ${ms(line.at)})` : '';
  }

  /** A copy of a message that has arrived before arrives now. */
  repeat({ nodes, event }: Line, said: string): void {
    const sender = this.name(nodes[0] ?? -1);
    const copy = { event, sender, quotes: [said], inputs: [this.event], tag: 'duplicate' };
    this.add('message', nodes, `${said} (a duplicate)`, {
      ...copy,
      arrived: this.instant(),
      isTrouble: true,
      isStale: true,
    });
  }

  /** The most recently added line that has text. */
  get last(): Line | undefined {
    return this.lines.findLast(({ text }) => text !== '');
  }

  sorted(): Line[] {
    return this.lines.filter(({ text }) => text !== '').sort((a, b) => a.order - b.order);
  }
}
