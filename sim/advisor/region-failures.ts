/** The failure scenario in which a multi-region cluster loses a region. */
import type { Configuration } from './configure.ts';
import type { Participants } from './groups.ts';
import { familyOf, type ProtocolName } from './protocols.ts';
import { replicasNeeded } from './survivors.ts';
import { isMultiRegion, nodesOfFirstRegion } from './situation.ts';
import { trialOf, type FailureScenario } from './trial.ts';

interface Loss {
  readonly promise: FailureScenario['trial']['promise'];
  readonly behavior: string;
  readonly recovery: string;
}

/** The loss of the region with the most nodes. Returns nothing for a single region. */
export function regionLost(
  protocol: ProtocolName,
  participants: Participants,
  configuration: Configuration,
): readonly FailureScenario[] {
  if (!isMultiRegion(participants)) return [];
  const [region = ''] = participants.regions;
  const lost = nodesOfFirstRegion(participants);
  const { promise, behavior, recovery } = lossOf(protocol, participants, configuration, lost);
  const fault = { crash: `{region:${region}}` };
  return [
    {
      scenario: `the region ${region} is lost (${lost} of ${participants.nodes} nodes)`,
      behavior,
      recovery,
      trial: trialOf(promise, fault),
    },
  ];
}

function lossOf(
  protocol: ProtocolName,
  participants: Participants,
  configuration: Configuration,
  lost: number,
): Loss {
  switch (familyOf(protocol)) {
    case 'leader':
    case 'quorum':
    case 'liars':
      return ofVoters(participants, configuration.quorum_size, lost);
    case 'primary':
      return ofVoters(participants, replicasNeeded(participants, configuration), lost);
    case 'directory':
    case 'shards':
      return ofGroups(participants);
    case 'ring':
      return ofKeys(participants, lost);
    case 'snapshots':
      return {
        promise: 'stops',
        behavior: 'the region hosts the timestamp oracle, so no transaction begins or commits',
        recovery: 'wait for the region to return; with f = 0 the oracle has no replica',
      };
    case 'saga':
      return {
        promise: 'comes back',
        behavior: 'every saga with its coordinator or a step in the region stalls',
        recovery: 'when the region returns, the stalled sagas finish',
      };
    case 'everywhere':
      return {
        promise: protocol === 'version-vectors' ? 'comes back' : 'goes on',
        behavior:
          'the other regions keep serving their clients; data stored only in the lost region is ' +
          'unavailable',
        recovery: 'when the region returns, its nodes send their pending updates and catch up',
      };
  }
}

function ofVoters({ nodes }: Participants, needed: number, lost: number): Loss {
  const left = nodes - lost;
  const have = `the other regions have ${left === 1 ? '1 node' : `${left} nodes`}`;
  if (left >= needed) {
    return {
      promise: 'goes on',
      behavior: `${have} and ${needed} are needed, so the service continues`,
      recovery: 'when the region returns, its nodes catch up',
    };
  }
  return {
    promise: 'stops',
    behavior: `${have} but ${needed} are needed, so operations block or fail`,
    recovery:
      `wait for the region to return; to survive such a loss, ` +
      `use enough regions that ${needed} nodes remain without any one of them`,
  };
}

/** Nodes are assigned to regions round-robin, and consecutive nodes form a group. */
function ofGroups({ group, failures, regions }: Participants): Loss {
  const most = Math.ceil(group / regions.length);
  if (most <= failures) {
    return {
      promise: 'goes on',
      behavior:
        `if its nodes are spread evenly over the regions, each group of ${group} loses at most ` +
        `${most} and stays available`,
      recovery: 'when the region returns, its nodes catch up',
    };
  }
  return {
    promise: 'comes back',
    behavior:
      `a group of ${group} may have ${most} of its nodes in the region but tolerates the loss ` +
      `of ${failures}, so its keys are unavailable`,
    recovery: `wait for the region to return; ${elsewhere(group, failures)}`,
  };
}

function elsewhere(group: number, failures: number): string {
  if (failures === 0) return 'a failure_tolerance of 1 would replicate each key to other regions';
  return (
    `with ${Math.ceil(group / failures)} regions, no group would have more than f nodes in one ` +
    'region'
  );
}

function ofKeys({ group, failures }: Participants, lost: number): Loss {
  if (lost <= failures) {
    return {
      promise: 'goes on',
      behavior: `each key loses at most ${lost} of its ${group} replicas and stays available`,
      recovery: 'when the region returns, its nodes catch up',
    };
  }
  return {
    promise: 'comes back',
    behavior:
      `keys with more than ${failures} of their ${group} replicas in the region ` +
      'are unavailable',
    recovery: 'wait for the region to return',
  };
}
