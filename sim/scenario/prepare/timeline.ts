/** Converts a scenario's faults to the input of the fault engine. */
import {
  combine,
  drawTimeline,
  withOneSidedBreaks,
  FAULTY_SHARE,
  faultKinds,
  limitsOf,
  faultNames,
  ordinaryFaults,
  Plan,
  planParts,
  processParts,
  randomLies,
  randomPartitions,
  Timeline,
} from '../../faults/index.ts';
import type { Fault, FaultModel, PlannedFault, TimedFault } from '../../faults/index.ts';
import type { DrawLimits, TimelineEntry, WritableKind } from '../../faults/index.ts';
import { mix, mixString, valueOf, type Director } from '../../engine/index.ts';
import type { Catalogue, ProtocolEntry } from '../catalogue.ts';
import { nodesOf, resolveFaults, type Cluster } from '../fault-model.ts';
import { usualFaultsOf, volatileIn } from '../usual-faults.ts';
import { kindsOf } from '../check/faults.ts';
import { hasPhases } from '../phases.ts';
import { parseCondition } from '../schema/condition.ts';
import { hasRandomByzantineFaults } from '../byzantine.ts';
import { withoutServices } from '../maelstrom.ts';
import { nodeKindOf } from '../node-kind.ts';
import type { Scenario } from '../schema/scenario.ts';
import type { TimelineEntryConfig } from '../schema/faults.ts';
import { largestLatencyMs } from './clients.ts';
import { factsOf } from './facts.ts';
import { topologyOf } from './topology.ts';

/** The one fault in an entry or a step that has passed the checks. */
export function faultOf(entry: object): Fault {
  const kind = kindsOf(entry)[0] as WritableKind;
  return faultKinds[kind].form.make((entry as Record<string, unknown>)[kind], entry);
}

function timelineEntries(entries: readonly TimelineEntryConfig[]): TimelineEntry[] {
  return entries.map((entry) => {
    const { at, when, after, for: forUs } = entry;
    const condition = when === undefined ? null : parseCondition(when);
    return {
      trigger:
        condition === null || typeof condition === 'string'
          ? { type: 'at', us: at ?? 0 }
          : { type: 'when', condition, afterUs: after ?? 0 },
      fault: faultOf(entry),
      ...(forUs === undefined ? {} : { forUs }),
    };
  });
}

/** In microseconds. */
export function randomFaultsEnd({ random_faults: random, workload, duration }: Scenario): number {
  return random?.until ?? Math.floor(((workload?.final_reads?.from ?? duration) * 3) / 4);
}

/** Builds the director that injects a scenario's timeline and its random faults. */
export function directorOf(scenario: Scenario): Director | null {
  const { faults, workload } = scenario;
  const planned = plannedFaults(scenario);
  const finalUs = workload?.final_reads?.from;
  const healAtUs = randomFaultsEnd(scenario);
  const directors: Director[] = [];
  if (faults.length > 0) directors.push(new Timeline(timelineEntries(faults)));
  if (planned.length > 0) directors.push(new Plan({ faults: planned, healAtUs }));
  if (finalUs !== undefined) directors.push(new Plan({ faults: [], healAtUs: finalUs }));
  return directors.length === 0 ? null : directors.reduce((all, one) => combine(all, one));
}

/** The scenario's fault model by node names; null when it states none. */
export function faultModelOf(scenario: Scenario): FaultModel | null {
  const { allowed_faults: stated } = scenario;
  if (stated === undefined) return null;
  const { model } = resolveFaults(stated, clusterOf(scenario));
  return withoutServices(model, scenario.programs);
}

/** The kinds of `extra_faults` that a model can have. Each may hit any node. */
function extraModelOf(scenario: Scenario): FaultModel {
  if (scenario.programs !== undefined) return {};
  const kinds = faultNames.filter((name) => scenario.extra_faults?.includes(name) === true);
  return resolveFaults(kinds, clusterOf(scenario)).model;
}

