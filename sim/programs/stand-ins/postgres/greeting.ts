/** The startup phase of a Postgres connection, shared by both engines. */
import type { Socket } from 'node:net';
import { misused } from '../misuse.ts';
import { int32 } from './messages.ts';

/** Request codes that a client sends in place of the protocol version. */
const [SSL_REQUEST, GSS_REQUEST, CANCEL_REQUEST] = [80_877_103, 80_877_104, 80_877_102];
const PROTOCOL_MAJOR = 3;
const LONGEST_GREETING = 10_000;

export const isCancelRequest = (greeting: Buffer): boolean =>
  greeting.readUInt32BE(4) === CANCEL_REQUEST;

/** User, database and settings of a startup message. */
export function parametersOf(greeting: Buffer): Map<string, string> {
  const texts = greeting.toString('utf8', 8).split('\0');
  const parameters = new Map<string, string>();
  for (let i = 0; texts[i]; i += 2) parameters.set(texts[i] ?? '', texts[i + 1] ?? '');
  return parameters;
}

export function startupMessage(
  parameters: Iterable<readonly [string, string]>,
  protocol = PROTOCOL_MAJOR << 16,
): Buffer {
  const body = Buffer.from(`${[...parameters].flat().join('\0')}\0\0`);
  return Buffer.concat([int32(body.length + 8, protocol), body]);
}

export function refuseClient(socket: Socket): void {
  misused('a client sent an invalid Postgres message');
  socket.destroy();
}

/**
 * Declines encryption, and passes the startup message or cancel request to `onGreeting`. The
 * function that `onGreeting` returns receives all later bytes.
 */
export function greet(
  socket: Socket,
  onGreeting: (greeting: Buffer) => (bytes: Buffer) => void,
): void {
  let rest: Buffer = Buffer.alloc(0);
  let onBytes: ((bytes: Buffer) => void) | undefined;
  socket.on('data', (chunk: Buffer) => {
    if (onBytes !== undefined) return onBytes(chunk);
    rest = Buffer.concat([rest, chunk]);
    while (onBytes === undefined && rest.length >= 8) {
      const [length, code] = [rest.readUInt32BE(0), rest.readUInt32BE(4)];
      if (length < 8 || length > LONGEST_GREETING) return refuseClient(socket);
      if (rest.length < length) return;
      const greeting = rest.subarray(0, length);
      rest = rest.subarray(length);
      if (code === SSL_REQUEST || code === GSS_REQUEST) socket.write('N');
      else if (code === CANCEL_REQUEST || code >>> 16 === PROTOCOL_MAJOR) {
        onBytes = onGreeting(greeting);
      } else return refuseClient(socket);
    }
    if (rest.length > 0) onBytes?.(rest);
  });
  // A `close` event follows every error, so errors need no handling.
  socket.on('error', () => undefined);
}
