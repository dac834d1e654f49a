/**
 * Knows, during a replay, for which call of the user's code a program is working. Libraries rarely
 * write with their caller on the stack, so the caller is tracked through promises and callbacks.
 */
import type { Work } from '../patches/swap.ts';
import { callSites, frameOf } from '../waits.ts';

/** All that one line of the user's code has asked for during one input. */
export interface UserCall {
  readonly place: string;
  /** The package that it has called; undefined for Node itself. */
  readonly library: string | undefined;
  /** The tracker's count of outputs when it began. */
  readonly beganAt: number;
  /** The promises that its package has made for it, and how many of them are pending. */
  promises: number;
  pending: number;
  /** That count when one of them last settled. */
  settledAt: number;
  /** Whether any output has been traced to it. */
  hasOutput: boolean;
}

export interface Origin {
  /** Places such as `worker.ts:12`, the innermost first; empty: none is known. */
  readonly callers: readonly string[];
  /** The number of the input with which this chain of promises and timers began; -1: unknown. */
  readonly task: number;
  readonly call?: UserCall;
  /** The caller had returned, and is known through a promise or callback. */
  readonly isInherited?: boolean;
  /** The code of a package has run since then, and may have turned to the work of others. */
  readonly isRelayed?: boolean;
  /** How often the chain has passed from the opening of a socket to one of its events. */
  readonly sockets?: number;
  /** The writes that a stream has joined into this one. */
  readonly parts?: readonly Origin[] | undefined;
}

export const NO_ORIGIN: Origin = { callers: [], task: -1 };

const FRAMES = 40;
/** The line itself, and its caller in case that it is a helper. */
const MOST_CALLERS = 2;
/** Each stack costs about 50 µs. */
const MOST_STACKS = 40_000;
/** The `release` of a lock is an ordinary request. */
const POOL_FILE = /node_modules\/(?:postgres\/|.*pool)/i;
const PACKAGE = /.*node_modules\/((?:@[^/]+\/)?[^/]+)/;

export class Tracker {
  /** The number of the input that is being replayed. */
  input = -1;
  /** Counts the messages and file calls so far. */
  outputs = 0;
  /** The origin of the promise reaction or callback that is running. */
  context = NO_ORIGIN;
  readonly calls = new Map<string, UserCall>();
  /** Outputs have a budget of their own, so they keep their places in a long run. */
  private readonly stacks = { output: 0, other: 0 };

  /** The origin of what the program is doing now. */
  origin(purpose: 'output' | 'other' = 'other'): Origin {
    const { context } = this;
    const task = context.task < 0 ? this.input : context.task;
    if (++this.stacks[purpose] > MOST_STACKS) return { callers: [], task };
    const callers: string[] = [];
    let library: string | undefined;
    let isAwaited = false;
    for (const site of callSites(callSites, FRAMES)) {
      const name = site.getFunctionName() ?? '';
      if (name === 'runWithOrigin' || callers.length === MOST_CALLERS) break;
      const frame = frameOf(site);
      const owner = frame === null ? undefined : PACKAGE.exec(frame.place)?.[1];
      if (callers.length === 0) {
        // A pool that gets a connection back runs the next caller's request on this stack.
        if (/^_?release$/.test(name) && POOL_FILE.test(frame?.place ?? '')) return NO_ORIGIN;
        isAwaited = site.isAsync();
        // The call that started this work is more informative than an outer `await`.
        if (isAwaited && context.callers.length > 0) break;
        library = owner ?? library;
      }
      if (frame !== null && owner === undefined) callers.push(frame.place);
    }
    const [place] = callers;
    if (place === undefined) {
      return { ...context, task, isRelayed: context.isRelayed === true || library !== undefined };
    }
    return { callers, task, call: this.callAt(place, library), isInherited: isAwaited };
  }

  /** `origin` reads no frame below this method, because those only happen to run the work. */
  runWithOrigin<Result>(origin: Origin, work: () => Result): Result {
    const outer = this.context;
    this.context = origin;
    try {
      return work();
    } finally {
      this.context = outer;
    }
  }

  bind(work: Work, origin: Origin): Work {
    return (...given) => this.runWithOrigin(origin, () => work(...given));
  }

  private callAt(place: string, library: string | undefined): UserCall {
    const { input, calls, outputs } = this;
    const key = `${input} ${place} ${library}`;
    const progress = { promises: 0, pending: 0, settledAt: outputs, hasOutput: false };
    const call = calls.get(key) ?? { place, library, beganAt: outputs, ...progress };
    calls.set(key, call);
    return call;
  }
}

/** The origin as a later promise reaction or callback has it. */
export const inherited = (origin: Origin): Origin => ({
  ...origin,
  parts: undefined,
  isInherited: true,
});
