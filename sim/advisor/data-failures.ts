/** Failure scenarios of the partitioning, transaction and conflict resolution protocols. */
import type { Configuration } from './configure.ts';
import { directoryFailures } from './directory-failures.ts';
import type { ProtocolName } from './protocols.ts';
import type { Situation } from './situation.ts';
import { firstNodes, trialOf, type FailureScenario, type Trial } from './trial.ts';

type FailureList = (
  situation: Situation,
  configuration: Configuration,
) => readonly FailureScenario[];

export function dataFailures(
  protocol: ProtocolName,
  situation: Situation,
  configuration: Configuration,
): readonly FailureScenario[] {
  return byProtocol[protocol]?.(situation, configuration) ?? [];
}

const byProtocol: Readonly<Partial<Record<ProtocolName, FailureList>>> = {
  'consistent-hashing': (situation, { quorum_size: quorum }) => [
    ...(situation.failures === 0
      ? []
      : [
          {
            scenario: lostNodes(situation.failures),
            behavior: `each acknowledged write is on ${quorum} nodes, so a copy survives`,
            recovery: 'a restarted node receives the writes that it missed',
            trial: trialOf('goes on', { crash: firstNodes(situation.failures) }),
          },
        ]),
    {
      scenario: 'more than f replicas of a key crash',
      behavior: 'keys without a quorum of replicas cannot be read or written',
      recovery: 'restart the nodes with their disks intact',
      trial: trialOf('stops', { crash: allBut(situation, situation.failures) }),
    },
    ...(situation.nodes < 2
      ? []
      : [
          {
            scenario: 'a node leaves the ring while clients write',
            behavior: 'nodes disagree about the ring for a while, and writes continue',
            recovery: 'the old owner keeps its keys until all new owners have them',
            trial: trialOf('goes on', {
              request: { node: `n${situation.nodes}`, type: 'leave-ring' },
            }),
          },
        ]),
  ],
  'replicated-directory': directoryFailures,
  'two-phase-commit': (situation, { quorum_size: quorum }) => [
    ...(situation.failures === 0
      ? []
      : [
          {
            scenario: 'the coordinator crashes between the votes and the decision',
            behavior: 'participants keep their locks, because they do not know the decision',
            recovery:
              `the votes and the decision are each stored on ${quorum} nodes. A transaction ` +
              "that finds such a lock looks up the decision, and aborts the lock's owner if " +
              'there is none',
            trial: trialOf('goes on', { crash: `n${situation.nodes}` }),
          },
        ]),
    {
      scenario: 'more than f nodes of the shards are down',
      behavior: 'no transaction can prepare or commit; earlier decisions are not lost',
      recovery: `once ${quorum} nodes of each shard are up and have a leader, transactions resume`,
      trial: trialOf('stops', { crash: allBut(situation, situation.failures) }),
    },
    {
      scenario: "two transactions need each other's locks (deadlock)",
      behavior: 'a transaction that is refused a lock does not wait for it',
      recovery: 'it releases its other locks, and retries after a delay',
      trial: trialOf('goes on'),
    },
  ],
  'snapshot-isolation': ({ nodes }, { timeout_ms: timeout }) => [
    ...(nodes === 1
      ? []
      : [
          {
            scenario: 'a coordinator crashes in the middle of its commit',
            behavior: 'its locks remain; a transaction that finds one checks the primary lock',
            recovery:
              'roll forward if the primary lock was committed; otherwise roll back once the ' +
              `lock is older than ${timeout} ms`,
            trial: trialOf('goes on', { crash: `n${nodes}` }),
          },
        ]),
    {
      scenario: 'the timestamp oracle crashes',
      behavior: 'no transaction begins or commits; none is partly visible',
      recovery:
        'after a restart, the oracle continues above every timestamp that it may have issued',
      trial: trialOf('stops', { crash: 'n1' }),
    },
    {
      scenario: 'two transactions each read what the other writes (write skew)',
      behavior: 'both commit, although no serial order gives this result',
      recovery: 'require sequential consistency, which gets serializable transactions',
      trial: trialOf('goes on'),
    },
  ],
  saga: ({ nodes }, { timeout_ms: timeout }) => [
    {
      scenario: 'a step fails',
      behavior: 'the earlier steps have taken effect and are visible to other clients',
      recovery: 'their compensations run in reverse order, each once',
      trial: trialOf('goes on'),
    },
    {
      scenario: 'the coordinator crashes',
      behavior: 'the saga stalls between two steps; nothing is locked',
      recovery:
        'the restarted coordinator resumes from its log, and resends steps that are unanswered ' +
        `after ${timeout} ms`,
      trial: trialOf(nodes === 1 ? 'stops' : 'goes on', { crash: `n${nodes}` }),
    },
    ...(nodes === 1 ? [] : [stepNodeDown]),
  ],
  'version-vectors': (situation) => [
    {
      scenario: 'two clients write one key at the same time',
      behavior: 'both versions are kept as siblings',
      recovery: 'a client that reads the key gets the siblings, and its next write replaces them',
      trial: trialOf('goes on'),
    },
    ...leaderlessFailures(situation, stickySessions),
  ],
  crdt: (situation, { heartbeat_ms: gossip }) =>
    situation.nodes === 1
      ? [onlyNodeDown()]
      : [
          {
            scenario: 'two replicas accept updates at the same time',
            behavior: 'the replicas diverge until they exchange their states',
            recovery: `replicas gossip every ${gossip} ms, and merge in any order`,
            trial: trialOf('goes on'),
          },
          ...leaderlessFailures(situation, {
            behavior:
              'clients switch to other replicas, which lack the updates that it had ' +
              'acknowledged but not yet gossiped',
            promise: 'goes on',
          }),
        ],
};

const stepNodeDown: FailureScenario = {
  scenario: 'the node of a step crashes',
  behavior: 'every saga that needs its keys stalls, because they have no other replica',
  recovery: 'restart the node with its disk intact; the stalled sagas then finish',
  trial: trialOf('comes back', { crash: 'n1' }),
};

function onlyNodeDown(): FailureScenario {
  return {
    scenario: 'the only node is down',
    behavior: 'the service is unavailable, but no data is lost',
    recovery: 'restart the node with its disk intact',
    trial: trialOf('stops', { crash: 'n1' }),
  };
}

/** Causal sessions are sticky, because another replica might return older data. */
const stickySessions = {
  behavior: 'its clients wait for it; clients of other replicas are unaffected',
  promise: 'comes back',
} as const;

/** A partition and a crash, for replicas that accept writes without coordination. */
function leaderlessFailures(
  { nodes }: Situation,
  { behavior, promise }: { readonly behavior: string; readonly promise: Trial['promise'] },
): FailureScenario[] {
  if (nodes === 1) return [onlyNodeDown()];
  return [
    {
      scenario: 'the network is partitioned',
      behavior: 'every side accepts reads and writes, and the sides diverge',
      recovery: 'when the partition heals, the replicas exchange the missing updates and converge',
      trial: trialOf('goes on', { isolate: 'n1' }),
    },
    {
      scenario: 'a replica crashes',
      behavior,
      recovery: 'after a restart with its disk intact, the replica gossips its remaining updates',
      trial: trialOf(promise, { crash: 'n1' }),
    },
  ];
}

/** All nodes except the last `left`. */
function allBut({ nodes }: Situation, left: number): string[] {
  return firstNodes(nodes - left);
}

function lostNodes(count: number): string {
  return count === 1 ? 'a replica of a key crashes' : `${count} replicas of a key crash`;
}
