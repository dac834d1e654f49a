/**
 * Reads a node's state as flat records: one for the node, and one for each entry of a log or table.
 * It reads the state itself, because `observe` shows no votes, locks or certificates.
 */
import { isForkable, isObject, mixString, type World } from '../../engine/index.ts';

export type Scalar = string | number | boolean | null;

/** Values by a hash of their path. The entries of one table have the same paths. */
export type FlatRecord = Map<number, Scalar>;

/** Limits for a state that is huge or cyclic. The rest of it is ignored. */
const MOST_VALUES = 400;
const DEEPEST = 6;
const LAST_ENTRIES = 6;
const LONGEST_TEXT = 200;

/** A key such as `17` or `n1.2` is data, and not the name of a field. */
const FIELD_NAME = /^[A-Za-z_]+$/;

/** The id of the record of the node itself. */
const NODE_RECORD = 0;

/** The records of a state, by an id that is the same at all nodes. */
export function recordsOf(state: object, actors: World['actorIndex']): Map<number, FlatRecord> {
  const records = new Map<number, FlatRecord>();
  let left = MOST_VALUES;

  function read(value: unknown, id: number, path: number, depth: number): void {
    if (left-- <= 0 || depth > DEEPEST) return;
    if (!isObject(value)) return write(id, path, value);
    if (isForkable(value)) return read(value.toPlain(), id, path, depth + 1);
    if (isSignature(value)) return;
    const keys = keysOf(value);
    const isBySender = actors.has(keys[0] ?? '');
    if (depth === 0 || (!isBySender && keys.some((key) => FIELD_NAME.test(key)))) {
      write(id, path, true);
      for (const key of keys) read(value[key], id, mixString(path, key), depth + 1);
      return;
    }
    write(id, path, keys.length > 0);
    // A table by sender differs with the order of replies, which says little.
    if (isBySender) return;
    let scalars = '';
    for (const key of keys.slice(-LAST_ENTRIES)) {
      const entry = value[key];
      if (!isObject(entry)) scalars += `,${String(entry)}`;
      else read(entry, mixString(id ^ path, key), path, depth + 1);
    }
    write(id, ~path, scalars);
  }

  function write(id: number, path: number, value: unknown): void {
    let record = records.get(id);
    if (record === undefined) {
      record = new Map();
      records.set(id, record);
    }
    const scalar = typeof value === 'string' ? value.slice(0, LONGEST_TEXT) : value;
    record.set(path, (scalar ?? null) as Scalar);
  }

  read(state, NODE_RECORD, 0, 0);
  return records;
}

/** Of a list only the last indices, because it may be long. */
function keysOf(value: object): string[] {
  if (!Array.isArray(value)) return Object.keys(value);
  const first = Math.max(0, value.length - LAST_ENTRIES);
  return value.slice(first).map((_, offset) => String(first + offset));
}

function isSignature(value: object): boolean {
  return 'signer' in value && 'tag' in value;
}
