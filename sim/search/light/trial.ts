/** Runs a handler on a copy of its node, to see what a message would do. */
import { clone, signAs } from '../../engine/index.ts';
import type { AnyMessage, Effects, Plain, Signature } from '../../engine/index.ts';
import type { Envelope } from './plan.ts';
import type { Hooks, LightWorld } from './world.ts';

interface TrialOptions extends Pick<Hooks, 'wrap'> {
  /** Replaces the check of signatures. */
  readonly verify?: (signature: Signature, payload: Plain) => boolean;
}

interface Trial {
  /** The copy of the receiver's state, after the handler. */
  readonly state: object;
  readonly sent: readonly AnyMessage[];
  readonly hasThrown: boolean;
}

/** Null if the receiver is down, or has no handler for the message. */
export function tryOnCopy(
  world: LightWorld,
  { from, to, message }: Pick<Envelope, 'from' | 'to' | 'message'>,
  { verify = world.isSigned, wrap }: TrialOptions = {},
): Trial | null {
  const node = world.node(to);
  const handler = world.protocol.onMessage[message.type];
  if (node.state === null || handler === undefined) return null;
  const state = clone(node.state);
  const sent: AnyMessage[] = [];
  const now = (): number => world.now / 1000;
  const effects: Effects<AnyMessage, string> = {
    self: node.id,
    nodes: world.nodeIds,
    now,
    monotonic: now,
    send: (_to, answer) => void sent.push(answer),
    setTimer: ignore,
    cancelTimer: ignore,
    persist: () => node.nextToken,
    respond: ignore,
    choose: () => 0,
    sign: (payload) => signAs(world.origin.world, node.id, payload),
    verify,
    log: ignore,
  };
  try {
    handler(wrap?.(state, to) ?? state, world.node(from).id, message, effects);
    return { state, sent, hasThrown: false };
  } catch {
    return { state, sent, hasThrown: true };
  }
}

function ignore(): void {}
