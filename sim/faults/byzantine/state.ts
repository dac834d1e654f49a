/**
 * The adversary's state: the Byzantine nodes, their collusion and their active behaviours. When
 * such a node sends a message, a behaviour may schedule a separate, named fault that alters it.
 */
import { EventKind, EXCEPTION_AFTER_LIE, hashPlain, mix, mixString } from '../../engine/index.ts';
import type { Adversary, AnyMessage, FaultAction, PendingEvent } from '../../engine/index.ts';
import type { AttackLack, Plain, Signature, Warning, World } from '../../engine/index.ts';
import type { WithClassDetails } from '../../engine/index.ts';
import type { ByzantineFault } from '../fault.ts';
import { shuffled } from '../nodes.ts';
import { Labels } from './labels.ts';
import { Ledger } from './ledger.ts';
import { Memory } from './memory.ts';
import { OpenSignatures } from './open-signatures.ts';
import type { Part } from './parts.ts';
import { isAlterable } from './structure.ts';

/** What a protocol can use to forge its own messages. */
export interface OwnLieContext {
  readonly self: string;
  readonly nodes: readonly string[];
  /** Signs as the Byzantine node or a colluder. Returns null for any other signer. */
  readonly sign: (signer: string, payload: Plain) => Signature | null;
  /** Messages of a type that were sent before, the oldest first. */
  readonly seen: (type: string) => readonly AnyMessage[];
}

/** Returns the messages that a Byzantine node might send instead of `message`. */
export type OwnLies = (message: AnyMessage, context: OwnLieContext) => readonly AnyMessage[];

export interface AdversaryConfig {
  /** The ids of nodes that are always Byzantine. */
  readonly named: readonly string[];
  /** The number of nodes that are chosen at random from the run's seed. */
  readonly drawn: number;
  /** If true, random nodes are added to the named ones. Otherwise `drawn` is the total. */
  readonly isBeyondTolerance?: boolean;
  readonly own: OwnLies | null;
}

/** The behaviours that one fault has activated at some nodes. */
export interface ActiveBehaviours {
  readonly nodes: readonly number[];
  readonly fault: ByzantineFault;
  /** The actors that receive forged messages while the rest receive the originals. */
  readonly to: readonly number[];
  readonly substitutions: Substitutions;
}

/**
 * Maps true strings (digests, values) to the forged ones that the targets receive. All nodes of one
 * fault use the same map.
 */
export type Substitutions = ReadonlyMap<string, string>;

/** Proposes a fault for a message that has just been sent; see behaviours.ts. */
export type Proposer = (
  world: World,
  adversary: ByzantineAdversary,
  active: ActiveBehaviours,
  event: PendingEvent,
) => FaultAction | null;

export class ByzantineAdversary implements Adversary {
  readonly config: AdversaryConfig;
  /** Node indices, ascending. Like the arrays below, it is replaced and never mutated. */
  members: readonly number[] = [];
  active: readonly ActiveBehaviours[] = [];
  memory = new Memory();
  /** Null unless the nodes are classes. */
  openSignatures: OpenSignatures | null = null;
  ledger = new Ledger();
  doubtfulLie: Exclude<Adversary['doubtfulLie'], undefined> = null;
  /** Names the last false message to a class. */
  latestLie: string | null = null;
  /** The nodes and clients that have signed anything. */
  signers: readonly string[] = [];
  /** What the attack on a class has had to do without. */
  lacks: readonly AttackLack[] = [];
  /** The last true message that the class's parser has accepted. */
  private parsed: unknown = null;
  private labels: Labels | null = null;
  private groups: readonly (readonly number[])[] = [];
  private readonly propose: Proposer;

  constructor(config: AdversaryConfig, propose: Proposer) {
    this.config = config;
    this.propose = propose;
  }

