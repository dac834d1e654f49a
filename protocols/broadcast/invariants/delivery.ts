/** Every post is delivered, and only once: Hadzilacos and Toueg, TR 94-1425, 1994, §3.1. */
import { nodeIdOf } from '../../../invariants/index.ts';
import type { Finding, Invariant, Monitor, World, WorldView } from '../../../sim/engine/index.ts';
import type { Post } from '../messages.ts';
import { deliveredBy, firstNewPlace, running, sumOf, type Examined } from './posts.ts';

export const integrity: Invariant = {
  id: 'broadcast/integrity',
  title: 'a node delivers a post at most once',
  source: 'Hadzilacos and Toueg, TR 94-1425, §3.1 (integrity)',
  create: () => new AtMostOnce(),
};

export const deliversAll: Invariant = {
  id: 'broadcast/delivers-all',
  title: 'once every message has arrived, every node has delivered every post',
  source: 'Hadzilacos and Toueg, TR 94-1425, §3.1 (validity and agreement)',
  create: () => new AllDelivered(),
};

/** O(posts) per delivery, like the protocol's own search for a copy. */
class AtMostOnce implements Monitor {
  private examined: Examined = new Map();
  isVacuous = true;

  afterEvent(world: WorldView, node: number): Finding | null {
    const posts = deliveredBy(world, node);
    for (let place = firstNewPlace(this.examined, world, node); place < posts.length; place++) {
      this.isVacuous = false;
      const { author, number, text } = posts[place] as Post;
      const first = posts.findIndex((one) => one.number === number && one.author === author);
      if (first === place) continue;
      const name = nodeIdOf(world, node);
      const message = `${name} delivers ${JSON.stringify(text)} from ${author} for the second time`;
      return { message, facts: [{ text: message, node: name, event: world.eventIndex }] };
    }
    return null;
  }

  fork(): AtMostOnce {
    const copy = new AtMostOnce();
    copy.isVacuous = this.isVacuous;
    copy.examined = new Map(this.examined);
    return copy;
  }
}

/** O(nodes) per event. Nothing is resent, so it judges only moments at which nothing is missing. */
class AllDelivered implements Monitor {
  isVacuous = true;
  private arrived = 0;

  afterEvent(world: World): Finding | null {
    if (world.sender >= 0) this.arrived++;
    const posted = sumOf(world, 'posted');
    if (posted === 0 || !hasAllArrived(world, this.arrived)) return null;
    this.isVacuous = false;
    const lacking = running(world).filter(({ delivered }) => delivered.length < posted);
    if (lacking.length === 0) return null;
    const names = lacking.map(({ id }) => id).join(' ');
    return {
      message: `every message has arrived, but ${names} did not deliver all ${posted} posts`,
      key: 'undelivered',
      facts: lacking.map(({ id, delivered, waiting }) => ({
        text: `${id} has delivered ${delivered.length}, and holds back ${waiting.length}`,
        node: id,
      })),
    };
  }

  fork(): AllDelivered {
    const copy = new AllDelivered();
    copy.isVacuous = this.isVacuous;
    copy.arrived = this.arrived;
    return copy;
  }
}

const COPYING: ReadonlySet<string> = new Set(['duplicate', 'repeat', 'replay-old']);

/** Whether as many messages have reached running nodes as were sent, and none was a copy. */
function hasAllArrived(world: World, arrived: number): boolean {
  const { nodes, correctNodes, config } = world;
  // A light world does not say which messages were copies.
  if (world.struck === undefined) return false;
  if (arrived !== sumOf(world, 'sent')) return false;
  if (nodes.some(({ state, incarnation }) => state === null || incarnation > 0)) return false;
  for (let link = world.struck; link !== null; link = link.before) {
    if (COPYING.has(link.action.kind)) return false;
  }
  return config.network.duplicatePpm === 0 && correctNodes.length === nodes.length;
}
