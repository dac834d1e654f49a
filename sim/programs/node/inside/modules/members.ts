/** Copies one of Node's modules, and replaces some of its members. */

/** It does not read a replaced member, because its getter may load a large part of Node. */
export function withReplaced(real: object, replaced: object): Record<string, unknown> {
  const kept = Object.getOwnPropertyNames(real).filter((name) => !Object.hasOwn(replaced, name));
  return {
    ...Object.fromEntries(kept.map((name) => [name, Reflect.get(real, name)])),
    ...replaced,
  };
}
