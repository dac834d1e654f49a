/** How one node changed in one event, in a packed block. */
import type { Change, Patch } from '../../../trace/index.ts';

export type Path = Patch['path'];

/** How it is written, number of the path, then the value and what was there before, if need be. */
type PackedPatch = readonly [number, number, ...unknown[]];
export type PackedChange = readonly [number, readonly PackedPatch[]];

const ops = ['add', 'remove', 'replace'] as const;
/** Added to the number of an operation that writes the milliseconds at which its event happens. */
const NOW = ops.length;
/** Added where the value before is not the one that the block wrote there last: it is given. */
const GIVEN = 2 * NOW;

/** Every different path of a block once. */
export class Paths {
  readonly list: Path[] = [];
  private readonly known = new Map<string, number>();

  idOf(path: Path): number {
    const key = JSON.stringify(path);
    const id = this.known.get(key) ?? this.list.length;
    if (id === this.list.length) {
      this.known.set(key, id);
      this.list.push(path);
    }
    return id;
  }
}

/** What the patches of a block have written last, by node and path. */
export class Written {
  private readonly nodes: Map<number, Patch['before']>[] = [];

  /** Notes the patch and returns what the one before it left there, as `before` would say it. */
  replace(node: number, id: number, { op, value }: Pick<Patch, 'op' | 'value'>): Patch['before'] {
    const values = (this.nodes[node] ??= new Map());
    const before = op === 'add' ? undefined : values.get(id);
    const isLong = typeof value === 'object' && value !== null;
    values.set(id, op === 'remove' || isLong ? undefined : (value as Patch['before']));
    return before;
  }
}

/** `at`: microseconds of its event. */
export function packChange(
  { node, patches }: Change,
  at: number,
  paths: Paths,
  written: Written,
): PackedChange {
  const packed = patches.map((patch): PackedPatch => {
    const { op, path, value, before } = patch;
    const id = paths.idOf(path);
    const isNow = value === at / 1000;
    const isGiven = written.replace(node, id, patch) !== before;
    const how = ops.indexOf(op) + (isNow ? NOW : 0) + (isGiven ? GIVEN : 0);
    const values = value === undefined || isNow ? [] : [value];
    // A list around it, for there may have been nothing.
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
