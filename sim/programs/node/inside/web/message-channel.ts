/** MessageChannel within one program. Messages are copied, and delivered in an immediate. */
import { running } from '../../runtime.ts';
import { structuredClone } from '../structured-clone.ts';
import { setImmediate } from '../timers.ts';

type Listener = (data: unknown) => void;
type Message = Event & { readonly data: unknown };

export class MessagePort extends EventTarget {
  other: MessagePort | null = null;
  holds = false;
  private handler: ((event: Event) => void) | null = null;
  private readonly listeners = new Map<Listener, (event: Event) => void>();

  get onmessage(): ((event: Event) => void) | null {
    return this.handler;
  }
  set onmessage(handler: ((event: Event) => void) | null) {
    if (this.handler !== null) this.removeEventListener('message', this.handler);
    this.handler = handler;
    if (handler !== null) this.addEventListener('message', handler);
    this.start();
  }
  get [Symbol.toStringTag](): string {
    return 'MessagePort';
  }
  postMessage(data: unknown, moved?: readonly object[] | { readonly transfer?: object[] }): void {
    const copy = structuredClone(
      data,
      moved && Symbol.iterator in moved ? { transfer: moved } : moved,
    );
    setImmediate(() => {
      this.other?.dispatchEvent(Object.assign(new Event('message'), { data: copy }));
    });
  }
  /** EventEmitter style: the listener receives the data, and not an event object. */
  on(name: string, listener: Listener, options: object = {}): this {
    const call = (event: Event) => listener((event as Message).data);
    this.listeners.set(listener, call);
    this.addEventListener(name, call, options);
    if (name === 'message') this.start();
    return this;
  }
  once(name: string, listener: Listener): this {
    return this.on(name, listener, { once: true });
  }
  off(name: string, listener: Listener): this {
    const call = this.listeners.get(listener);
    if (call !== undefined) this.removeEventListener(name, call);
    return this;
  }
  start(): void {
    this.ref();
  }
  close(): void {
    const { other } = this;
    this.holds = false;
    this.other = null;
    if (other === null) return;
    setImmediate(() => {
      this.dispatchEvent(new Event('close'));
      other.close();
    });
  }
  ref(): void {
    this.holds = true;
    running().holding.add(this);
  }
  unref(): void {
    this.holds = false;
  }
}

export class MessageChannel {
  readonly port1 = new MessagePort();
  readonly port2 = new MessagePort();
  constructor() {
    this.port1.other = this.port2;
    this.port2.other = this.port1;
  }
}
