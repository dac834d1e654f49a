/** The network: a list of packet rules, on top of each link's own latency and loss. */
import type { ErrorSource } from './error-replies.ts';
import type { DnsView } from './kernel.ts';
import { latencyOf, type LatencyShape } from './latency.ts';
import type { EventKind, Payload } from '../event.ts';
import { mix, mixString } from '../hash.ts';

/** A message that is being sent. Valid only during the call that receives it. */
export interface Packet {
  /** Actors: node indices, then clients. */
  readonly from: number;
  readonly to: number;
  readonly payload: Payload;
  /** Microseconds. */
  readonly now: number;
  /** It may not be lost, so it waits for a link that is down for a known time. */
  readonly isReliable?: boolean;
  /** Draws from this link's random stream. */
  draw(bound: number): number;
  /** A latency drawn from the link's own distribution, in microseconds. */
  latency(): number;
  /** The rule has dropped or delayed it, or with `isCopy` has only added a copy. */
  noteHit?(rule: string, isCopy: boolean): void;
}

/** A message that a rule blocks, and that the rule or `bounds.losses` keeps from being lost. */
export interface HeldMessage extends Pick<Packet, 'from' | 'to' | 'payload'> {
  readonly kind: EventKind;
  /** The event that sent it. */
  readonly cause: number;
}

/** What happens to one message. The first rule that does not return `pass` decides. */
export type Verdict =
  | { readonly kind: 'pass' }
  /** `byChance` marks random loss. Without it, the link is down while the rule is active. */
  | { readonly kind: 'drop'; readonly byChance?: true }
  | { readonly kind: 'deliver'; readonly afterUs: readonly number[] };

export const pass: Verdict = { kind: 'pass' };
export const drop: Verdict = { kind: 'drop' };

export interface Rule {
  /** Identifies the rule, for removal and for "dropped by". */
  readonly name: string;
  /** Lookups fail at these nodes, or with `to` their names point to that node. */
  readonly dns?: { readonly nodes: readonly string[]; readonly to: string | null };
  /** Requests to some nodes get errors. */
  readonly errors?: ErrorSource;
  /** What it drops waits until it lets that through, unless another rule drops it too. */
  readonly holds?: boolean;
  /** It adds copies, so it shapes a message before the rules that delay one. */
  readonly addsCopies?: boolean;
  judge(packet: Packet): Verdict;
  /**
   * Edits the delays (microseconds, one per copy) of a message that no rule dropped, to delay or
   * duplicate it. Every active rule is called, newest first.
   */
  shape?(packet: Packet, delays: number[]): void;
  /** A 32-bit hash of any state that the name does not imply. `now` is in microseconds. */
  hash?(now: number): number;
  /** A stateful rule copies itself. A stateless one returns itself. */
  fork(): Rule;
}

export interface NetworkConfig {
  /** Median one-way latency in microseconds. */
  readonly latencyUs: number;
  readonly shape: LatencyShape;
  /** Thousandths of the median, see `latencyOf`. */
  readonly spread: number;
  /** Probabilities per message, in parts per million. */
  readonly lossPpm: number;
  readonly duplicatePpm: number;
  /** When true a link delivers in the order of sending. */
  readonly fifo: boolean;
  /** The region of each actor (nodes, then clients), and median latencies between regions. */
  readonly regions: readonly number[] | null;
  readonly regionLatencyUs: readonly (readonly number[])[] | null;
  /** The names of the regions, by index, for faults that name one. */
  readonly regionNames?: readonly string[];
}

export const defaultNetwork: NetworkConfig = {
  latencyUs: 10_000,
  shape: 'uniform',
  spread: 500,
  lossPpm: 0,
  duplicatePpm: 0,
  fifo: false,
  regions: null,
  regionLatencyUs: null,
};

/** The minimum time before TCP retransmits a lost segment, in microseconds. */
const REPEAT_US = 200_000;

const NO_KEYS: ReadonlySet<string> = new Set();
const NO_NODES: readonly string[] = [];

