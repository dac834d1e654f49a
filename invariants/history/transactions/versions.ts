/** The versions of each list, and the version that each step of a transaction saw. */
import type {
  History,
  MicroOperation,
  TransactionInput,
  Value,
} from '../../../sim/history/index.ts';
import { valueKey } from '../model.ts';

/** A step that saw `length` elements from other transactions in a list. */
export interface Finding {
  /** The transaction: its index into the history. */
  readonly finder: number;
  /** Its step in the transaction. */
  readonly step: number;
  readonly key: string;
  readonly length: number;
  /** A read that does not show what its own transaction had appended. */
  readonly lacksOwn?: boolean;
}

/** The appends to one list: indices of transactions. */
interface ListVersions {
  /** The writer of each element that was read, oldest first. */
  readonly writers: readonly number[];
  /** The writers of appends that were never read. They come after all others. */
  readonly unread: readonly number[];
}

export interface Versions {
  readonly lists: ReadonlyMap<string, ListVersions>;
  /** In the order of the history and of each transaction. */
  readonly reads: readonly Finding[];
  readonly appends: readonly Finding[];
}

/** For histories that are read committed: their reads of a list are prefixes of the longest. */
export function versionsOf(history: History): Versions {
  const appends = new Map<string, Map<unknown, number>>();
  const longest = new Map<string, readonly Value[]>();
  /** By key: the most elements of other transactions that one read has. */
  const mostSeen = new Map<string, number>();
  const reads: Finding[] = [];
  const appended: (Omit<Finding, 'length'> & { readonly element: unknown })[] = [];
  for (const [index, { input, output, outcome }] of history.entries()) {
    if (outcome === 'fail') continue;
    const own = new Map<string, unknown[]>();
    const steps = (outcome === 'ok' ? output : undefined) as readonly MicroOperation[] | undefined;
    for (const [step, [f, key, value]] of (steps ?? (input as TransactionInput).ops).entries()) {
      if (f === 'append') {
        const elements = appends.get(key) ?? new Map<unknown, number>();
        const element = valueKey(value);
        appends.set(key, elements.set(element, index));
        appended.push({ finder: index, step, key, element });
        own.set(key, [...(own.get(key) ?? []), element]);
      }
      if (f !== 'r' || steps === undefined) continue;
      const list = Array.isArray(value) ? (value as readonly Value[]) : [];
      const mine = own.get(key) ?? [];
      const { length } =
        mine.length === 0 ? list : list.filter((each) => !mine.includes(valueKey(each)));
      // A transaction's own appends may yet come after those that it has not seen.
      const more = length - (mostSeen.get(key) ?? -1);
      if (more > 0 || (more === 0 && list.length > (longest.get(key)?.length ?? 0))) {
        longest.set(key, list);
        mostSeen.set(key, length);
      }
      reads.push({
        finder: index,
        step,
        key,
        length,
        lacksOwn: list.length - length < mine.length,
      });
    }
  }
  const lists = new Map<string, ListVersions>();
  const places = new Map<string, ReadonlyMap<unknown, number>>();
  for (const [key, elements] of appends) {
    const order = (longest.get(key) ?? []).map(valueKey);
    const seen = new Map<unknown, number>(order.map((element, place) => [element, place]));
    places.set(key, seen);
    const unread = [...elements].filter(
      ([element, writer]) => !seen.has(element) && history[writer]?.outcome === 'ok',
    );
    lists.set(key, {
      writers: order.map((element) => elements.get(element) ?? -1),
      unread: [...new Set(unread.map(([, writer]) => writer))],
    });
  }
  const found = appended.map(({ element, ...finding }): Finding => {
    const place = places.get(finding.key)?.get(element);
    return { ...finding, length: place ?? longest.get(finding.key)?.length ?? 0 };
  });
  return { lists, reads, appends: found };
}

/** The writer of the next version, or all candidates if no read shows which is next. */
export function nextWriters({ lists }: Versions, { key, length }: Finding): readonly number[] {
  const list = lists.get(key);
  const next = list?.writers[length];
  return next === undefined ? (list?.unread ?? []) : [next];
}
