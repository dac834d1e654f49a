/** The failure scenarios of each recommended protocol, with their effect and recovery. */
import type { Configuration } from './configure.ts';
import { dataFailures } from './data-failures.ts';
import type { Participants } from './groups.ts';
import { familyOf, type ProtocolName } from './protocols.ts';
import { regionLost } from './region-failures.ts';
import { replicationFailures } from './replication-failures.ts';
import type { Situation } from './situation.ts';
import { firstNodes, type FailureScenario } from './trial.ts';

export function failureScenarios(
  protocol: ProtocolName,
  participants: Participants,
  configuration: Configuration,
): readonly FailureScenario[] {
  return [
    ...ownFailures(protocol, participants, configuration),
    ...regionLost(protocol, participants, configuration),
  ];
}

function ownFailures(
  protocol: ProtocolName,
  situation: Situation,
  configuration: Configuration,
): readonly FailureScenario[] {
  const { quorum_size: quorum, timeout_ms: timeout } = configuration;
  switch (familyOf(protocol)) {
    case 'leader':
      return ledByMajority(situation, quorum, timeout);
    case 'quorum':
      return withoutLeader(situation, quorum, timeout);
    case 'liars':
      return withByzantineStrategies(situation, quorum, timeout);
    case 'primary':
      return replicationFailures(protocol, situation, configuration);
    default:
      return dataFailures(protocol, situation, configuration);
  }
}

/** Raft: a leader crash, a minority crash, a partition, and the loss of the quorum. */
function ledByMajority(situation: Situation, quorum: number, timeout: number): FailureScenario[] {
  const { nodes, failures } = situation;
  const scenarios: FailureScenario[] = [];
  const elected =
    `after ${timeout} to ${2 * timeout} ms without a heartbeat, a follower starts an election ` +
    `and wins with ${quorum} of ${nodes} votes; clients find the new leader through redirects ` +
    'or retries';
  if (nodes - 1 >= quorum) {
    scenarios.push({
      scenario: 'the leader crashes',
      behavior: 'nothing commits until a new leader is elected; no committed entry is lost',
      recovery: elected,
      trial: { faults: [{ crash: '{leader}' }], promise: 'goes on' },
    });
  }
  if (failures > 1) {
    scenarios.push({
      scenario: 'the largest possible minority crashes, including the leader',
      behavior: `the remaining ${quorum} nodes elect a leader and continue`,
      recovery: `${elected}; restarted nodes catch up`,
      trial: { faults: [{ crash: '{minority}' }], promise: 'goes on' },
    });
  }
  if (nodes > 2) {
    scenarios.push({
      scenario: 'a partition isolates the leader and a minority',
      behavior:
        'the old leader cannot commit, and the majority elects a new one; for a while there are ' +
        'two leaders, in different terms',
      recovery:
        'when the partition heals, the old leader sees the higher term and steps down; its ' +
        'uncommitted entries are overwritten',
      trial: { faults: [{ partition: [['{minority}'], ['{majority}']] }], promise: 'goes on' },
    });
  }
  scenarios.push(majorityLost(situation, quorum, 'they elect a leader if they have none'));
  return scenarios;
}

/** ABD: replica crashes, a partition, and the loss of the quorum. */
function withoutLeader(situation: Situation, quorum: number, timeout: number): FailureScenario[] {
  const { nodes, failures } = situation;
  const scenarios: FailureScenario[] = [];
  if (failures > 0 && nodes - failures >= quorum) {
    scenarios.push(
      {
        scenario: failures === 1 ? 'a replica crashes' : `${failures} replicas crash`,
        behavior: `operations continue without a failover on ${quorum} of the remaining replicas`,
        recovery:
          'a client whose coordinator is down times out and switches to another; later ' +
          'operations bring restarted replicas up to date',
        trial: { faults: [{ crash: firstNodes(failures) }], promise: 'goes on' },
      },
      {
        scenario: 'a partition isolates a minority',
        behavior:
          `coordinators in the minority retry every ${timeout} ms, then return ` +
          'QUORUM_UNREACHABLE; the majority keeps serving its clients',
        recovery:
          'clients switch to the majority; when the partition heals, all coordinators work again',
        trial: { faults: [{ partition: [['{minority}'], ['{majority}']] }], promise: 'goes on' },
      },
    );
  }
  scenarios.push(majorityLost(situation, quorum, 'retries succeed'));
  return scenarios;
}

/** PBFT: a faulty primary, f Byzantine backups, and more than f crashes. */
function withByzantineStrategies(
  situation: Situation,
  quorum: number,
  timeout: number,
): FailureScenario[] {
  const { failures } = situation;
  const group = 3 * failures + 1;
  const scenarios: FailureScenario[] = [];
  if (failures > 0) {
    const change =
      `backups start a view change when a request has waited for ${timeout} ms; the new primary ` +
      `starts from the reports of ${quorum} nodes`;
    scenarios.push(
      {
        scenario: 'the primary stops responding',
        behavior: 'no new request is ordered; executed requests are unaffected',
        recovery: change,
        trial: { faults: [{ crash: '{leader}' }], promise: 'goes on' },
      },
      {
        scenario:
          'the primary is Byzantine: it proposes conflicting orders, or ignores some backups',
        behavior: 'at most one order gets 2f+1 confirmations in this view',
        recovery: change,
        trial: { faults: [{ byzantine: '{leader}' }], promise: 'goes on', lies: true },
      },
      {
        scenario: failures === 1 ? 'a backup is Byzantine' : `${failures} backups are Byzantine`,
        behavior: `${quorum} correct nodes still agree; clients wait for f+1 matching replies`,
        recovery: 'none is needed',
        trial: {
          faults: [{ byzantine: lastNodes(group, failures) }],
          promise: 'goes on',
          lies: true,
        },
      },
    );
  }
  const silent = group - quorum + 1;
  scenarios.push({
    scenario: group === 1 ? 'the only node is down' : `${silent} of ${group} nodes are down`,
    behavior: `fewer than ${quorum} nodes remain, so nothing commits; no committed request is lost`,
    recovery: `once ${quorum} nodes are up, they resume, after a view change if necessary`,
    trial: { faults: [{ crash: lastNodes(group, silent) }], promise: 'stops' },
  });
  return scenarios;
}

function majorityLost({ nodes }: Situation, quorum: number, next: string): FailureScenario {
  const lost = nodes - quorum + 1;
  const who = nodes === 1 ? 'the only node is down' : `${lost} of ${nodes} nodes are down at once`;
  return {
    scenario: who,
    behavior:
      `fewer than ${quorum} nodes remain, so operations block or fail; none returns a wrong ` +
      'result',
    recovery: `restart the nodes with their disks intact; once ${quorum} are up, ${next}`,
    trial: { faults: [{ crash: firstNodes(lost) }], promise: 'stops' },
  };
}

function lastNodes(of: number, count: number): string[] {
  return Array.from({ length: count }, (_, i) => `n${of - i}`);
}
