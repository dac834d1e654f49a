/** Shared parts of the adapters for protocols whose nodes hold tables instead of a log. */
import type { NodeId, Plain } from '../../../sim/engine/index.ts';
import type { Table } from '../../../protocols/common/table.ts';
import type { Dialect } from '../dialect.ts';

/** The words that differ from protocol to protocol. */
type Own<State extends object, Memory> = Pick<
  Dialect<State, Memory>,
  'protocol' | 'options' | 'timeout' | 'summary' | 'remember' | 'changes' | 'values'
> &
  Partial<Dialect<State, Memory>>;

export function withoutLog<State extends object, Memory>(
  own: Own<State, Memory>,
): Dialect<State, Memory> {
  return {
    flags: {},
    numbers: {},
    names: {},
    commands: ['txn'],
    parseDisk: () => {
      throw new Error('disks of this protocol begin empty');
    },
    details: () => [],
    recovered: (state) => `its disk had ${own.values(state).length} keys`,
    logLine: () => '',
    logEntries: () => [],
    ...own,
  };
}

/** The changed entries, formatted by `tell`. A removed entry has the value null. */
export function tableChanges<Value extends Plain>(
  before: Table<Value>,
  now: Table<Value>,
  tell: (key: string, now: Value | null, before: Value | null) => string | readonly string[],
): string[] {
  const keys = new Set([...before.entries(), ...now.entries()].map(([key]) => key));
  return [...keys].flatMap((key) => {
    const [old, fresh] = [before.get(key) ?? null, now.get(key) ?? null];
    return old === fresh ? [] : tell(key, fresh, old);
  });
}

export function entriesOf<Value extends Plain>(table: Table<Value>): (readonly [string, Value])[] {
  return [...table.entries()].sort(([a], [b]) => (a < b ? -1 : 1));
}

/** `placement=x:n2,y:n3` */
export function placementOf(words: readonly string[]): object {
  return { placement: Object.fromEntries(words.map((word) => word.split(':'))) as object };
}

/** `shards=n1,n2` */
export function shardsOf(shards: readonly NodeId[]): object {
  return { shards };
}
