/** Replays a process to find the line of the user's code that caused its exit. */
import { callSites, findHoldings, frameOf, isOwn, runtime } from '../../../node/index.ts';
import type { Process } from '../../../machine/index.ts';

export interface Exit {
  /** What emitted an "error" event without a listener: `pool`, `client`, or a class name. */
  readonly emitter: string | null;
  /** Where the user's code created that emitter, or else called `process.exit`. */
  readonly place: string | null;
}

const FRAMES = 30;

export function findExit(life: Process): Exit {
  let exited: NodeJS.CallSite[] | undefined;
  runtime.onExit = function record() {
    exited ??= callSites(record, FRAMES);
  };
  try {
    const { unhandled } = findHoldings(life);
    if (exited === undefined && unhandled !== null) {
      return { emitter: nameOf(unhandled.emitter), place: unhandled.place };
    }
    return { emitter: null, place: exited?.map(frameOf).find(isOwn)?.place ?? null };
  } finally {
    runtime.onExit = null;
  }
}

function nameOf(name: string): string {
  // The clients of node-redis have generated classes.
  if (/^(?:Class|Commander|Redis)$/.test(name)) return 'client';
  return /pool|client|socket|request|server|stream/i.exec(name)?.[0].toLowerCase() ?? name;
}
