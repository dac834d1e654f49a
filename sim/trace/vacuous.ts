/** The invariants that had nothing to check in a run. */
import { EventKind, isEventual, omitsDecisions, vacuousBy, type World } from '../engine/index.ts';
import { recorderOf } from '../history/index.ts';

/** The ids of the invariants that had nothing to check in this run, but count as `judged`. */
export function vacuousIn(world: World, idle: readonly string[] = nothingToCheck(world)): string[] {
  const ids = new Set([...idle, ...world.watchers.flatMap(vacuousBy)]);
  if (ids.size === 0) return [];
  const { unjudged, violation } = world;
  return [...ids].filter((id) => id !== violation?.invariant && !unjudged.includes(id));
}

/** The built-in invariants that speak only of what nodes have decided. */
export const ABOUT_DECISIONS: ReadonlySet<string> = new Set([
  'chain-replication/acknowledged-survives',
  'consensus/agreement',
  'multi-paxos/agreement',
  'multi-paxos/chosen-by-quorum',
  'multi-paxos/integrity',
  'multi-paxos/log-prefix',
  'multi-paxos/monotonic-decided',
  'pbft/agreement',
  'pbft/checkpoint-agreement',
  'pbft/checkpoint-proven',
  'pbft/committed-is-prepared',
  'pbft/executed-once',
  'pbft/executed-prefix',
  'pbft/stable-checkpoint',
  'pbft/validity',
  'raft/commit-in-own-term',
  'raft/leader-completeness',
  'raft/monotonic-commit-index',
  'raft/monotonic-last-applied',
  'raft/state-machine-safety',
  'replication/acknowledged-survives',
  'replication/visible-is-stored',
  'transactions/atomicity',
  'transactions/decision-is-durable',
  'transactions/validity',
]);

/** The groups whose invariants all speak of requests, and of the data that those write. */
const ABOUT_REQUESTS: ReadonlySet<string> = new Set([
  'broadcast',
  'chain-replication',
  'conflict-resolution',
  'consistent-hashing',
  'overload',
  'pbft',
  'percolator',
  'quorum-register',
  'saga',
  'transactions',
  'unique-ids',
]);

/** The ids of the invariants that had nothing to check in this run, because it decided nothing. */
export function nothingToCheck(world: World): string[] {
  const hasConfirmed = (recorderOf(world)?.outcomes().ok ?? 0) > 0;
  if (world.violation !== null || hasConfirmed) return [];
  const decided = hasDecided(world);
  if (decided === true) return [];
  const isIdle = !hasRequest(world);
  const ids = world.config.invariants.filter((one) => !isEventual(one)).map(({ id }) => id);
  return ids.filter(
    (id) =>
      (decided === false && ABOUT_DECISIONS.has(id)) ||
      (isIdle && ABOUT_REQUESTS.has(id.slice(0, id.indexOf('/')))),
  );
}

/** Whether any node has decided something. Null if the protocol does not show that. */
function hasDecided({ hasDeciderStopped, watchers, nodes, protocol }: World): boolean | null {
  if (hasDeciderStopped === true) return true;
  const ofMonitors = watchers.flatMap(({ monitor }) => monitor.hasSeenDecision ?? []);
  if (ofMonitors.length > 0) return ofMonitors.includes(true);
  const seen = nodes.flatMap(({ state }) => (state === null ? [] : protocol.observe(state)));
  if (seen.some(({ decided }) => decided > 0)) return true;
  const hasPositions = seen.some(
    (one) => !omitsDecisions(one) && (one.log !== null || one.quorum !== undefined),
  );
  return hasPositions ? false : null;
}

function hasRequest({ counters, struck }: World): boolean {
  for (let link = struck; link !== null; link = link.before) {
    if (link.action.kind === 'request') return true;
  }
  return counters.byKind[EventKind.request] !== 0;
}
