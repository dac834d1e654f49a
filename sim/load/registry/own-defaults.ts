/** The defaults of a user's class or protocol. A check is on if the nodes show what it reads. */
import { isRaftObservation, raftProperties, stepRules } from '../../../invariants/index.ts';
import { defaultDisk, defaultNetwork, isObject, omitsDecisions } from '../../engine/index.ts';
import { timed, World, type Observation } from '../../engine/index.ts';
import {
  CLUSTER_PROGRESS,
  IDLE_PROGRESS,
  isMemberCheck,
  MEMBER_PROGRESS,
  PROGRESS,
  PROGRESS_AFTER_LIES,
} from '../../progress/index.ts';
import { performFault } from '../../faults/index.ts';
import { knownFacts, knowsPuts, mayLie, promisesOf } from '../../scenario/index.ts';
import type { ObservedChecks, ProtocolEntry, Wanted } from '../../scenario/index.ts';

type Fields = Readonly<Record<string, unknown>>;

/** The checks of safety that these fields turn on. */
export function checksOfFields(seen: Fields): string[] {
  const has = (...fields: string[]): boolean => fields.every((field) => field in seen);
  const hasVotes = Array.isArray(seen['votes']);
  const isOn = {
    'consensus/agreement': isObject(seen['decisions']),
    'consensus/voting': has('decisions', 'promised', 'accepted'),
    'consensus/same-data': has('lastApplied', 'appliedData'),
    'consensus/one-vote': hasVotes && !has('term'),
    'consensus/locks': hasVotes && has('lock', 'quorum'),
  };
  return Object.entries(isOn).flatMap(([id, on]) => (on ? id : []));
}

/** `entry` offers the checks that the class can have. */
export function checksOfClass(
  wanted: Wanted,
  entry: ProtocolEntry,
  seen: Fields,
  nodes: number,
): ObservedChecks {
  const offers = (id: string): boolean =>
    [...entry.invariants, ...(entry.unpromised ?? [])].some((one) => one.id === id);
  const isRaft = offers('raft/log-matching');
  const { workload, consistency_requirement: level = 'linearizable' } = wanted;
  const confirms = isRaft && (workload?.clients ?? 0) > 0 && level === 'linearizable';
  const asksMembers = offers(MEMBER_PROGRESS) && knowsPuts(wanted);
  // A quorum of three in four fits a Paxos too. If a member lags, the stricter check only asks.
  const isByzantineSize = nodes >= 4 && 3 * Number(seen['quorum']) >= 2 * nodes;
  const isPbft = isByzantineSize && (seen['role'] === 'primary' || seen['role'] === 'backup');
  const usual = isPbft && !isRaft ? CLUSTER_PROGRESS : MEMBER_PROGRESS;
  return {
    further: [
      ...checksOfFields(seen),
      ...(confirms ? ['raft/confirmed-write-committed'] : []),
      ...(asksMembers ? memberChecks(wanted, usual) : []),
      ...(asksMembers && isRaft && !hasLies(wanted) ? [IDLE_PROGRESS] : []),
    ],
  };
}

/** A test that names or skips one of these checks has said what its class promises. */
function memberChecks(wanted: Wanted, usual: string): string[] {
  const { invariants = [], skip = [], network_assumptions: network } = wanted;
  if ([...invariants, ...skip].some(isMemberCheck)) return [];
  if (!hasLies(wanted)) return [usual];
  // Only the lies of a search's own strategies come to an end.
  const hasOtherLies = network?.byzantine === true && network.random_lies !== false;
  return hasOtherLies || wanted.allowed_faults !== undefined ? [] : [PROGRESS_AFTER_LIES];
}

function hasLies({ network_assumptions: network }: Wanted): boolean {
  return network !== undefined && mayLie(network);
}

export type StartOf = (wanted: Wanted) => readonly Observation[];

/** `statesConsistency`: the module exports its entry, and has so chosen what clients may see. */
export function checksOfProtocol(
  wanted: Wanted,
  entry: ProtocolEntry,
  startOf: StartOf,
  statesConsistency: boolean,
): ObservedChecks {
  const all = startOf(wanted);
  const [seen] = all;
  if (seen === undefined) return { further: [] };
  const showsRaft = all.length === knownFacts(wanted).nodes && all.every(isRaftObservation);
  const isOrdered = seen.log !== null || 'decisions' in seen;
  return {
    usual: showsRaft ? [...raftProperties, ...stepRules].map(({ id }) => id) : [],
    further: [...checksOfFields({ ...seen }), ...progressOf(wanted, entry, seen, showsRaft)],
    ...(isOrdered &&
      !statesConsistency &&
      entry.promises === undefined &&
      entry.consistency === 'eventual' && { consistency: 'linearizable' }),
  };
}

function progressOf(
  wanted: Wanted,
  entry: ProtocolEntry,
  seen: Observation,
  showsRaft: boolean,
): string[] {
  if (hasLies(wanted)) return [];
  if (showsRaft) return ['raft/liveness', IDLE_PROGRESS];
  if (entry.promises !== undefined) {
    // It builds on a built-in protocol, and has that one's checks.
    const { progress, invariants } = promisesOf(entry, wanted.options ?? {}, knownFacts(wanted));
    return progress && invariants.includes('raft/log-matching') ? [IDLE_PROGRESS] : [];
  }
  const hasQuorum = seen.log !== null && seen.quorum !== undefined && !omitsDecisions(seen);
  return hasQuorum && entry.create([]).takesPuts !== false && knowsPuts(wanted) ? [PROGRESS] : [];
}

/** Returns what the nodes observe at their start. It starts them once for each setting. */
export function firstObservations(entry: ProtocolEntry): StartOf {
  const known = new Map<string, Observation[]>();
  return (wanted) => {
    const key = JSON.stringify([wanted.cluster_config?.nodes, wanted.options]);
    const seen = known.get(key) ?? observedAtStart(entry, wanted);
    known.set(key, seen);
    return seen;
  };
}

function observedAtStart(entry: ProtocolEntry, wanted: Wanted): Observation[] {
  const facts = knownFacts(wanted);
  try {
    const protocol = entry.create([]);
    const config = {
      seed: '1',
      protocol,
      options: entry.options(wanted.options ?? {}, facts, []),
      nodes: facts.nodes,
      clients: null,
      network: defaultNetwork,
      disk: defaultDisk,
      invariants: [],
      performFault,
      director: null,
      initialDurable: null,
      careful: false,
      copiesMessages: true,
    };
    const { nodes } = new World(config, timed);
    return nodes.flatMap(({ state }) => (state === null ? [] : protocol.observe(state)));
  } catch {
    // The run itself meets the same error, and reports it with its seed.
    return [];
  }
}
