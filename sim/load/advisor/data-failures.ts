/** Failure scenarios of the partitioning, transaction and conflict resolution protocols. */
import type { Configuration } from './configure.ts';
import { directoryFailures } from './directory-failures.ts';
import type { ProtocolName } from './protocols.ts';
import type { Situation } from './situation.ts';
import { partialLossEffect } from './survivors.ts';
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
            recovery:
              'a restarted node receives the writes that it missed. If a node stays down, ' +
              'remove it from the ring: its successors take over, and about k/n of the keys move',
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
            behavior:
              'nodes disagree about the ring for a while, and both old and new owners accept ' +
              'writes',
            recovery:
              'the old owner keeps its keys until all new owners have them; conflicts are ' +
              'resolved by last-writer-wins',
            trial: trialOf('goes on', {
              request: { node: `n${situation.nodes}`, type: 'leave-ring' },
            }),
          },
        ]),
  ],
  'replicated-directory': directoryFailures,
  'two-phase-commit': (situation, { quorum_size: quorum, timeout_ms: timeout }) => [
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
      recovery:
        `once ${quorum} nodes of each shard are up, they elect a leader after ${timeout} to ` +
        `${2 * timeout} ms, and transactions resume`,
      trial: trialOf('stops', { crash: allBut(situation, situation.failures) }),
    },
    {
      scenario: "two transactions need each other's locks (deadlock)",
      behavior: 'if both waited, neither would make progress',
      recovery: 'one releases its locks and retries with exponential backoff',
      trial: trialOf('goes on'),
    },
  ],
  'snapshot-isolation': ({ nodes }, { timeout_ms: timeout }) => [
    ...(nodes === 1
      ? []
      : [
          {
            scenario: 'a client crashes in the middle of its commit',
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
      recovery:
        'lock the rows that are read (SELECT FOR UPDATE), or require sequential consistency',
      trial: trialOf('goes on'),
    },
  ],
  saga: ({ nodes }, { timeout_ms: timeout }) => [
    {
      scenario: 'a step fails',
      behavior: 'the earlier steps have taken effect and are visible to other clients',
      recovery:
        'their compensations run in reverse order; compensations must be idempotent and must ' +
        'not fail',
      trial: trialOf('goes on'),
    },
    {
      scenario: 'the coordinator crashes',
      behavior: 'the saga stalls between two steps; nothing is locked',
      recovery:
        'the restarted coordinator resumes from its log, and resends steps that are unanswered ' +
        `after ${timeout} ms`,
      trial: trialOf(nodes === 1 ? 'stops' : partialLossEffect(nodes, 1), { crash: `n${nodes}` }),
    },
  ],
  'version-vectors': (situation) => [
    {
      scenario: 'two clients write one key at the same time',
      behavior: 'both versions are kept as siblings',
      recovery:
        'the next client that reads the key merges the siblings, and its write replaces both',
      trial: trialOf('goes on'),
    },
    ...leaderlessFailures(situation, stickySessions),
  ],
  crdt: (situation, { heartbeat_ms: gossip }) => [
    {
      scenario: 'two replicas accept updates at the same time',
      behavior: 'the replicas diverge until they exchange their states',
      recovery: `replicas gossip every ${gossip} ms; merging gives the same result in any order`,
      trial: trialOf('goes on'),
    },
    ...leaderlessFailures(situation, {
      behavior:
        'clients switch to other replicas, which lack the updates that it had acknowledged but ' +
        'not yet gossiped',
      promise: partialLossEffect(situation.nodes, 1),
    }),
  ],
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
      recovery:
        'after a restart, the replica gossips its remaining updates. If its disk is lost, so ' +
        'are those updates, and a new replica copies the state of another',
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
