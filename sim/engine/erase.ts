/** Converts a typed protocol to the untyped one that the engine runs. */
import type { AnyMessage, AnyProtocol, Protocol } from './protocol.ts';

/**
 * Drops a protocol's type parameters. This is sound because the engine only passes a protocol the
 * states and messages that the same protocol created.
 */
export function erase<S extends object, M extends AnyMessage, T extends string, O>(
  protocol: Protocol<S, M, T, O>,
): AnyProtocol {
  return protocol as unknown as AnyProtocol;
}
