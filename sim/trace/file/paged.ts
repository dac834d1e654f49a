/** Lists that are too long to keep in memory. Their items are decoded on demand, page by page. */
import { unpack } from './codec.ts';

/** Enough for a scan that looks a little ahead and back. */
export const PAGES_KEPT = 8;

/**
 * A read-only array of `length` items. `load(n)` returns those from n × `pageSize` on. Reading an
 * item twice gives equal values, but not necessarily the same object.
 */
function pagedList<T>(
  length: number,
  pageSize: number,
  load: (page: number) => readonly T[],
): readonly T[] {
  // A page of one item is a snapshot, which may be as large as the whole world.
  const kept = pageSize === 1 ? 1 : PAGES_KEPT;
  const pages = new Map<number, readonly T[]>();
  let current = -1;
  let page: readonly T[] = [];
  const itemAt = (index: number) => {
    const number = Math.floor(index / pageSize);
    if (number === current) return page[index % pageSize];
    page = pages.get(number) ?? load(number);
    current = number;
    // A Map keeps insertion order, so its first entry is the least recently used.
    pages.delete(number);
    pages.set(number, page);
    if (pages.size > kept) pages.delete(pages.keys().next().value as number);
    return page[index % pageSize];
  };
  // A plain loop never looks back, so it needs memory for only one page.
  function* inOrder(): Generator<T> {
    for (let first = 0; first < length; first += pageSize) {
      const number = first / pageSize;
      yield* (pages.get(number) ?? load(number)).slice(0, length - first);
    }
  }
  const isItem = (key: string | symbol) =>
    typeof key === 'string' && /^\d+$/.test(key) && Number(key) < length;
  return new Proxy(new Array<T>(length), {
    get(list, key): unknown {
      if (key === Symbol.iterator) return inOrder;
      return isItem(key) ? itemAt(Number(key)) : Reflect.get(list, key);
    },
    has: (list, key) => isItem(key) || Reflect.has(list, key),
    ownKeys: (list) => [...Array.from(list.keys(), String), 'length'],
    getOwnPropertyDescriptor: (list, key) =>
      isItem(key)
        ? { value: itemAt(Number(key)), enumerable: true, configurable: true }
        : Reflect.getOwnPropertyDescriptor(list, key),
    set: () => false,
  });
}

/** Returns the payload of a frame. */
export type Reread = () => Uint8Array;

/** A paged list over the payloads of frames that are known to be valid. */
export function listIn(payloads: readonly Reread[], length: number, perFrame: number) {
  return pagedList(length, perFrame, (page) => [unpack((payloads[page] as Reread)())].flat());
}

/** The events or snapshots of a file, kept as objects or as undecoded frames. */
export class FrameList<T> {
  length = 0;
  last: T | undefined;
  private readonly perFrame: number;
  private readonly items: T[] | null;
  private readonly payloads: Reread[] = [];

  constructor(perFrame: number, isPaged: boolean) {
    this.perFrame = perFrame;
    this.items = isPaged ? null : [];
  }

  push(item: T, payload: Reread): void {
    if (this.length++ % this.perFrame === 0) this.payloads.push(payload);
    this.items?.push(item);
    this.last = item;
  }

  get all(): readonly T[] {
    return this.items ?? (listIn(this.payloads, this.length, this.perFrame) as readonly T[]);
  }
}
