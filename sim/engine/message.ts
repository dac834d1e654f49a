/** What the engine knows about any message. Types only. */

/**
 * With `stream`, a message is part of a connection. Parts in one direction arrive once and in
 * order: delivering one first delivers all earlier ones, with one handler call each. A partition
 * holds parts back until it heals, and random loss delays them by 200 ms. If the receiving process
 * is down but its machine is up, the engine replies `{ type: 'Reset', stream: … }` with `reset`. A
 * protocol that uses streams therefore needs a handler for `Reset`.
 */
export type AnyMessage = { readonly type: string; readonly stream?: StreamPart };

export type StreamPart = {
  /** Identifies the connection. Never reused. */
  readonly key: string;
  /** Whether it comes from the end that connected. */
  readonly up: boolean;
  /** It ends the connection in both directions. */
  readonly reset?: boolean;
};
