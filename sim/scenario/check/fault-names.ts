/** Finds the node and region names in the value of a fault. */
import type { WritableKind } from '../../faults/index.ts';

/** A name and its path within the fault's value. */
export interface NameAt {
  readonly path: readonly (string | number)[];
  readonly name: string;
}

/** Kinds whose value is not a name but a duration or what to heal. */
const NAMELESS: readonly WritableKind[] = ['delay', 'heal'];

/** Fields whose texts are names of nodes, in every kind of fault but a request. */
const NODE_FIELDS = ['nodes', 'node', 'from', 'to', 'sides', 'bridge', 'between'];

/** The names of nodes (or of regions) in a fault's value as it was written. */
export function namesIn(kind: WritableKind, value: unknown): NameAt[] {
  if (typeof value === 'string' || Array.isArray(value)) {
    return NAMELESS.includes(kind) ? [] : texts(value, []);
  }
  if (typeof value !== 'object' || value === null) return [];
  // The other fields of a request are the command's own: a cas has `from` and `to` as well.
  const nodeFields = kind === 'request' ? ['node'] : NODE_FIELDS;
  return Object.entries(value).flatMap(([field, content]) =>
    nodeFields.includes(field) ? texts(content, [field]) : [],
  );
}

function texts(value: unknown, path: readonly (string | number)[]): NameAt[] {
  if (typeof value === 'string') return [{ path, name: value }];
  if (!Array.isArray(value)) return [];
  return value.flatMap((item, i) => texts(item, [...path, i]));
}
