/** Regression cases: which mutants have a trace, and where it is. */
import { existsSync } from 'node:fs';
import { subjectOf, type Subject } from '../../sim/load/run/subject.ts';
import { mutantScenario, scriptScenario } from '../../sim/load/registry/mutant-scenarios.ts';
import { catalogue, invariants } from '../../sim/load/registry/catalogue.ts';
import type { MutantEntry, ProtocolEntry } from '../../sim/scenario/index.ts';
import { writeYaml } from '../../sim/scenario/write/yaml.ts';
import { isEventual, type WorldConfig } from '../../sim/engine/index.ts';

export interface Case {
  readonly mutant: MutantEntry;
  readonly entry: ProtocolEntry;
}

const known = new Map(invariants().map(({ invariant }) => [invariant.id, invariant]));

/** Every mutant that violates a safety invariant. Liveness violations need timed runs. */
export const cases: readonly Case[] = [...catalogue.protocols.values()].flatMap((entry) =>
  entry.mutants
    .filter((mutant) => !mutant.control && safetyOf(mutant).length > 0)
    .map((mutant) => ({ mutant, entry })),
);

/** Why some of them have no trace. */
export const missing: Readonly<Record<string, string>> = {
  '2pc-active-in-backoff': 'only the passing of time shows it; test/transactions finds it',
  '2pl-younger-waits': 'only the passing of time shows it; test/transactions finds it',
  '2pc-response-not-logged': 'its shortest known trace is too large; test/transactions has a run',
  'txn-late-vote-applied-again':
    'its shortest known trace is too large; test/transactions has a run',
  'percolator-reads-not-locked':
    'its shortest known trace is too large; test/transactions finds it',
  'paxos-read-no-round': 'its history shows it at the end of a run; test/multi-paxos finds it',
  'ring-keeps-late-copy': 'only the passing of time shows it; test/partitioning has a run',
  'fallback-awaits-quiet': 'only the passing of time shows it; test/replication has a run',
  'refusals-multiply': 'its shortest known trace is too large; test/raft has a run',
  'compaction-outruns-follower': 'its shortest known trace is too large; test/raft has a run',
  'backup-refusals-multiply': 'its shortest known trace is too large; test/common has a run',
  'chain-resends-multiply': 'its shortest known trace is too large; test/common has a run',
  'late-routes-discard-range': 'its shortest known trace is too large; test/partitioning has a run',
  'split-keeps-old-copy': 'its shortest known trace is too large; test/partitioning has a run',
  'network-error-as-success': 'its history shows it at the end of a run; test/replication finds it',
};

/** A mutant's violations that a schedule can produce. */
export function safetyOf({ violates }: MutantEntry): readonly string[] {
  return violates.filter((id) => !isEventual(known.get(id) ?? { id }));
}

/** The same world without the mutant. The clients are replaced too, since they may be mutated. */
export function withoutMutant(config: WorldConfig, entry: ProtocolEntry): WorldConfig {
  const protocol = entry.create([]);
  const { clients } = config;
  if (clients === null) return { ...config, protocol };
  const client = entry.client?.(config.options, []) ?? protocol.client ?? clients.protocol;
  return { ...config, protocol, clients: { ...clients, protocol: client } };
}

/** The folder of a protocol's traces. */
export function folderOf(protocol: string): string {
  return `traces/${protocol}`;
}

/** The scenario in which a mutant is searched, checked by the invariants that its record names. */
export function searched({ mutant, entry }: Case): Subject {
  const scenario = mutantScenario(mutant, entry);
  const watched = safetyOf(mutant);
  const isNamed = watched.every((id) => known.has(id));
  const text = writeYaml({ ...scenario, ...(isNamed ? { invariants: [...watched] } : {}) });
  return subjectOf(text, `${mutant.id}.yaml`, catalogue);
}

/** The mutant's script as a scenario; null when it has none. */
export function scripted({ mutant }: Case): Subject | null {
  const scenario = scriptScenario(mutant);
  return scenario && subjectOf(writeYaml(scenario), `${mutant.id}.yaml`, catalogue);
}

/** The protocols that have a folder of traces. */
export function shown(): readonly string[] {
  return [...catalogue.protocols.keys()].filter((protocol) => existsSync(folderOf(protocol)));
}
