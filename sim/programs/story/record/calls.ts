/** When one node made each of its calls in one event. The engine reports their results by kind. */
import type { AnyMessage, SendRecord } from '../../../engine/index.ts';
import { hasReport, type FileOperation, type OrderedCall } from '../../cluster/index.ts';
import type { Instant, Timeline } from '../timeline.ts';

export class Calls {
  /** When it last reported its state. */
  observed: Instant | undefined;
  /** When it first sent something. */
  firstSend: Instant | undefined;
  private readonly timeline: Timeline;
  /** By connection: the writes that no segment has taken yet. */
  private readonly queued = new Map<string, Instant[]>();
  /** By kind and subject: for each result that is still to come, the calls that made it. */
  private readonly awaited = new Map<string, Instant[][]>();

  constructor(timeline: Timeline) {
    this.timeline = timeline;
  }

  add(call: Exclude<OrderedCall, FileOperation>): void {
    const instant = this.timeline.instant();
    const { kind } = call;
    if (kind === 'observe' || (kind === 'print' && hasReport(call.text))) this.observed = instant;
    if (kind === 'queue' || kind === 'datagram' || kind === 'stdout') this.firstSend ??= instant;
    if (kind === 'queue') append(this.queued, call.key, instant);
    else if (kind === 'segment') {
      append(this.awaited, `${kind} ${call.key}`, this.queued.get(call.key) ?? [instant]);
      this.queued.delete(call.key);
    } else if (kind === 'stdout') {
      // Each line is a message of a Maelstrom node.
      for (const _ of call.text.matchAll(/\n/g))
        append(this.awaited, `${kind} `, [this.timeline.instant()]);
    } else append(this.awaited, `${kind} ${'text' in call ? call.text : ''}`, [instant]);
  }

  /** The last write to a connection that no segment has taken yet. */
  lastQueued(key: string): Instant | undefined {
    return this.queued.get(key)?.at(-1);
  }

  /** The writes behind a message. One that a sync has held back leaves now. */
  takeWrites({ payload }: SendRecord): Instant[] {
    const message = payload as AnyMessage;
    if (message.stream !== undefined) return this.takeAll('segment', message.stream.key);
    return this.takeAll('datagram' in message ? 'datagram' : 'stdout', '');
  }

  take(kind: 'print' | 'harsh' | 'failure', text = ''): Instant {
    return this.takeAll(kind, text)[0] as Instant;
  }

  private takeAll(kind: OrderedCall['kind'], subject: string): Instant[] {
    return this.awaited.get(`${kind} ${subject}`)?.shift() ?? [this.timeline.instant()];
  }
}

function append<Item>(lists: Map<string, Item[]>, key: string, item: Item): void {
  if (lists.get(key)?.push(item) === undefined) lists.set(key, [item]);
}
