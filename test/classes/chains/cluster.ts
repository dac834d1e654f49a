/** The subject of the test in docs/your-paxos-or-pbft.md, for each chain. */
import { join } from 'node:path';
import { subject } from '../../../sim/frontends/property/index.ts';
import type { SubjectInput } from '../../../sim/load/run/index.ts';

export const CHAINS = ['tendermint', 'hotstuff'] as const;
export type Chain = (typeof CHAINS)[number];

/** `folder` may hold an edited copy of the class and its `createNode`. */
export function clusterOf(chain: Chain | 'ibft', byzantine: boolean, folder = import.meta.dirname) {
  return subject(scenarioOf(chain, byzantine, folder));
}

function scenarioOf(chain: Chain | 'ibft', byzantine: boolean, folder: string): SubjectInput {
  return {
    protocol: join(folder, `${chain}-node.ts`),
    cluster_config: { nodes: 4 },
    network_assumptions: { byzantine },
  };
}
