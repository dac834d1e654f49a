/**
 * Re-signs an altered message. A Byzantine node holds its own secret and its colluders', so those
 * signatures are renewed. All others are unchanged, and verify only if their content is too.
 *
 * This infers the signed content from the message's fields, which serves a receiver that verifies
 * only later. `signing.ts` then corrects whatever the receiver would reject now.
 */
import { isEqual, finish, isMapping, mix, signAs } from '../../engine/index.ts';
import type { Plain, Signature, World } from '../../engine/index.ts';
import type { Memory } from './memory.ts';
import { isSeal, isSignature, valueAt } from './structure.ts';

/** A tag that verifies nothing, and that a lie keeps as it is. */
export const INVALID_TAG = -1;

export interface Signers {
  readonly memory: Memory;
  /** The ids of the nodes whose secrets the sender holds. */
  readonly owned: readonly string[];
}

/**
 * Returns `after` with the owned signers' signatures renewed over the altered content. A signature
 * that its signer never made gets an invalid tag. `alteredPath` is the one field that was altered:
 * if it lies inside a signature, that signature stays as it is.
 */
export function resigned<T>(
  world: World,
  { memory, owned }: Signers,
  before: unknown,
  after: T,
  alteredPath = '',
): T {
  const renew = (value: unknown, path: string, enclosing: unknown, was: unknown): unknown => {
    if (typeof value !== 'object' || value === null) return value;
    if (!isSignature(value)) {
      const part = (whole: object) => (key: string, item: unknown) =>
        renew(item, path === '' ? key : `${path}.${key}`, whole, valueAt(was, key));
      // Signed content may contain other signatures, so those are renewed first.
      const inside = withParts(value, part(value), (item) => !isSeal(item));
      return withParts(inside, part(inside), isSeal);
    }
    const payload = memory.signedBy(value);
    const isTheLie = alteredPath !== '' && alteredPath.startsWith(path);
    if (!owned.includes(value.signer)) return payload === undefined ? madeUp(value) : value;
    if (payload === undefined || isTheLie) return value;
    const old = valueAt(before, path.replace(/\.?[^.]*$/, '')) ?? before;
    const said = translated(payload, [
      [old, enclosing],
      [before, after],
    ]);
    if (isEqual(said, payload)) return value;
    const signature = signAs(world, value.signer, said);
    memory.signed(signature, said);
    return { ...value, ...signature };
  };
  return renew(after, '', after, before) as T;
}

/** Gives an invalid tag to each signature of another signer that was not made in this run. */
export function withoutGuessedTags<T>({ memory, owned }: Signers, lie: T): T {
  return withSignatures(lie, (signature) =>
    owned.includes(signature.signer) || memory.signedBy(signature) !== undefined
      ? signature
      : madeUp(signature),
  );
}

/** A copy with its signatures renewed, but only inside the parts that `enters` accepts. */
export function withSignatures<T>(
  value: T,
  renew: (signature: Signature) => Signature,
  enters: (part: object) => boolean = () => true,
): T {
  if (isSignature(value)) return renew(value) as T;
  if (typeof value !== 'object' || value === null || !enters(value)) return value;
  const inside = (_key: string, part: unknown): unknown => withSignatures(part, renew, enters);
  return withParts(value, inside, (part) => typeof part === 'object') as T;
}

/** A copy with the selected parts renewed, or the same object if none changes. */
function withParts(
  whole: object,
  renew: (key: string, item: unknown) => unknown,
  isMeant: (item: unknown) => boolean,
): object {
  const parts = Object.entries(whole).map(
    ([key, item]: [string, unknown]) => [key, isMeant(item) ? renew(key, item) : item] as const,
  );
  if (parts.every(([key, item]) => item === (whole as Record<string, unknown>)[key])) return whole;
  return Array.isArray(whole) ? parts.map(([, item]) => item) : Object.fromEntries(parts);
}

type Pair = readonly [before: unknown, after: unknown];

/**
 * Translates signed content to the altered message. Parts that came from the original message (by
 * name, by order or as a whole) are taken from the altered one.
 */
function translated(payload: Plain, pairs: readonly Pair[]): Plain {
  for (const [before, after] of pairs) {
    if (isEqual(payload, unsigned(before))) return unsigned(after) as Plain;
  }
  if (Array.isArray(payload)) {
    const cursor = { at: 0 };
    return payload.map((item: Plain) => counterpart(item, null, pairs, cursor)) as Plain;
  }
  if (typeof payload !== 'object' || payload === null) return payload;
  return Object.fromEntries(
    Object.entries(payload).map(([name, item]) => [
      name,
      item === undefined ? item : counterpart(item, name, pairs, { at: 0 }),
    ]),
  ) as Plain;
}

/**
 * The new value of the field that had this value (and this name, if given). If several fields
 * match, takes the next one after the last match, because signed arrays follow the field order.
 */
function counterpart(
  value: Plain,
  name: string | null,
  pairs: readonly Pair[],
  cursor: { at: number },
): Plain {
  for (const [before, after] of pairs) {
    if (typeof before !== 'object' || before === null) continue;
    const fields = Object.entries(before);
    for (let i = 0; i < fields.length; i++) {
      const at = (cursor.at + i) % fields.length;
      const [field, was] = fields[at] as [string, unknown];
      if ((name !== null && field !== name) || !isEqual(unsigned(was), value)) continue;
      const now = valueAt(after, field);
      if (now === undefined) continue;
      cursor.at = at + 1;
      return unsigned(now) as Plain;
    }
  }
  const isNested = typeof value === 'object' && value !== null;
  return isNested ? translated(value, pairs) : value;
}

/** Cached, because a message with hundreds of signatures is needed once for each. */
const withoutSignatures = new WeakMap<object, object>();

/** The object without its top-level signatures. */
function unsigned(value: unknown): unknown {
  if (!isMapping(value)) return value;
  let bare = withoutSignatures.get(value);
  if (bare === undefined) {
    bare = Object.fromEntries(Object.entries(value).filter(([, item]) => !isSignature(item)));
    withoutSignatures.set(value, bare);
  }
  return bare;
}

/** A tag cannot be guessed, so this replaces it with an invalid one. */
function madeUp<S extends { tag: number }>(signature: S): S {
  if (signature.tag === INVALID_TAG) return signature;
  return { ...signature, tag: finish(mix(0x666f7267, signature.tag)) };
}
