/** Selects the invariants to check: the defaults, with `invariants` and without `skip`. */
import { isEventual, type Invariant } from '../engine/index.ts';
import { clientsAreServed, coreMakesProgress, idleMembersCatchUp } from '../progress/index.ts';
import type { Catalogue, ProtocolEntry, Wanted } from './catalogue.ts';
import { knownFacts } from './prepare/facts.ts';
import { EXACTLY_ONCE, promisesOf, type Promises } from './promises.ts';
import { RULE_KINDS } from './rules.ts';
import { inFull } from './schema/clients.ts';
import { setting, type Edit } from './write/edit.ts';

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

/**
 * Whether the list `invariants` is all that is checked. It is if it says which violation the
 * scenario expects. With `slow_nodes`, a shrink has listed the checks that do not depend on time.
 */
export function checksOnlyListed(wanted: Wanted): boolean {
  const { invariants: listed, expect } = wanted;
  if (listed === undefined) return false;
  if (wanted.slow_nodes === true) return true;
  // The violation of such a run is its warning, which any monitor may give.
  if (expect === 'violates') return wanted.stop_at_warning === undefined;
  return typeof expect === 'object' && listed.some((id) => expect[id] === 'violates');
}

/** The edits for a scenario that shows a violation of `invariant`, and checks only `others` too. */
export function showingOnly(invariant: string, others: readonly string[] = []): Edit[] {
  const invariants = [...new Set([invariant, ...others])];
  return setting({ invariants, expect: { [invariant]: 'violates' } });
}

/** The ids of the invariants to check. */
export function chosenIds(
  wanted: Wanted,
  entry: ProtocolEntry,
  catalogue: Catalogue,
): readonly string[] {
  const { invariants: named = [] } = wanted;
  const defaults = defaultIds(wanted, entry, catalogue);
  const kept = checksOnlyListed(wanted)
    ? defaults.filter((id) => isNodeRule(wanted, id))
    : defaults;
  const required = hasClients(wanted) ? (requiredId(wanted, entry) ?? []) : [];
  const withNumbered = (id: string): string[] => [
    id,
    ...entry.invariants.filter(({ sharedId }) => sharedId === id).map((one) => one.id),
  ];
  const known = knownInvariants(entry, catalogue);
  const levels = [required].flat().filter((id) => known.some((one) => one.id === id));
  const skipped = wanted.skip?.flatMap(withNumbered) ?? [];
  const all = new Set([...[...kept, ...named].flatMap(withNumbered), ...levels]);
  return [...all].filter((id) => !skipped.includes(id));
}

/** All that the protocol guarantees with these options, or that a user's nodes show enough for. */
function defaultIds(wanted: Wanted, entry: ProtocolEntry, catalogue: Catalogue): string[] {
  const { options = {}, mutants = [], expect } = wanted;
  const promises = promisesOf(entry, options, knownFacts(wanted), mutants);
  const expected = expectedIds(wanted);
  const showsHarm = expected.length + mutants.length > 0;
  const known = knownInvariants(entry, catalogue);
  const { usual: observed = [], further = [], consistency } = entry.observedChecks?.(wanted) ?? {};
  const usual = [...entry.invariants, ...known.filter(({ id }) => observed.includes(id))]
    .filter(({ id, isEarlyWarning }) => !(isEarlyWarning && showsHarm) || expected.includes(id))
    .map(({ id }) => id)
    .filter((id) => !promises.waived.includes(id));
  // Further checks must not pre-empt the violation that the scenario sets out to show.
  const showsViolation = typeof expect === 'object' && Object.values(expect).includes('violates');
  const isWanted = (id: string): boolean => {
    const check = known.find((one) => one.id === id);
    if (check === undefined || (showsViolation && !expected.includes(id))) return false;
    return expect !== 'standstill' || !isEventual(check);
  };
  const hasLevel = hasClients(wanted) && wanted.consistency_requirement === undefined;
  const levels = hasLevel ? guaranteedIds(wanted, entry, promises) : [];
  const observedLevel = hasLevel && consistency !== undefined ? [`history/${consistency}`] : [];
  const mayCount = !promises.waived.includes(EXACTLY_ONCE) || expected.includes(EXACTLY_ONCE);
  const counted = mayCount && countsEffects(wanted) ? [EXACTLY_ONCE] : [];
  return [
    ...usual,
    ...[...promises.further, ...further, ...observedLevel].filter(isWanted),
    ...[...levels, ...counted].filter((id) => known.some((one) => one.id === id)),
  ];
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

/** A scenario's own rules are always checked. */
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

/** Code with another workload need not know `put`. */
export function knowsPuts({ workload }: Wanted): boolean {
  return !workload || ['map', 'register'].includes(inFull(workload.operations).kind);
}

/** Whether the effects of the operations can be counted in what clients read. */
export function countsEffects(wanted: Wanted): boolean {
  const { workload } = wanted;
  if (workload === undefined || !hasClients(wanted)) return false;
  return ['append', 'counter', 'list-append'].includes(inFull(workload.operations).kind);
}
