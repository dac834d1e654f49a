/** Bounded liveness of any Raft, by what its servers observe. */
import {
  longestTimeoutUs,
  type Fact,
  type Invariant,
  type WorldView,
} from '../../sim/engine/index.ts';
import { nodeIdOf } from '../nodes.ts';
import { ProgressMonitor, timeoutsMs, type Mark, type Progress } from '../progress.ts';
import { reaches } from '../history/index.ts';
import type { ServerObservation } from './observation.ts';
import type { RaftSource } from './observed.ts';
import { NONE } from './server.ts';

const ELECTION_TIMEOUTS = 10;
/** Assumed for servers that neither observe their `electionTimeoutMs` nor show a longer timer. */
const TIMEOUT_MS = 1000;

export function observedLiveness(source: RaftSource): Invariant {
  const progress = progressOf(source);
  return {
    id: 'raft/liveness',
    holdsOnceJudged: true,
    deadlineMs: (cluster, world) =>
      world ? progress.boundMs(world) : timeoutsMs(cluster, ELECTION_TIMEOUTS, TIMEOUT_MS),
    needsOnlyQuorum: true,
    title: `within ${ELECTION_TIMEOUTS} election timeouts of the last fault a leader commits again`,
    source: 'Raft (extended), §5.6; Ongaro, dissertation, §9.3',
    create: () => new ProgressMonitor(progress),
  };
}

function progressOf(source: RaftSource): Progress {
  const all = (world: WorldView) => world.nodes.map((_, node) => source.read(world, node));
  return {
    boundMs(world) {
      const stated = all(world).flatMap((seen) => seen?.electionTimeoutMs ?? []);
      const armedMs = source.isCurrent === true ? longestTimeoutUs(world) / 1000 : 0;
      const timeoutMs = stated.length === 0 ? Math.max(TIMEOUT_MS, armedMs) : Math.max(...stated);
      return timeoutsMs(world, ELECTION_TIMEOUTS, timeoutMs);
    },
    markOf(world, node) {
      const seen = source.read(world, node);
      return { leads: seen?.leads === true ? seen.epoch : NONE, last: seen?.log?.lastIndex ?? 0 };
    },
    isNew(world, node, { leads, last }) {
      const seen = source.read(world, node);
      if (seen === null || !seen.leads) return false;
      const { epoch, decided, log } = seen;
      return leads === epoch ? decided > last : log?.termAt(decided) === epoch;
    },
    isServed(world) {
      const servers = all(world);
      const running = servers.filter((seen) => seen !== null);
      if (new Set(running.map(({ cluster }) => cluster)).size !== 1) return false;
      return running.every((seen) => hasMajority(world, servers, seen, () => true));
    },
    standing: (world, marks) => standing(world, all(world), marks),
    hasFollowing: (world, node) =>
      source.read(world, node)?.leads === true && hasFollowing(world, all(world), node),
    missing: 'no leader committed a new entry',
    describe: (world, node) => describe(world, node, source.read(world, node)),
  };
}

type Servers = readonly (ServerObservation | null)[];

/** A Raft without no-op entries rightly leaves entries of earlier terms uncommitted (§5.4.2). */
function standing(world: WorldView, servers: Servers, marks: readonly Mark[]) {
  for (const [node, { leads, last }] of marks.entries()) {
    const seen = servers[node] ?? null;
    if (seen === null || !hasFollowing(world, servers, node)) continue;
    const { epoch, decided, log } = seen;
    const isPending = (index: number) => index > decided && log?.termAt(index) === epoch;
    if (leads === epoch && isPending(last)) return 'stuck';
    return leads !== epoch || isPending(log?.lastIndex ?? 0) ? 'busy' : 'idle';
  }
  return 'stuck';
}

function hasFollowing(world: WorldView, servers: Servers, node: number): boolean {
  const seen = servers[node] ?? null;
  if (seen === null || !seen.leads) return false;
  const follows = (server: ServerObservation, other: number): boolean =>
    server.epoch === seen.epoch && reaches(world, node, other);
  return hasMajority(world, servers, seen, follows);
}

/** A node that is down may be a server, so it counts as one. */
function hasMajority(
  { nodes, nodeIds }: WorldView,
  servers: Servers,
  { electorates }: ServerObservation,
  isCounted: (server: ServerObservation, node: number) => boolean,
): boolean {
  const possible = nodeIds.filter((_, i) => servers[i] !== null || nodes[i]?.status !== 'up');
  return (electorates ?? [possible]).every((group) => {
    const counted = group.filter((id) => {
      const node = nodeIds.indexOf(id);
      const server = servers[node] ?? null;
      return server !== null && nodes[node]?.status === 'up' && isCounted(server, node);
    });
    return counted.length * 2 > group.length;
  });
}

function describe(world: WorldView, node: number, seen: ServerObservation | null): Fact {
  const name = nodeIdOf(world, node);
  if (seen === null) {
    const isUp = world.nodes[node]?.status === 'up';
    return { text: `${name} is ${isUp ? 'not a running server' : 'down'}`, node: name };
  }
  const committed = `committed ${seen.decided} of ${seen.log?.lastIndex ?? 0}`;
  const text = `${name} is ${seen.role} in term ${seen.epoch}, ${committed}`;
  return { text, node: name, event: world.eventIndex };
}
