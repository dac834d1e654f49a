/** What a protocol promises with given options and nodes. Defaults, warnings and tests ask here. */
import { isEventual } from '../engine/index.ts';
import type { ExtraFault, FaultName } from '../faults/index.ts';
import type { ClusterFacts, ProtocolEntry, StatedPromises } from './catalogue.ts';
import { extraFaultNames } from './schema/extra-faults.ts';

type ConsistencyLevel = ProtocolEntry['consistency'];

export interface Promises {
  /** The ids of the protocol's invariants that hold in every run. */
  readonly invariants: readonly string[];
  /**
   * The ids of the checks of the clients' history that hold. Replicas forget a request after
   * `dedupWindowMs` by their clocks, so in a longer run a late retry may break them.
   */
  readonly history: readonly string[];
  /** Those of `invariants` that the entry lists under `unpromised`, because they may not hold. */
  readonly further: readonly string[];
  /** The ids of the default checks that do not apply. They are checked only on request. */
  readonly waived: readonly string[];
  /** The ids of the invariants that can have nothing to check. */
  readonly idle: readonly string[];
  readonly consistency: ConsistencyLevel;
  /** Whether the options give up the protocol's usual level, so that default clients skip it. */
  readonly isWeakened: boolean;
  /** Whether the cluster makes progress once the faults have ended. */
  readonly progress: boolean;
}

type Written = Readonly<Record<string, unknown>>;

const WEAKEST_FIRST: readonly ConsistencyLevel[] = [
  'nothing',
  'read-uncommitted',
  'eventual',
  'causal',
  'strong-snapshot-isolation',
  'sequential',
  'linearizable',
];

const CAUSAL = ['causal', 'causal-memory', 'causal-convergence', 'eventual'];

/** The levels that a scenario can require, and that follow from each level. */
const IMPLIED: Readonly<Record<ConsistencyLevel, readonly string[]>> = {
  nothing: [],
  'read-uncommitted': ['read-uncommitted'],
  eventual: ['eventual'],
  causal: ['causal', 'eventual'],
  'strong-snapshot-isolation': ['strong-snapshot-isolation', 'eventual'],
  sequential: ['sequential', ...CAUSAL],
  linearizable: ['linearizable', 'strong-snapshot-isolation', 'sequential', ...CAUSAL],
};

export const EXACTLY_ONCE = 'history/exactly-once';
const EVENTUAL = 'history/eventual';

/** `written` are the options as a scenario writes them. They need not be valid. */
export function promisesOf(
  entry: ProtocolEntry,
  written: Written,
  facts: ClusterFacts,
  mutants: readonly string[] = [],
): Promises {
  const stated = statedBy(entry, written, facts, mutants);
  const { consistency: level = entry.consistency } = stated;
  const { waived = [], atRisk = [], kept = [], idle = [] } = stated;
  const progress = (stated.progress ?? true) && !maySaturate(facts);
  const isKept = (id: string): boolean => !waived.includes(id) && !atRisk.includes(id);
  const usual = entry.invariants.filter(({ id }) => isKept(id));
  const further = (entry.unpromised ?? []).filter(({ id }) => kept.includes(id));
  const holding = [...usual, ...further].filter((one) => progress || !isEventual(one));
  const isWeakened = WEAKEST_FIRST.indexOf(level) < WEAKEST_FIRST.indexOf(entry.consistency);
  // Without deduplication, a retry takes effect again.
  const isConsistent = facts.deduplicate && !atRisk.includes(`history/${level}`);
  const history = [
    ...IMPLIED[level].map((implied) => `history/${implied}`),
    ...(isWeakened ? [] : [EXACTLY_ONCE]),
  ];
  return {
    invariants: holding.map(({ id }) => id),
    history: history.filter((id) => isConsistent && isKept(id) && (progress || id !== EVENTUAL)),
    further: further.filter((one) => holding.includes(one)).map(({ id }) => id),
    waived,
    idle,
    consistency: isConsistent ? level : 'nothing',
    isWeakened,
    progress,
  };
}

/** A node may receive this many messages from each node, and its clients, within one latency. */
const BUSIEST_LINK = 20;
/** With many clients, each of their requests may cause this many on one link. */
const PER_CLIENT = 2;

/** Queues then grow without a fault, and no timeout that is derived from the latency suffices. */
function maySaturate({ messageCostMs = 0, nodes, latencyMs, clients = 0 }: ClusterFacts): boolean {
  return Math.max(BUSIEST_LINK, PER_CLIENT * clients) * nodes * messageCostMs > latencyMs;
}

/** A node loses or changes what it has synced. */
const OF_SYNCED_DATA: readonly FaultName[] = ['wipe', 'corrupt'];
/** A fault model cannot keep these within the bound of a lease. A search without a model does. */
const OF_CLOCKS: readonly FaultName[] = ['clock', 'clock-bump', 'clock-strobe', 'clock-drift'];
/** A message or a timer comes late or never, although its node has not failed. */
const OF_TIMING: readonly FaultName[] = [
  'partition',
  'one-way',
  'loss',
  'delay',
  'reorder',
  'replay-old',
  'pause',
  'stall',
  'break',
  'one-sided-break',
  'blackhole',
  'disk',
  'clock-drift',
];

/** The kinds of faults under which no promise holds. All others are tolerated, also new ones. */
export function untoleratedFaults(
  entry: ProtocolEntry,
  written: Written,
  facts: ClusterFacts,
  mutants: readonly string[] = [],
): readonly FaultName[] {
  const protocol = entry.create(mutants);
  const driftBound = protocol.driftBoundPpm?.(entry.options(written, facts, mutants)) ?? null;
  // Without a `tear` of the protocol's own, a torn write keeps only some of its fields.
  const mayTearApart = protocol.tear === undefined && protocol.durable.length > 1;
  return [
    ...OF_SYNCED_DATA,
    ...(mayTearApart ? (['torn-write'] as const) : []),
    ...(driftBound === null ? [] : OF_CLOCKS),
    ...(protocol.assumesSynchrony === true ? OF_TIMING : []),
    ...(statedBy(entry, written, facts, mutants).untolerated ?? []),
  ];
}

/** The kinds of `extra_faults` under which the promises hold. */
export function toleratedExtraFaults(
  entry: ProtocolEntry,
  written: Written,
  facts: ClusterFacts,
  mutants: readonly string[] = [],
): ExtraFault[] {
  const untolerated: readonly string[] = untoleratedFaults(entry, written, facts, mutants);
  const { progress = true, survivesLastingCut = false } = statedBy(entry, written, facts, mutants);
  return extraFaultNames.filter((kind) => {
    if (kind === 'lasting-cut') return survivesLastingCut && progress && !maySaturate(facts);
    return !untolerated.includes(kind === 'cut-broadcast' ? 'crash' : kind);
  });
}

/** `weakenedBy` and `waives` are the short forms of an entry without `promises`. */
function statedBy(
  entry: ProtocolEntry,
  written: Written,
  facts: ClusterFacts,
  mutants: readonly string[],
): StatedPromises {
  if (entry.promises !== undefined) {
    const isValid = entry.optionsSchema.safeParse(written).success;
    return entry.promises(isValid ? written : {}, facts, mutants);
  }
  const mayBeWeaker = entry.weakenedBy?.some((key) => key in written) === true;
  return { waived: entry.waives?.(written) ?? [], ...(mayBeWeaker && { consistency: 'nothing' }) };
}
