/** Where a fact comes from: the input of its event, the input behind that one, and so on. */
import { EventKind, type EventRecord } from '../../engine/index.ts';
import type { Line } from './timeline.ts';
import { groupBy } from './words.ts';

export type Rate = (line: Line | undefined, score: number) => void;

interface Step {
  readonly at: number;
  readonly kind: number;
  readonly actor: number;
  readonly cause: number;
  /** The previous event of the same node, or -1. */
  readonly previous: number;
}

/** What a score loses on the way to the sender of a message, and to a node's earlier input. */
const [TO_SENDER, TO_EARLIER] = [30, 45];
/** Log lines and file writes accompany an event, and matter less than its change of state. */
const [SIDE_EFFECT, BEST_SIDE_EFFECT] = [40, 90];
const LOWEST = 40;
/** A timer that fires this soon continues the work of the event before it. */
const AT_ONCE_US = 5000;

export class Provenance {
  private readonly steps: Step[] = [];
  private readonly latest = new Map<number, number>();

  see({ index, at, event: { kind, actor, cause } }: EventRecord): void {
    this.steps[index] = { at, kind, actor, cause, previous: this.latest.get(actor) ?? -1 };
    this.latest.set(actor, index);
  }

  actorOf(event: number): number {
    return this.steps[event]?.actor ?? -1;
  }

  /** An event, the one that caused it, and so on back to `first`. */
  pathTo(last: number, first: number): number[] {
    const path: number[] = [];
    for (let event = last; event >= first;) {
      const step = this.steps[event];
      if (step === undefined) break;
      path.push(event);
      // A program has one timer for all its work, so its cause says little.
      event = step.kind === EventKind.timer ? step.previous : step.cause;
    }
    return path;
  }

  /**
   * Returns a function that rates the lines of an event and, with falling scores, those that led to
   * it. `lines` includes those without text, because a chain may pass through a handshake.
   */
  tracer(lines: readonly Line[], rate: Rate): (event: number, score: number) => void {
    const inputs = groupBy(lines, (line) => line.inputs);
    const effects = groupBy(lines, ({ kind, event }) => (kind === 'message' ? [] : [event]));
    const news = newsAmong(lines);
    const best = new Map<number, number>();
    const isNews = (event: number) =>
      inputs.get(event)?.some((line) => news.has(line)) === true ||
      effects.get(event)?.some(({ kind }) => kind === 'state') === true;

    const trace = (event: number, score: number): void => {
      const step = this.steps[event];
      if (step === undefined || score < LOWEST || score <= (best.get(event) ?? 0)) return;
      best.set(event, score);
      for (const line of effects.get(event) ?? []) {
        rate(
          line,
          line.kind === 'log' || line.kind === 'disk'
            ? Math.min(score - SIDE_EFFECT, BEST_SIDE_EFFECT)
            : score,
        );
      }
      const own = inputs.get(event) ?? [];
      for (const line of own) {
        rate(line, score);
        const further = line.text === '' ? score - 1 : score - TO_SENDER;
        // For a reply, these are the sending of the request and its arrival.
        for (const before of [line.event, ...line.inputs])
          if (before < event) trace(before, further);
      }
      const { kind, cause, previous, at } = step;
      if (own.length === 0 && kind === EventKind.disk) return trace(cause, score - 1);
      const isContinued =
        kind === EventKind.timer && at - (this.steps[previous]?.at ?? 0) <= AT_ONCE_US;
      if (isContinued) return trace(previous, score - 5);
      let earlier = previous;
      while (earlier >= 0 && !isNews(earlier)) earlier = this.steps[earlier]?.previous ?? -1;
      trace(earlier, score - TO_EARLIER);
    };
    return trace;
  }
}

const IDS = /\b(?:msg_id|in_reply_to|id|seq|rpcId|requestId)=\S+/g;

/** The messages that told their receiver something new: a heartbeat counts only the first time. */
export function newsAmong(lines: readonly Line[]): Set<Line> {
  const received = lines.filter(({ inputs, text }) => inputs.length > 0 && text !== '');
  const same = groupBy(received, ({ nodes, said = '' }) => [
    `${nodes.join()} ${said.replaceAll(IDS, '')}`,
  ]);
  return new Set([...same.values()].map(([first]) => first as Line));
}
