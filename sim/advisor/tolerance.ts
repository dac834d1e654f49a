/** How many nodes there are and how many may fail, where a context leaves that open. */
import type { Context } from './context.ts';
import type { Reason } from './reason.ts';

export interface Tolerance {
  readonly nodes: number;
  readonly failures: number;
  readonly reasons: readonly Reason[];
}

/**
 * So many nodes may vote on everything. With more of them it is their number, and no longer the
 * network, that says how long an election takes: see `detector` in configure.ts.
 */
export const MOST_VOTERS = 40;

/** What is assumed of a cluster in which more could vote than should: nine voters, or ten. */
const USUAL_MOST = { crashes: 4, lies: 3 };

const source = {
  crashes: 'specification, validation rules (2f+1)',
  lies: 'specification, validation rules (3f+1); Castro and Liskov, OSDI 1999, §3',
  keys: "DeCandia et al., SOSP 2007 (Dynamo), §6 (N = 3); CockroachDB's default (three replicas)",
};

export function toleranceOf(context: Context): Tolerance {
  if (context.network_assumptions.byzantine) return withByzantineStrategies(context);
  return isSpread(context) ? ofKeys(context) : ofAll(context);
}

/** Whether each key is on some of the nodes only. */
function isSpread({ problem_type: problem }: Context): boolean {
  return problem === 'partitioning' || problem === 'transaction';
}

/** Who says that nodes may lie wants to survive at least one that does. */
function withByzantineStrategies({ cluster_config: cluster }: Context): Tolerance {
  const { nodes = 4, failure_tolerance: asked } = cluster ?? {};
  const most = Math.floor((nodes - 1) / 3);
  if (cluster === undefined) {
    const because = 'no cluster is given: 4 nodes are the fewest that survive one that lies';
    return { nodes, failures: 1, reasons: [assumed('fewest-nodes', because, source.lies)] };
  }
  if (most === 0) {
    const have = nodes === 1 ? '1 node survives' : `${nodes} nodes survive`;
    const because =
      `${have} no liar, whatever protocol they run: it takes 4 nodes to survive one, so this ` +
      'advice is for 4; if nobody lies after all, say byzantine: false';
    return { nodes: 4, failures: 1, reasons: [assumed('a-liar-takes-four', because, source.lies)] };
  }
  if (asked === 0) {
    const because =
      'nodes may lie, and a tolerance of 0 would mean to believe each of them: f is taken to be ' +
      `1, and ${nodes} nodes allow ${most}`;
    return { nodes, failures: 1, reasons: [assumed('one-liar-at-least', because, source.lies)] };
  }
  if (asked !== undefined) return { nodes, failures: asked, reasons: [] };
  return { nodes, ...usualMost(nodes, most, USUAL_MOST.lies, source.lies) };
}

/** Of 2f+1 nodes that have a key f may fail, however many others there are. */
function ofKeys({ cluster_config: cluster }: Context): Tolerance {
  if (cluster === undefined) {
    const because =
      'no cluster is given: 6 nodes are the fewest that make two groups of which each survives ' +
      'one failure';
    return { nodes: 6, failures: 1, reasons: [assumed('fewest-groups', because, source.crashes)] };
  }
  const { nodes, failure_tolerance: asked } = cluster;
  if (asked !== undefined) return { nodes, failures: asked, reasons: [] };
  const failures = nodes < 3 ? 0 : 1;
  const because =
    failures === 0
      ? `no tolerance is given: f is 0, for it takes 3 nodes to survive a failure`
      : `no tolerance is given: f is 1 for each key, which 3 of the ${nodes} nodes have`;
  return { nodes, failures, reasons: [assumed('three-copies', because, source.keys)] };
}

function ofAll({ cluster_config: cluster }: Context): Tolerance {
  if (cluster === undefined) {
    const because = 'no cluster is given: 3 nodes are the fewest that survive one failure';
    return { nodes: 3, failures: 1, reasons: [assumed('fewest-nodes', because, source.crashes)] };
  }
  const { nodes, failure_tolerance: asked } = cluster;
  if (asked !== undefined) return { nodes, failures: asked, reasons: [] };
  const most = Math.floor((nodes - 1) / 2);
  const usual = nodes > MOST_VOTERS ? USUAL_MOST.crashes : most;
  return { nodes, ...usualMost(nodes, most, usual, source.crashes) };
}

function usualMost(nodes: number, most: number, usual: number, from: string) {
  const failures = Math.min(most, usual);
  const because =
    failures === most
      ? `no tolerance is given: f is ${most}, the most that ${nodes} nodes allow`
      : `no tolerance is given: f is ${failures}; ${nodes} nodes allow up to ${most}, but each ` +
        'failure more that is survived makes every decision dearer';
  const rule = failures === most ? 'most-failures' : 'usual-failures';
  return { failures, reasons: [assumed(rule, because, from)] };
}

function assumed(rule: string, because: string, from: string): Reason {
  return { rule, decides: 'situation', because, source: from };
}
