/** Failure scenarios of primary-backup replication. */
import type { Configuration } from './configure.ts';
import type { ProtocolName } from './protocols.ts';
import type { Situation } from './situation.ts';
import { electorsNeeded, replicasNeeded } from './survivors.ts';
import { firstNodes, trialOf, type FailureScenario } from './trial.ts';

export function replicationFailures(
  protocol: ProtocolName,
  situation: Situation,
  configuration: Configuration,
): readonly FailureScenario[] {
  const { failures, nodes } = situation;
  const { quorum_size: quorum } = configuration;
  switch (protocol) {
    case 'synchronous-replication':
      return [
        ...backupsLost(situation, 1, {
          scenario: 'a replica is down or unreachable',
          behavior:
            'writes block, because they wait for every replica; so do reads that go through the ' +
            'log',
          recovery: 'restart the replica with its disk intact',
        }),
        promoted(
          'no acknowledged write is lost, because every replica has it; writes block until all ' +
            'nodes are back',
          situation,
          configuration,
        ),
        ...fenced(situation, configuration),
      ];
    case 'semi-synchronous-replication':
      return [
        ...backupsLost(situation, nodes - quorum + 1, {
          scenario:
            quorum > 2 ? `fewer than ${quorum - 1} replicas respond` : 'no replica responds',
          behavior: 'writes block',
          recovery: 'restart a replica with its disk intact',
        }),
        promoted(
          'some replica has every acknowledged write, provided that at most ' +
            `${Math.max(1, failures)} of the nodes fail`,
          situation,
          configuration,
        ),
        ...fenced(situation, configuration),
        ...lagging(situation, configuration),
      ];
    default:
      return [
        promoted(
          'acknowledged writes that were not yet replicated are lost (RPO > 0)',
          situation,
          configuration,
        ),
        ...fenced(situation, configuration),
        ...lagging(situation, configuration),
      ];
  }
}

/** Crashes `count` backups, enough to block writes. The first primary is n1. */
function backupsLost(
  { nodes }: Situation,
  count: number,
  text: Omit<FailureScenario, 'trial'>,
): FailureScenario[] {
  const backups = firstNodes(Math.min(nodes, count + 1)).slice(1);
  return backups.length === 0 ? [] : [{ ...text, trial: trialOf('stops', { crash: backups }) }];
}

/** Whether the remaining nodes can elect a primary and acknowledge writes. */
function withoutOne(situation: Situation, configuration: Configuration) {
  return situation.nodes > replicasNeeded(situation, configuration) ? 'goes on' : 'stops';
}

function promoted(
  what: string,
  situation: Situation,
  configuration: Configuration,
): FailureScenario {
  const { timeout_ms: timeout } = configuration;
  return {
    scenario: 'the primary crashes',
    behavior: `no node accepts writes; ${what}`,
    recovery:
      situation.nodes <= electorsNeeded(situation, configuration)
        ? 'restart the primary with its disk intact; too few nodes remain to promote a replica'
        : `after ${timeout} to ${2 * timeout} ms, the replicas promote the most up-to-date ` +
          'voter, with a higher fencing token',
    trial: trialOf(withoutOne(situation, configuration), { crash: '{leader}' }),
  };
}

function fenced(situation: Situation, configuration: Configuration): FailureScenario[] {
  // Without a successor there is no old primary.
  if (situation.nodes <= electorsNeeded(situation, configuration)) return [];
  // A primary that waits for no replica keeps serving its clients until it learns of its successor.
  const isAlone = configuration.quorum_size === 1;
  return [
    {
      scenario: 'the old primary returns and still acts as primary (split-brain)',
      behavior: 'replicas that know a newer primary reject its stale fencing token',
      recovery: 'the old primary becomes a replica and discards its unreplicated writes',
      trial: trialOf(isAlone ? 'goes on' : withoutOne(situation, configuration), {
        isolate: '{leader}',
      }),
    },
  ];
}

function lagging(situation: Situation, configuration: Configuration): FailureScenario[] {
  const { nodes, latencyMs } = situation;
  if (nodes < 2) return [];
  const delay = { median: `${10 * latencyMs}ms`, between: [`n${nodes}`] };
  // If writes need every replica, one that lags may block them for a while.
  const isNeeded = withoutOne(situation, configuration) === 'stops';
  return [
    {
      scenario: 'a replica lags behind',
      behavior: 'its copy is stale, but clients read at the primary',
      recovery: 'the replica catches up when its messages arrive in time again',
      trial: trialOf(isNeeded ? 'comes back' : 'goes on', { delay }),
    },
  ];
}
