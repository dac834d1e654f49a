/**
 * Holds back the broker's output until its changes are on disk. Aedes acknowledges a message before
 * it stores it, and stores a QoS 2 message in two steps. A crash in between would lose the message.
 */
import type { Socket } from 'node:net';
import { Duplex } from 'node:stream';
import type { Journal } from '../durable.ts';

export class Commits {
  private readonly journal: Journal;
  private changes: string[] = [];
  private output: (() => void)[] = [];
  private state: 'idle' | 'active' | 'quiet' = 'idle';

  constructor(journal: Journal) {
    this.journal = journal;
  }

  /** `change` is JSON. The changes of one commit become one record: an array. */
  add(change: string): void {
    this.changes.push(change);
    this.touch();
  }

  /** Wraps a socket so that its output waits for the next commit. The broker uses the wrapper. */
  guard(socket: Socket): Duplex {
    const later = (send: () => void) => {
      this.output.push(send);
      this.touch();
    };
    const guarded = new Duplex({
      // Otherwise Aedes would wait for `drain` between acknowledging a message and storing it.
      writableHighWaterMark: Number.MAX_SAFE_INTEGER,
      read: () => undefined,
      write(chunk: Buffer, _encoding, done) {
        later(() => socket.write(chunk));
        done();
      },
      destroy(error, done) {
        later(() => socket.destroy());
        done(error);
      },
    });
    socket.on('data', (chunk) => guarded.push(chunk));
    socket.on('error', (error) => guarded.destroy(error));
    socket.on('close', () => guarded.push(null));
    return guarded;
  }

  private touch(): void {
    if (this.state === 'idle') setImmediate(() => this.commitIfQuiet());
    this.state = 'active';
  }

  /** Commits after one `setImmediate` without activity. Aedes' steps are never further apart. */
  private commitIfQuiet(): void {
    if (this.state === 'active') {
      this.state = 'quiet';
      setImmediate(() => this.commitIfQuiet());
      return;
    }
    const { changes, output } = this;
    [this.changes, this.output, this.state] = [[], [], 'idle'];
    if (changes.length > 0) {
      // A failure here ends the process, with nothing acknowledged.
      this.journal.append(Buffer.from(`[${changes.join()}]`));
      this.journal.sync();
    }
    for (const send of output) send();
  }
}
