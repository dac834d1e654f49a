/** Invariants of a broadcast's cost and reach. */
import type { Finding, Invariant, Monitor, World, WorldView } from '../../../sim/engine/index.ts';
import type { BroadcastMessage } from '../messages.ts';
import { deliveredBy, idOf, running, sumOf } from './posts.ts';

export const frugal: Invariant = {
  id: 'broadcast/frugal',
  title: 'a post costs one message per recipient',
  source: 'Fly.io and Jepsen, Gossip Glomers 3d (messages per operation)',
  // Wasted messages cannot be taken back, so any stop will do.
  create: () => afterPosts({ atStop: checkCost }, true),
};

export const reachesAll: Invariant = {
  id: 'broadcast/reaches-all',
  title: 'every running node eventually delivers every post that another has delivered',
  source: 'Hadzilacos and Toueg, TR 94-1425, §3.1 (agreement)',
  create: () => afterPosts({ atEnd: checkReach }, true),
};

/** A monitor with these checks, which is vacuous until a node has delivered a post. */
function afterPosts(checks: Pick<Monitor, 'atStop' | 'atEnd'>, isVacuous: boolean): Monitor {
  const monitor = {
    ...checks,
    isVacuous,
    afterEvent(world: WorldView, node: number): null {
      monitor.isVacuous &&= deliveredBy(world, node).length === 0;
      return null;
    },
    fork: (): Monitor => afterPosts(checks, monitor.isVacuous),
  };
  return monitor;
}

function checkCost(world: WorldView): Finding | null {
  const [posts, sent] = [sumOf(world, 'posted'), sumOf(world, 'sent')];
  const needed = posts * (world.nodes.length - 1);
  if (sent <= needed) return null;
  const what = posts === 1 ? 'a post costs' : `${posts} posts cost`;
  return {
    message: `${what} ${sent} messages, but ${needed} would be enough`,
    facts: running(world).map(({ id, sent: own }) => ({ text: `${id} sent ${own}`, node: id })),
  };
}

/** A node with as many posts as the others, but different ones, may still await the rest. */
function checkReach(world: World): Finding | null {
  const nodes = running(world).toSorted((a, b) => b.delivered.length - a.delivered.length);
  const [most] = nodes;
  if (most === undefined) return null;
  const wanted = new Set(most.delivered.map(idOf));
  const isFinal = !hasMessageInFlight(world);
  const lacking = nodes.filter(
    ({ delivered }) =>
      delivered.length < wanted.size ||
      (isFinal && delivered.some((one) => !wanted.has(idOf(one)))),
  );
  if (lacking.length === 0) return null;
  return {
    message:
      `${lacking.map(({ id }) => id).join(' ')} did not ` +
      `receive all posts that ${most.id} delivered`,
    facts: [most, ...lacking].map(({ id, delivered }) => ({
      text: `${id} has delivered ${delivered.length}`,
      node: id,
    })),
  };
}

function hasMessageInFlight({ schedule }: World): boolean {
  let isInFlight = false;
  schedule.each(({ payload }) => {
    const { type } = (payload ?? {}) as Partial<BroadcastMessage>;
    isInFlight ||= type === 'Post' || type === 'Place';
  });
  return isInFlight;
}
