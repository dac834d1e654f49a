/** A history shows what outlasts a fault only if a client reads after it. */
import type { RunFact, World } from '../../sim/engine/index.ts';
import type { Operation, TransactionInput } from '../../sim/history/index.ts';

/** The types of the operations whose result is ignored. */
export const BLIND_WRITES: ReadonlySet<string> = new Set([
  'write',
  'put',
  'append',
  'add',
  'remove',
  'enqueue',
  'release',
  'transfer',
]);

/** Never changed: forks share it. */
export interface LastFault {
  readonly struck: World['struck'];
  /** The event at which the last fault began or ended, or -1. */
  readonly event: number;
}

export const NO_FAULT: LastFault = { struck: null, event: -1 };

/** Call it after every event. */
export function lastFaultIn({ struck, eventIndex }: World, known: LastFault): LastFault {
  if (!struck || struck === known.struck) return known;
  // A request is only scheduled like a fault, and a Byzantine node may lie for ever.
  const isFault = struck.action.kind !== 'request' && struck.action.kind !== 'lie';
  return { struck, event: isFault ? eventIndex : known.event };
}

type Call = Pick<Operation, 'input' | 'outcome' | 'invokeEvent'>;

/** Nothing if no operation succeeded, which has its own reason. */
export function readFacts(
  history: readonly Call[],
  isJudged: boolean,
  fault: LastFault,
): RunFact[] {
  if (!history.some(({ outcome }) => outcome === 'ok')) return [];
  const lastRead = history.findLast(isConfirmedRead);
  if (lastRead === undefined) return ['has-history'];
  if (!isJudged) return ['has-history', 'has-unchecked-read'];
  const followsFault = fault.event >= 0 && (lastRead.invokeEvent ?? -1) >= fault.event;
  return ['has-history', followsFault ? 'has-read-after-fault' : 'has-read'];
}

/** Whether any response shows something of the state. Without one, every history is valid. */
export function showsState(history: readonly (Call & { readonly output?: unknown })[]): boolean {
  return history.some((one) => isConfirmedRead(one) || typeof one.output === 'number');
}

function isConfirmedRead({ input, outcome }: Call): boolean {
  if (outcome !== 'ok') return false;
  const { type } = input as { readonly type: string };
  if (type === 'txn') return (input as TransactionInput).ops.some(([kind]) => kind === 'r');
  return type !== 'delete' && !BLIND_WRITES.has(type);
}
