/** The inputs of a lie: one message, its sender and receiver, and the messages seen earlier. */
import type { AnyMessage, Payload, PendingEvent, Plain, World } from '../../engine/index.ts';
import { isEqual, EventKind, signAs } from '../../engine/index.ts';
import type { Alteration } from '../fault.ts';
import type { ByzantineAdversary, OwnLieContext } from './state.ts';
import { flattened, nested } from './flat.ts';
import type { Labels } from './labels.ts';
import type { Seen } from './memory.ts';
import type { Part } from './parts.ts';
import { leavesOf, typeOf, valueAt, withContentOf } from './structure.ts';
import type { Field, Scalar } from './structure.ts';

export class LieContext {
  readonly world: World;
  readonly adversary: ByzantineAdversary;
  readonly event: PendingEvent;
  /** An integer in [0, bound). */
  readonly draw: (bound: number) => number;
  readonly self: string;

  constructor(
    world: World,
    adversary: ByzantineAdversary,
    event: PendingEvent,
    draw: (bound: number) => number,
  ) {
    this.world = world;
    this.adversary = adversary;
    this.event = event;
    this.draw = draw;
    this.self = world.nodeIds[event.from] as string;
  }

  get payload(): Payload {
    return this.event.payload;
  }

  get leaves(): readonly Field<Scalar>[] {
    return leavesOf(this.payload);
  }

  get labels(): Labels {
    return this.adversary.labelsIn(this.world);
  }

  /** Whether the field names the sender. */
  readonly isSelf = (name: string, value: unknown): boolean =>
    this.labels.nodeIn(name, value) === this.self;

  /** The field, which names a node, with another node in it. */
  naming({ path, name, value }: Field<Scalar>, other: string): Alteration {
    const { labels } = this;
    const named = labels.nodeIn(name, value) as string;
    return { field: path, value: labels.renamed(name, value, named, other) };
  }

  /** A random item, or null if there is none. */
  pick<T>(items: readonly T[]): T | null {
    return items.length === 0 ? null : (items[this.draw(items.length)] as T);
  }

  /** Earlier, different messages of this type, oldest first. Prefers the sender's own. */
  get earlier(): readonly Seen[] {
    const { payload, from } = this.event;
    const others = this.adversary.memory
      .ofType(typeOf(payload))
      .filter((seen) => !isEqual(seen.payload, payload));
    const own = others.filter((seen) => seen.from === from);
    return own.length > 0 ? own : others;
  }

  /** The values that a field had in other messages of this type. */
  valuesOf({ path, value }: Field<unknown>): unknown[] {
    const found: unknown[] = [];
    for (const { payload } of this.adversary.memory.ofType(typeOf(this.payload))) {
      const other = valueAt(payload, path);
      if (other === undefined || isEqual(other, value)) continue;
      if (!found.some((known) => isEqual(known, other))) found.push(other);
    }
    return found;
  }

  /** The ids of all nodes except the sender. */
  get others(): readonly string[] {
    return this.world.nodeIds.filter((id) => id !== this.self);
  }

  /**
   * The delay that makes the message arrive one microsecond before or after the receiver's next
   * timeout. Null if the receiver has no such timer.
   */
  timeToTimeout(): number | null {
    const { world, event } = this;
    const { nodes, clients } = world;
    const timers = (nodes[event.actor] ?? clients[event.actor - nodes.length])?.timers;
    let next = Infinity;
    for (const { armed, deadline } of timers?.values() ?? []) {
      if (armed && deadline > event.at) next = Math.min(next, deadline);
    }
    if (next === Infinity) return null;
    return Math.max(1, next - event.at + (this.draw(2) === 0 ? -1 : 1));
  }

  /** The forged messages that the protocol defines. */
  own(): readonly AnyMessage[] {
    const { adversary, event, world, self } = this;
    if (adversary.config.own === null || event.kind !== EventKind.message) return [];
    const owned = adversary.secretsOf(event.from).map((node) => world.nodeIds[node]);
    const context: OwnLieContext = {
      self,
      nodes: world.nodeIds,
      sign: (signer: string, payload: Plain) => {
        if (!owned.includes(signer)) return null;
        const signature = signAs(world, signer, payload);
        adversary.memory.signed(signature, payload);
        return signature;
      },
      seen: (type) => adversary.memory.ofType(type).map(({ payload }) => payload as AnyMessage),
    };
    return adversary.config.own(event.payload as AnyMessage, context);
  }

  /** The first message, in its place and by its sender, with the content of the second. */
  withContentOf(message: object, other: object): Plain {
    const { adversary, isSelf } = this;
    if (!adversary.liesToClass) return withContentOf(message, other, isSelf) as Plain;
    const mixed = withContentOf(flattened(message as Part), flattened(other as Part), isSelf);
    return nested(mixed) as Plain;
  }

  /** The same lie about another message of the same broadcast. */
  repeat(alteration: Alteration): (payload: Payload) => Alteration | null {
    const { instead } = alteration;
    if (instead === undefined) return () => alteration;
    return (payload) => ({
      ...alteration,
      instead: this.withContentOf(payload as object, instead as object),
    });
  }
}
