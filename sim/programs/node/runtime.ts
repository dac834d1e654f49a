/**
 * Tracks which program is running. Node's own modules and shared packages serve all programs. When
 * they need time, randomness or the network, they look up the current program here.
 */
import type { Context } from 'node:vm';
import { learnSecretsIn } from '../../support/io/index.ts';
import type { Module, Running, Source } from './inside/running.ts';
import type { TakeStep } from './bridge.ts';

/** @public The realm's bundle takes it from here, so that the host learns of a failed check. */
export { ensure } from '../../engine/simulator-bug.ts';

/** @public Node's own function, which the realm's global of that name hides. */
export const cloneOnHost: typeof structuredClone = globalThis.structuredClone;

/** Learns what a program does, while its caller is on the stack. */
interface Tracer {
  readonly onStart: () => void;
  readonly onFileCall: () => void;
  readonly onDatagram: () => void;
  /** These get the key of the connection. */
  readonly onConnect: (key: string) => void;
  readonly onWrite: (key: string, bytes: Buffer) => void;
  /** Binds a write that must wait for its connection to the present caller. */
  readonly carry: (work: () => void) => () => void;
}

interface Runtime {
  /** The program that is running; null while the host's own code runs. */
  current: Running | null;
  /** The program that ran last. Its unhandled rejections are detected only after its tick. */
  last: Running | null;
  /**
   * True while Node looks for unhandled rejections. The caller's `nextTick` callbacks wait
   * meanwhile.
   */
  settling: boolean;
  /** Called when `settling` ends. */
  settled: () => void;
  /**
   * A debugger is attached. Programs include source maps, and run even if their outputs are cached.
   */
  isInspected: boolean;
  /** A program in this thread has got a result of `Math` that differs from the host's. */
  hasMathDiffered: boolean;
  /** The context of the realm. */
  context: Context;
  /** Evaluates a large part of the realm on first use. */
  loadPart: (name: string) => unknown;
  /** Gives a step to the real server behind a stand-in; see `stand-ins/postgres/host/`. */
  takeStep: TakeStep | null;
  /** Prototypes, classes and modules on which each program's changes are isolated. */
  sharedObjects: WeakSet<object>;
  /** Schism's proxies around data that `structuredClone` accepts on Node. */
  readonly ownProxies: WeakSet<object>;
  watch: (module: unknown) => void;
  claimGlobals: (it: Running) => void;
  asKeeper: (keeper: Running, work: () => void) => void;
  /** Maps a position in compiled code to the user's source file. */
  sourcePlace: (file: string, line: number, column: number) => string | null;
  /** The source text that begins at such a position. */
  sourceFrom: (file: string, line: number, column: number) => string | null;
  /** Called when a program connects or writes to a socket; set only while `waits.ts` replays. */
  onSocketUse: ((link: { readonly key: string }) => void) | null;
  /** Called for an uncaught error, with its promise if any; set only while `waits.ts` replays. */
  onUncaught: ((promise: unknown) => void) | null;
  /** Called for each of `Outputs.uncaught`; set only while `held/` replays. */
  onUnhandled: ((error: unknown) => void) | null;
  /** Set only while `callers/` replays. */
  tracer: Tracer | null;
  /** Called by `process.exit`; set only while `service/exit.ts` replays. */
  onExit: (() => void) | null;
  /** Called after a file is evaluated, and by `fetch`; set only while `held/` replays. */
  onEvaluate: ((source: Source, module: Module) => void) | null;
  onFetch: ((target: unknown) => void) | null;
  /** Cleanup that must wait until no code of a program is on the stack. */
  readonly afterTick: (() => void)[];
}

export const runtime: Runtime = {
  current: null,
  last: null,
  settling: false,
  settled: () => {},
  isInspected: false,
  hasMathDiffered: false,
  context: {},
  loadPart: () => {
    throw new Error('there is no realm yet');
  },
  takeStep: null,
  sharedObjects: new WeakSet(),
  ownProxies: new WeakSet(),
  watch: () => {},
  claimGlobals: () => {},
  asKeeper: (_keeper, work) => work(),
  sourcePlace: () => null,
  sourceFrom: () => null,
  onSocketUse: null,
  onUncaught: null,
  onUnhandled: null,
  tracer: null,
  onExit: null,
  onEvaluate: null,
  onFetch: null,
  afterTick: [],
};

/** The program that is running. Only code of programs calls this. */
export function running(): Running {
  const { current } = runtime;
  if (current === null) throw new Error('no program is running');
  return current;
}

/** Like `new Proxy`, but a program can clone the result. */
export function cloneableProxy<Data extends object>(data: Data, handler: ProxyHandler<Data>): Data {
  const proxy = new Proxy(data, handler);
  runtime.ownProxies.add(proxy);
  return proxy;
}

/** Runs simulator code in the middle of a tick, with Node's modules unpatched. */
export function asHost<Result>(work: () => Result): Result {
  const { current } = runtime;
  runtime.current = null;
  try {
    return work();
  } finally {
    runtime.current = current;
  }
}

/** Call it for each file of the host that a program reads. */
export const noteRead = (path: string): void => asHost(() => learnSecretsIn(path));
