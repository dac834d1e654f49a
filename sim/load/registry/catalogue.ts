/** The built-in protocols, with their invariants and mutants. */
import { historyInvariants } from '../../../invariants/history/index.ts';
import { defaultClient } from '../../../protocols/common/index.ts';
import type { Invariant } from '../../engine/index.ts';
import { clientsAreServed, coreMakesProgress, idleMembersCatchUp } from '../../progress/index.ts';
import { hasCommonClient } from '../../scenario/index.ts';
import type { Catalogue, MutantEntry, ProtocolEntry } from '../../scenario/index.ts';
import { entryModules } from '../../../protocols/entries.generated.ts';

/** These protocols are listed first. The others follow in folder order. */
const first = `raft two-phase-commit three-phase-commit commit-over-raft percolator saga
  range-partitioning replicated-ranges consistent-hashing multi-paxos pbft quorum-register
  replication chain-replication conflict-resolution broadcast consistent-cut
  two-generals`.split(/\s+/);

const rankOf = ({ name }: ProtocolEntry) =>
  first.includes(name) ? first.indexOf(name) : first.length;

const entries = entryModules
  .flatMap((module) => Object.values<ProtocolEntry>(module))
  .toSorted((a, b) => rankOf(a) - rankOf(b));

export const catalogue: Catalogue = {
  protocols: new Map(entries.map((entry) => [entry.name, entry])),
  defaultClient,
  historyInvariants,
};

/** Returns each invariant once, with the protocols that it applies to. */
export function invariants(): { readonly invariant: Invariant; readonly protocols: string[] }[] {
  const found = new Map<string, { readonly invariant: Invariant; readonly protocols: string[] }>();
  for (const { name, invariants, unpromised = [] } of entries) {
    for (const invariant of [...invariants, ...unpromised]) {
      const known = found.get(invariant.id);
      if (known === undefined) found.set(invariant.id, { invariant, protocols: [name] });
      else known.protocols.push(name);
    }
  }
  const all = entries.map(({ name }) => name);
  const common = [coreMakesProgress, idleMembersCatchUp, ...historyInvariants];
  return [
    ...found.values(),
    ...common.map((invariant) => ({ invariant, protocols: all })),
    {
      invariant: clientsAreServed,
      protocols: entries.filter(hasCommonClient).map(({ name }) => name),
    },
  ];
}

export function mutants(): readonly MutantEntry[] {
  return entries.flatMap((entry) => entry.mutants);
}
