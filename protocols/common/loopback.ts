/** Loopback: a node's messages to itself are handled in the same event, right after the sender. */
import type { Effects, Protocol, WriteNote, WriteToken } from '../../sim/engine/index.ts';

type Tagged = { readonly type: string };

/**
 * How many loopback messages one event handles. Further ones travel over the network, so every
 * event ends, however many clients wait and even if handlers answer each other for ever.
 */
const MAX_LOOPBACK_MESSAGES = 1000;

/**
 * Wraps a protocol whose nodes have several roles (such as coordinator and shard), so that messages
 * between roles on one node bypass the network. A write barrier does not delay these messages. That
 * is safe because any write they cause reaches the same disk later.
 */
export function withLoopback<State, Message extends Tagged, Timer extends string, Options>(
  protocol: Protocol<State, Message, Timer, Options>,
): Protocol<State, Message, Timer, Options> {
  type Handler = (state: State, from: string, message: Message, effects: E) => void;
  type E = Effects<Message, Timer>;
  const handlers = protocol.onMessage as unknown as Readonly<Record<string, Handler>>;

  const within = (state: State, effects: E, act: (own: E) => void): void => {
    const own = new LoopbackEffects(effects);
    act(own);
    for (let i = 0; i < own.queue.length; i++) {
      const message = own.queue[i] as Message;
      if (i < MAX_LOOPBACK_MESSAGES) handlers[message.type]?.(state, own.self, message, own);
      else effects.send(own.self, message);
    }
  };

  const onMessage: Record<string, Handler> = {};
  for (const [type, handler] of Object.entries(handlers)) {
    onMessage[type] = (state, from, message, effects) =>
      within(state, effects, (own) => handler(state, from, message, own));
  }
  const onTimer: Record<string, (state: State, effects: E, key: string) => void> = {};
  for (const timer of Object.keys(protocol.onTimer) as Timer[]) {
    onTimer[timer] = (state, effects, key) =>
      within(state, effects, (own) => protocol.onTimer[timer](state, own, key));
  }
  const looped = {
    ...protocol,
    onMessage: onMessage as unknown as typeof protocol.onMessage,
    onTimer: onTimer as unknown as typeof protocol.onTimer,
    onRequest: (state: State, request: Parameters<typeof protocol.onRequest>[1], effects: E) =>
      within(state, effects, (own) => protocol.onRequest(state, request, own)),
  };
  if (protocol.onPersisted === undefined) return looped;
  return {
    ...looped,
    onPersisted: (state: State, token: WriteToken, effects: E) =>
      within(state, effects, (own) => protocol.onPersisted?.(state, token, own)),
  };
}

/** The effects of one handler call, with a queue for the node's messages to itself. */
export class LoopbackEffects<Message extends Tagged, Timer extends string> implements Effects<
  Message,
  Timer
> {
  readonly queue: Message[] = [];
  private readonly effects: Effects<Message, Timer>;

  constructor(effects: Effects<Message, Timer>) {
    this.effects = effects;
  }

  get self(): string {
    return this.effects.self;
  }

  get nodes(): readonly string[] {
    return this.effects.nodes;
  }

  now(): number {
    return this.effects.now();
  }

  monotonic(): number {
    return this.effects.monotonic?.() ?? this.effects.now();
  }

  get version(): number {
    return this.effects.version ?? 0;
  }

  exit(): void {
    this.effects.exit?.();
  }

  send(to: string, message: Message): void {
    if (to === this.effects.self) this.queue.push(message);
    else this.effects.send(to, message);
  }

  setTimer(timer: Timer, atLeastMs: number, atMostMs: number, key?: string): void {
    this.effects.setTimer(timer, atLeastMs, atMostMs, key);
  }

  cancelTimer(timer: Timer, key?: string): void {
    this.effects.cancelTimer(timer, key);
  }

  persist(options?: { readonly barrier: boolean }): WriteToken {
    return this.effects.persist(options);
  }

  respond(...answer: Parameters<Effects<Message, Timer>['respond']>): void {
    this.effects.respond(...answer);
  }

  choose(bound: number): number {
    return this.effects.choose(bound);
  }

  sign(...payload: Parameters<Effects<Message, Timer>['sign']>) {
    return this.effects.sign(...payload);
  }

  verify(...signed: Parameters<Effects<Message, Timer>['verify']>): boolean {
    return this.effects.verify(...signed);
  }

  log(...event: Parameters<Effects<Message, Timer>['log']>): void {
    this.effects.log(...event);
  }

  get note(): WriteNote | undefined {
    return this.effects.note;
  }
}