  begin(world: World): void {
    const { named, drawn, isBeyondTolerance = false } = this.config;
    if (world.protocol.isClass) this.openSignatures = new OpenSignatures();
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

  /** Marks the node as Byzantine for the rest of the run. */
  mark(node: number): void {
    if (node < 0 || this.isByzantine(node)) return;
    this.members = [...this.members, node].toSorted((a, b) => a - b);
  }

  /** These nodes share their secrets from now on. */
  collude(nodes: readonly number[]): void {
    this.groups = [...this.groups, nodes];
  }

  /** The signers whose keys a node has: itself and its colluders. */
  keysOf({ nodeIds }: World, node: number): string[] {
    const nodes = new Set([node, ...this.groups.filter((group) => group.includes(node)).flat()]);
    return [...nodes].map((one) => nodeIds[one] as string);
  }

  labelsIn({ nodeIds }: World): Labels {
    return (this.labels ??= new Labels(nodeIds));
  }

  setSubstitutions(active: ActiveBehaviours, substitutions: Substitutions): void {
    this.active = this.active.map((one) => (one === active ? { ...one, substitutions } : one));
  }

  sent(world: World, event: PendingEvent): void {
    this.memory.saw(event.from, event.payload);
    this.openSignatures?.saw(event.payload);
    if (world.protocol.isClass) this.labelsIn(world).saw(event.from, event.payload as Part);
    this.checkParser(world, event);
    // In untimed order, only the search or a schedule injects lies.
    if (this.active.length === 0 || world.draws.strategy.order !== 'timed') return;
    if (!isAlterable(event)) return;
    for (const active of this.active) {
      const fault = this.propose(world, this, active, event);
      if (fault === null) continue;
      world.scheduleFault(world.now, fault);
      // The lie must happen before the delivery, even on a link without latency.
      if (event.at <= world.now) delay(world, event, 1);
      return;
    }
  }

  signed(signature: Signature, payload: Plain): void {
    this.memory.signed(signature, payload);
    if (!this.signers.includes(signature.signer))
      this.signers = [...this.signers, signature.signer];
  }

  arrived(world: World, event: PendingEvent): void {
    this.ledger.arrived(world, event);
  }

  threw(world: World, actor: number): boolean {
    const { latestLie } = this;
    const hasParser = (world.protocol as WithClassDetails).parser !== undefined;
    if (latestLie !== null && !hasParser && !this.isByzantine(actor)) {
      this.doubtfulLie ??= { code: EXCEPTION_AFTER_LIE, text: latestLie };
    }
    return latestLie !== null || this.doubtfulLie !== null;
  }

  get warning(): Warning | null {
    return this.ledger.warning;
  }

  covers(signature: Signature, trueTag: number, settles: boolean): boolean {
    return this.openSignatures?.covers(signature, trueTag, settles) === true;
  }

  hash(): number {
    let h = this.members.length;
    for (const node of this.members) h = mix(h, node);
    for (const group of this.groups) h = hashPlain(h, group);
    for (const { fault } of this.active) h = mixString(h, JSON.stringify(fault));
    return h;
  }

  fork(): ByzantineAdversary {
    return Object.assign(new ByzantineAdversary(this.config, this.propose), this, {
      memory: this.memory.fork(),
      openSignatures: this.openSignatures?.fork() ?? null,
      ledger: this.ledger.fork(),
      labels: this.labels?.fork() ?? null,
    });
  }

  /** A parser that is too strict would hold back lies in silence. A lie may cause any message. */
  private checkParser({ protocol }: World, { kind, payload }: PendingEvent): void {
    if (this.latestLie !== null || kind !== EventKind.message || payload === this.parsed) return;
    (protocol as WithClassDetails).parser?.requireAccepted(payload as object);
    this.parsed = payload;
  }
}

/** Delays an event in flight. */
export function delay(world: World, event: PendingEvent, byUs: number): PendingEvent {
  const { kind, at, actor, from, payload, name, key, cause } = event;
  world.schedule.remove(event);
  const due = Math.max(at, world.now) + byUs;
  return world.schedule.add(kind, due, actor, from, payload, name, key, cause);
}
