/** Draws the clients of a cluster. */
import * as fc from 'fast-check';
import { operationKinds, workloadConfig } from '../../sim/scenario/index.ts';
import type { ProtocolEntry, Scenario } from '../../sim/scenario/index.ts';
import { oneIn, type Keys } from './mostly.ts';
import { clusterOf, drawn } from './options.ts';

type Kind = (typeof operationKinds)[number];

/** Without unique values, each operation without a reply doubles the cost of a history's check. */
const FEW_OPERATIONS = 18;
/** One operation may read all accounts, and its check then costs more than the events of a run. */
const MOST_KEYS = 16;

/** Some request is always in flight, so a recovery that waits for a quiet moment never ends. */
export const STEADY = { kind: 'closed', pause_min: '0ms', pause_max: '0ms' };

/** A `workload` with at least one client. */
export function workloadsOf(entry: ProtocolEntry, scenario: Scenario): fc.Arbitrary<Keys> {
  const { latencyMs } = clusterOf(scenario);
  return fc
    .record({
      clients: fc.constantFrom(1, 2, 2, 3, 3, 6),
      operations: kindsOf(entry, scenario).chain((kind) => mixesOf(kind, scenario)),
      // Busy clients use up a run's events before a check of progress has reached its deadline.
      arrivals: fc.constantFrom<object>(
        { kind: 'closed' },
        { kind: 'closed' },
        { kind: 'closed', pause_min: '0ms', pause_max: '1ms' },
        { kind: 'closed', pause_max: `${50 * latencyMs}ms` },
        { kind: 'poisson', per_second: 20 },
        { kind: 'fixed-rate', per_second: 5, queue: 'shared' },
      ),
      end: fc.constantFrom<object>({}, {}, { limit: 5 }, { limit: 30 }, { updates: 10 }),
      isSteady: oneIn(5),
    })
    .map(({ end, isSteady, ...workload }) => {
      if (isSteady && !repeatsValues(workload.operations)) {
        return { ...workload, clients: 6, arrivals: STEADY };
      }
      const few = { limit: Math.ceil(FEW_OPERATIONS / workload.clients) };
      return { ...workload, ...(repeatsValues(workload.operations) ? few : end) };
    });
}

/** Operations that can be judged in any number. */
export function endlessOperationsOf(entry: ProtocolEntry, scenario: Scenario): fc.Arbitrary<Keys> {
  return kindsOf(entry, scenario)
    .chain((kind) => mixesOf(kind, scenario))
    .map((operations) => (repeatsValues(operations) ? { kind: 'register' } : operations));
}

/** Usually the protocol's own kind. A user may write any, and no right run may then be accused. */
function kindsOf(entry: ProtocolEntry, { options, mutants }: Scenario): fc.Arbitrary<Kind> {
  const own = entry.operationsFor?.(options, mutants) ?? entry.operations;
  if (own === undefined) return fc.constantFrom<Kind>('register', 'register', ...operationKinds);
  return oneIn(8).chain((isAny) => fc.constantFrom<Kind>(...(isAny ? operationKinds : [own])));
}

function mixesOf(kind: Kind, scenario: Scenario): fc.Arbitrary<{ kind: Kind }> {
  const [, mixes] = workloadConfig.shape.operations.unwrap().options;
  const mix = mixes.options.find(({ shape }) => shape.kind.value === kind);
  return drawn(mix ?? mixes, clusterOf(scenario), MOST_KEYS) as fc.Arbitrary<{ kind: Kind }>;
}

function repeatsValues(operations: { kind: Kind }): boolean {
  return operations.kind === 'bank' || operations.kind === 'counter' || 'values' in operations;
}
