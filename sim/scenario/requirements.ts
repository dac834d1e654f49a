/** Selects the invariants to check: those that the scenario names, or the protocol's defaults. */
import type { Invariant } from '../engine/index.ts';
import { CLUSTER_PROGRESS, coreMakesProgress, MEMBER_PROGRESS } from '../faults/index.ts';
import type { Catalogue, ProtocolEntry } from './catalogue.ts';
import { knownFacts, type ClusterSections } from './prepare/facts.ts';
import { promisesOf } from './promises.ts';
import type { Scenario } from './schema/scenario.ts';
import { RULE_KINDS, type RuleKind } from './rules.ts';
import { inFull } from './schema/clients.ts';

/** The sections that the selection depends on. Any of them may be missing or invalid. */
export type Wanted = Partial<
  Pick<Scenario, 'invariants' | 'skip' | 'consistency_requirement' | 'workload' | 'options'> &
    Pick<Scenario, 'mutants' | 'expect' | 'default_clients' | 'programs' | RuleKind> &
    ClusterSections
>;

/** A list of only these adds to the defaults: a test that asks for them still wants the rest. */
const ADDITIONS: readonly string[] = [MEMBER_PROGRESS, CLUSTER_PROGRESS, 'consensus/voting'];

/** All invariants that are available for this protocol. */
export function knownInvariants(entry: ProtocolEntry, catalogue: Catalogue): readonly Invariant[] {
  const { invariants, unpromised = [] } = entry;
  return [...invariants, ...unpromised, ...catalogue.historyInvariants, coreMakesProgress];
}

/**
 * Returns the ids to check. The default is every invariant that the protocol guarantees with these
 * options, plus the required consistency level, or else the level that the protocol guarantees.
 */
export function chosenIds(
  wanted: Wanted,
  entry: ProtocolEntry,
  catalogue: Catalogue,
): readonly string[] {
  const { invariants: named = [], options = {} } = wanted;
  const isDefault = (id: string): boolean => entry.invariants.some((one) => one.id === id);
  const adds = (id: string): boolean =>
    ADDITIONS.includes(id) || !!entry.unpromised?.some((one) => one.id === id && one.isAddition);
  const isAddition = named.length > 0 && named.every((id) => adds(id) && !isDefault(id));
  const invariants = isAddition ? undefined : wanted.invariants;
  const { waived, consistency, isWeakened } = promisesOf(entry, options, knownFacts(wanted));
  const expected = typeof wanted.expect === 'object' ? Object.keys(wanted.expect) : [];
  const showsHarm = expected.length + (wanted.mutants?.length ?? 0) > 0;
  const promised = entry.invariants
    .filter(({ id, isEarlyWarning }) => !(isEarlyWarning && showsHarm) || expected.includes(id))
    .map(({ id }) => id)
    .filter((id) => !waived.includes(id));
  const rules = promised.filter((id) => isNodeRule(wanted, id));
  const own = invariants === undefined ? [...promised, ...named] : [...invariants, ...rules];
  // A scenario that weakens the protocol and states its own clients wants to see the harm.
  const usual = isWeakened && !wanted.default_clients ? entry.consistency : consistency;
  const guaranteed = invariants === undefined ? `history/${usual}` : null;
  const level = requiredId(wanted, entry) ?? guaranteed;
  const history = hasClients(wanted) && level !== null ? [level] : [];
  const counted = invariants === undefined && countsEffects(wanted) ? ['history/exactly-once'] : [];
  const known = knownInvariants(entry, catalogue).map(({ id }) => id);
  const withNumbered = (id: string): string[] => [
    id,
    ...entry.invariants.filter(({ sharedId }) => sharedId === id).map((one) => one.id),
  ];
  const added = [...history, ...counted].filter((id) => known.includes(id));
  const skipped = wanted.skip?.flatMap(withNumbered) ?? [];
  const all = new Set([...own.flatMap(withNumbered), ...added]);
  return [...all].filter((id) => !skipped.includes(id));
}

/** A list of `invariants` chooses among those of the protocol, and keeps the scenario's rules. */
function isNodeRule(wanted: Wanted, id: string): boolean {
  if (wanted.programs !== undefined) return false;
  return RULE_KINDS.some((kind) => wanted[kind] !== undefined && id.startsWith(`${kind}/`));
}

/** The ids of the invariants that a run can break without any harm. */
export function earlyWarningsOf({ invariants, internal = [] }: ProtocolEntry): readonly string[] {
  return invariants
    .filter(({ id, isEarlyWarning }) => isEarlyWarning ?? internal.includes(id))
    .map(({ id }) => id);
}

/** The invariant that checks `consistency_requirement`, or null if the scenario states none. */
export function requiredId(wanted: Wanted, entry?: Pick<ProtocolEntry, 'decides'>): string | null {
  const { consistency_requirement: level, options = {} } = wanted;
  return level === undefined ? null : (entry?.decides?.(level, options) ?? `history/${level}`);
}

function hasClients({ workload }: Wanted): boolean {
  return workload !== undefined && workload.clients > 0;
}

/** Whether the effects of the operations can be counted in what clients read. */
export function countsEffects(wanted: Wanted): boolean {
  const { workload } = wanted;
  if (workload === undefined || !hasClients(wanted)) return false;
  return ['append', 'counter', 'list-append'].includes(inFull(workload.operations).kind);
}
