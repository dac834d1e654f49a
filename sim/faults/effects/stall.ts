/** Holds one connection while the others go on. */
import { drop, mix, mixString, pass } from '../../engine/index.ts';
import type { AnyMessage, Packet, Rule, Verdict, World } from '../../engine/index.ts';
import type { StallFault } from '../fault.ts';
import { namesOf, resolveNodes } from '../nodes.ts';
import type { Performed } from '../performed.ts';
import { switchOn } from '../spans.ts';
import { LINK_RULE } from './links.ts';

interface Stall {
  readonly name: string;
  readonly touches: (from: number, to: number) => boolean;
  /** Whether the kernel sends this part on its own, so that no program waits for it. */
  readonly isOfKernel: (message: AnyMessage, from: number) => boolean;
  /** Null if only a heal ends it. */
  readonly untilUs: number | null;
}

/**
 * Picks the connection of the next message, and holds what is sent on it in that direction. For a
 * message outside any connection, the link from its sender to its receiver takes that place.
 */
export class StallRule implements Rule {
  readonly name: string;
  readonly touches: Stall['touches'];
  /** The engine keeps what it drops, until no rule does. */
  readonly holds = true;
  private readonly stall: Stall;
  /** The connection that it has picked. */
  held: string | null;

  constructor(stall: Stall, held: string | null = null) {
    [this.name, this.touches, this.stall, this.held] = [stall.name, stall.touches, stall, held];
  }

  judge(packet: Packet): Verdict {
    const { from, to } = packet;
    if (!this.touches(from, to)) return pass;
    const message = packet.payload as AnyMessage;
    const { stream } = message;
    const way = `${from} ${to} ${stream?.key} ${stream?.up}`;
    if (this.held === null && !this.stall.isOfKernel(message, from)) this.held = way;
    return this.held === way ? drop : pass;
  }

  hash(now: number): number {
    return mix(mixString(0, this.held ?? ''), (this.stall.untilUs ?? now) - now);
  }

  fork(): StallRule {
    return new StallRule(this.stall, this.held);
  }
}

export const stallName = ({ nodes }: StallFault) => `${LINK_RULE}stall at ${nodes.join(',')}`;

/** Starts a stall, or prolongs the one at the same nodes. */
export function performStall(world: World, fault: StallFault): Performed {
  const { protocol, options, nodeIds, network } = world;
  const named = resolveNodes(world, fault.nodes);
  const done = { ...fault, nodes: namesOf(world, named) };
  const name = stallName(done);
  if (named.length === 0) return { done, undo: null };
  const active = network.inForce.find((rule) => rule.name === name) as StallRule | undefined;
  if (!switchOn(world, name, fault, active !== undefined)) {
    const skipped = { ...done, skipped: 'one is stalled already' };
    return { done: skipped, undo: null };
  }
  const { forUs } = fault as { readonly forUs?: number };
  const spared = resolveNodes(world, world.config.services ?? []).filter(
    (one) => !named.includes(one),
  );
  const touches = (from: number, to: number) =>
    from !== to &&
    !spared.includes(from) &&
    !spared.includes(to) &&
    Math.max(from, to) < nodeIds.length &&
    Number(named.includes(from)) + Number(named.includes(to)) >= Math.min(2, named.length);
  const isOfKernel = (message: AnyMessage, from: number) =>
    message.stream !== undefined &&
    (message.stream.reset === true ||
      protocol.kernel?.retransmission(message, options, nodeIds[from] as string).isProbe === true);
  const untilUs = forUs === undefined ? null : world.now + forUs;
  network.add(new StallRule({ name, touches, isOfKernel, untilUs }, active?.held));
  return { done, undo: { kind: 'end', what: 'stall', fault: done } };
}

export function endStall(world: World, fault: StallFault): void {
  world.network.remove((name) => name === stallName(fault));
}
