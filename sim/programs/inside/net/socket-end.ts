/** The part of a socket that its `Link` uses. */
import type { Duplex } from 'node:stream';
import type { OpenSocket } from '../running.ts';

export interface SocketEnd extends OpenSocket, Pick<Duplex, 'push' | 'read' | 'destroy'> {
  readonly pending: boolean;
  readonly connecting: boolean;
  wasAccepted(): void;
  wasRefused(): void;
  /** Receives bytes. Returns false if the socket wants no more for now. */
  gave(bytes: Buffer): boolean;
}
