/**
 * Whose turn it is. Node's own modules serve the whole process; where they reach time, chance or
 * the network they ask here on whose behalf, and so does all code that several programs share.
 */
import type { Context } from 'node:vm';
import type { Running } from './inside/running.ts';
import type { TakeStep } from './stand-ins/bridge.ts';

interface Runtime {
  /** The program that runs at this moment; null: nobody's, the host's own code. */
  current: Running | null;
  /** The one that ran last: a promise that nobody caught is found after its turn. */
  last: Running | null;
  /** Node is made to look for such promises; the caller's own ticks wait until that is over. */
  settling: boolean;
  /** Called when that is over. */
  settled: () => void;
  /** A debugger looks on: programs bring source maps, and run though it is known what follows. */
  isInspected: boolean;
  /** The realm in which programs live. */
  context: Context;
  /** Large parts of the realm, evaluated when somebody first needs them. */
  loadPart: (name: string) => unknown;
  /** Gives a step to the real server behind a stand-in; see `servers/`. */
  takeStep: TakeStep | null;
  /** Prototypes, classes and modules on which each program's changes are kept apart. */
  sharedObjects: WeakSet<object>;
  watch: (module: unknown) => void;
  asKeeper: (keeper: Running, work: () => void) => void;
  /** Where a place of a bundle is in people's own files. */
  sourcePlace: (file: string, line: number, column: number) => string | null;
  /** Called when a program connects or writes to a socket; set only while `waits.ts` replays. */
  onSocketUse: ((link: { readonly key: string }) => void) | null;
  /** Called by `process.exit`; set only while `service/exit.ts` replays. */
  onExit: (() => void) | null;
}

export const runtime: Runtime = {
  current: null,
  last: null,
  settling: false,
  settled: () => {},
  isInspected: false,
  context: {},
  loadPart: () => {
    throw new Error('there is no realm yet');
  },
  takeStep: null,
  sharedObjects: new WeakSet(),
  watch: () => {},
  asKeeper: (_keeper, work) => work(),
  sourcePlace: () => null,
  onSocketUse: null,
  onExit: null,
};

/** The program that asks. Only code of programs calls this. */
export function running(): Running {
  const { current } = runtime;
  if (current === null) throw new Error('no program runs at this moment');
  return current;
}

/** Work of the simulator in the middle of a turn: Node's modules are the real ones for it. */
export function asHost<Result>(work: () => Result): Result {
  const { current } = runtime;
  runtime.current = null;
  try {
    return work();
  } finally {
    runtime.current = current;
  }
}
