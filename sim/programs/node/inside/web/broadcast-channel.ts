/** BroadcastChannel within one program. Messages are copied, and delivered in an immediate. */
import { running } from '../../runtime.ts';
import { perProcess } from '../overlay.ts';
import { structuredClone } from '../structured-clone.ts';
import { setImmediate } from '../timers.ts';
import { coded } from '../wrong-argument.ts';

type Handler = ((event: Event) => void) | null;

const openChannels = (): Set<BroadcastChannel> => perProcess('BroadcastChannel', () => new Set());

function missing(name: string): Error {
  return coded('ERR_MISSING_ARGS', `The "${name}" argument must be specified`, TypeError);
}

export class BroadcastChannel extends EventTarget {
  readonly name: string;
  onmessageerror: Handler = null;
  /** An open channel keeps the process alive, even without a listener. */
  readonly #handle = { holds: true };
  #handler: Handler = null;

  constructor(...given: [name?: string]) {
    super();
    if (given.length === 0) throw missing('name');
    this.name = String(given[0]);
    openChannels().add(this);
    running().holding.add(this.#handle);
  }

  get onmessage(): Handler {
    return this.#handler;
  }
  set onmessage(handler: Handler) {
    if (this.#handler !== null) this.removeEventListener('message', this.#handler);
    this.#handler = handler ?? null;
    if (this.#handler !== null) this.addEventListener('message', this.#handler);
  }

  postMessage(...given: [message?: unknown]): void {
    if (given.length === 0) throw missing('message');
    const channels = openChannels();
    if (!channels.has(this))
      throw new DOMException('BroadcastChannel is closed.', 'InvalidStateError');
    // A value that cannot be copied is an error, even if no other channel is open.
    const message = structuredClone(given[0]);
    for (const other of channels) {
      if (other === this || other.name !== this.name) continue;
      setImmediate(() => {
        const event = Object.assign(new Event('message'), { data: structuredClone(message) });
        if (channels.has(other)) other.dispatchEvent(event);
      });
    }
  }

  close(): void {
    openChannels().delete(this);
    running().holding.delete(this.#handle);
  }
  ref(): this {
    this.#handle.holds = true;
    return this;
  }
  unref(): this {
    this.#handle.holds = false;
    return this;
  }
}
