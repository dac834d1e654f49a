/** Writes and reads the frames of a session: as JSON, or in binary if the peer is not Node.js. */
import { running } from '../../runtime.ts';
import type { Socket } from '../net/index.ts';
import { mayBePreface, type Frame } from './frames.ts';
import { Wire } from './wire.ts';

export class Framing {
  private readonly socket: Socket;
  private wire: Wire | null = null;
  /** The frames that wait until the peer is known. */
  private early: (() => void)[] | null = null;
  /** A partly received line. */
  private rest = '';
  private hasPreface = false;

  constructor(socket: Socket, isServer: boolean) {
    this.socket = socket;
    const { executables } = running().startOptions.hosts;
    const choose = () => {
      // A session can run on any duplex stream.
      const peer = (socket as Partial<Socket>).link?.peer ?? '';
      if (executables?.has(peer)) this.wire = new Wire(isServer, this.write.bind(this));
      const { early } = this;
      this.early = null;
      for (const send of early ?? []) send();
    };
    if (!socket.connecting || !executables?.size) choose();
    else {
      this.early = [];
      socket.once('connect', choose);
    }
  }

  send(frame: Frame, done?: () => void): void {
    if (this.early !== null) this.early.push(() => this.send(frame, done));
    else if (this.wire !== null) this.wire.send(frame, done);
    else this.write(`${JSON.stringify(frame)}\n`, done);
  }

  /** Null if the peer speaks another protocol. */
  read(text: string): Frame[] | null {
    try {
      if (this.wire !== null) return this.wire.read(text, running().steady);
    } catch {
      return null;
    }
    const all = this.rest + text;
    if (!this.hasPreface && !mayBePreface(all)) return null;
    const lines = all.split('\n');
    this.rest = lines.pop() ?? '';
    this.hasPreface ||= lines.length > 0;
    return lines.map((line) => JSON.parse(line) as Frame);
  }

  private write(bytes: string, done?: () => void): void {
    if (this.socket.writable) this.socket.write(bytes, 'latin1', done);
    else done?.();
  }
}
