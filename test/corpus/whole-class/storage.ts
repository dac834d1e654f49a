/** The storage that both classes take, with JSON values on top. */

/** A synchronous store. A value is durable when `set` returns. */
export interface Storage {
  get(key: string): string | undefined;
  set(key: string, value: string): void;
}

export function load<T>(storage: Storage, key: string, initial: T): T {
  const text = storage.get(key);
  return text === undefined ? initial : (JSON.parse(text) as T);
}

export function save(storage: Storage, key: string, value: unknown): void {
  storage.set(key, JSON.stringify(value));
}
