/** A node of a light world. */
import type { Copy, NodeStatus, NodeView } from '../../engine/index.ts';
import type { Timer } from './plan.ts';

export class LightNode implements NodeView {
  readonly id: string;
  readonly index: number;
  state: object | null;
  durable: object | null;
  incarnation: number;
  waitsForDisk = false;
  sentAt?: number | undefined = undefined;
  wroteAt?: number | undefined = undefined;
  /** Each write completes within the step that began it. */
  readonly isWriting = false;
  /** The armed timers, in the order in which they were set. */
  timers: Timer[];
  nextToken: number;
  readonly copyState: Copy;

  constructor(model: NodeView, timers: Timer[], nextToken: number, copyState: Copy) {
    this.id = model.id;
    this.index = model.index;
    this.copyState = copyState;
    this.state = copyState(model.state);
    this.durable = model.durable;
    this.incarnation = model.incarnation;
    this.timers = timers;
    this.nextToken = nextToken;
  }

  get status(): NodeStatus {
    return this.state === null ? 'down' : 'up';
  }

  /** Built-in monitors read this part of the engine's nodes. */
  get disk(): { readonly content: object | null } {
    return { content: this.durable };
  }

  fork(): LightNode {
    const copy = new LightNode(this, this.timers.slice(), this.nextToken, this.copyState);
    copy.waitsForDisk = this.waitsForDisk;
    return copy;
  }

  disarm(name: string, key: string): void {
    const place = this.timers.findIndex((timer) => timer.name === name && timer.key === key);
    if (place >= 0) this.timers.splice(place, 1);
  }
}