/** The active rules, and the last arrival time on each FIFO link. */
export class Network {
  readonly config: NetworkConfig;
  private readonly isUniform: boolean;
  private rules: readonly Rule[];
  private lastArrival: Map<number, number> | null;
  /** The keys of blackholed connections. Replaced, never mutated. */
  dropped: ReadonlySet<string> = NO_KEYS;
  /** A step of a schedule has lost or repeated a part of a stream. */
  hasDamagedStream = false;
  /** Lists a node once for each new address that it got. Replaced, never mutated. */
  moved: readonly string[] = NO_NODES;
  /** Oldest first. */
  held: HeldMessage[] = [];
  /** Until this time, FIFO links are blocked by messages that were sent before a rule ended. */
  queuedUntil = 0;

  constructor(config: NetworkConfig, rules: readonly Rule[] = []) {
    this.config = config;
    const { shape, fifo, duplicatePpm, regions } = config;
    this.isUniform = shape === 'uniform' && !fifo && duplicatePpm === 0 && regions === null;
    this.rules = rules;
    this.lastArrival = config.fifo ? new Map() : null;
  }

  /** Newer rules take precedence. A rule of the same name is replaced. */
  add(rule: Rule): void {
    const all = [rule, ...this.rules.filter(({ name }) => name !== rule.name)];
    this.rules = [...all.filter((one) => one.addsCopies), ...all.filter((one) => !one.addsCopies)];
  }

  /** Removes the rules whose name satisfies the predicate; returns their names. */
  remove(matches: (name: string) => boolean): readonly string[] {
    const gone = this.rules.filter(({ name }) => matches(name)).map(({ name }) => name);
    this.rules = this.rules.filter(({ name }) => !matches(name));
    if (gone.length > 0) {
      for (const at of this.lastArrival?.values() ?? []) {
        this.queuedUntil = Math.max(this.queuedUntil, at);
      }
    }
    return gone;
  }

  /** The active rules, newest first, but those that add copies before all others. */
  get inForce(): readonly Rule[] {
    return this.rules;
  }

  /** Whether only random loss and one uniform latency apply to messages. */
  get isPlain(): boolean {
    return this.isUniform && this.rules.length === 0;
  }

  has(name: string): boolean {
    return this.rules.some((rule) => rule.name === name);
  }

  holds(name: string): boolean {
    return this.rules.some((rule) => rule.holds === true && rule.name === name);
  }

  /** Fills `delays` with one delay per copy. Returns the rule that dropped the message, or null. */
  route(packet: Packet, actors: number, delays: number[]): string | null {
    // Faster than setting the length of an array that has one element.
    while (delays.length > 0) delays.pop();
    const rules = this.rules;
    let holder: string | null = null;
    for (let i = 0; i < rules.length; i++) {
      const rule = rules[i] as Rule;
      const verdict = rule.judge(packet);
      if (verdict.kind === 'pass') continue;
      if (rule.holds === true) {
        holder ??= rule.name;
        continue;
      }
      packet.noteHit?.(rule.name, false);
      if (verdict.kind === 'drop') return rule.name;
      // It must not overtake the messages that an older rule holds.
      const isAhead = ({ from, to }: HeldMessage) => from === packet.from && to === packet.to;
      if (this.held.some(isAhead)) return rule.name;
      for (const after of verdict.afterUs) delays.push(after);
      return this.settle(packet, actors, delays);
    }
    const { lossPpm, duplicatePpm } = this.config;
    if (lossPpm > 0 && packet.draw(1_000_000) < lossPpm) return 'loss';
    if (holder !== null) {
      packet.noteHit?.(holder, false);
      return holder;
    }
    delays.push(packet.latency());
    if (duplicatePpm > 0 && packet.draw(1_000_000) < duplicatePpm) delays.push(packet.latency());
    return this.settle(packet, actors, delays);
  }

