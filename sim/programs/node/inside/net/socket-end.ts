/** The part of a socket that its `Link` uses. */
import type { Duplex } from 'node:stream';
import type { OpenSocket } from '../running.ts';

export interface SocketEnd extends OpenSocket, Pick<Duplex, 'push' | 'read' | 'destroy'> {
  readonly pending: boolean;
  readonly connecting: boolean;
  markAccepted(): void;
  markRefused(): void;
  /** Receives bytes. Returns false if the socket wants no more for now. */
  deliverBytes(bytes: Buffer): boolean;
}
