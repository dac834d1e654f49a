/** Finds and removes the faults of one family in a scenario. */
import { faultOf, hostNames, parseStep, type Scenario } from '../../../scenario/index.ts';
import { familyOf, kindsWith, type Family } from '../../../faults/index.ts';

type Fault = ReturnType<typeof faultOf>;

/** The names of each family in `random_faults.kinds`. */
const randomKindsOf: Readonly<Record<Family, readonly string[]>> = {
  clocks: ['clocks'],
  partitions: ['partitions'],
  messages: ['messages', 'connections'],
  nodes: ['crashes', 'pauses', 'kills', 'upgrades'],
  disks: ['disks'],
  liars: ['liars'],
};

export const partitionKinds: readonly string[] = kindsWith(({ family }) => family === 'partitions');

/**
 * Returns a family's explicit faults (timeline and schedule), and whether it also has random ones.
 */
export function faultsOf(scenario: Scenario, family: Family) {
  const { faults, schedule, random_faults: random } = scenario;
  const isRandom = random?.kinds.some((kind) => randomKindsOf[family].includes(kind)) === true;
  return {
    written: [
      ...faults.filter((entry) => familyOf(faultOf(entry).kind) === family).map(faultOf),
      ...schedule.flatMap((step) => {
        const fault = faultIn(step, scenario);
        return fault !== null && familyOf(fault.kind) === family ? [fault] : [];
      }),
    ],
    hasRandom: isRandom || isAssumed(scenario, family),
  };
}

export function hasFaults(scenario: Scenario, family: Family): boolean {
  const { written, hasRandom } = faultsOf(scenario, family);
  return hasRandom || written.length > 0;
}

/** Returns the scenario without any fault of this family. */
export function without(scenario: Scenario, family: Family): Scenario {
  const { faults, schedule, random_faults: random, ...rest } = scenario;
  const { network_assumptions: network } = rest;
  const left = random?.kinds.filter((kind) => !randomKindsOf[family].includes(kind)) ?? [];
  const isCalm = family === 'liars' && network.byzantine === false;
  return {
    ...rest,
    network_assumptions: isCalm ? network : { ...network, ...calm[family] },
    faults: faults.filter((entry) => familyOf(faultOf(entry).kind) !== family),
    schedule: schedule.filter((step) => {
      const fault = faultIn(step, scenario);
      return fault === null || familyOf(fault.kind) !== family;
    }),
    ...(random === undefined || left.length === 0
      ? {}
      : { random_faults: { ...random, kinds: left } }),
  };
}

const calm: Readonly<Record<Family, Partial<Scenario['network_assumptions']>>> = {
  clocks: {},
  partitions: { partition_probability: 0 },
  messages: { loss: 0, duplicate: 0 },
  nodes: {},
  disks: {},
  // An empty list keeps the settings derived from `byzantine`, but makes no node Byzantine.
  liars: { byzantine: [] },
};

function isAssumed({ network_assumptions: network }: Scenario, family: Family): boolean {
  if (family === 'partitions') return network.partition_probability > 0;
  if (family === 'messages') return network.loss > 0 || network.duplicate > 0;
  return family === 'liars' && network.byzantine === true;
}

/** Schedule steps that drop or duplicate a message count as message faults. */
function faultIn(step: Scenario['schedule'][number], scenario: Scenario): Fault | null {
  if (typeof step !== 'string') return faultOf(step);
  const { cluster_config: cluster, workload } = scenario;
  const names = {
    nodes: cluster.nodes,
    hosts: scenario.programs === undefined ? undefined : hostNames(scenario.programs),
    regions: cluster.regions ?? [],
    clients: workload?.clients ?? 0,
  };
  const parsed = parseStep(step, names);
  if (typeof parsed === 'string') return null;
  if (parsed.type === 'fault') return parsed.fault;
  if (parsed.type === 'drop') return { kind: 'lose', message: parsed.event };
  return parsed.type === 'duplicate' ? { kind: 'repeat', message: parsed.event } : null;
}
