/** Makes a scenario of a file in the form of the specification. */
import { isMapping } from '../engine/index.ts';
import { catalogue } from '../load/registry/index.ts';
import type { Advised, Mapping } from '../scenario/index.ts';
import { advise, type Advice } from './advise.ts';
import { retryOf } from './availability.ts';
import { configure } from './configure.ts';
import type { Context } from './context.ts';
import { outagesOf } from './outages.ts';
import { familyOf } from './protocols.ts';
import { defaultSetup, type Setup } from './setups.ts';
import type { Situation } from './situation.ts';

interface ContextScenario extends Advised {
  readonly data: Mapping;
}

/** A file with one of these keys decides for itself what happens in its run. */
const OWN_RUN = ['faults', 'allowed_faults', 'random_faults', 'schedule', 'initial', 'max_events'];
/** With one of these keys of `workload`, the clients may have finished before an outage. */
const OWN_END = ['limit', 'updates', 'final_reads'];

function statesOnlyProblem(written: Mapping): boolean {
  const { workload } = written;
  if (isMapping(workload) && OWN_END.some((key) => key in workload)) return false;
  return !OWN_RUN.some((key) => key in written);
}

/** These describe one particular run, which must stay the same in every version. */
function dependsOnItsRun(written: Mapping): boolean {
  const { expect = 'holds' } = written;
  return (
    expect !== 'holds' ||
    ['faults', 'schedule', 'initial', 'max_events'].some((key) => key in written)
  );
}

/** These may name the owners, mutants or invariants of ranges that each have one node. */
const OF_ONE_PROTOCOL = ['options', 'mutants', 'invariants', 'skip'];

/** Whether the file names something that only replicated ranges have. */
function asksForGroups({ options, mutants }: Mapping): boolean {
  if (isMapping(options) && 'groups' in options) return true;
  const ofGroups = catalogue.protocols.get('replicated-ranges')?.mutants ?? [];
  return Array.isArray(mutants) && ofGroups.some(({ id }) => mutants.includes(id));
}

function setupOf(advice: Advice, written: Mapping): Setup {
  const keepsOwners = dependsOnItsRun(written) || OF_ONE_PROTOCOL.some((key) => key in written);
  if (!keepsOwners || asksForGroups(written)) return defaultSetup(advice);
  return defaultSetup({ ...advice, participants: { ...advice.participants, failures: 0 } });
}

/** Adds what a context implies to the fields of its file. What the file states has priority. */
export function scenarioFor(context: Context, written: Mapping): ContextScenario {
  const advice = advise(context);
  const { situation, participants, protocol } = advice;
  const { regions: _, ...cluster } = context.cluster_config ?? { nodes: situation.nodes };
  const regions = situation.regions.slice(0, cluster.nodes);
  const data = {
    ...written,
    cluster_config: {
      ...cluster,
      ...assumedTolerance(situation, cluster, written),
      ...costIn(written['cluster_config']),
      ...(regions.length > 0 && { regions }),
    },
    consistency_requirement: context.consistency_requirement,
  };
  if ('protocol' in written) return { data };
  // The advice gives few nodes of a large cluster a vote. A scenario runs all that it names.
  const { nodes } = cluster;
  const all =
    participants.nodes === nodes ? participants : { ...situation, nodes, regions, group: nodes };
  const { quorum_size } = configure(protocol, all).configuration;
  const configuration = { ...advice.configuration, quorum_size };
  const setup = setupOf(advice, written);
  const onAll = { ...advice, participants: all, configuration };
  const advised = setup.options('faults' in written ? withFullGossip(onAll) : onAll);
  const tolerance = context.cluster_config?.failure_tolerance ?? 0;
  const { options = {}, skip = [] } = written;
  const { without = [], operations } = setup;
  const waived = without.filter((id) => !id.startsWith('history/'));
  const retryFor: Advised['retryFor'] = (latencyMs, syncMs) =>
    retryOf(protocol, { ...all, latencyMs, syncMs }, configuration);
  return {
    operations,
    ...(!dependsOnItsRun(written) && { retryFor }),
    ...(statesOnlyProblem(written) && { outages: outagesOf(onAll, tolerance) }),
    data: {
      protocol: setup.protocol,
      ...data,
      advised: protocol,
      options: isMapping(options) ? { ...advised, ...options } : options,
      ...(waived.length > 0 &&
        Array.isArray(skip) && { skip: [...(skip as unknown[]), ...waived] }),
    },
  };
}

/**
 * With an f of 0 no node would lie, so the run takes the f that the advice assumes. A cluster that
 * is too small for it stays as it is: a pass on four nodes would say nothing about three.
 */
function assumedTolerance(
  { byzantine, nodes, failures }: Situation,
  cluster: NonNullable<Context['cluster_config']>,
  written: Mapping,
): object {
  const isAssumed = byzantine && cluster.failure_tolerance === 0 && cluster.nodes === nodes;
  const isAdvised = !('protocol' in written) && !dependsOnItsRun(written);
  return isAssumed && isAdvised ? { failure_tolerance: failures } : {};
}

/** The key of `cluster_config` that only a scenario has. */
function costIn(cluster: unknown): object {
  const cost = isMapping(cluster) ? cluster['message_cost_ms'] : undefined;
  return cost === undefined ? {} : { message_cost_ms: cost };
}

/** From this size on, a run with full gossip does not finish. */
const TOO_MANY_FOR_FULL_GOSSIP = 100;

/** A file's own faults are timed for one run, which must stay the same in every version. */
function withFullGossip(advice: Advice): Advice {
  const { protocol, participants } = advice;
  const gossips = ['ring', 'everywhere'].includes(familyOf(protocol));
  if (!gossips || participants.nodes >= TOO_MANY_FOR_FULL_GOSSIP) return advice;
  // The number of nodes decides nothing else in the options of these protocols.
  const few = { ...participants, nodes: 1 };
  return { ...advice, participants: few, configuration: configure(protocol, few).configuration };
}

const logs = ['raft', 'multi-paxos', 'pbft'];

const madeFor: Readonly<Record<Context['problem_type'], readonly string[]>> = {
  consensus: [...logs, 'two-generals'],
  replication: [...logs, 'replication', 'chain-replication', 'quorum-register'],
  partitioning: ['range-partitioning', 'replicated-ranges', 'consistent-hashing'],
  transaction: ['two-phase-commit', 'three-phase-commit', 'commit-over-raft', 'percolator', 'saga'],
  conflict_resolution: ['conflict-resolution'],
};

/** Users know what their own protocols and programs are for. */
export function isMadeFor(protocol: string, problem: Context['problem_type']): boolean {
  return !catalogue.protocols.has(protocol) || madeFor[problem].includes(protocol);
}
