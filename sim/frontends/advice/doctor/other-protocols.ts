/** Suggests other protocols for the same cluster, clients and faults. */
import type { ProtocolEntry, Scenario } from '../../../scenario/index.ts';
import type { Change, ObservedScenario } from './changes.ts';
import type { VariantRunner } from './variant-runner.ts';

/** Tries the protocols that guarantee the violated invariant, or that tolerate Byzantine nodes. */
export function withOtherProtocols(
  { catalogue }: VariantRunner,
  { scenario, entry, monitor }: ObservedScenario,
  violated: string,
): Change[] {
  const lacks =
    monitor.byzantine.size > 0
      ? 'does not tolerate Byzantine nodes'
      : 'does not guarantee the invariant';
  const change = (other: ProtocolEntry, why: string): Change => ({
    text: `use the protocol ${other.name}, not ${entry.name}: ${why}`,
    culprit: `the protocol ${entry.name}, which ${lacks}`,
    about: 'protocol',
    scenario: movedTo(other, scenario, violated),
  });
  const others = [...catalogue.protocols.values()].filter(({ name }) => name !== entry.name);
  if (monitor.byzantine.size > 0) {
    // Only Byzantine fault-tolerant protocols define `lies`.
    const made = others.filter(({ lies }) => lies !== undefined && entry.lies === undefined);
    return made.map((other) => change(other, 'it tolerates Byzantine nodes'));
  }
  return others
    .filter((other) => other.operations === entry.operations && promises(other, violated))
    .map((other) => change(other, `it guarantees ${violated}`));
}

/** For each consistency level, the levels that are at least as strong. */
const stronger: Readonly<Record<string, readonly string[]>> = {
  linearizable: ['linearizable'],
  serializable: ['linearizable'],
  sequential: ['linearizable', 'sequential'],
  causal: ['linearizable', 'sequential', 'causal'],
  'causal-memory': ['linearizable', 'sequential'],
  'causal-convergence': ['linearizable', 'sequential'],
  'read-committed': ['linearizable', 'strong-snapshot-isolation'],
};

function promises(entry: ProtocolEntry, violated: string): boolean {
  if (entry.invariants.some(({ id }) => id === violated)) return true;
  const [group, level = ''] = violated.split('/');
  return group === 'history' && stronger[level]?.includes(entry.consistency) === true;
}

/** Ports the scenario to another protocol, and keeps the options that it accepts. */
function movedTo(entry: ProtocolEntry, scenario: Scenario, violated: string): Scenario {
  const {
    initial: _initial,
    invariants: _invariants,
    consistency_requirement: _,
    ...rest
  } = scenario;
  const known = Object.entries(scenario.options).filter(([name, value]) => {
    const options = { [name]: value };
    const { nodes } = scenario.cluster_config;
    return (
      entry.optionsSchema.strict().safeParse(options).success &&
      (entry.optionProblems?.(options, nodes, false) ?? []).length === 0
    );
  });
  const isKnown = violated.startsWith('history/');
  return {
    ...rest,
    protocol: entry.name,
    mutants: [],
    options: Object.fromEntries(known),
    ...(isKnown ? { invariants: [violated] } : {}),
  };
}
