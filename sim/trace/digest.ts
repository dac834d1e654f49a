/** An observer that computes only the rolling hash, for runs that are not recorded. */
import { contentHash, EventKind, keptContentHash } from '../engine/index.ts';
import type { Observer, Payload, PendingEvent } from '../engine/index.ts';
import type { EventRecord, FaultAction, SendRecord, WorldView } from '../engine/index.ts';
import { own } from './own.ts';
import { Rolling } from './rolling.ts';

/** Use it as a world's observer. After the run, `value` is the hash that a trace would have. */
export class Digest implements Observer {
  private readonly rolling: Rolling;

  /** `rolling` has the events so far. */
  constructor(rolling = new Rolling()) {
    this.rolling = rolling;
  }

  /** 16 hexadecimal digits. */
  get value(): string {
    return this.rolling.value;
  }

  onSend({ from, to, payload, dropped }: SendRecord): void {
    this.rolling.send(from, to, hashOf(payload), dropped ?? '');
  }

  onFault(done: FaultAction): void {
    this.rolling.fault(contentHash(own(done) as FaultAction));
  }

  afterEvent(_world: WorldView, { at, event }: EventRecord): void {
    const { kind, actor, from, payload } = event;
    const content = hashOf(payload);
    this.rolling.event(at, kind, actor, from, timerText(event), content);
  }
}

/** A message is hashed when it is sent and when it arrives. A frozen one can be cached. */
export function hashOf(payload: Payload): number {
  if (payload === null) return 0;
  return Object.isFrozen(payload) ? keptContentHash(payload) : contentHash(payload);
}

/** A timer's name and key, as in the event's stem. '' for other events. */
export function timerText({ kind, name, key }: PendingEvent): string {
  if (kind !== EventKind.timer && kind !== EventKind.clientTimer) return '';
  return key === '' ? name : `${name}/${key}`;
}
