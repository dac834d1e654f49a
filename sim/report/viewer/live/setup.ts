/** The scenario of a live cluster, and the rules that a teacher can switch off in it. */
import { isEventual } from '../../../engine/index.ts';
import { catalogue } from '../../../load/registry/index.ts';
import {
  loadScenario,
  prepare,
  promisesOf,
  USUAL_FACTS,
  writeYaml,
  type Catalogue,
  type MutantEntry,
} from '../../../scenario/index.ts';
import { catalogueIn } from '../fork/engine.ts';
import { lampIds, liveProtocols } from '../model/scene.ts';
import { isPaperProtocol } from './protocols.ts';
import type { Breakable, Setup } from './request.ts';

export const LATENCY_MS = 15;

/** Short timeouts keep a class from waiting, and snapshots keep the memory level. */
const paperOptions: Readonly<Record<string, object>> = {
  raft: { election_timeout_ms: [120, 240], heartbeat_ms: 60, snapshot_threshold: 32 },
  'multi-paxos': { election_timeout_ms: [120, 240], heartbeat_ms: 60, snapshot_threshold: 32 },
};

/** With the user's module that `protocol` names, if any. Throws if the page lacks it. */
export function catalogueOf(protocol: string): Catalogue {
  const known = catalogueIn(writeYaml({ protocol }));
  if (typeof known === 'string') throw new Error(known);
  return known;
}

/**
 * The safety invariants. Of those that a user's module inherits from a built-in protocol, only the
 * paper's have a lamp.
 */
export function lampsOf(protocol: string, known = catalogueOf(protocol)): string[] {
  if (isPaperProtocol(protocol)) return lampIds(protocol);
  const entry = known.protocols.get(protocol);
  const stated = liveProtocols.flatMap(lampIds);
  const auxiliary = liveProtocols
    .flatMap((name) => catalogue.protocols.get(name)?.invariants ?? [])
    .map(({ id }) => id)
    .filter((id) => !stated.includes(id));
  const waived = entry === undefined ? [] : promisesOf(entry, {}, USUAL_FACTS).waived;
  const omitted = new Set([...auxiliary, ...waived]);
  return (entry?.invariants ?? [])
    .filter((one) => !isEventual(one) && !omitted.has(one.id))
    .map(({ id }) => id);
}

/** The fields of the scenario, without a schedule. */
export function fieldsOf(
  { protocol, nodes, mutant, hasClient, seed, options, goal }: Setup,
  byzantine: readonly string[],
  known: Catalogue,
): Record<string, unknown> {
  const arrivals = { kind: 'closed', pause_min: '100ms', pause_max: '200ms' };
  const operations = known.protocols.get(protocol)?.operations ?? { kind: 'register', reads: 0 };
  const workload = { clients: 1, operations, arrivals };
  // A full batch would carry the new leader's entry too, and hide bugs such as Figure 8.
  const single = protocol === 'raft' && mutant !== null ? { max_entries: 1 } : {};
  const fields = {
    name: `a live session of ${protocol}`,
    protocol,
    options: isPaperProtocol(protocol) ? { ...paperOptions[protocol], ...single } : { ...options },
    cluster_config: { nodes },
    network_assumptions: { latency_ms: LATENCY_MS, ...(byzantine.length > 0 && { byzantine }) },
    ...((byzantine.length > 0 || nodes < 4) && { beyond_tolerance: true }),
    disk: { sync_ms: 0 },
    ...(hasClient && { workload }),
    duration: '2h',
    max_events: 1_000_000_000,
    seed: seed ?? 1,
    mutants: mutant === null ? [] : [mutant],
  };
  return { ...fields, ...checkingOnly(goal ? [goal] : lampsOf(protocol, known), fields, known) };
}

/** The keys with which a scenario has just these checks, so that no other ends the session. */
function checkingOnly(lamps: readonly string[], fields: object, known: Catalogue): object {
  const loaded = loadScenario(writeYaml(fields), { file: 'live.yaml', catalogue: known });
  // The session reports what is wrong with the fields.
  if (!loaded.ok || lamps.length === 0) return {};
  const { world } = prepare(loaded.scenario, { seed: '1', catalogue: known });
  const usual = world.invariants.map(({ id }) => id);
  const needsNames = lamps.some((id) => !usual.includes(id));
  const skip = usual.filter((id) => !lamps.includes(id));
  return { ...(needsNames && { invariants: lamps }), ...(skip.length > 0 && { skip }) };
}

/** The faults that the stage has a control for. */
const BY_HAND = new Set(['crash', 'reorder', 'partition', 'loss', 'duplicate', 'liar', 'backup']);

/** The mutants that the stage's controls can expose to one of its lamps. */
export function mutantsOf(protocol: string): MutantEntry[] {
  const lamps = lampsOf(protocol);
  return (catalogueOf(protocol).protocols.get(protocol)?.mutants ?? []).filter(
    ({ control, needs, violates }) =>
      !control &&
      needs.every((need) => BY_HAND.has(need)) &&
      violates.some((id) => lamps.includes(id)),
  );
}

export const breakableIn = (protocol: string): Breakable[] =>
  mutantsOf(protocol).map(({ id, description, minNodes }) => ({ id, description, minNodes }));
