/** A socket as its connection sees it. */
import type { Duplex } from 'node:stream';
import type { OpenSocket } from '../running.ts';

export interface SocketEnd extends OpenSocket, Pick<Duplex, 'push' | 'read' | 'destroy'> {
  readonly pending: boolean;
  readonly connecting: boolean;
  wasAccepted(): void;
  wasRefused(): void;
  /** False when it wants no more for now. */
  gave(bytes: Buffer): boolean;
}
