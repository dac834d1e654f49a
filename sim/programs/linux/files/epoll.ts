/** An epoll instance. A call looks only at the files that have changed or are still ready. */
import { POLL } from '../abi.ts';
import type { Kernel, OpenFile, Process } from '../kernel.ts';
import { BaseFile, readyFor, type Sleeper } from './open-file.ts';

export const EVENT_SIZE = 12;
export const ALWAYS = POLL.ERR | POLL.HUP;
const [ONESHOT, EDGE] = [1 << 30, 1 << 31];
const NONE = Buffer.alloc(0);

interface Watch extends Sleeper {
  readonly file: OpenFile;
  readonly events: number;
  /** The `struct epoll_event` that it was given. */
  readonly given: Buffer;
  /** The file's `edges` when it was last reported. */
  reported: number;
}

/** An epoll has an edge whenever one of its files has. */
const edgesOf = (file: OpenFile): number =>
  file instanceof Epoll
    ? [...file.watches.values()].reduce((sum, watch) => sum + edgesOf(watch.file), file.edges)
    : file.edges;

function eventsOf({ file, events, reported }: Watch): number {
  if (file.users === 0 || ((events & EDGE) !== 0 && reported === edgesOf(file))) return 0;
  return readyFor(file, events | ALWAYS);
}

const notifies = (file: OpenFile): file is BaseFile => file instanceof BaseFile && file.notifies;

export class Epoll extends BaseFile {
  readonly watches = new Map<number, Watch>();
  /** The watches that may have an event, in the order in which they are reported. */
  readonly awake = new Set<Watch>();

  override get notifies(): boolean {
    return false;
  }
  /** `given`: a `struct epoll_event`. */
  add(kernel: Kernel, descriptor: number, file: OpenFile, given: Buffer): void {
    const watch = { file, events: given.readInt32LE(), given, reported: -1, awake: this.awake };
    this.watches.set(descriptor, watch);
    this.awake.add(watch);
    this.notify(kernel);
  }
  remove(descriptor: number): void {
    const watch = this.watches.get(descriptor);
    if (watch === undefined) return;
    this.watches.delete(descriptor);
    this.awake.delete(watch);
    if (watch.file instanceof BaseFile) watch.file.sleepers.delete(watch);
  }
  /** A poll would find nothing and change nothing. A file that does not notify is always awake. */
  get isIdle(): boolean {
    for (const watch of this.awake)
      if (watch.file.users === 0 || notifies(watch.file) || eventsOf(watch) !== 0) return false;
    return true;
  }
  /** At most `most` events, as `epoll_wait` writes them. */
  collect(most: number): Buffer {
    const { awake } = this;
    if (this.isIdle) return NONE;
    const bytes = Buffer.allocUnsafe(EVENT_SIZE * Math.min(most, awake.size));
    let at = 0;
    let left = awake.size;
    for (const watch of awake) {
      if (left-- === 0 || at === bytes.length) break;
      const { file } = watch;
      const events = eventsOf(watch);
      awake.delete(watch);
      if (events !== 0) {
        bytes.set(watch.given, at);
        bytes.writeInt32LE(events, at);
        at += EVENT_SIZE;
        watch.reported = edgesOf(file);
      }
      if (file.users === 0 || (events !== 0 && (watch.events & ONESHOT) !== 0)) continue;
      const mayRest = events === 0 || (watch.events & EDGE) !== 0;
      if (mayRest && notifies(file)) file.sleepers.add(watch);
      // The others come first next time.
      else awake.add(watch);
    }
    return at === bytes.length ? bytes : bytes.subarray(0, at);
  }
  reaches(other: OpenFile): boolean {
    return [...this.watches.values()].some(
      ({ file }) => file === other || (file instanceof Epoll && file.reaches(other)),
    );
  }
  override readiness(): number {
    return [...this.awake].some((watch) => eventsOf(watch) !== 0) ? POLL.IN : 0;
  }
  override close(): void {
    for (const descriptor of this.watches.keys()) this.remove(descriptor);
  }
}

/** An epoll with no file awake, or -1. The stepper does not even report the first poll of it. */
export function quietEpoll({ descriptors, lastEpoll }: Process): number {
  const file = descriptors.get(lastEpoll)?.file;
  return file instanceof Epoll && file.awake.size === 0 ? lastEpoll : -1;
}
