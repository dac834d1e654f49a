/** A copy-on-write map: `fork` is O(1), and copies share their content until one changes it. */

export class SharedMap<Value> {
  private content: Map<string, Value>;
  /** True while another copy may hold the same content. */
  private shared = false;

  constructor(entries: Iterable<readonly [string, Value]> = []) {
    this.content = new Map(entries);
  }

  get size(): number {
    return this.content.size;
  }

  get(key: string): Value | undefined {
    return this.content.get(key);
  }

  set(key: string, value: Value): void {
    this.own();
    this.content.set(key, value);
  }

  delete(key: string): void {
    if (!this.content.has(key)) return;
    this.own();
    this.content.delete(key);
  }

  entries(): Iterable<readonly [string, Value]> {
    return this.content;
  }

  /** The entries sorted by key (by code unit), so that equal maps give equal lists. */
  sorted(): (readonly [string, Value])[] {
    const entries = [...this.content];
    const isSorted = entries.every(([key], i) => i === 0 || (entries[i - 1]?.[0] as string) < key);
    return isSorted ? entries : entries.sort(([a], [b]) => (a < b ? -1 : 1));
  }

  fork(): SharedMap<Value> {
    const copy = new SharedMap<Value>();
    copy.content = this.content;
    copy.shared = true;
    this.shared = true;
    return copy;
  }

  private own(): void {
    if (!this.shared) return;
    this.content = new Map(this.content);
    this.shared = false;
  }
}
