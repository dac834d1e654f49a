/**
 * The state machine that every consensus protocol replicates: a key-value store with client
 * sessions. Its state depends only on the sequence of apply() calls, so replicas agree.
 */
import { deepFreeze, finish, hashPlain, mix, mixString } from '../../sim/engine/index.ts';
import type { Command, Forkable, Plain, PlainChange, Response } from '../../sim/engine/index.ts';
import { execute as keyValueStore, type Values } from './commands.ts';
import { defaultDedupWindowMs, idempotencyKey } from './retry.ts';
import { Sessions, type LoggedCommand, type Session } from './sessions.ts';
import { Table } from './table.ts';

export type MachineOptions = {
  /** If false, a retried request is applied again. This is the bug of the mutant retry-no-dedup. */
  readonly deduplicate: boolean;
  /** How long the response to a client's last request is kept, in log time. */
  readonly dedupWindowMs: number;
};

const defaultMachineOptions: MachineOptions = Object.freeze({
  deduplicate: true,
  dedupWindowMs: defaultDedupWindowMs,
});

/** The whole state as deeply frozen plain data. It survives a JSON round trip. */
export type MachineSnapshot = {
  readonly options: MachineOptions;
  readonly clockMs: number;
  /** Ordered by key. */
  readonly values: readonly (readonly [string, Plain])[];
  /** Ordered by client. */
  readonly sessions: readonly Session[];
};

const nothing: Response = Object.freeze({ type: 'ok', value: null });

export type Execute = (values: Values, command: Command) => Response;

let execute: Execute = keyValueStore;

/**
 * Runs `action` with all machines executing commands through `own`, a user's state machine. With
 * null, it only undoes what an interrupted call within `action` has left.
 */
export function executingWith<Result>(own: Execute | null, action: () => Result): Result {
  const before = execute;
  execute = own ?? before;
  try {
    return action();
  } finally {
    execute = before;
  }
}

let versions = 0;

export class Machine implements Forkable {
  /** Unique in this process: equal versions mean equal contents. */
  version = ++versions;
  private readonly options: MachineOptions;
  /** The highest timestamp in the log so far. Leaders' clocks differ, but this never decreases. */
  private clockMs: number;
  private readonly values: Values;
  private readonly sessions: Sessions;
  /** The cached hash and snapshot, with the version that they belong to. */
  private hashed: { readonly version: number; readonly lanes: readonly number[] } | null = null;
  private taken: { readonly version: number; readonly snapshot: MachineSnapshot } | null = null;

  private constructor(options: MachineOptions, clock: number, values: Values, sessions: Sessions) {
    this.options = options;
    this.clockMs = clock;
    this.values = values;
    this.sessions = sessions;
  }

  /** A machine with no values and no sessions. Options must be the same on every replica. */
  static empty(options: Partial<MachineOptions> = {}): Machine {
    const {
      deduplicate = defaultMachineOptions.deduplicate,
      dedupWindowMs = defaultMachineOptions.dedupWindowMs,
    } = options;
    const all = { deduplicate, dedupWindowMs };
    return Machine.restore({ options: all, clockMs: 0, values: [], sessions: [] });
  }

  static restore(snapshot: MachineSnapshot): Machine {
    const { options, clockMs, values, sessions } = deepFreeze(snapshot);
    const known = new Sessions(options.dedupWindowMs, sessions);
    const table = new Table<Plain>();
    for (const [key, value] of values) table.set(key, value);
    return new Machine(options, clockMs, table, known);
  }

  /**
   * Applies a committed request, or a leader's no-op if `request` is null. `stampMs` is the
   * leader's clock when it appended the request. The response is frozen.
   */
  apply(request: LoggedCommand | null, stampMs: number): Response {
    const { options, sessions } = this;
    this.version = ++versions;
    if (stampMs > this.clockMs) this.clockMs = stampMs;
    if (!options.deduplicate)
      return request === null ? nothing : execute(this.values, request.command);
    sessions.expire(this.clockMs);
    if (request === null) return nothing;
    const known = sessions.answer(request);
    if (known !== null) return known;
    const response = execute(this.values, request.command);
    sessions.remember(request, response, this.clockMs);
    return response;
  }

  /** The response to an already applied request, or null if it should be applied. */
  answered(request: LoggedCommand): Response | null {
    return this.options.deduplicate ? this.sessions.answer(request) : null;
  }

  /** Whether `apply` would skip this request. Its own timestamp may expire its session first. */
  wouldSkip(request: LoggedCommand, stampMs: number): boolean {
    if (this.answered(request) === null) return false;
    const later = this.fork();
    later.apply(null, stampMs);
    return later.answered(request) !== null;
  }

  /** Reads a key without going through the log, for local and lease-based reads. */
  read(key: string): Plain {
    return this.values.get(key) ?? null;
  }

  /** The values that `earlier` does not have, by key. For a fork, the cost is O(changes). */
  writtenSince(earlier: Machine | undefined): (readonly [string, Plain])[] {
    return this.values.sorted(earlier?.values);
  }

  snapshot(): MachineSnapshot {
    const { version, options, clockMs } = this;
    if (this.taken?.version === version) return this.taken.snapshot;
    const sessions = this.sessions.list();
    const snapshot = deepFreeze({ options, clockMs, values: this.values.sorted(), sessions });
    this.taken = { version, snapshot };
    return snapshot;
  }

  /** O(1): the copy shares all content until one of the two changes it. */
  fork(): Machine {
    const copy = new Machine(this.options, this.clockMs, this.values.fork(), this.sessions.fork());
    copy.version = this.version;
    copy.hashed = this.hashed;
    copy.taken = this.taken;
    return copy;
  }

  /** Independent of the order in which keys were written; cached until the next change. */
  hash(lane: number): number {
    if (this.hashed?.version !== this.version) {
      this.hashed = { version: this.version, lanes: [this.computeHash(0), this.computeHash(1)] };
    }
    return this.hashed.lanes[lane] as number;
  }

  /** `{ values: { x: 1 }, sessions: { 'c1-7:put': { type: 'ok', value: null } } }` */
  toPlain(): Plain {
    return { values: this.values.toPlain(), sessions: this.plainSessions() };
  }

  plainChangesSince(earlier: Forkable): PlainChange[] | null {
    const inside =
      earlier instanceof Machine ? this.values.plainChangesSince(earlier.values) : null;
    if (inside === null) return null;
    return [
      { key: 'values', inside },
      { key: 'sessions', value: this.plainSessions() },
    ];
  }

  private plainSessions(): Plain {
    const sessions = this.sessions.list().map((session) => {
      const { client, sequence, operation, response } = session;
      return [
        idempotencyKey({ client, sequence, command: { type: operation } }),
        response,
      ] as const;
    });
    return Object.fromEntries<Plain>(sessions);
  }

  private computeHash(lane: number): number {
    let sum = this.sessions.hash(lane);
    for (const [key, value] of this.values.entries()) {
      sum = (sum + finish(hashPlain(mixString(mix(lane, 2), key), value, lane))) | 0;
    }
    return sum;
  }
}
