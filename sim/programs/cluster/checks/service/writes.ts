/** Which kinds of requests that write have succeeded in a run, and which have only failed. */
import { runFact, type RunFact } from '../../../../engine/index.ts';
import { maskSecrets } from '../../../../support/io/index.ts';
import type { Seen } from './monitor.ts';
import { withoutIds, writes } from './routes.ts';

/** Replaced, never changed: forks share it. */
export interface Writes {
  readonly succeeded: readonly string[];
  /** For each kind: its highest status before any fault. */
  readonly failed: ReadonlyMap<string, number>;
}

export const NO_WRITES: Writes = { succeeded: [], failed: new Map() };

/** Ids without a digit make ever new kinds. */
const MOST_KINDS = 50;

export function withRequest(known: Writes, request: Seen, isBeforeFaults: boolean): Writes {
  const [{ succeeded, failed }, status] = [known, request.outcome];
  if (!writes(request) || typeof status !== 'number') return known;
  const kind = withoutIds(maskSecrets(request.text));
  if (succeeded.includes(kind)) return known;
  if (status < 400) {
    const hasRoom = succeeded.length < MOST_KINDS || failed.has(kind);
    return hasRoom ? { succeeded: [...succeeded, kind], failed } : known;
  }
  const isNews = isBeforeFaults && status > (failed.get(kind) ?? 0) && failed.size < MOST_KINDS;
  return isNews ? { succeeded, failed: new Map(failed).set(kind, status) } : known;
}

export function writeFacts({ succeeded, failed }: Writes): RunFact[] {
  return [
    ...succeeded.map((request) => runFact('write-request-succeeded', request)),
    ...Array.from(failed, ([request, status]) =>
      runFact('write-request-failed', { request, status }),
    ),
  ];
}
