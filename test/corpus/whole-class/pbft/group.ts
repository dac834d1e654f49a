/** Knows the replicas: who leads a view, how many make a quorum, and how to reach them. */
import type { Message, Options } from './types.ts';

export class Group {
  /** How many replicas may be faulty: the paper's f. */
  readonly faults: number;
  /** 2f + 1 of 3f + 1. At any size, two quorums share a correct replica. */
  readonly quorum: number;
  private readonly options: Options;

  constructor(options: Options) {
    const size = options.replicas.length;
    this.options = options;
    this.faults = Math.floor((size - 1) / 3);
    this.quorum = Math.floor((size + this.faults) / 2) + 1;
  }

  has(replica: string): boolean {
    return this.options.replicas.includes(replica);
  }

  primaryOf(view: number): string {
    const { replicas } = this.options;
    return replicas[view % replicas.length] ?? '';
  }

  /** Counts each replica once, however many of the messages are its own. */
  isQuorum(messages: { replica: string }[]): boolean {
    return new Set(messages.map(({ replica }) => replica)).size >= this.quorum;
  }

  /** Sends to every other replica. */
  broadcast(message: Message): void {
    for (const replica of this.options.replicas) {
      if (replica !== this.options.id) this.options.send(replica, message);
    }
  }
}
