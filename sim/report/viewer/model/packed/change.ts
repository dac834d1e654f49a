/** How one node changed in one event, in a packed block. */
import type { Change, Patch } from '../../../../trace/index.ts';

export type Path = Patch['path'];

/** The encoding flags, the path's id, then the value and the previous value where needed. */
type PackedPatch = readonly [number, number, ...unknown[]];
export type PackedChange = readonly [number, readonly PackedPatch[]];

const ops = ['add', 'remove', 'replace'] as const;
/** Added to the operation's code if the value equals the event's time in milliseconds. */
const NOW = ops.length;
/** Added if the previous value is stored, because it is not the one that the block last wrote. */
const GIVEN = 2 * NOW;

/** The distinct paths of a block. */
export class Paths {
  readonly list: Path[] = [];
  private readonly known = new Map<string, number>();

  intern(path: Path): number {
    const key = JSON.stringify(path);
    const id = this.known.get(key) ?? this.list.length;
    if (id === this.list.length) {
      this.known.set(key, id);
      this.list.push(path);
    }
    return id;
  }
}

/** The last value that the block's patches wrote, by node and path. */
export class Written {
  private readonly nodes: Map<number, Patch['before']>[] = [];

  /** Records the patch. Returns the previous value at its path, in the form of `Patch.before`. */
  replace(node: number, id: number, { op, value }: Pick<Patch, 'op' | 'value'>): Patch['before'] {
    const values = (this.nodes[node] ??= new Map());
    const before = op === 'add' ? undefined : values.get(id);
    const isLong = typeof value === 'object' && value !== null;
    values.set(id, op === 'remove' || isLong ? undefined : (value as Patch['before']));
    return before;
  }
}

/** `at` is the event's time in microseconds. */
export function packChange(
  { node, patches }: Change,
  at: number,
  paths: Paths,
  written: Written,
): PackedChange {
  const packed = patches.map((patch): PackedPatch => {
    const { op, path, value, before } = patch;
    const id = paths.intern(path);
    const isNow = value === at / 1000;
    const isGiven = written.replace(node, id, patch) !== before;
    const how = ops.indexOf(op) + (isNow ? NOW : 0) + (isGiven ? GIVEN : 0);
    const values = value === undefined || isNow ? [] : [value];
    // The previous value is wrapped in a list, because it may be undefined.
    return isGiven
      ? [how, id, ...values, before === undefined ? [] : [before]]
      : [how, id, ...values];
  });
  return [node, packed];
}

export function unpackChange(
  [node, packed]: PackedChange,
  at: number,
  paths: readonly Path[],
  written: Written,
): Change {
  const patches = packed.map(([how, id, ...values]): Patch => {
    const op = ops[how % NOW] as Patch['op'];
    const given = how >= GIVEN ? (values.pop() as Patch['before'][]) : null;
    const value = how % GIVEN >= NOW ? at / 1000 : values[0];
    const last = written.replace(node, id, { op, value });
    const before = given === null ? last : given[0];
    return {
      op,
      path: paths[id] as Path,
      ...(value === undefined ? {} : { value }),
      ...(before === undefined ? {} : { before }),
    };
  });
  return { node, patches };
}
