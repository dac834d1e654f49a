/**
 * Synchronous calls that wait for a faulty disk. JavaScript cannot be suspended, so the call moves
 * the clocks of its process and returns. The node holds back all that follows until that time.
 */
import { running } from '../../runtime.ts';

/** When a sync that begins now ends, on the steady clock. Undefined if the disk is not slow. */
export function endOfSlowSync(): number | undefined {
  const { slowSyncs = [], steady, startOptions } = running();
  const ends = slowSyncs.map(({ takesMs, latestEnd }) => Math.min(steady + takesMs, latestEnd));
  const end = Math.max(steady, ...ends);
  return end > steady && startOptions.isStandIn !== true ? end : undefined;
}

/** What the process has written to its sockets so far leaves before the wait. */
export function blockUntil(end: number): void {
  const it = running();
  for (const link of it.pendingOutput.splice(0)) link.flush();
  it.wall += end - it.steady;
  it.steady = it.blockedUntil = end;
}

export function stallCall(ms: number): void {
  const it = running();
  blockUntil(it.steady + ms);
  it.world.stall?.({ ...it.disk }, it.steady);
}
