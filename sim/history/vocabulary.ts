/** The types of client operations, shared by the recorder, workloads, file readers and models. */

/**
 * A value a client writes or reads: plain data, compared by content. `null` is "nothing there". A
 * whole number beyond 2^53 is a bigint.
 */
export type Value =
  | null
  | boolean
  | number
  | bigint
  | string
  | readonly Value[]
  | { readonly [name: string]: Value };

/** A read-write register, or (with keys) a map of them. A missing key names the one register. */
export type RegisterInput =
  | { readonly type: 'read'; readonly key?: string }
  | { readonly type: 'write'; readonly key?: string; readonly value: Value }
  | { readonly type: 'cas'; readonly key?: string; readonly from: Value; readonly to: Value };

/**
 * A read returns the value, and a write returns null. A compare-and-swap returns whether it
 * swapped. If it failed, it should report the value that it saw, so that it counts as a read.
 */
export type RegisterOutput = Value | CasOutput;
interface CasOutput {
  readonly swapped: boolean;
  readonly saw?: Value;
}

/** A map from keys to strings, as in Porcupine's key-value tests. An absent key reads ''. */
export type AppendInput =
  | { readonly type: 'get'; readonly key: string }
  | { readonly type: 'put'; readonly key: string; readonly value: string }
  | { readonly type: 'append'; readonly key: string; readonly value: string };
/** A get returns the string. Put and append return null. */
export type AppendOutput = string | null;

/** A counter. `add` may return the new sum. To the model, null is no result. */
export type CounterInput =
  | { readonly type: 'read'; readonly key?: string }
  | { readonly type: 'add'; readonly key?: string; readonly by: number | bigint };
export type CounterOutput = number | bigint | null;

/** A set. `add` and `remove` may return whether they changed it, or null. */
export type SetInput =
  | { readonly type: 'add'; readonly value: Value }
  | { readonly type: 'remove'; readonly value: Value }
  | { readonly type: 'contains'; readonly value: Value }
  | { readonly type: 'read' };
/** `read` returns all elements, in any order. */
export type SetOutput = boolean | null | readonly Value[];

/** A FIFO or unordered queue. `dequeue` returns null if it is empty. */
export type QueueInput =
  | { readonly type: 'enqueue'; readonly value: Value }
  | { readonly type: 'dequeue' };
export type QueueOutput = Value;

/**
 * A lock. With an owner, only the owner may release it. A fenced lock's `acquire` returns a fencing
 * token that is greater than all earlier ones.
 */
export type LockInput =
  | { readonly type: 'acquire'; readonly owner?: string }
  | { readonly type: 'release'; readonly owner?: string };
export type LockOutput = number | bigint | boolean | null;

/** One step of a transaction, as Elle writes it: append, write, or read with what it returned. */
export type MicroOperation =
  | readonly ['append', string, Value]
  | readonly ['w', string, Value]
  | readonly ['r', string, Value];

/** A transaction; its reads carry null in the input and what they returned in the output. */
export interface TransactionInput {
  readonly type: 'txn';
  readonly ops: readonly MicroOperation[];
}
export type TransactionOutput = readonly MicroOperation[];

/** Accounts, each holding `opening` until it is touched; the sum of all never changes. */
export type BankInput =
  | {
      readonly type: 'transfer';
      readonly from: string;
      readonly to: string;
      readonly amount: number;
      readonly opening: number;
    }
  | { readonly type: 'balances'; readonly accounts: readonly string[]; readonly opening: number };
/** A transfer returns whether the funds sufficed. `balances` returns one per account. */
export type BankOutput = { readonly transferred: boolean } | { readonly [account: string]: number };

/** Generates an identifier. `id` repeats the result, so that the history can be split by it. */
export interface UniqueIdsInput {
  readonly type: 'generate';
  readonly id?: Value;
}

/** Accounts whose opening balances are unknown. */
export type AccountsInput =
  | {
      readonly type: 'transfer';
      readonly from: string;
      readonly to: string;
      readonly amount: number | bigint;
    }
  | { readonly type: 'read' };
/** A transfer returns null, and a read returns the balance of each account. */
export type AccountsOutput = { readonly [account: string]: number | bigint | null } | null;
