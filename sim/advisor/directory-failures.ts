/** Failure scenarios of range partitioning with a replicated directory. */
import type { Configuration } from './configure.ts';
import { replicasPerKey } from './groups.ts';
import type { Situation } from './situation.ts';
import { trialOf, type FailureScenario } from './trial.ts';

export function directoryFailures(
  situation: Situation,
  configuration: Configuration,
): readonly FailureScenario[] {
  const { nodes, failures } = situation;
  const { quorum_size: quorum, timeout_ms: timeout } = configuration;
  const delay = `${timeout} to ${2 * timeout} ms`;
  const elected = `${quorum} of the group's nodes elect a new leader after ${delay}`;
  const otherOwner = nodes > 2 ? 'n3' : 'n1';
  return [
    {
      scenario: 'a range moves, and nodes have a stale route',
      behavior: 'the former owner rejects the request, because the route has an old epoch',
      recovery: 'the node fetches the route from the directory again and retries',
      trial: trialOf('goes on', {
        request: {
          node: 'n2',
          type: 'move-range',
          key: 'k1',
          to: failures > 0 ? 'g2' : otherOwner,
        },
      }),
    },
    {
      scenario: "the directory's leader crashes",
      behavior: 'nodes keep using their cached routes; other lookups wait',
      recovery:
        failures === 0
          ? 'restart the node with its disk intact; the directory has no other replica'
          : elected,
      trial: trialOf('goes on', { crash: 'n1' }),
    },
    ...(failures === 0 ? [ownerLost] : nodesOfARangeLost(situation, elected)),
  ];
}

/** With f = 0, each range is stored on one node. */
const ownerLost: FailureScenario = {
  scenario: 'the owner of a range crashes',
  behavior: 'its keys are unavailable, because they have no other replica',
  recovery:
    'restart the node with its disk intact; a failure_tolerance of 1 or more replicates each ' +
    'range',
  trial: trialOf('comes back', { crash: 'n2' }),
};

function nodesOfARangeLost(situation: Situation, elected: string): FailureScenario[] {
  const { failures } = situation;
  const size = replicasPerKey(situation);
  return [
    {
      scenario: `a range loses ${failures} of its ${size} nodes`,
      behavior:
        'no acknowledged write is lost; if the leader crashed, the range is unavailable until ' +
        'an election',
      recovery: `${elected}; restarted nodes catch up`,
      trial: trialOf('goes on', { crash: `{nodes:${failures}}` }),
    },
    {
      scenario: `a range loses ${failures + 1} of its ${size} nodes`,
      behavior:
        'the range is unavailable, and so is every group that has lost its majority with it',
      recovery: 'restart the nodes with their disks intact; no acknowledged write is lost',
      trial: trialOf('comes back', { crash: `{nodes:${failures + 1}}` }),
    },
  ];
}
