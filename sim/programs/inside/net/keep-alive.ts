/** TCP keep-alive: by it alone a silent connection learns that the other machine is gone. */
import { running } from '../../turn.ts';
import type { Timer } from '../timer-queue.ts';
import { networkError } from './errors.ts';
import type { SocketEnd } from './socket-end.ts';

/** Node has the kernel ask ten times, once a second; here no probe is lost, so one is enough. */
const PATIENCE_MS = 10_000;

export class KeepAlive {
  private readonly socket: SocketEnd;
  private readonly delayMs: number;
  private timer: Timer | null = null;

  constructor(socket: SocketEnd, delayMs: number) {
    this.socket = socket;
    this.delayMs = delayMs;
  }
  /** The silence begins anew. Idle connections of a pool, for which nobody waits, ask nothing. */
  restart(): void {
    const { socket } = this;
    this.stop();
    if (!socket.holds || socket.pending || socket.destroyed) return;
    this.after(this.delayMs, () => {
      socket.link.probe();
      this.after(PATIENCE_MS, () => socket.destroy(networkError('ETIMEDOUT', 'read')));
    });
  }
  stop(): void {
    this.timer?.close();
  }
  private after(ms: number, call: () => void): void {
    this.timer = running().timers.set(call, ms).unref();
  }
}