  /**
   * Like `route`, for what may not be lost. Returns its delay in microseconds, or null while a rule
   * blocks the link. After a random loss it is retransmitted, and duplicates are ignored.
   */
  carry(packet: Packet, actors: number): number | null {
    const { lossPpm } = this.config;
    let isLost = lossPpm > 0 && packet.draw(1_000_000) < lossPpm;
    let own: number | undefined;
    for (const rule of this.rules) {
      const verdict = rule.judge(packet);
      if (verdict.kind !== 'pass') packet.noteHit?.(rule.name, false);
      if (verdict.kind === 'deliver') own ??= verdict.afterUs[0];
      if (verdict.kind !== 'drop') continue;
      if (verdict.byChance !== true) return null;
      isLost = true;
    }
    const delays = [(isLost ? REPEAT_US : 0) + (own ?? packet.latency())];
    this.settle(packet, actors, delays);
    return delays[0] as number;
  }

  /** Null if no fault has affected names or addresses. */
  dnsAt(node: string): DnsView | null {
    const { rules, moved } = this;
    if (moved.length === 0 && !rules.some(({ dns }) => dns !== undefined)) return null;
    const faults = rules.flatMap(({ dns }) => dns ?? []);
    return {
      fails: faults.some(({ nodes, to }) => to === null && nodes.includes(node)),
      aliases: faults.flatMap(({ nodes, to }) =>
        to === null ? [] : nodes.map((name) => [name, to] as const),
      ),
      moved,
    };
  }

  /** The newest fault that still fails requests to this node. */
  errorsAt(node: string): ErrorSource | undefined {
    return this.rules.find(({ errors }) => errors?.planAt(node))?.errors;
  }

  /** The median latency of a link, in microseconds. */
  medianUs(from: number, to: number): number {
    const { regions, regionLatencyUs, latencyUs } = this.config;
    if (regions === null || regionLatencyUs === null) return latencyUs;
    const row = regionLatencyUs[regions[from] ?? 0];
    return row?.[regions[to] ?? 0] ?? latencyUs;
  }

  drawLatency(from: number, to: number, draw: (bound: number) => number): number {
    const { shape, spread } = this.config;
    return latencyOf(shape, this.medianUs(from, to), spread, draw);
  }

  /** A step of progress takes two round trips, so four messages in a row have to arrive. */
  get lossFactor(): number {
    const arrives = 1 - this.config.lossPpm / 1_000_000;
    return Math.floor(1 / (arrives * arrives * arrives * arrives));
  }

  get roundTripUs(): number {
    const { latencyUs, regionLatencyUs } = this.config;
    return 2 * Math.max(...(regionLatencyUs?.flat() ?? [latencyUs]));
  }

  fork(): Network {
    const copy = new Network(
      this.config,
      this.rules.map((rule) => rule.fork()),
    );
    copy.dropped = this.dropped;
    copy.hasDamagedStream = this.hasDamagedStream;
    copy.moved = this.moved;
    copy.queuedUntil = this.queuedUntil;
    if (this.held.length > 0) copy.held = this.held.slice();
    if (this.lastArrival !== null) copy.lastArrival = new Map(this.lastArrival);
    return copy;
  }

  /** A hash of the active rules. */
  hash(hash: number, now: number): number {
    let h = hash;
    for (const rule of this.rules) h = mix(mixString(h, rule.name), rule.hash?.(now) ?? 0);
    if (this.dropped !== NO_KEYS) for (const key of this.dropped) h = mixString(h, key);
    for (const node of this.moved) h = mixString(h, node);
    return h;
  }

  /** Lets the rules shape the delays, then keeps FIFO links in order. */
  private settle(packet: Packet, actors: number, delays: number[]): null {
    const { rules } = this;
    for (let i = 0; i < rules.length; i++) {
      const rule = rules[i] as Rule;
      const { 0: first, length } = delays;
      rule.shape?.(packet, delays);
      if (delays[0] !== first) packet.noteHit?.(rule.name, false);
      else if (delays.length > length) packet.noteHit?.(rule.name, true);
    }
    if (this.lastArrival === null) return null;
    const link = packet.from * actors + packet.to;
    let last = this.lastArrival.get(link) ?? 0;
    for (let i = 0; i < delays.length; i++) {
      last = Math.max(packet.now + (delays[i] as number), last + 1);
      delays[i] = last - packet.now;
    }
    this.lastArrival.set(link, last);
    return null;
  }
}
