/** Quorum sizes and cluster size checks, as exported by the library. */
import { brokenRules } from '../scenario/index.ts';

/** Returns floor(n/2) + 1, the smallest size at which any two quorums intersect. */
export function calculateQuorum(nodes: number): number {
  return Math.floor(nodes / 2) + 1;
}

/** The size of a cluster, and the failures that it must tolerate. */
export interface ClusterQuestion {
  readonly nodes: number;
  /** f, the number of nodes that may fail at the same time. */
  readonly failureTolerance: number;
  /** Whether nodes may be Byzantine. Default: false. */
  readonly byzantine?: boolean;
}

/** Whether a cluster is large enough, and if not, why. */
export interface ClusterAnswer {
  readonly valid: boolean;
  /** Present if the cluster is invalid: the messages of all violated rules. */
  readonly error?: string;
}

/** Checks that there are at least 2f+1 nodes, or 3f+1 if they may be Byzantine. */
export function validateCluster(question: ClusterQuestion): ClusterAnswer {
  const { nodes, failureTolerance: failures, byzantine = false } = question;
  const broken = brokenRules({ nodes, failures, byzantine });
  if (broken.length === 0) return { valid: true };
  return { valid: false, error: broken.map(({ error }) => error).join('; ') };
}
