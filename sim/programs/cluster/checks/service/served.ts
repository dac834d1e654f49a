/** Which kinds of requests have been served in a run, and which have only failed. */
import { runFact, type RunFact } from '../../../../engine/index.ts';
import { maskSecrets } from '../../../../support/io/index.ts';
import type { Seen } from './monitor.ts';
import { withoutIds, writes } from './routes.ts';

interface Kinds {
  readonly succeeded: readonly string[];
  /** For each kind: its highest status outside the faults. */
  readonly failed: ReadonlyMap<string, number>;
}

/** Replaced, never changed: forks share it. */
export type Served = Readonly<Record<'read' | 'write', Kinds>>;

const NO_KINDS: Kinds = { succeeded: [], failed: new Map() };
export const NONE_SERVED: Served = { read: NO_KINDS, write: NO_KINDS };

/** Ids without a digit make ever new kinds. */
const MOST_KINDS = 50;

/** Whether a request was answered before the first fault, after the last has ended, or between. */
export type Period = 'before faults' | 'during faults' | 'after faults';

export function withRequest(served: Served, request: Seen, period: Period): Served {
  const [access, status] = [writes(request) ? 'write' : 'read', request.outcome] as const;
  if (typeof status !== 'number') return served;
  const { succeeded, failed } = served[access];
  const kind = withoutIds(maskSecrets(request.text));
  if (succeeded.includes(kind)) return served;
  // A read that finds nothing has worked too.
  if (status < (access === 'read' ? 500 : 400)) {
    const hasRoom = succeeded.length < MOST_KINDS || failed.has(kind);
    return hasRoom ? { ...served, [access]: { succeeded: [...succeeded, kind], failed } } : served;
  }
  // A fault may have lost what a write refers to. And a full list may lack an earlier success.
  const isLateError = period === 'after faults' && status >= 500 && succeeded.length < MOST_KINDS;
  const counts = period === 'before faults' || isLateError;
  const isNews = counts && status > (failed.get(kind) ?? 0) && failed.size < MOST_KINDS;
  if (!isNews) return served;
  return { ...served, [access]: { succeeded, failed: new Map(failed).set(kind, status) } };
}

export function servedFacts(served: Served): RunFact[] {
  return (['write', 'read'] as const).flatMap((access) => [
    ...served[access].succeeded.map((request) => runFact(`${access}-request-succeeded`, request)),
    ...Array.from(served[access].failed, ([request, status]) =>
      runFact(`${access}-request-failed`, { request, status }),
    ),
  ]);
}
