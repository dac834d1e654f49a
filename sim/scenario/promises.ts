/** What a protocol promises with given options and nodes. Defaults, warnings and tests ask here. */
import { isEventual } from '../engine/index.ts';
import type { ClusterFacts, ProtocolEntry, StatedPromises } from './catalogue.ts';

type ConsistencyLevel = ProtocolEntry['consistency'];

export interface Promises {
  /** The ids of the protocol's invariants that hold in every run. */
  readonly invariants: readonly string[];
  /** The ids of the entry's `invariants` that are checked only on request. */
  readonly waived: readonly string[];
  /** The ids of the invariants that can have nothing to check. */
  readonly idle: readonly string[];
  readonly consistency: ConsistencyLevel;
  /** Whether `consistency` is weaker than the level for which the protocol is known. */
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

/** `written` are the options as a scenario writes them. They need not be valid. */
export function promisesOf(
  entry: ProtocolEntry,
  written: Written,
  facts: ClusterFacts,
  mutants: readonly string[] = [],
): Promises {
  const stated = statedBy(entry, written, facts, mutants);
  const { consistency = entry.consistency, progress = true } = stated;
  const { waived = [], atRisk = [], onRequest = [], idle = [] } = stated;
  const usual = entry.invariants.filter(({ id }) => !waived.includes(id) && !atRisk.includes(id));
  const further = (entry.unpromised ?? []).filter(({ id }) => onRequest.includes(id));
  const holding = [...usual, ...further].filter((one) => progress || !isEventual(one));
  return {
    invariants: holding.map(({ id }) => id),
    waived,
    idle,
    consistency,
    isWeakened: WEAKEST_FIRST.indexOf(consistency) < WEAKEST_FIRST.indexOf(entry.consistency),
    progress,
  };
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
