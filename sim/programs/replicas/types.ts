/** The type of an adapter for the workload `replicas`. */

type Result<Value> = Value | PromiseLike<Value>;

/** One open copy of a collection of strings. */
interface Replica {
  /** Edits the local copy, as a user does. If it throws, the edit may or may not take effect. */
  add(request: { element: string }): unknown;
  /** It gets only an element that `read` has just returned. Not needed with `remove: false`. */
  remove?(request: { element: string }): unknown;
  /** The elements of the local copy. */
  read(): Result<readonly string[] | ReadonlySet<string>>;
  /** Resolves when this replica's earlier edits are safe, even if its process is killed. */
  saved?(): unknown;
  /** Without it, a replica leaves by ending its process. */
  close?(): unknown;
}

/** Opens a replica that syncs with `host`, which is one of the server's `hosts`. */
export type ReplicaAdapter = (host: string, hosts: readonly string[]) => Result<Replica>;
