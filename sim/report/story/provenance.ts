/** Where a fact comes from: the input of its event, the input behind that one, and so on. */
import { EventKind } from '../../engine/index.ts';
import type { Line, Step } from './timeline.ts';
import { groupBy } from './words.ts';

export type Rate = (line: Line | undefined, score: number) => void;

/** What a score loses on the way to the sender of a message, and to a node's earlier input. */
const TO_SENDER = 30;
const TO_EARLIER = 45;
const LOWEST = 40;
/** A timer that fires this soon continues the work of the event before it. */
const AT_ONCE_US = 5000;

/**
 * Returns a function that rates the lines of an event and, with falling scores, those that led to
 * it. `lines` includes those without text, because a chain may pass through a handshake.
 */
export function tracer(steps: readonly Step[], lines: readonly Line[], rate: Rate) {
  const inputs = groupBy(lines, (line) => line.inputs);
  const changes = groupBy(lines, ({ kind, event }) => (kind === 'state' ? [event] : []));
  const news = newsAmong(lines);
  const best = new Map<number, number>();
  const isNews = (event: number) =>
    changes.has(event) || inputs.get(event)?.some((line) => news.has(line)) === true;

  return function trace(index: number, score: number): void {
    const step = steps[index];
    if (step === undefined || score < LOWEST || score <= (best.get(index) ?? 0)) return;
    best.set(index, score);
    for (const line of changes.get(index) ?? []) rate(line, score);
    for (const line of inputs.get(index) ?? []) {
      rate(line, score);
      const further = line.text === '' ? score - 1 : score - TO_SENDER;
      // For a reply, these are the sending of the request and its arrival.
      for (const before of [line.event, ...line.inputs]) if (before < index) trace(before, further);
    }
    const { previous, at, event } = step;
    if (event.kind === EventKind.disk) return trace(event.cause, score - 1);
    const isAtOnce = at - (steps[previous]?.at ?? 0) <= AT_ONCE_US;
    if (event.kind === EventKind.timer && isAtOnce) return trace(previous, score - 5);
    let earlier = previous;
    while (earlier >= 0 && !isNews(earlier)) earlier = steps[earlier]?.previous ?? -1;
    trace(earlier, score - TO_EARLIER);
  };
}

const IDS = /\b(?:msg_id|in_reply_to|id|seq|rpcId|requestId)=\S+/g;

/** The messages that told their receiver something new: a heartbeat counts only the first time. */
export function newsAmong(lines: readonly Line[]): Set<Line> {
  const received = lines.filter(({ inputs, text }) => inputs.length > 0 && text !== '');
  const same = groupBy(received, ({ nodes, quotes }) => [
    `${nodes.join()} ${quotes.join().replaceAll(IDS, '')}`,
  ]);
  return new Set([...same.values()].map(([first]) => first as Line));
}