/** The model of a search. Untimed faults would hit clients and programs that are starting. */
export function searchedModelOf(scenario: Scenario): FaultModel | null {
  const stated = faultModelOf(scenario);
  if (stated !== null) {
    const model = { ...stated, ...extraModelOf(scenario) };
    // A mapping may give that kind other targets, or none.
    const isStated = Object.hasOwn(scenario.allowed_faults ?? {}, 'one-sided-break');
    return isStated ? model : withOneSidedBreaks(model);
  }
  if (!hasPhases(scenario)) return null;
  const { programs = {}, adapter_workload: workload, maySendDatagrams } = scenario;
  const usual = usualFaultsOf(programs, workload, maySendDatagrams);
  return faultModelOf({ ...scenario, allowed_faults: usual });
}

/** `checkFaultModel` has already verified that an upgrade has a version to go to. */
function clusterOf(scenario: Scenario): Cluster {
  const { programs, cluster_config: cluster, workload } = scenario;
  const volatile = volatileIn(programs ?? {}, scenario.adapter_workload);
  return { programs, nodes: cluster.nodes, versions: 2, volatile, clients: workload?.clients };
}

type WithEntry = { readonly scenario: Scenario } & (
  | { readonly entry: ProtocolEntry }
  | { readonly catalogue: Catalogue }
);

/** The faults of a single run of a scenario whose `faults` is a fault model. */
export function drawnTimeline(of: WithEntry, seed: string): TimedFault[] {
  const { scenario } = of;
  const model = scenario.drawsFaults ? faultModelOf(scenario) : null;
  if (model === null) return [];
  const stream = mixString(0x66_6c74, seed);
  let count = 0;
  const draw = (bound: number) => valueOf(mix(stream, count++), bound);
  const { drawFaults } = nodeKindOf(of);
  if (drawFaults !== undefined) return drawFaults(model, draw);
  // A run that was lengthened has the same faults.
  const { duration } = scenario.usual_run ?? scenario;
  const withinUs = (scenario.workload?.final_reads?.from ?? duration) * FAULTY_SHARE;
  const topology = topologyOf(scenario);
  return drawTimeline(model, nodesOf(clusterOf(scenario)), withinUs, draw, topology, limitsIn(of));
}

function limitsIn(of: WithEntry): DrawLimits {
  const { scenario } = of;
  const entry = 'entry' in of ? of.entry : of.catalogue.protocols.get(scenario.protocol);
  if (entry === undefined || scenario.programs !== undefined) return {};
  const options = entry.options(scenario.options, factsOf(scenario), scenario.mutants);
  const protocol = entry.create(scenario.mutants);
  return limitsOf({ protocol, options }, (scenario.workload?.clients ?? 0) > 0);
}

/** The default of `random_faults.every`. */
const DEFAULT_EVERY_US = 5_000_000;

/** Whether the seed adds faults until `randomFaultsEnd`. */
export function hasPlannedFaults(scenario: Scenario): boolean {
  return plannedFaults(scenario).length > 0;
}

export function plannedFaults(scenario: Scenario): PlannedFault[] {
  const { random_faults: random, network_assumptions: network } = scenario;
  const probability = network.partition_probability;
  const latencyMs = largestLatencyMs(scenario);
  const planned = probability === 0 ? [] : [randomPartitions(probability, latencyMs)];
  if (hasRandomByzantineFaults(scenario)) {
    planned.push(...randomLies((random?.every ?? DEFAULT_EVERY_US) / 1_000_000));
  }
  if (random === undefined) return planned;
  const seconds = random.every / 1_000_000;
  const parts = [...planParts, ...processParts].filter((part) => random.kinds.includes(part));
  const { nodes } = scenario.cluster_config;
  // Programs have no majority that must stay up.
  const limit = scenario.programs === undefined ? undefined : nodes;
  planned.push(...ordinaryFaults(nodes, parts, seconds, limit));
  if (random.kinds.includes('partitions')) {
    planned.push(randomPartitions(Math.min(1, 1 / seconds), latencyMs));
  }
  return planned;
}
