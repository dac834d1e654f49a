/** Lists that are too long to keep as objects: their items are made page by page when asked for. */
import { unpack } from './unpack.ts';

/** Enough for a walk that looks a little ahead and back. */
const PAGES_KEPT = 8;

/**
 * A read-only array of `length` items, of which `load(n)` gives those from n × `pageSize` on. An
 * item that is read twice is equal, and need not be the same object.
 */
function pagedList<T>(
  length: number,
  pageSize: number,
  load: (page: number) => readonly T[],
): readonly T[] {
  const pages = new Map<number, readonly T[]>();
  const itemAt = (index: number) => {
    const number = Math.floor(index / pageSize);
    const page = pages.get(number) ?? load(number);
    // A map keeps its order, so the first is the one that was used longest ago.
    pages.delete(number);
    pages.set(number, page);
    if (pages.size > PAGES_KEPT) pages.delete(pages.keys().next().value as number);
    return page[index % pageSize];
  };
  const isItem = (key: string | symbol) =>
    typeof key === 'string' && /^\d+$/.test(key) && Number(key) < length;
  return new Proxy(new Array<T>(length), {
    get: (list, key): unknown => (isItem(key) ? itemAt(Number(key)) : Reflect.get(list, key)),
    has: (list, key) => isItem(key) || Reflect.has(list, key),
    ownKeys: (list) => [...Array.from(list.keys(), String), 'length'],
    getOwnPropertyDescriptor: (list, key) =>
      isItem(key)
        ? { value: itemAt(Number(key)), enumerable: true, configurable: true }
        : Reflect.getOwnPropertyDescriptor(list, key),
    set: () => false,
  });
}

/** The `length` events or snapshots in the payloads of their frames, which are sound. */
export function listIn(payloads: readonly Uint8Array[], length: number, perFrame: number) {
  return pagedList(length, perFrame, (page) => [unpack(payloads[page] as Uint8Array)].flat());
}

/** The events or the snapshots of a file: as objects, or as the frames that they came in. */
export class FrameList<T> {
  length = 0;
  last: T | undefined;
  private readonly perFrame: number;
  private readonly items: T[] | null;
  private readonly payloads: Uint8Array[] = [];

  constructor(perFrame: number, isPaged: boolean) {
    this.perFrame = perFrame;
    this.items = isPaged ? null : [];
  }

  push(item: T, payload: Uint8Array): void {
    if (this.length++ % this.perFrame === 0) this.payloads.push(payload);
    this.items?.push(item);
    this.last = item;
  }

  get all(): readonly T[] {
    return this.items ?? (listIn(this.payloads, this.length, this.perFrame) as readonly T[]);
  }
}
