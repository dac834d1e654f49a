/** Invariants of a broadcast's cost and reach. */
import type { Finding, Invariant, Monitor, WorldView } from '../../../sim/engine/index.ts';
import type { BroadcastState } from '../state.ts';

export const frugal: Invariant = {
  id: 'broadcast/frugal',
  title: 'a post costs one message per recipient',
  source: 'Fly.io and Jepsen, Gossip Glomers 3d (messages per operation)',
  create: () => atEveryStop(checkCost),
};

export const reachesAll: Invariant = {
  id: 'broadcast/reaches-all',
  title: 'every running node eventually delivers every post that another has delivered',
  source: 'Hadzilacos and Toueg, TR 94-1425, §3.1 (agreement)',
  create: () => atTheEnd(checkReach),
};

/** Checks whenever the run stops, because wasted messages cannot be taken back. */
function atEveryStop(judge: (world: WorldView) => Finding | null): Monitor {
  const monitor: Monitor = { afterEvent: () => null, atStop: judge, fork: () => monitor };
  return monitor;
}

function atTheEnd(judge: (world: WorldView) => Finding | null): Monitor {
  const monitor: Monitor = { afterEvent: () => null, atEnd: judge, fork: () => monitor };
  return monitor;
}

function running({ nodes }: WorldView) {
  return nodes.flatMap(({ id, state }) => {
    return state === null ? [] : [{ id, ...(state as BroadcastState) }];
  });
}

function checkCost(world: WorldView): Finding | null {
  const nodes = running(world);
  const [posts, sent] = [sum(nodes, 'posted'), sum(nodes, 'sent')];
  const needed = posts * (world.nodes.length - 1);
  if (sent <= needed) return null;
  const what = posts === 1 ? 'a post costs' : `${posts} posts cost`;
  return {
    message: `${what} ${sent} messages, but ${needed} would be enough`,
    facts: nodes.map(({ id, sent: own }) => ({ text: `${id} sent ${own}`, node: id })),
  };
}

function checkReach(world: WorldView): Finding | null {
  const nodes = running(world).toSorted((a, b) => b.delivered.length - a.delivered.length);
  const [most] = nodes;
  const fewer = nodes.filter(({ delivered }) => delivered.length < (most?.delivered.length ?? 0));
  if (most === undefined || fewer.length === 0) return null;
  return {
    message:
      `${fewer.map(({ id }) => id).join(' ')} did not ` +
      `receive all posts that ${most.id} delivered`,
    facts: [most, ...fewer].map(({ id, delivered }) => ({
      text: `${id} has delivered ${delivered.length}`,
      node: id,
    })),
  };
}

function sum(nodes: readonly BroadcastState[], field: 'posted' | 'sent'): number {
  return nodes.reduce((total, node) => total + node[field], 0);
}
