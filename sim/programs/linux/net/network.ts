/** A node's side of the simulated network: its ports, its connections and their timers. */
import type { DnsView, NodeId, OpenStream } from '../../../engine/index.ts';
import { Harsh, needsReset, tcp, type Datagram, type Outputs } from '../../machine/index.ts';
import type { ProcessOptions, Segment, Syn } from '../../machine/index.ts';
import { MILLISECOND } from '../abi.ts';
import { draw, type Kernel, type KernelNetwork, type OpenFile } from '../kernel.ts';

/** `ip_local_port_range`, and where a node begins, as Node.js programs do. */
const PORTS = { lowest: 32_768, highest: 60_999, first: 40_000 };

export interface Link extends tcp.Connection {
  toStream(): OpenStream;
}
interface Listener {
  admit(from: NodeId, segment: Segment, syn: Syn): void;
}
interface Receiver {
  arrive(source: string, datagram: Datagram): void;
}

/** Calls a method later. A closure could not be copied into a snapshot. */
export class Alarm<Task extends string = string> implements tcp.Alarm {
  readonly at: number;
  private readonly network: Network;
  private readonly target: Record<Task, () => void>;
  private readonly task: Task;

  constructor(network: Network, ms: number, target: Record<Task, () => void>, task: Task) {
    [this.network, this.at, this.target, this.task] = [network, network.steady + ms, target, task];
    network.alarms.add(this);
    network.expiry = Math.min(network.expiry, this.expiry);
    network.kernel.deadline = Math.min(network.kernel.deadline, network.expiry);
  }
  get expiry(): number {
    return this.network.kernel.bootTime + Math.ceil(this.at * MILLISECOND);
  }
  ring(): void {
    if (this.network.alarms.delete(this)) this.target[this.task]();
  }
  close(): void {
    const { network } = this;
    if (network.alarms.delete(this) && this.expiry === network.expiry) network.findExpiry();
  }
}

export class Network implements KernelNetwork, tcp.Host, tcp.Site {
  readonly kernel: Kernel;
  readonly harsh: Harsh = new Harsh(this);
  dns: DnsView | null = null;
  startedMs = 0;
  readonly links = new Map<string, Link>();
  /** By `portKey`. With `SO_REUSEPORT` a port has several sockets. */
  readonly listeners = new Map<string, readonly Listener[]>();
  readonly receivers = new Map<string, readonly Receiver[]>();
  /** The sockets that are bound, by port, or by the name of a Unix socket. */
  readonly bound = new Map<number | string, readonly OpenFile[]>();
  readonly alarms = new Set<Alarm>();
  expiry = Infinity;
  /** The connections that have something to send to another node, and to this one. */
  readonly pending: tcp.Connection[] = [];
  readonly pendingHere: tcp.Connection[] = [];
  private readonly looped: Segment[] = [];
  /** What the engine sees. They are replaced, never changed, because each step keeps them. */
  private readonly views = {
    servers: null as ReadonlyMap<string, true> | null,
    streams: null as readonly OpenStream[] | null,
  };
  private lastPort = PORTS.first - 1;
  connections = 0;

  constructor(kernel: Kernel) {
    this.kernel = kernel;
  }
  get id(): NodeId {
    return this.kernel.options.id;
  }
  get steady(): number {
    return (this.kernel.now - this.kernel.bootTime) / MILLISECOND;
  }
  get startOptions(): ProcessOptions {
    return this.kernel.options;
  }
  get world(): Outputs {
    return this.kernel.world;
  }
  random32(): number {
    return draw(this.kernel.schedule, 0x1_0000_0000);
  }

  get servers(): ReadonlyMap<string, true> {
    return (this.views.servers ??= new Map([...this.listeners.keys()].map((key) => [key, true])));
  }
  get streams(): readonly OpenStream[] {
    return (this.views.streams ??= [...this.links.values()]
      .filter(({ peer }) => peer !== this.id)
      .map((link) => link.toStream()));
  }
  outdate(view: 'servers' | 'streams'): void {
    this.views[view] = null;
  }

  newKey(): string {
    return tcp.connectionKey(this.id, this.startedMs, ++this.connections);
  }
  /** Null if all are bound. */
  freePort(): number | null {
    for (let left = PORTS.highest - PORTS.lowest; left >= 0; left--) {
      this.lastPort = this.lastPort === PORTS.highest ? PORTS.lowest : this.lastPort + 1;
      if (!this.bound.has(this.lastPort)) return this.lastPort;
    }
    return null;
  }

  transmit(to: NodeId, segment: Segment): void {
    // The simulator itself connects from this node too, to probe a server.
    if (to !== this.id || !segment.key.startsWith(`${to}.`)) return this.world.send(to, segment);
    this.looped.push(segment);
    this.kernel.hasChanged = true;
  }
  /** As in Linux, traffic on the loopback interface has arrived when the call returns. */
  settle(): void {
    while (this.pendingHere.length + this.looped.length > 0) {
      for (const link of this.pendingHere.splice(0)) link.flush();
      for (const segment of this.looped.splice(0)) this.receive(this.id, segment);
    }
  }
  flush(): void {
    if (this.pending.length > 0) for (const link of this.pending.splice(0)) link.flush();
  }
  endStep(): void {
    const { world, listeners, startOptions } = this;
    this.settle();
    this.flush();
    world.hasServer = listeners.size > 0;
    if (startOptions.readyPort !== undefined)
      world.isListening = tcp.listens(listeners, startOptions.readyPort);
  }

  receive(from: NodeId, segment: Segment): void {
    const link = this.links.get(tcp.receiverOf(segment));
    if (link !== undefined) return link.handle(segment);
    if (segment.reset === true) return;
    const syn = tcp.synIn(segment.items);
    const listener = syn && oneOf(tcp.findListener(this.listeners, syn), syn.from);
    if (listener) listener.admit(from, segment, syn);
    else if (needsReset(segment)) this.transmit(from, tcp.resetFor(segment));
  }
  /** Returns false if no socket has the port. */
  receiveDatagram(from: NodeId, datagram: Datagram): boolean {
    const receiver = oneOf(tcp.findListener(this.receivers, datagram), datagram.from);
    receiver?.arrive(tcp.sourceOf(from, datagram.to, this), datagram);
    return receiver !== undefined;
  }

  expire({ now }: Kernel): void {
    for (const alarm of this.alarms) if (alarm.expiry <= now) alarm.ring();
    this.findExpiry();
  }
  findExpiry(): void {
    this.expiry = Infinity;
    for (const { expiry } of this.alarms) this.expiry = Math.min(this.expiry, expiry);
  }
}

/** Linux spreads the peers of a shared port by a hash of their address. */
const oneOf = <Item>(group: readonly Item[] | undefined, port: number) =>
  group?.[port % group.length];

export const networkOf = ({ network }: Kernel): Network => network as Network;

export function join<Key, Item>(table: Map<Key, readonly Item[]>, key: Key, item: Item): void {
  table.set(key, [...(table.get(key) ?? []), item]);
}

export function leave<Key, Item>(table: Map<Key, readonly Item[]>, key: Key, item: Item): void {
  const others = table.get(key)?.filter((one) => one !== item) ?? [];
  if (others.length === 0) table.delete(key);
  else table.set(key, others);
}
