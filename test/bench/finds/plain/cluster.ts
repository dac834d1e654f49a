/** The nodes of a class, on a network and disks that fail at random. */
import { crc32 } from 'node:zlib';
import type { CreateNode, Host, HostedNode } from 'schism';
import { about, chance, pick, type Clock, type Owner } from './clock.ts';

/** One start of a node. */
export interface Process extends Owner {
  readonly id: string;
  node?: HostedNode;
}

const CALM = { loss: 0, latencyMs: 2, late: 0, crashes: 0, tears: 0 };

const tagOf = (payload: unknown): number => crc32(JSON.stringify(payload));

export class Cluster {
  readonly live = new Map<string, Process>();
  private readonly disks = new Map<string, unknown>();
  private readonly clock: Clock;
  private readonly create: (host: Omit<Host, 'options'>) => ReturnType<CreateNode>;
  private readonly nodes: readonly string[];
  private isCut: (from: string, to: string) => boolean = () => false;
  /** The shares of lost and late messages, of faults that are crashes, and of fatal writes. */
  private rates: typeof CALM;

  constructor(clock: Clock, nodes: string[], create: Cluster['create'], mayCrash: boolean) {
    this.clock = clock;
    this.nodes = nodes;
    this.create = create;
    this.rates = {
      loss: pick([0, 0.02, 0.2]),
      latencyMs: pick([2, 10, 40]),
      late: pick([0, 0.02]),
      crashes: mayCrash ? pick([0, 0.2, 0.5]) : 0,
      tears: mayCrash ? pick([0, 0.01]) : 0,
    };
    for (const id of nodes) this.start(id);
    this.fault(pick([200, 500, 1500]));
  }

  endFaults(): void {
    this.rates = CALM;
    this.isCut = () => false;
  }

  private fault(meanMs: number): void {
    if (this.rates === CALM) return;
    this.clock.after(about(meanMs), null, () => this.fault(meanMs));
    const one = pick([...this.live.values()]);
    if (chance(this.rates.crashes)) return this.crash(one);
    const side = this.nodes.filter(() => chance(0.5));
    this.isCut = pick<Cluster['isCut']>([
      () => false,
      () => false,
      (from, to) => from === one.id || to === one.id,
      (_, to) => to === one.id,
      (from, to) => side.includes(from) !== side.includes(to),
    ]);
  }

  private crash(process: Process): void {
    if (!process.isOff) this.clock.after(600 * Math.random(), null, () => this.start(process.id));
    process.isOff = true;
  }

  private transmit(from: Process, to: string, arrive: (receiver: Process) => unknown): void {
    const { loss, late, latencyMs } = this.rates;
    if (from.isOff || this.isCut(from.id, to) || chance(loss)) return;
    this.clock.after(1 + about(chance(late) ? 500 : latencyMs), null, () => {
      const receiver = this.live.get(to) as Process;
      this.clock.running = receiver;
      if (!receiver.isOff) arrive(receiver);
    });
  }

  private start(id: string): void {
    const { clock, disks, nodes } = this;
    const self: Process = { id, isOff: false };
    this.live.set(id, self);
    clock.running = self;

    const send = (to: string, message: unknown): void => {
      const sent = copy(message);
      this.transmit(self, to, ({ node }) => node?.receive(id, sent));
    };
    const call = (to: string, message: unknown, timeoutMs = 1000): Promise<never> =>
      new Promise((resolve, reject) => {
        const sent = copy(message);
        clock.after(timeoutMs, self, () => reject(new Error('timeout')));
        this.transmit(self, to, async (peer) => {
          const reply = copy(await peer.node?.receive(id, sent));
          this.transmit(peer, id, (caller) => caller === self && resolve(reply as never));
        });
      });
    const writeSync = (value: unknown): void => {
      if (!self.isOff) disks.set(id, copy(value));
      if (self.node !== undefined && chance(this.rates.tears)) this.crash(self);
    };
    const write = (value: unknown, saved = copy(value)): Promise<void> =>
      new Promise((resolve) => clock.after(1, self, () => resolve(writeSync(saved))));

    self.node = this.create({
      id,
      nodes: [...nodes],
      peers: nodes.filter((other) => other !== id),
      send,
      call,
      disk: { read: () => copy(disks.get(id) ?? null), write, writeSync },
      sign: (payload) => ({ signer: id, tag: tagOf(payload) }),
      verify: (signature, payload) => signature?.tag === tagOf(payload),
    }) as HostedNode;
  }
}

/** Several times as fast as `structuredClone`, which would take most of the time. */
function copy(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(copy);
  if (value instanceof Map || value instanceof Set) return structuredClone(value);
  const fields: Record<string, unknown> = { ...value };
  for (const name of Object.keys(fields)) fields[name] = copy(fields[name]);
  return fields;
}
