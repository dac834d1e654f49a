/**
 * The shipping of a log does not feed on its own replies. No other check sees such a flood, because
 * the cluster stays correct until its network or its processors are saturated.
 */
import { finish, mix } from '../sim/engine/index.ts';
import type { Finding, Monitor, World, WorldView } from '../sim/engine/index.ts';
import { nodeIdOf } from './nodes.ts';

/** How a protocol ships its log. */
export interface Shipping {
  /** The timer after which a sender sends to all its receivers. */
  readonly heartbeat: string;
  /** The epoch in which this node sends its log, or null if it does not. */
  epochOf(world: WorldView, node: number): number | null;
  /** How many entries the sender knows the receiver to have. Undefined if it sends it none. */
  matchOf(world: WorldView, sender: number, receiver: number): number | undefined;
  /** The part of the log in this message, or null for any other message. */
  partIn(message: unknown): Part | null;
}

interface Part {
  /** The index before its first entry. */
  readonly after: number;
  readonly entries: number;
}

/** How far the messages to one receiver may be ahead of what justifies them. */
const MOST_PROBES = 16;
const MOST_APPENDS = 128;

/** What replies without progress have caused on one link. */
interface Link {
  readonly match: number;
  /** Empty messages, less one for each heartbeat. */
  readonly probes: number;
  /** Those with entries, less one for each heartbeat and for each entry that it has gained. */
  readonly appends: number;
  /** The lowest `after` since the last gain or heartbeat. A message that goes lower is a repair. */
  readonly lowest: number;
}

const IDLE: Link = { match: 0, probes: 0, appends: 0, lowest: Infinity };

interface Sender {
  readonly epoch: number;
  /** A restart makes it forget what it has spent. */
  readonly incarnation: number;
  /** By receiver. */
  readonly links: Map<number, Link>;
}

/** O(receivers) after a heartbeat, O(pending events) if an idle reply causes a send, else O(1). */
export class Paced implements Monitor {
  isVacuous = true;
  private readonly shipping: Shipping;
  private readonly senders = new Map<number, Sender>();

  constructor(shipping: Shipping) {
    this.shipping = shipping;
  }

  afterEvent(world: WorldView, node: number): Finding | null {
    if (!hasQueue(world)) return null;
    const links = this.linksOf(world, node);
    if (links === null) return null;
    const isHeartbeat =
      world.nodes[node]?.timers.get(this.shipping.heartbeat)?.cause === world.eventIndex;
    if (isHeartbeat) for (const [to, link] of links) links.set(to, afterHeartbeat(link));
    const { sender: peer } = world;
    const match = peer < 0 ? undefined : this.shipping.matchOf(world, node, peer);
    if (match === undefined) return null;
    this.isVacuous = false;
    const before = links.get(peer) ?? IDLE;
    if (match !== before.match) links.set(peer, afterGain(before, match));
    if (match !== before.match || isHeartbeat) return null;
    const part = this.partSent(world, node, peer);
    if (part === null) return null;
    const link = afterSending(before, part);
    links.set(peer, link);
    const isFlood = link.probes > MOST_PROBES || link.appends > MOST_APPENDS;
    return isFlood ? flood(world, node, peer, link) : null;
  }

  fork(): Paced {
    const copy = new Paced(this.shipping);
    copy.isVacuous = this.isVacuous;
    for (const [node, sender] of this.senders) {
      copy.senders.set(node, { ...sender, links: new Map(sender.links) });
    }
    return copy;
  }

  hash(place = (node: number) => node): number {
    let sum = 0;
    for (const [node, { links }] of this.senders) {
      for (const [to, { probes, appends }] of links) {
        if (probes + appends === 0) continue;
        sum = (sum + finish(mix(mix(mix(place(node), place(to)), probes), appends))) | 0;
      }
    }
    return sum;
  }

  private linksOf(world: World, node: number): Map<number, Link> | null {
    const epoch = this.shipping.epochOf(world, node);
    if (epoch === null) {
      this.senders.delete(node);
      return null;
    }
    const known = this.senders.get(node);
    const incarnation = world.nodes[node]?.incarnation ?? 0;
    if (known?.epoch === epoch && known.incarnation === incarnation) return known.links;
    const links = new Map<number, Link>();
    this.senders.set(node, { epoch, incarnation, links });
    return links;
  }

  /** The longest part that this event has sent to the receiver. */
  private partSent(world: World, node: number, receiver: number): Part | null {
    if (world.nodes[node]?.sentAt !== world.eventIndex) return null;
    let longest: Part | null = null;
    world.schedule.each(({ cause, actor, payload }) => {
      if (cause !== world.eventIndex || actor !== receiver) return;
      const part = this.shipping.partIn(payload);
      if (part !== null && part.entries > (longest?.entries ?? -1)) longest = part;
    });
    return longest;
  }
}

/** A light world does not say which event has caused a message or a timer. */
function hasQueue(world: WorldView): world is World {
  return 'schedule' in world;
}

function afterHeartbeat(link: Link): Link {
  const { probes, appends } = link;
  if (probes + appends === 0) return link;
  // The probe that follows a heartbeat may be refused, so one more repair may begin.
  const lowest = Infinity;
  return { ...link, probes: Math.max(0, probes - 1), appends: Math.max(0, appends - 1), lowest };
}

/** The match falls only if the receiver was removed, and has been added again. */
function afterGain({ match: before, probes, appends }: Link, match: number): Link {
  if (match < before) return { ...IDLE, match };
  return { match, probes, appends: Math.max(0, appends - (match - before)), lowest: Infinity };
}

function afterSending(link: Link, { after, entries }: Part): Link {
  if (entries === 0) return { ...link, probes: link.probes + 1 };
  return after < link.lowest ? { ...link, lowest: after } : { ...link, appends: link.appends + 1 };
}

function flood(world: World, node: number, peer: number, { probes, appends }: Link): Finding {
  const [sender, receiver] = [nodeIdOf(world, node), nodeIdOf(world, peer)];
  const text =
    `${sender} has sent ${receiver} ${probes + appends} such messages beyond what ` +
    'its heartbeats and the acknowledged entries justify';
  return {
    message: `${sender} keeps sending to ${receiver} for replies that show no progress`,
    facts: [{ text, node: sender, event: world.eventIndex }],
  };
}
