/** The runtime state of nodes and clients. After a fork, each is copied on its first write. */
import { clone } from '../clone.ts';
import type { Copy } from '../copies.ts';
import { Clock } from './clock.ts';
import { Disk } from './disk.ts';
import type { NodeId, Plain, Request } from '../protocol.ts';
import type { NodeStatus, NodeView } from '../view.ts';

/** A timer that has been set at least once. `slot` is its pending event's slot, or -1. */
export interface TimerRecord {
  readonly name: string;
  readonly key: string;
  armed: boolean;
  /** When it fires, in microseconds. */
  deadline: number;
  /** The longest delay that the node has allowed for it, in microseconds. */
  lengthUs: number;
  /** When its queue entry is due: at or before the deadline. */
  queuedAt: number;
  slot: number;
  /** The event that set it. */
  cause: number;
}

export type Timers = Map<string, TimerRecord>;

/** A list that forks share, with the newest texts at its head. */
interface Archive {
  readonly texts: readonly string[];
  readonly before: Archive | undefined;
}

export class NodeRuntime implements NodeView {
  readonly id: NodeId;
  readonly index: number;
  status: NodeStatus = 'down';
  state: object | null = null;
  incarnation = -1;
  /** Which version of its program it runs. */
  version = 0;
  /** Whether its machine is up. The process may still be down. */
  hasPower = false;
  /** Its machine is gone, so the end of another fault does not start it. */
  isDestroyed = false;
  destroyedDisk?: NodeView['destroyedDisk'] = undefined;
  timers: Timers = new Map();
  clock = new Clock();
  disk = new Disk();
  sentAt?: number | undefined = undefined;
  wroteAt?: number | undefined = undefined;
  scriptAnswers?: NodeView['scriptAnswers'] = undefined;
  /** Slots of events that came due while the node was paused or without power, in order. */
  held: number[] = [];
  /** The inactive instance with this identity; see twin.ts. */
  twin: Twin | null = null;
  /** What it has kept for checks. The node cannot read this, so it is no part of its state. */
  archive?: Archive | undefined = undefined;
  /** The world that may change this object; others must copy it first. */
  owner: object;
  /** The two cached lanes of the state's hash; see fingerprint.ts. */
  hashes: readonly [number, number] | null = null;

  constructor(id: NodeId, index: number, owner: object) {
    this.id = id;
    this.index = index;
    this.owner = owner;
  }

  get waitsForDisk(): boolean {
    return this.disk.blocked;
  }

  get isWriting(): boolean {
    return this.disk.writes.length > 0;
  }

  get durable(): object | null {
    return this.disk.durable;
  }

  fork(owner: object, copyState: Copy = clone): NodeRuntime {
    const copy = new NodeRuntime(this.id, this.index, owner);
    copy.status = this.status;
    copy.state = copyState(this.state);
    copy.incarnation = this.incarnation;
    copy.version = this.version;
    copy.hasPower = this.hasPower;
    copy.isDestroyed = this.isDestroyed;
    copy.destroyedDisk = this.destroyedDisk;
    copy.timers = forkTimers(this.timers);
    copy.clock = this.clock.fork();
    copy.disk = this.disk.fork();
    copy.sentAt = this.sentAt;
    copy.wroteAt = this.wroteAt;
    copy.scriptAnswers = this.scriptAnswers;
    copy.held = this.held.slice();
    copy.twin = this.twin === null ? null : forkTwin(this.twin, copyState);
    copy.archive = this.archive;
    copy.hashes = this.hashes;
    return copy;
  }
}

export class ClientRuntime {
  readonly id: string;
  readonly index: number;
  state: Plain = null;
  timers: Timers = new Map();
  sequence = 0;
  open: Request | null = null;
  /** How long its latest operation had waited when it began. Final reads do not count. */
  waitedUs?: number | undefined = 0;
  /** The latest operation whose request or response the network has duplicated. */
  repeated = 0;
  /** With `takesRequestsOnce`: the latest attempt that has reached a node. */
  delivered?: Request | undefined = undefined;
  owner: object;

  constructor(id: string, index: number, owner: object) {
    this.id = id;
    this.index = index;
    this.owner = owner;
  }

  fork(owner: object, copyState: Copy = clone): ClientRuntime {
    const copy = new ClientRuntime(this.id, this.index, owner);
    copy.state = copyState(this.state);
    copy.timers = forkTimers(this.timers);
    copy.sequence = this.sequence;
    copy.open = this.open;
    copy.waitedUs = this.waitedUs;
    copy.repeated = this.repeated;
    copy.delivered = this.delivered;
    return copy;
  }
}

function forkTimers(timers: Timers): Timers {
  const copy: Timers = new Map();
  for (const [id, { name, key, armed, deadline, lengthUs, queuedAt, slot, cause }] of timers) {
    copy.set(id, { name, key, armed, deadline, lengthUs, queuedAt, slot, cause });
  }
  return copy;
}

/** A timer's id: its name, plus its key if it has one. */
export function timerId(name: string, key: string): string {
  return key === '' ? name : `${name}/${key}`;
}

/** Cancels a timer. Its queue entry is removed when it becomes due. */
export function disarm(timers: Timers, name: string, key: string): void {
  const timer = timers.get(timerId(name, key));
  if (timer !== undefined) timer.armed = false;
}

/** The inactive instance of a node. */
export interface Twin {
  readonly state: object | null;
  readonly disk: Disk;
  readonly timers: readonly RestingTimer[];
}

export interface RestingTimer {
  readonly name: string;
  readonly key: string;
  readonly deadline: number;
}

export function forkTwin({ state, disk, timers }: Twin, copyState: Copy = clone): Twin {
  return { state: copyState(state), disk: disk.fork(), timers };
}
