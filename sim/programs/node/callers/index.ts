/**
 * Finds the lines of the user's code behind a program's messages and file calls. The program is
 * replayed with hooks that a search never has.
 */
import { promiseHooks } from 'node:v8';
import type { Process } from '../../machine/index.ts';
import { Hooks } from '../held/hooks.ts';
import { runtime } from '../runtime.ts';
import { trackAgents, trackStreams } from './streams.ts';
import { inherited, NO_ORIGIN, Tracker, type Origin, type UserCall } from './tracker.ts';

export type { Origin } from './tracker.ts';

export interface Output extends Origin {
  /** A package has done it later, and perhaps for another caller. */
  isDoubtful?: boolean;
  /** The key of its connection, if it has one. */
  readonly key: string;
  /** How many outputs came before it. */
  readonly number: number;
}

/** A promise that was settled outside any reaction, as a client does with a reply. */
interface Settled extends Origin {
  /** Reactions had already run for this input, as between two reads of one segment. */
  readonly isLate: boolean;
}

/** What a program did with one input. Each list is in the order of the calls. */
export interface InputCallers {
  readonly connects: Output[];
  readonly writes: Output[];
  readonly datagrams: Output[];
  readonly fileCalls: Output[];
  readonly settled: Settled[];
}

/** Begins each line of a simulated TLS handshake, which is no message of the program. */
const HANDSHAKE = '\x16TLS';

/** Returns one entry for each input of the incarnation, in order. */
export function findCallers(life: Process): InputCallers[] {
  const inputs: InputCallers[] = [];
  const hooks = new Hooks();
  const tracker = new Tracker();
  const trackCallbacks = callbackTracking(tracker, life);
  const note = (kind: Exclude<keyof InputCallers, 'settled'>, key = ''): void => {
    // Code runs on after its process has been killed, but without any output.
    if (runtime.current?.end !== null) return;
    trackCallbacks();
    const origin = tracker.origin('output');
    for (const part of (kind === 'writes' && origin.parts) || [origin]) {
      if (part.call !== undefined) part.call.hasOutput = true;
      inputs.at(-1)?.[kind].push({ ...part, key, number: tracker.outputs++ });
    }
  };
  hooks.listen('tracer', {
    onStart: trackCallbacks,
    onFileCall: () => note('fileCalls'),
    onDatagram: () => note('datagrams'),
    onConnect: (key) => note('connects', key),
    onWrite(key, bytes) {
      const isHandshake = bytes.toString('latin1', 0, HANDSHAKE.length) === HANDSHAKE;
      if (bytes.length > 0 && !isHandshake) note('writes', key);
    },
    carry: (work) => tracker.bind(work, tracker.origin('output')),
  });
  trackAgents(hooks, tracker);
  trackStreams(hooks, tracker);
  const stop = trackPromises(tracker, trackCallbacks, (one) => inputs.at(-1)?.settled.push(one));
  try {
    hooks.during(() =>
      life.replay?.(() => {
        inputs.push({ connects: [], writes: [], datagrams: [], fileCalls: [], settled: [] });
        tracker.input++;
      }),
    );
  } finally {
    stop();
  }
  markDoubts(inputs, [...tracker.calls.values()]);
  return inputs;
}

/** The result must be called often, because a program's first async context replaces `bound`. */
function callbackTracking(tracker: Tracker, { shared }: Process): () => void {
  const ours = new WeakSet<object>();
  return () => {
    const it = runtime.current;
    // The keeper of shared files outlives the replay.
    if (it === null || it === shared?.keeper || ours.has(Reflect.get(it, 'bound'))) return;
    const inner = it.bound.bind(it);
    const bound: typeof inner = (call, type, handle) => {
      const made = inherited(tracker.origin());
      // What a socket receives is new work, even if a request opened it.
      const crossing = type === 'TCPWRAP' && { task: -1, sockets: (made.sockets ?? 0) + 1 };
      return inner(tracker.bind(call, { ...made, ...crossing }), type, handle);
    };
    ours.add(bound);
    it.bound = bound;
  };
}

/** Returns the function that stops it. */
function trackPromises(
  tracker: Tracker,
  onPromise: () => void,
  onSettled: (settled: Settled) => void,
): () => void {
  const origins = new WeakMap<Promise<unknown>, Origin>();
  const awaited = new WeakMap<Promise<unknown>, UserCall>();
  let reactedIn = -1;
  let isReacting = false;
  return promiseHooks.createHook({
    init(promise, parent: Promise<unknown> | undefined) {
      if (runtime.current === null) return;
      onPromise();
      const origin = tracker.origin();
      origins.set(promise, origin);
      const { call, isInherited } = origin;
      if (call?.library === undefined || isInherited === true || parent !== undefined) return;
      call.promises++;
      call.pending++;
      awaited.set(promise, call);
    },
    before(promise) {
      tracker.context = inherited(origins.get(promise) ?? NO_ORIGIN);
      reactedIn = tracker.input;
      isReacting = true;
    },
    after() {
      tracker.context = NO_ORIGIN;
      isReacting = false;
    },
    settled(promise) {
      const origin = origins.get(promise);
      if (origin !== undefined && !isReacting)
        onSettled({ ...origin, isLate: reactedIn === tracker.input });
      const call = awaited.get(promise);
      if (call === undefined) return;
      call.pending--;
      call.settledAt = tracker.outputs;
    },
  }) as () => void;
}

/**
 * A package with a queue does the work of many calls in the context of the first. The sign of that
 * is a call from another line that waits meanwhile, and never has an output of its own. Calls
 * without a promise are invisible, so a package that makes none always leaves a doubt.
 */
function markDoubts(inputs: readonly InputCallers[], calls: readonly UserCall[]): void {
  const silent = calls.filter(({ promises, hasOutput }) => promises > 0 && !hasOutput);
  for (const { connects, writes, datagrams, fileCalls } of inputs) {
    for (const output of [...connects, ...writes, ...datagrams, ...fileCalls]) {
      const { call, isInherited, isRelayed, number } = output;
      if (call === undefined || isInherited !== true || isRelayed !== true) continue;
      const isRival = (other: UserCall) =>
        other.library === call.library &&
        other.place !== call.place &&
        other.beganAt <= number &&
        (other.pending > 0 || other.settledAt > number);
      output.isDoubtful = call.promises === 0 || silent.some(isRival);
    }
  }
}
