/** What the engine knows of any message. Types only: nothing here runs. */

/**
 * With `stream` a message is part of a connection. Parts of one direction arrive once and in order:
 * what was sent earlier and has not arrived comes along in the same event, one handler call each.
 * A cut holds them up until it ends; lost by chance, they come 200 ms later. Who is down and has
 * not lost power refuses them: the engine answers `{ type: 'Reset', stream: … }`, with `reset`, so
 * a protocol that speaks over streams has a handler for `Reset`.
 */
export type AnyMessage = { readonly type: string; readonly stream?: StreamPart };

export type StreamPart = {
  /** Names the connection, for ever. */
  readonly key: string;
  /** Whether it comes from the end that connected. */
  readonly up: boolean;
  /** It ends the connection in both directions. */
  readonly reset?: boolean;
};
