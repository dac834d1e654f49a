/**
 * One incarnation of a node, as a forkable value. Its state stays in the instance between events.
 * It is saved only when it is forked or hashed, or when another process needs the instance.
 */
import { finish, hashPlain, mix, mixString, type Forkable, type Plain } from '../engine/index.ts';
import type { Core } from './core.ts';
import type { Instance } from './instance.ts';
import { hashImage, type Image } from './memory.ts';
import type { Context, NodeState } from './state.ts';

export interface CoreState extends NodeState {
  readonly process: Process;
}

export class Process implements Forkable {
  version = 0;
  readonly context: Context;
  /** The memory size after the start, and after the last event. */
  startBytes = 0;
  bytes = 0;
  private readonly core: Core;
  private readonly instance: Instance;
  /** Null: the instance has a newer state than any that was saved. */
  private image: Image | null;
  private hashes: readonly number[] | null = null;

  constructor(core: Core, context: Context) {
    this.core = core;
    this.context = context;
    this.instance = core.instanceFor(context.index);
    this.image = this.instance.blank;
  }

  /** Loads this process's state into its instance, and returns the instance. */
  enter(): Instance {
    const { instance } = this;
    if (instance.owner !== this) {
      instance.owner?.save();
      instance.memory.restore(this.save());
      instance.owner = this;
    }
    this.image = null;
    this.hashes = null;
    this.version++;
    return instance;
  }

  /** Discards the memory, which is meaningless after a trap. */
  end(): void {
    this.image = this.instance.blank;
    this.instance.owner = null;
  }

  save(): Image {
    return (this.image ??= this.instance.memory.save());
  }

  fork(): Process {
    const copy = new Process(this.core, { ...this.context, dueMs: this.context.dueMs.slice() });
    copy.version = this.version;
    copy.startBytes = this.startBytes;
    copy.bytes = this.bytes;
    copy.image = this.save();
    copy.hashes = this.hashes;
    return copy;
  }

  hash(lane: number): number {
    return (this.hashes ??= this.hashAll())[lane] as number;
  }

  toPlain(): Plain {
    return `${this.bytes >> 10} KB of memory`;
  }

  private hashAll(): number[] {
    const image = this.save();
    const digest = image === this.instance.blank ? 'ended' : this.core.digest(image);
    const { random, writes, persisted, dueMs, leastMs, records } = this.context;
    return [0, 1].map((lane) =>
      finish(
        digest === ''
          ? hashPlain(hashImage(image, lane), [random, writes, persisted, dueMs, leastMs, records])
          : mixString(mix(lane, writes - persisted), digest),
      ),
    );
  }
}
