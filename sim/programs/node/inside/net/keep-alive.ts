/**
 * TCP keep-alive, the only way for an idle connection to detect that the other machine is gone. A
 * probe needs no reply: the engine ends the connection if the probe cannot get through, and a
 * machine that does not know the connection resets it.
 */
import { running } from '../../runtime.ts';
import { delayOf, type Timer } from '../timer-queue.ts';
import type { SocketEnd } from './socket-end.ts';

export class KeepAlive {
  private readonly socket: SocketEnd;
  private readonly delayMs: number;
  private timer: Timer | null = null;

  constructor(socket: SocketEnd, delayMs: number) {
    this.socket = socket;
    this.delayMs = delayMs;
  }
  /** Restarts the idle timer. Unreferenced sockets, such as a pool's idle ones, send no probes. */
  restart(): void {
    const { socket } = this;
    this.stop();
    if (!socket.holds || socket.pending || socket.destroyed) return;
    const probe = () => socket.link.probe() && this.restart();
    this.timer = running().timers.soon(probe, delayOf(this.delayMs));
  }
  stop(): void {
    this.timer?.close();
  }
}
