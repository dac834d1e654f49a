/** Follows the writes of a run. A fault does most harm between two of them, or before a reply. */
import { EventKind, type AnyMessage, type PendingEvent, type World } from '../../engine/index.ts';

export class Writes {
  private readonly isWrite: (message: AnyMessage) => boolean;
  /** The connections on which a write has arrived, and its reply has not. */
  private readonly unanswered = new Set<string>();

  constructor(isWrite: (message: AnyMessage) => boolean) {
    this.isWrite = isWrite;
  }

  /** Whether this pending event is the reply to a write. */
  isReply({ kind, payload }: PendingEvent): boolean {
    const stream = kind === EventKind.message ? (payload as AnyMessage).stream : undefined;
    return stream?.up === false && this.unanswered.has(stream.key);
  }

  /** Call it after each event. Returns whether a write has just been done or answered. */
  after({ nodes }: World, event: PendingEvent): boolean {
    const { kind, actor, payload } = event;
    const message = kind === EventKind.message ? (payload as AnyMessage) : null;
    const key = message?.stream?.key ?? '';
    if (this.isReply(event)) return this.unanswered.delete(key);
    const isWrite = message?.stream?.up === true && this.isWrite(message);
    if (isWrite) this.unanswered.add(key);
    return isWrite || kind === EventKind.disk || (nodes[actor]?.disk.writes.length ?? 0) > 0;
  }
}
