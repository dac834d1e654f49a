/**
 * A process runs ahead of its synchronous calls on the disk. Its messages wait in the engine, and
 * its other outputs wait here.
 */
import type { AnyMessage, Effects, FileEffects, Plain } from '../../engine/index.ts';
import type { Act, End, Note, StoredDisk } from '../machine/index.ts';
import { beforeSync, type BeforeSync } from './checks/raft.ts';

type Shown = Readonly<Record<string, Plain>>;

/** A synchronous call in flight. */
export interface BlockedCall {
  readonly token: number;
  /** The disk before the call. */
  readonly disk: StoredDisk;
  /** The operations that complete only after it. */
  readonly ends: Note[];
  readonly before?: BeforeSync;
  /** Set if a faulty disk makes it take time: what the process has done at its later time. */
  readonly after?: { shown?: Shown; end?: End };
  /** It waits for a failpoint, and syncs nothing. */
  readonly isStall?: true;
}

interface Calling {
  disk: StoredDisk;
  shown: Shown;
  readonly blocked: BlockedCall[];
}

/** Begins a sync or a stall. `steady` is the time of the tick. */
export function beginCall(
  state: Calling,
  { synced, waiting: disk, wait }: Extract<Act, { kind: 'disk' }>,
  steady: number,
  effects: Effects<AnyMessage, string> & FileEffects,
): void {
  if (wait?.shown) show(state, wait.shown);
  if (wait?.isStall !== true) state.disk = synced;
  const token =
    (wait && effects.persistFor?.(wait.until - steady)) ??
    effects.persist({ barrier: disk !== null });
  if (disk === null) return;
  const slow = wait && { after: {}, ...(wait.isStall && { isStall: true as const }) };
  state.blocked.push({ token, disk, ends: [], ...beforeSync(state.shown), ...slow });
}

/** Where an output has to wait, if the clocks of the process are ahead. */
export function afterSlowCalls({ blocked }: Calling): BlockedCall['after'] {
  return blocked.findLast(({ after }) => after !== undefined)?.after;
}

/** Rules must not see a state that belongs to a later time. */
export function show(state: Calling, shown: Shown): void {
  (afterSlowCalls(state) ?? state).shown = shown;
}

/** The calls that the process has really reached: none after the first that takes time. */
export function reachedCalls({ blocked }: Calling): BlockedCall[] {
  const slow = blocked.findIndex(({ after }) => after !== undefined);
  return slow < 0 ? blocked : blocked.slice(0, slow + 1);
}
