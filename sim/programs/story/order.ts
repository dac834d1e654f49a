/**
 * The law of order: the lines about a node are in that node's own order, or else a line gives its
 * time. A message has one line, but a place in the order of each of its two nodes.
 */
import { ms } from '../../faults/index.ts';
import type { Instant, Line } from './timeline.ts';
import { groupBy } from '../../report/story/index.ts';
import { typeOf } from './words.ts';

/** The part of a line that happened at one node. */
interface Part extends Instant {
  readonly line: Line;
  readonly node: number;
  readonly role: 'own' | 'sent' | 'arrived' | 'replied' | 'answered';
}

interface LateWrite {
  readonly line: Line;
  readonly request: Line;
  readonly isAmbiguous: boolean;
}

function partsOf(line: Line): Part[] {
  const [first = -1, ...others] = line.nodes;
  const parts = (role: Part['role'], nodes: readonly number[]): Part[] => {
    const instant = role === 'own' ? line : line[role];
    if (instant === undefined) return [];
    const { at, order, event } = instant;
    return nodes.map((node) => ({ at, order, event, line, node, role }));
  };
  if (line.kind === 'fault') return parts('own', line.nodes);
  return [
    ...parts((line.sent ?? line.arrived) ? 'sent' : 'own', [first]),
    ...parts('arrived', others),
    ...parts('replied', others),
    ...parts('answered', [first]),
  ];
}

function partsByNode(lines: readonly Line[]): Part[][] {
  return [...groupBy(lines.flatMap(partsOf), ({ node }) => [node]).values()];
}

const byOrder = (a: Instant, b: Instant): number => a.order - b.order;

/**
 * Gives each message its place: its arrival, just above what the receiver did. A request stands
 * where it was sent if its receiver did nothing in between.
 */
export function placeMessages(lines: readonly Line[]): void {
  const latest = new Map<number, number>();
  for (const { line, node, role, at, order } of lines.flatMap(partsOf).sort(byOrder)) {
    if (role === 'replied' || role === 'answered') continue;
    const staysAtSending = line.prefersSending === true && (latest.get(node) ?? 0) <= line.order;
    if (role === 'arrived' && !staysAtSending) Object.assign(line, { at, order });
    latest.set(node, line.order);
  }
}

/** The copies of a broadcast have no order that matters. */
function isBroadcast(a: Line, b: Line): boolean {
  const isSameType = typeOf(a.quotes[0] ?? '') === typeOf(b.quotes[0] ?? '');
  return a.sent?.event === b.sent?.event && a.nodes[1] !== b.nodes[1] && isSameType;
}

/** Whether the sender of a line's message had its part in `other` before it sent that message. */
export function isSentAfter(line: Line, other: Line): boolean {
  const isEarlier = ({ node, order }: Part): boolean =>
    node === line.nodes[0] && order < (line.sent ?? line).order;
  return !isBroadcast(line, other) && partsOf(other).some(isEarlier);
}

/**
 * What each line must add so that the list misstates no order: ` (sent at 20 ms, reply at 31 ms)`.
 * `lines`: those that the reader gets, in their order. `all` includes those left out.
 */
export function orderNotes(lines: readonly Line[], all = lines): Map<Line, string> {
  const byNode = partsByNode(lines);
  const notes = new Map<Line, Set<string>>();
  const add = (line: Line, note: string): void => {
    notes.set(line, (notes.get(line) ?? new Set<string>()).add(note));
  };
  for (const { line, at } of byNode.flatMap(overtakenSends)) {
    if (line.saysSent !== true) add(line, `sent at ${ms(at)}`);
  }
  for (const { line } of byNode.flatMap(crossedReplies)) {
    if (line.answered && line.saysAnswered !== true) add(line, `reply at ${ms(line.answered.at)}`);
  }
  // A request that is left out may stand between a reply and a file operation.
  const shown = new Set(lines);
  for (const { line, request, isAmbiguous } of partsByNode(all).flatMap(writesAfterReplies)) {
    const client = isAmbiguous ? ` to ${request.sender}` : '';
    if (shown.has(request)) add(line, `after its reply${client}`);
  }
  return new Map([...notes].map(([line, own]) => [line, ` (${[...own].join(', ')})`]));
}

const isReply = ({ role }: Part): boolean => role === 'replied' || role === 'answered';

/** The messages of a node that are listed below something that it did or received later. */
function overtakenSends(listed: readonly Part[]): Part[] {
  const parts = listed.filter((part) => !isReply(part));
  let latest = 0;
  return parts.filter(({ role, line, order }, i) => {
    latest = Math.max(latest, order);
    // The thousands of messages of a pipeline are in order, and must not each search the others.
    if (role !== 'sent' || order === latest) return false;
    for (let j = i - 1; (parts[j]?.line.order ?? 0) > order; j--) {
      const above = parts[j] as Part;
      if (above.order <= order) continue;
      const isCopy = above.role === 'sent' && isBroadcast(line, above.line);
      if (!isCopy) return true;
    }
    return false;
  });
}

/**
 * The replies that are listed above something that happened earlier at the node. What it did in
 * the step of the request is plainly before the reply, and so is a server's work for the request.
 */
function crossedReplies(listed: readonly Part[]): Part[] {
  const arrivalsBelow = new Earliest();
  const allBelow = new Earliest();
  const crossed: Part[] = [];
  for (const part of listed.toReversed()) {
    const { line, role, order, event } = part;
    if (role === 'replied') {
      // `sql/lines.ts` says how statements overlap at their server.
      if (!line.transaction && arrivalsBelow.outside(event) < order) crossed.push(part);
      continue;
    }
    if (role === 'answered' && allBelow.outside(line.sent?.event) < order) crossed.push(part);
    // A message that is listed after its sending gets a note of its own.
    const listedOrder = Math.max(order, line.order);
    allBelow.add(listedOrder, event);
    if (role === 'arrived') arrivalsBelow.add(listedOrder, event);
  }
  return crossed;
}

/** The lowest of many orders, apart from those of any one event, in constant time. */
class Earliest {
  private order = Infinity;
  private event: number | undefined;
  private orderOfOthers = Infinity;

  add(order: number, event: number): void {
    if (event !== this.event) {
      this.orderOfOthers = Math.min(this.orderOfOthers, Math.max(order, this.order));
    }
    if (order >= this.order) return;
    this.order = order;
    this.event = event;
  }

  outside(event: number | undefined): number {
    return event === this.event ? this.orderOfOthers : this.order;
  }
}

/**
 * A file operation below a request would seem to be work that the reply has waited for. Returns the
 * first one after each reply. `isAmbiguous`: the node has yet to answer another request.
 */
function writesAfterReplies(listed: readonly Part[]): LateWrite[] {
  const found: LateWrite[] = [];
  let request: Line | null = null;
  let lastReply = 0;
  for (const { role, order, line } of listed) {
    if (role === 'arrived' || line.kind === 'fault') request = null;
    // The kernel, and not the program, accepts a connection.
    else if (role === 'replied' && line.kind === 'message' && line.arrived) {
      request = line;
      lastReply = Math.max(lastReply, replyOrder(line));
    } else if (line.fileCall !== undefined && request !== null && order > replyOrder(request)) {
      found.push({ line, request, isAmbiguous: lastReply > order });
      request = null;
    }
  }
  return found;
}

const replyOrder = ({ replied }: Line): number => replied?.written ?? replied?.order ?? Infinity;
