/**
 * Tries a message on a copy of its receiver: the adversary may know all that a node knows. The
 * arguments of `verify` state what each signature must cover, even if that is a digest.
 */
import {
  DEEPEST,
  isForkable,
  isSimulatorBug,
  stateCopyOf,
  uncheckedOf,
} from '../../engine/index.ts';
import type {
  AnyMessage,
  AnyProtocol,
  Effects,
  Plain,
  Signature,
  World,
} from '../../engine/index.ts';

export interface Receiver {
  readonly protocol: AnyProtocol;
  readonly nodes: readonly string[];
  readonly id: string;
  readonly state: object;
  readonly nowMs: number;
  /** The result of `verify`. Default: true. */
  readonly accepts?: ((signature: Signature, content: Plain) => boolean) | undefined;
}

/** Null for a client, or a node that is down. */
export function receiverIn(world: World, actor: number): Receiver | null {
  const { nodeIds, now } = world;
  const protocol = uncheckedOf(world.protocol);
  const node = world.nodes[actor];
  if (!node?.state) return null;
  return { protocol, nodes: nodeIds, id: node.id, state: node.state, nowMs: now / 1000 };
}

/** One call of `verify`. */
export interface Check {
  readonly signature: Signature;
  readonly content: Plain;
}

type Fields = Record<string, unknown>;

export class Trial {
  /** The handler has thrown. The real delivery would report that. */
  readonly hasThrown: boolean = false;
  private readonly receiver: Receiver;
  private readonly effects: TrialEffects;
  private readonly state: Fields = {};
  /** The fields of the copy before the handler has run. */
  private readonly initial: Fields = {};

  constructor(receiver: Receiver, from: string, message: AnyMessage) {
    this.receiver = receiver;
    this.effects = new TrialEffects(receiver);
    try {
      // A proxy could copy less, but V8 would then run the handlers more slowly in every world.
      this.state = stateCopyOf(receiver.protocol)(receiver.state) as Fields;
      this.initial = { ...this.state };
      receiver.protocol.onMessage[message.type]?.(this.state, from, message, this.effects);
    } catch (error) {
      if (isSimulatorBug(error)) throw error;
      this.hasThrown = true;
    }
  }

  get checks(): readonly Check[] {
    return this.effects.checks;
  }

  /** The fields to which the handler has assigned another value. */
  get assigned(): readonly string[] {
    const { state, initial } = this;
    return Object.keys(state).filter((field) => !Object.is(state[field], initial[field]));
  }

  get sent(): readonly AnyMessage[] {
    return this.effects.sent;
  }

  /** The receiver's state has changed, if only by a vote in a table. */
  get isNoted(): boolean {
    return this.assigned.length > 0 || !isSame(this.receiver.state, this.state, 0);
  }

  /** The receiver has done more than to note the message, or to repeat an answer. */
  get hasReacted(): boolean {
    const { effects, receiver } = this;
    if (this.assigned.length > 0) return true;
    if (effects.sent.length > 0) return this.isNoted;
    const before = receiver.state as Fields;
    const hasChanged = (field: string): boolean => !isSame(before[field], this.state[field], 0);
    return effects.hasWritten && receiver.protocol.durable.some(hasChanged);
  }
}

/** Far faster than hashing both, because a copy shares most of a state. A cycle is a change. */
function isSame(one: unknown, other: unknown, depth: number): boolean {
  if (Object.is(one, other)) return true;
  if (typeof one !== 'object' || typeof other !== 'object' || !one || !other) return false;
  if (depth > DEEPEST) return false;
  if (isForkable(one) && isForkable(other))
    return one.version === other.version || isSame(one.toPlain(), other.toPlain(), depth + 1);
  const keys = Object.keys(one);
  if (keys.length !== Object.keys(other).length) return false;
  return keys.every((key) => isSame((one as Fields)[key], (other as Fields)[key], depth + 1));
}

class TrialEffects implements Effects<AnyMessage, string> {
  readonly self: string;
  readonly nodes: readonly string[];
  readonly checks: Check[] = [];
  readonly sent: AnyMessage[] = [];
  hasWritten = false;
  private readonly nowMs: number;
  private readonly accepts: Receiver['accepts'];

  constructor({ id, nodes, nowMs, accepts }: Receiver) {
    this.accepts = accepts;
    this.self = id;
    this.nodes = nodes;
    this.nowMs = nowMs;
  }

  verify(signature: Signature, content: Plain): boolean {
    this.checks.push({ signature, content });
    return this.accepts?.(signature, content) ?? true;
  }

  sign(): Signature {
    return { signer: this.self, tag: 0 };
  }

  send(_to: string, message: AnyMessage): void {
    this.sent.push(message);
  }

  persist(): number {
    this.hasWritten = true;
    return 0;
  }

  now(): number {
    return this.nowMs;
  }

  monotonic(): number {
    return this.nowMs;
  }

  choose(): number {
    return 0;
  }

  setTimer(): void {}
  cancelTimer(): void {}
  respond(): void {}
  log(): void {}
}
