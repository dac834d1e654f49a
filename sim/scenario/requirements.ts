/** Selects the invariants to check: those that the scenario names, or the protocol's defaults. */
import type { Invariant } from '../engine/index.ts';
import { clientsAreServed } from '../faults/index.ts';
import { CLUSTER_PROGRESS, coreMakesProgress, MEMBER_PROGRESS } from '../faults/index.ts';
import { IDLE_PROGRESS, idleMembersCatchUp, PROGRESS_AFTER_LIES } from '../faults/index.ts';
import type { Catalogue, ProtocolEntry } from './catalogue.ts';
import { knownFacts, type ClusterSections } from './prepare/facts.ts';
import { EXACTLY_ONCE, promisesOf, type Promises } from './promises.ts';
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
const ADDITIONS: readonly string[] = [
  MEMBER_PROGRESS,
  CLUSTER_PROGRESS,
  PROGRESS_AFTER_LIES,
  IDLE_PROGRESS,
  clientsAreServed.id,
  'consensus/voting',
];

/** All invariants that are available for this protocol. */
export function knownInvariants(entry: ProtocolEntry, catalogue: Catalogue): readonly Invariant[] {
  const { invariants, unpromised = [] } = entry;
  return [
    ...invariants,
    ...unpromised,
    ...catalogue.historyInvariants,
    coreMakesProgress,
    idleMembersCatchUp,
    ...(hasCommonClient(entry) ? [clientsAreServed] : []),
  ];
}

const commonClients = new WeakMap<ProtocolEntry, boolean>();

/** Whether the protocol's clients are Schism's common one, or a wrapper around it. */
export function hasCommonClient(entry: ProtocolEntry): boolean {
  if (entry.nodeKind?.runsPrograms === true) return false;
  if (!commonClients.has(entry)) {
    const { client } = entry.create([]);
    commonClients.set(entry, client === undefined || client.isCommon === true);
  }
  return commonClients.get(entry) === true;
}

/** False without a list of `invariants`, and for one that only adds. */
export function replacesDefaults({ invariants: named }: Wanted, entry: ProtocolEntry): boolean {
  const isDefault = (id: string): boolean => entry.invariants.some((one) => one.id === id);
  const adds = (id: string): boolean =>
    ADDITIONS.includes(id) || !!entry.unpromised?.some((one) => one.id === id && one.isAddition);
  if (named === undefined) return false;
  return named.length === 0 || named.some((id) => !adds(id) || isDefault(id));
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
  const invariants = replacesDefaults(wanted, entry) ? wanted.invariants : undefined;
  const promises = promisesOf(entry, options, knownFacts(wanted), wanted.mutants);
  const expected = expectedIds(wanted);
  const showsHarm = expected.length + (wanted.mutants?.length ?? 0) > 0;
  const promised = entry.invariants
    .filter(({ id, isEarlyWarning }) => !(isEarlyWarning && showsHarm) || expected.includes(id))
    .map(({ id }) => id)
    .filter((id) => !promises.waived.includes(id));
  const rules = promised.filter((id) => isNodeRule(wanted, id));
  const own = invariants === undefined ? [...promised, ...named] : [...invariants, ...rules];
  const required = requiredId(wanted, entry);
  const guaranteed = invariants === undefined ? guaranteedIds(wanted, entry, promises) : [];
  const levels = required === null ? guaranteed : [required];
  const history = hasClients(wanted) ? levels : [];
  const mayCount = !promises.waived.includes(EXACTLY_ONCE) || expected.includes(EXACTLY_ONCE);
  const counted =
    invariants === undefined && mayCount && countsEffects(wanted) ? [EXACTLY_ONCE] : [];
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

/** The ids that would be checked without the list `invariants`, and that it switches off. */
export function unlistedIds(wanted: Wanted, entry: ProtocolEntry, catalogue: Catalogue): string[] {
  const { invariants: named, ...others } = wanted;
  if (named === undefined) return [];
  const chosen = chosenIds(wanted, entry, catalogue);
  return chosenIds(others, entry, catalogue).filter((id) => !chosen.includes(id));
}

/** The checks of the clients' history for a scenario that requires no level. */
function guaranteedIds(wanted: Wanted, entry: ProtocolEntry, promises: Promises): string[] {
  const usual = `history/${entry.consistency}`;
  const promised = `history/${promises.consistency}`;
  const mayBeWeaker = entry.weakenedBy?.some((key) => key in (wanted.options ?? {})) === true;
  if (wanted.default_clients && (promises.isWeakened || mayBeWeaker)) return [promised];
  // A scenario that weakens the protocol and states its own clients wants to see the harm.
  if (promises.isWeakened) return [usual];
  // A stronger level must not pre-empt a violation that the scenario expects.
  const expected = expectedIds(wanted);
  return expected.length === 0 || expected.includes(promised) ? [usual, promised] : [usual];
}

function expectedIds({ expect }: Wanted): string[] {
  return typeof expect === 'object' ? Object.keys(expect) : [];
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
