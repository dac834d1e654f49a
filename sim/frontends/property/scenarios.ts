/** A fast-check arbitrary for whole scenarios: cluster, clients, network, faults and duration. */
import type * as fc from 'fast-check';
import type { FaultDraft } from '../../faults/index.ts';
import { fewer } from '../../search/shrink/index.ts';
import { Drafted, smaller } from './drafted.ts';
import { drawFaults, planOf, sooner, type FaultPlansOptions } from './fault-plans.ts';
import { GeneratedScenario } from './generated.ts';
import { drawOperations, shorter, workloadOf } from './operations.ts';
import type { ClientOperationsOptions, OperationsDraft } from './operations.ts';
import { PastValues } from './regressions.ts';
import { withTimeline, type Failure } from '../../pipeline/index.ts';
import { subject, type ProtocolModule, type SubjectInput } from '../../load/run/index.ts';

export interface ScenariosOptions {
  /** The fields shared by all generated scenarios: protocol, options, mutants and expectations. */
  readonly base: Omit<SubjectInput, 'cluster_config'>;
  /** The module's exports, if `base.protocol` or `base.state_machine` is a path. */
  readonly module?: ProtocolModule;
  /** The smallest and the largest cluster; default [3, 5]. */
  readonly nodes?: readonly [number, number];
  /** Defaults as in `clientOperations`, except that a scenario may have no clients. */
  readonly clients?: ClientOperationsOptions;
  /** Defaults as in `faultPlans`. */
  readonly faults?: Omit<FaultPlansOptions, 'nodes'>;
  /** Each scenario runs at least this long after its last fault. Default 10,000. */
  readonly faultFreeMs?: number;
  /** A folder whose failures are the first values. `reporter` adds new ones to it. */
  readonly regressions?: string;
  /** The earlier name of `faultFreeMs`. */
  readonly peaceMs?: number;
}

interface Draft {
  readonly nodes: number;
  readonly faults: readonly FaultDraft[];
  readonly operations: OperationsDraft;
  readonly latencyMs: number;
  readonly seed: number;
}

/**
 * Generates scenarios. Shrinks by removing faults, then clients, then nodes, then by shortening
 * times.
 */
export function scenarios(options: ScenariosOptions): fc.Arbitrary<GeneratedScenario> {
  const { nodes: [least, most] = [3, 5], clients = {}, faults = {} } = options;
  const { base, module, regressions } = options;
  const smallest = () => subject({ ...base, cluster_config: { nodes: least } }, module);
  const past =
    regressions === undefined ? null : new PastValues(regressions, smallest(), scenarioOf);
  return new Drafted<Draft, GeneratedScenario>({
    first: () => past?.next(),
    failed: () => past?.rewind(),
    draw: (mrng) => ({
      nodes: mrng.nextInt(least, most),
      faults: drawFaults(mrng, faults),
      operations: drawOperations(mrng, clients, 0),
      latencyMs: mrng.nextInt(1, 50),
      seed: mrng.nextInt(0, 0x7fff_ffff),
    }),
    make(draft) {
      const run = new GeneratedScenario(inputOf(draft, options), String(draft.seed), module);
      return past?.own(run) ?? run;
    },
    simpler: (draft) => simpler(draft, least),
  });
}

function scenarioOf({ subject: of, seed, timeline }: Failure): GeneratedScenario | null {
  const written = timeline === undefined ? of : withTimeline(of, seed, timeline);
  const run = written && new GeneratedScenario(written, seed);
  return run?.holds() === false ? run : null;
}

function* simpler(draft: Draft, least: number): Generator<Draft> {
  const { operations } = draft;
  for (const faults of fewer(draft.faults)) yield { ...draft, faults };
  for (const clients of smaller(operations.clients, 0)) {
    yield { ...draft, operations: { ...operations, clients } };
  }
  for (const fewerOperations of shorter(operations)) {
    yield { ...draft, operations: fewerOperations };
  }
  for (const nodes of smaller(draft.nodes, least)) yield { ...draft, nodes };
  for (const faults of sooner(draft.faults)) yield { ...draft, faults };
  for (const latencyMs of smaller(draft.latencyMs, 1)) yield { ...draft, latencyMs };
}

function inputOf(draft: Draft, options: ScenariosOptions): SubjectInput {
  const { base, faultFreeMs = options.peaceMs ?? 10_000 } = options;
  const { nodes, faults, operations, latencyMs, seed } = draft;
  const { clients, limit } = operations;
  const lastMs = Math.max(0, ...faults.map(({ atUs, forUs }) => (atUs + forUs) / 1000));
  return {
    ...base,
    cluster_config: { nodes },
    network_assumptions: { ...base.network_assumptions, latency_ms: latencyMs },
    ...(operations.clients === 0
      ? {}
      : { workload: base.state_machine ? { clients, limit } : workloadOf(operations) }),
    ...(faults.length === 0 ? {} : { faults: planOf(faults, nodes) }),
    duration: `${lastMs + faultFreeMs}ms`,
    seed,
    // Random faults may exceed what the cluster tolerates.
    beyond_tolerance: true,
  };
}
