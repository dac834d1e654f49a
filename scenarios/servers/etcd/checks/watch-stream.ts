/** Hands each reply of a stream to its watch, and judges how watches begin and end. */
import { NO_END, type Event, type Reply } from '../api.ts';
import { text } from '../codec.ts';
import type { Headers } from './headers.ts';
import type { History } from './history.ts';
import type { Watch } from './watch.ts';

/** The `watch_id` of the reply to a request for progress. */
const EVERY_WATCH = -1;

export class WatchStream {
  /** In the order of their requests, which is that of the replies with `created`. */
  readonly all: readonly Watch[];
  /** The ids that the client has asked to cancel. */
  readonly cancels = new Set<number>();
  private readonly history: History;
  private readonly headers: Headers;
  private readonly member: string;
  private readonly byId = new Map<number, Watch>();
  private readonly ended = new Set<number>();
  private fragments: readonly Event[] = [];
  private creations = 0;

  constructor(history: History, headers: Headers, member: string, all: readonly Watch[]) {
    this.history = history;
    this.headers = headers;
    this.member = member;
    this.all = all;
  }

  see(reply: Reply): void {
    const { watch_id: id = 0, created, header } = reply;
    const watch = created ? this.all[this.creations++] : this.byId.get(id);
    if (watch) {
      const flaw = created ? this.flawOfCreation(watch, reply) : this.flawOf(watch, reply);
      if (flaw) watch.breach('watch-replies', flaw, `gets ${text(reply)}: ${flaw}`);
      if (created && !reply.canceled) this.byId.set(id, watch);
      if (!created && reply.canceled) this.ended.add(id);
      const events = [...this.fragments, ...(reply.events ?? [])];
      this.fragments = reply.fragment ? events : [];
      if (!reply.fragment) watch.see({ ...reply, events });
    } else if (id === EVERY_WATCH) {
      // etcd may have dropped a watch before it confirms the cancellation.
      for (const [own, one] of this.byId) if (!this.cancels.has(own)) one.see(reply);
    } else {
      this.history.breach(
        'watch-replies',
        'an unknown watch_id',
        `${this.member} sends ${text(reply)}, but has created no such watch`,
      );
    }
    if (header) this.headers.see(this.member, 'Watch', header);
  }

  private flawOfCreation({ request }: Watch, reply: Reply): string | undefined {
    const { key = '', range_end: end = NO_END, watch_id: wanted, start_revision = 0 } = request;
    const { watch_id: id = 0, canceled, cancel_reason: reason } = reply;
    if (canceled) {
      const isEmpty = end !== NO_END && end <= key;
      const mayFail = isEmpty || start_revision < 0 || (wanted && this.byId.has(wanted));
      if (!mayFail) return 'a valid watch is refused';
      return reason ? undefined : 'a refusal has no reason';
    }
    if (this.byId.has(id)) return 'the watch_id is in use';
    return wanted && wanted !== id ? 'the watch_id is not the requested one' : undefined;
  }

  private flawOf({ request }: Watch, reply: Reply): string | undefined {
    const { watch_id: id = 0, canceled, compact_revision: compacted, events, header } = reply;
    if (canceled) return compacted || this.cancels.has(id) ? undefined : 'nobody cancelled it';
    if (compacted) return 'a compacted watch is not cancelled';
    if (!events) return request.progress_notify ? undefined : 'nobody asked for progress';
    if (this.ended.has(id)) return 'events follow the cancellation';
    if (reply.fragment && !request.fragment) return 'nobody asked for fragments';
    const isAhead = events.some(({ kv }) => kv.mod_revision > (header?.revision ?? 0));
    return isAhead ? 'an event is newer than the header' : undefined;
  }
}
