/** Defaults for the cluster size and the failure tolerance. */
import type { Context } from './context.ts';
import type { Rationale } from './reason.ts';

export interface Tolerance {
  readonly nodes: number;
  readonly failures: number;
  readonly reasons: readonly Rationale[];
}

/**
 * The largest cluster in which all nodes vote. Beyond it, the number of voters rather than the
 * latency determines the election time: see `detector` in timeouts.ts.
 */
export const MAX_VOTERS = 40;

/** The default f for large clusters, which gives nine voters, or ten with PBFT. */
const DEFAULT_MAX_FAILURES = { crashes: 4, lies: 3 };

const source = {
  crashes: 'majority quorums need 2f+1 nodes to tolerate f crashes',
  lies: 'Castro and Liskov, OSDI 1999, §3 (3f+1)',
  keys: "DeCandia et al., SOSP 2007 (Dynamo), §6 (N = 3); CockroachDB's default (three replicas)",
};

export function toleranceOf(context: Context): Tolerance {
  if (context.network_assumptions.byzantine) return withByzantineStrategies(context);
  return isSpread(context) ? ofKeys(context) : ofAll(context);
}

/** Whether each key is stored on only some of the nodes. */
function isSpread({ problem_type: problem }: Context): boolean {
  return problem === 'partitioning' || problem === 'transaction';
}

/** A user who sets `byzantine` wants to tolerate at least one Byzantine node. */
function withByzantineStrategies({ cluster_config: cluster }: Context): Tolerance {
  const { nodes = 4, failure_tolerance: asked } = cluster ?? {};
  const most = Math.floor((nodes - 1) / 3);
  if (cluster === undefined) {
    const because = 'cluster_config is not set; 4 nodes are the minimum for one Byzantine node';
    return { nodes, failures: 1, reasons: [assumed('fewest-nodes', because, source.lies)] };
  }
  if (most === 0) {
    const have = nodes === 1 ? '1 node' : `${nodes} nodes`;
    const because =
      `a cluster of ${have} cannot tolerate a Byzantine node. The minimum is 4 nodes, so this ` +
      'advice is for 4; if nodes can only crash, set byzantine: false';
    return { nodes: 4, failures: 1, reasons: [assumed('a-liar-takes-four', because, source.lies)] };
  }
  if (asked === 0) {
    const because =
      'byzantine: true has no effect with a failure_tolerance of 0, so f = 1 is assumed; ' +
      `${nodes} nodes allow up to ${most}`;
    return { nodes, failures: 1, reasons: [assumed('one-liar-at-least', because, source.lies)] };
  }
  if (asked !== undefined) return { nodes, failures: asked, reasons: [] };
  return { nodes, ...usualMost(nodes, most, DEFAULT_MAX_FAILURES.lies, source.lies) };
}

/** With partitioned keys, f applies to the 2f+1 replicas of each key, whatever the cluster size. */
function ofKeys({ cluster_config: cluster }: Context): Tolerance {
  if (cluster === undefined) {
    const because =
      'cluster_config is not set; 6 nodes are the minimum for two groups that each tolerate one ' +
      'failure';
    return { nodes: 6, failures: 1, reasons: [assumed('fewest-groups', because, source.crashes)] };
  }
  const { nodes, failure_tolerance: asked } = cluster;
  if (asked !== undefined) return { nodes, failures: asked, reasons: [] };
  const failures = nodes < 3 ? 0 : 1;
  const because =
    failures === 0
      ? 'failure_tolerance is not set; f is 0, because tolerating a failure needs 3 nodes'
      : 'failure_tolerance is not set; f is 1 per key, and each key is stored on 3 of the ' +
        `${nodes} nodes`;
  return { nodes, failures, reasons: [assumed('three-copies', because, source.keys)] };
}

function ofAll({ cluster_config: cluster }: Context): Tolerance {
  if (cluster === undefined) {
    const because = 'cluster_config is not set; 3 nodes are the minimum to tolerate one failure';
    return { nodes: 3, failures: 1, reasons: [assumed('fewest-nodes', because, source.crashes)] };
  }
  const { nodes, failure_tolerance: asked } = cluster;
  if (asked !== undefined) return { nodes, failures: asked, reasons: [] };
  const most = Math.floor((nodes - 1) / 2);
  const usual = nodes > MAX_VOTERS ? DEFAULT_MAX_FAILURES.crashes : most;
  return { nodes, ...usualMost(nodes, most, usual, source.crashes) };
}

function usualMost(nodes: number, most: number, usual: number, from: string) {
  const failures = Math.min(most, usual);
  const because =
    failures === most
      ? `failure_tolerance is not set; f is ${most}, the maximum for ${nodes} nodes`
      : `failure_tolerance is not set; f is ${failures}. ${nodes} nodes allow up to ${most}, ` +
        'but a higher f makes every commit more expensive';
  const rule = failures === most ? 'most-failures' : 'usual-failures';
  return { failures, reasons: [assumed(rule, because, from)] };
}

function assumed(rule: string, because: string, from: string): Rationale {
  return { rule, decides: 'situation', because, source: from };
}
