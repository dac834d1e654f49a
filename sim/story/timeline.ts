/** All candidate lines for the story of a run of programs, in time order. */

export interface Line {
  /** In microseconds. */
  at: number;
  /** Orders lines of the same time. */
  order: number;
  /** The index of the event in which it happened; -1 is the start. */
  readonly event: number;
  readonly kind: 'fault' | 'process' | 'message' | 'connection' | 'log' | 'state' | 'disk';
  /** The nodes that it is about, the acting one first. */
  readonly nodes: readonly number[];
  /** An empty line is not shown. */
  text: string;
  /** Distinguishes lines that differ only in a significant number, such as an HTTP status. */
  tag?: string;
  /** Something failed, was lost or came late. */
  isTrouble?: boolean;
  /** The run ended while its message was in flight, which says nothing about the programs. */
  isUnfinished?: boolean;
  /** For an SQL statement: all lines of its transaction, including this one. */
  transaction?: readonly Line[];
  /** See `StoryLine`. */
  place?: string;
  statement?: string;
  /** Its transaction ran at the same time as another one, and may have raced with it. */
  isRace?: boolean;
}

export class Timeline {
  readonly names: readonly string[];
  now = 0;
  event = -1;
  private readonly lines: Line[] = [];
  private orders = 0;
  /** For each node, the order of the latest line about something that it did or received. */
  private readonly latest: number[] = [];

  constructor(names: readonly string[]) {
    this.names = names;
  }

  name(node: number): string {
    return this.names[node] ?? `node ${node}`;
  }

  add(kind: Line['kind'], nodes: readonly number[], text: string): Line {
    const line = { at: this.now, order: ++this.orders, event: this.event, kind, nodes, text };
    this.lines.push(line);
    if (nodes[0] !== undefined) this.latest[nodes[0]] = line.order;
    return line;
  }

  /**
   * A message is listed where it was sent, unless its receiver did something else in the meantime.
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
