/** Link faults: loss, duplicates, delay, reordering, old packets. Each is one rule. */
import { drop, latencyOf, pass } from '../../engine/index.ts';
import type { Packet, Rule, Verdict, World } from '../../engine/index.ts';
import type { Links, MessageFault } from '../fault.ts';
import { namesOf, resolve } from '../nodes.ts';
import type { Performed } from '../performed.ts';
import { switchOn } from '../spans.ts';

/** Traces hold the names of rules, so this word is part of their format. */
export const LINK_RULE = 'weather: ';
const MILLION = 1_000_000;

/** A replayed packet is delayed by this many median latencies. */
const OLD_LEAST = 4;
const OLD_MOST = 200;

/** With this share of messages missing, four in a row arrive only half of the time. */
const MANY_PPM = 160_000;

const lost: Verdict = { kind: 'drop', byChance: true };

/**
 * One fault on the messages of some links. It is stateless: a replay is decided when the packet is
 * sent, so one message's draws never depend on another's.
 */
export class LinkRule implements Rule {
  readonly name: string;
  /** Whether it acts on the link. */
  readonly touches: (from: number, to: number) => boolean;
  readonly fault: MessageFault;
  readonly addsCopies: boolean;
  private readonly world: { readonly spread: number; medianUs(from: number, to: number): number };

  constructor(world: World, fault: MessageFault) {
    const { network } = world;
    this.name = linkRuleName(fault);
    this.fault = fault;
    this.addsCopies = fault.kind === 'duplicate' || fault.kind === 'replay-old';
    // On a `fifo` link, an old copy could only hold up the later messages.
    const isRuledOut = fault.kind === 'replay-old' && network.config.fifo;
    this.touches = isRuledOut ? () => false : linksOf(world, fault);
    this.world = {
      spread: network.config.spread,
      medianUs: (from, to) => network.medianUs(from, to),
    };
  }

  get losesAll(): boolean {
    return this.fault.kind === 'loss' && this.fault.ppm >= MILLION;
  }

  /** Whether many messages arrive that much later, or never. */
  delaysMoreThan(us: number): boolean {
    const { fault } = this;
    if (fault.kind === 'delay') return fault.medianUs > us;
    if (fault.kind === 'reorder') return fault.ppm >= MANY_PPM && fault.byUs / 2 > us;
    return fault.kind === 'loss' && fault.ppm >= MANY_PPM;
  }

  judge(packet: Packet): Verdict {
    const { fault } = this;
    if (fault.kind !== 'loss' || !this.touches(packet.from, packet.to)) return pass;
    if (packet.draw(MILLION) >= fault.ppm) return pass;
    // With total loss, retransmissions are lost too.
    return fault.ppm >= MILLION ? drop : lost;
  }

  shape(packet: Packet, delays: number[]): void {
    const { fault } = this;
    if (fault.kind === 'loss' || !this.touches(packet.from, packet.to)) return;
    const draw = (bound: number) => packet.draw(bound);
    switch (fault.kind) {
      case 'delay':
        for (let i = 0; i < delays.length; i++) {
          const more = latencyOf(fault.shape, fault.medianUs, this.world.spread, draw);
          delays[i] = (delays[i] as number) + more;
        }
        break;
      case 'reorder':
        if (draw(MILLION) < fault.ppm) delays[0] = (delays[0] as number) + 1 + draw(fault.byUs);
        break;
      case 'duplicate':
        if (draw(MILLION) < fault.ppm) delays.push(packet.latency());
        break;
      case 'replay-old':
        if (draw(MILLION) < fault.ppm) {
          const median = this.world.medianUs(packet.from, packet.to);
          delays.push(OLD_LEAST * median + draw((OLD_MOST - OLD_LEAST) * median + 1));
        }
        break;
    }
  }

  fork(): this {
    return this;
  }
}

/** Starts a link fault, or prolongs an equal one. */
export function performLinkFault(world: World, fault: MessageFault): Performed {
  const done = { ...fault };
  for (const field of ['between', 'from', 'to'] as const) {
    const refs = fault[field];
    if (refs !== undefined) done[field] = namesOf(world, resolve(world, refs));
  }
  const name = linkRuleName(done);
  const wasOn = world.network.has(name);
  if (!wasOn) world.network.add(new LinkRule(world, done));
  const needsEnd = switchOn(world, name, fault, wasOn);
  return { done, undo: needsEnd ? { kind: 'end', what: done.kind, fault: done } : null };
}

/** Ends one link fault, or all, and returns their names. Messages in flight still arrive. */
export function endLinkFaults(world: World, only: MessageFault | null = null): string[] {
  const wanted = only === null ? null : linkRuleName(only);
  const gone = world.network.remove((name) =>
    wanted === null ? name.startsWith(LINK_RULE) : name === wanted,
  );
  return gone.map((name) => name.slice(LINK_RULE.length));
}

/** Whether a reader could wrongly take the links of clients to be among those of the fault. */
export function sparesClients(world: World, { between, from, to, clients }: Links): boolean {
  if (world.clients.length === 0 || clients === true || (from && to)) return false;
  const named = resolve(world, between ?? from ?? to ?? []);
  return named.every((actor) => actor < world.nodes.length);
}

/** Selects the links of a fault. It has those of a client only by name, or with `clients`. */
function linksOf(world: World, links: Links): (from: number, to: number) => boolean {
  const isNode = (actor: number): boolean => actor < world.nodes.length;
  const services = resolve(world, world.config.services ?? []);
  const isAny = (actor: number): boolean =>
    isNode(actor) ? !services.includes(actor) : links.clients === true;
  const among = (refs: readonly string[] | undefined): ((actor: number) => boolean) => {
    if (refs === undefined) return isAny;
    const named = new Uint8Array(world.actors);
    for (const actor of resolve(world, refs)) named[actor] = 1;
    return (actor) => named[actor] === 1;
  };
  if (links.between === undefined) {
    const [isSender, isReceiver] = [among(links.from), among(links.to)];
    return (from, to) => isSender(from) && isReceiver(to);
  }
  const isNamed = among(links.between);
  return (from, to) => (isNamed(from) && isAny(to)) || (isNamed(to) && isAny(from));
}

/** `weather: loss 100000 ppm at n1`. Equal faults have equal names. */
export function linkRuleName(fault: MessageFault): string {
  const ends = { at: fault.between, from: fault.from, to: fault.to };
  const named = Object.entries(ends).map(([word, names]) =>
    names ? ` ${word} ${names.join()}` : '',
  );
  const where = named.join('') + (fault.clients === true ? ' with clients' : '');
  switch (fault.kind) {
    case 'delay':
      return `${LINK_RULE}delay ${fault.medianUs} us ${fault.shape}${where}`;
    case 'reorder':
      return `${LINK_RULE}reorder ${fault.ppm} ppm by ${fault.byUs} us${where}`;
    default:
      return `${LINK_RULE}${fault.kind} ${fault.ppm} ppm${where}`;
  }
}
