/**
 * Who may lie in a run, who colludes, and which behaviours are in force. Behaviours speak up when a
 * liar's message leaves, and what they say happens at once, as a fault of its own with a name.
 */
import { hashPlain, mix, mixString, type AnyMessage } from '../../engine/index.ts';
import type { Adversary, FaultAction, Payload, PendingEvent } from '../../engine/index.ts';
import type { Plain, Signature, World } from '../../engine/index.ts';
import type { ByzantineFault, Alteration } from '../fault.ts';
import { shuffled } from '../nodes.ts';
import { Memory } from './memory.ts';
import { isAlterable } from './structure.ts';

/** What a protocol's own lies may ask. */
export interface OwnLieContext {
  readonly self: string;
  readonly nodes: readonly string[];
  /** Signs for the liar or one who colludes with it; null for anybody else. */
  readonly sign: (signer: string, payload: Plain) => Signature | null;
  /** Messages of a type that were sent before, the oldest first. */
  readonly seen: (type: string) => readonly AnyMessage[];
}

/** What a node of this protocol might say in place of a message: whole messages. */
export type OwnLies = (message: AnyMessage, context: OwnLieContext) => readonly AnyMessage[];

export interface AdversaryConfig {
  /** Always byzantine; ids of nodes. */
  readonly named: readonly string[];
  /** So many are drawn from the run's seed. */
  readonly drawn: number;
  /** Drawn nodes come on top of the named ones. Otherwise they fill up to `drawn` nodes. */
  readonly isBeyondTolerance?: boolean;
  readonly own: OwnLies | null;
}

/** Behaviours in force at some nodes, since a fault was performed. */
export interface ActiveBehaviours {
  readonly nodes: readonly number[];
  readonly fault: ByzantineFault;
  /** The actors that hear another story than the rest. */
  readonly to: readonly number[];
  readonly substitutions: Substitutions;
}

/**
 * The story that half of the others hear instead: words of the truth (a digest, a value), and what
 * stands for them. Whoever lies in one fault tells the same.
 */
export type Substitutions = ReadonlyMap<string, string>;

/** How the sender of one broadcast has lied to the first who hears the other story. */
export interface Broadcast {
  readonly event: number;
  readonly from: number;
  readonly type: string;
  readonly payload: Payload;
  readonly alteration: (payload: Payload) => Alteration | null;
}

/** Proposes a fault in answer to a liar's message; see behaviours.ts. */
export type Proposer = (
  world: World,
  adversary: ByzantineAdversary,
  active: ActiveBehaviours,
  event: PendingEvent,
) => FaultAction | null;

export class ByzantineAdversary implements Adversary {
  readonly config: AdversaryConfig;
  /** Indices, in ascending order. Never changed in place, like the lists below. */
  members: readonly number[] = [];
  active: readonly ActiveBehaviours[] = [];
  broadcast: Broadcast | null = null;
  memory = new Memory();
  private groups: readonly (readonly number[])[] = [];
  private readonly propose: Proposer;

  constructor(config: AdversaryConfig, propose: Proposer) {
    this.config = config;
    this.propose = propose;
  }

  begin(world: World): void {
    const { named, drawn, isBeyondTolerance = false } = this.config;
    // The draws do not depend on the names, so naming a drawn node changes nothing.
    const stream = hashPlain(world.draws.streams.faults, 'liars');
    const draw = (bound: number) => world.draws.draw(stream, 0, bound);
    for (const id of named) this.mark(world.nodeIds.indexOf(id));
    for (const node of shuffled(world.nodes.length, draw).slice(0, drawn)) {
      if (isBeyondTolerance || this.members.length < drawn) this.mark(node);
    }
  }

  isByzantine(node: number): boolean {
    return this.members.includes(node);
  }

  /** The node counts as byzantine from now on. */
  mark(node: number): void {
    if (node < 0 || this.isByzantine(node)) return;
    this.members = [...this.members, node].toSorted((a, b) => a - b);
  }

  /** These share their secrets from now on. */
  collude(nodes: readonly number[]): void {
    this.groups = [...this.groups, nodes];
  }

  /** The nodes whose secrets a liar holds: its own and its colluders'. */
  secretsOf(node: number): readonly number[] {
    return [...new Set([node, ...this.groups.filter((group) => group.includes(node)).flat()])];
  }

  /** The story of a standing fault goes on. */
  setSubstitutions(active: ActiveBehaviours, substitutions: Substitutions): void {
    this.active = this.active.map((one) => (one === active ? { ...one, substitutions } : one));
  }

  sent(world: World, event: PendingEvent): void {
    this.memory.saw(event.from, event.payload);
    // In other orders a search lies, or steps that were written down do.
    if (this.active.length === 0 || world.draws.strategy.order !== 'timed') return;
    if (!isAlterable(event)) return;
    for (const active of this.active) {
      if (!active.nodes.includes(event.from)) continue;
      const fault = this.propose(world, this, active, event);
      if (fault === null) continue;
      world.scheduleFault(world.now, fault);
      // The lie comes first, even on a link that takes no time.
      if (event.at <= world.now) delay(world, event, 1);
      return;
    }
  }

  signed(signature: Signature, payload: Plain): void {
    this.memory.signed(signature, payload);
  }

  hash(): number {
    let h = this.members.length;
    for (const node of this.members) h = mix(h, node);
    for (const group of this.groups) h = hashPlain(h, group);
    for (const { fault } of this.active) h = mixString(h, JSON.stringify(fault));
    return h;
  }

  fork(): ByzantineAdversary {
    const copy = new ByzantineAdversary(this.config, this.propose);
    copy.members = this.members;
    copy.active = this.active;
    copy.broadcast = this.broadcast;
    copy.memory = this.memory.fork();
    copy.groups = this.groups;
    return copy;
  }
}

/** Puts off an event that is on its way. */
export function delay(world: World, event: PendingEvent, byUs: number): PendingEvent {
  const { kind, at, actor, from, payload, name, key, cause } = event;
  world.schedule.remove(event);
  return world.schedule.add(
    kind,
    Math.max(at, world.now) + byUs,
    actor,
    from,
    payload,
    name,
    key,
    cause,
  );
}
