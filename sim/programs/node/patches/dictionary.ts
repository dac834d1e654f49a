/**
 * V8 rebuilds the layout of a prototype after each change. With the 50 getters that `colors` gives
 * to strings, that would be most of every tick. An object with too many properties for a layout
 * stays a hash table, and private fields count as properties that no program can see.
 */

/** V8's `kMaxNumberOfDescriptors`. */
const MOST_IN_LAYOUT = 1020;

const padded = new WeakSet();

/** As a base class, it lets a subclass add its fields to an existing object. */
const Existing = function (object: object): object {
  return object;
} as unknown as new (object: object) => object;

/** Makes changes of the object cheap from now on, and reads a little slower. */
export function keepAsDictionary(object: object): void {
  if (padded.has(object) || !Object.isExtensible(object)) return;
  padded.add(object);
  for (let i = 0; i <= MOST_IN_LAYOUT; i++) {
    // Each evaluation of the class has a field of its own.
    class Padded extends Existing {
      readonly #field = i;

      get field(): number {
        return this.#field;
      }
    }
    Reflect.construct(Padded, [object]);
  }
}
