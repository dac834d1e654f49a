/** How a stand-in reaches a real server outside the simulation. Times are microseconds. */

/** One input to a server. Everything that the server does follows from the list of its steps. */
export type Step = readonly [
  /** `wake`: a deadline has come. `crash`: all its processes die, and it recovers. */
  kind: 'open' | 'bytes' | 'close' | 'wake' | 'crash',
  connection: number,
  wall: number,
  steady: number,
  seed: number,
  /** As latin1 text. */
  bytes: string,
];

export type Output =
  | { readonly kind: 'data'; readonly connection: number; readonly bytes: string }
  | { readonly kind: 'closed'; readonly connection: number }
  | { readonly kind: 'blocked'; readonly connection: number; readonly by: readonly number[] }
  /** The server cannot go on: a request exceeded a limit, or the driver failed. */
  | { readonly kind: 'failed'; readonly connection: number; readonly why: string };

/** What a server did in a step, until all of its processes waited. */
export interface Outcome {
  readonly outputs: readonly Output[];
  /** When it needs a `wake` step, on the steady clock; 0: never. */
  readonly wakeAt: number;
  /** It has synced its log, so the steps up to here must survive a crash. */
  readonly hasSynced: boolean;
}

/** A server's state after a list of steps. */
export interface State {
  readonly outcome: Outcome;
}

/** `setup` names a prepared database; `before` is null for its first step. */
export type TakeStep = (setup: string, host: string, before: State | null, step: string) => State;

/** By the name of a question of the test. */
export type Handlers = Readonly<Record<string, (...given: never[]) => unknown>>;

export interface Bridge {
  /** See `questions.ts`. */
  readonly answer: (handlers: Handlers) => void;
  /** Takes a step that is given as JSON. */
  readonly takeStep: TakeStep;
  /** The name of the node that has an address; else the address. */
  readonly hostOf: (address: string) => string;
  /** Adds an event to the trace. */
  readonly log: (event: 'sql' | 'sql_wait' | 'sql_result' | 'sql_closed', context: object) => void;
}

export const BRIDGE = Symbol.for('schism.bridge');

export const bridge = (): Bridge => (globalThis as unknown as { [BRIDGE]: Bridge })[BRIDGE];
