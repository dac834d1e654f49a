/** The types of an adapter module. Keys, values, elements and messages are integers. */

type Result<Value> = Value | PromiseLike<Value>;

interface Connection {
  /** Called after an error, before the next connection is made. */
  close?(): unknown;
  /** Operators' commands, by the names in the workload's `commands`. `node` is a host name. */
  readonly commands?: Readonly<Record<string, (request: { node: string }) => unknown>>;
}

/**
 * Connects to `host`, which is one of the database's `hosts`. An operation that returns is
 * confirmed. If it throws, its outcome is unknown, unless the error is a `NoEffect`.
 */
type Adapter<Operations> = (
  host: string,
  hosts: readonly string[],
) => Result<Operations & Connection>;

/** The default export of an adapter for the workload `register`. */
export type RegisterAdapter = Adapter<{
  /** Null if the key has no value. */
  read(request: { key: number }): Result<number | null>;
  write(request: { key: number; value: number }): unknown;
  /** False if the key has another value than `from`, or none. Not needed with `cas: false`. */
  cas?(request: { key: number; from: number; to: number }): Result<boolean>;
}>;

/** The default export of an adapter for the workload `set`. */
export type SetAdapter = Adapter<{
  add(request: { element: number }): unknown;
  /** All elements, in any order. */
  read(): Result<readonly number[]>;
}>;

/** The default export of an adapter for the workload `counter`. */
export type CounterAdapter = Adapter<{
  add(request: { delta: number }): unknown;
  /** The sum, which is 0 at first. */
  read(): Result<number>;
}>;

/** The default export of an adapter for the workload `log`. */
export type LogAdapter = Adapter<{
  /** Appends to the log of this key, and returns the offset of the message. */
  send(request: { key: number; msg: number }): Result<number>;
  /** Consecutive messages from `offset` on, including the one at `offset`. */
  poll(request: {
    key: number;
    offset: number;
  }): Result<readonly (readonly [offset: number, msg: number])[]>;
}>;

/** One append or read of a transaction in a `ListAppendAdapter`. */
export type TransactionStep =
  | [kind: 'append', key: number, element: number]
  | [kind: 'r', key: number, list: readonly number[] | null];

/** The default export of an adapter for the workload `list-append`. */
export type ListAppendAdapter = Adapter<{
  /** Performs the steps in one transaction, and returns them with the lists that were read. */
  txn(request: { txn: TransactionStep[] }): Result<readonly TransactionStep[]>;
}>;
