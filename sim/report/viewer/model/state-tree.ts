/** A node's state as the lines of a tree that folds, with the changes of a step marked. */
import { exactText, isObject } from '../../../engine/index.ts';
import { pathText } from '../../../trace/index.ts';
import { ownState } from './own-terms.ts';

type Path = readonly (string | number)[];

/** `changes`: only the changed entries are shown. */
type Fold = 'closed' | 'changes' | 'open';

export interface TreeLine {
  readonly path: Path;
  readonly depth: number;
  readonly name: string;
  /** The value, or what a fold hides of it. */
  readonly value: string;
  readonly isChanged: boolean;
  /** Null if the value fits on the line. */
  readonly fold: Fold | null;
}

/** Values no longer than this are written on one line. */
const WIDTH = 48;
/** A value with more entries is open only where it has changed. */
const FEW = 12;

const entriesOf = (value: unknown): [string | number, unknown][] =>
  Array.isArray(value) ? [...value.entries()] : isObject(value) ? Object.entries(value) : [];

/**
 * The paths in `changed`, and their ancestors, are marked. `opened` has the paths that the reader
 * has opened or closed. Plain fields come first, so that no log hides a role.
 */
export function treeOf(
  state: unknown,
  changed: readonly Path[],
  opened: ReadonlyMap<string, boolean>,
): TreeLine[] {
  const above = new Set(changed.flatMap((path) => path.map((_, i) => pathText(path.slice(0, i)))));
  const own = new Set(changed.map((path) => pathText(path)));
  const isChanged = (path: Path): boolean => own.has(pathText(path)) || above.has(pathText(path));

  function foldOf(path: Path, size: number): Fold {
    const isOpen = opened.get(pathText(path));
    if (isOpen !== undefined) return isOpen ? 'open' : 'closed';
    if (size > FEW) return above.has(pathText(path)) ? 'changes' : 'closed';
    return path.length === 2 || isChanged(path) ? 'open' : 'closed';
  }

  function linesOf(path: Path, item: unknown): TreeLine[] {
    const name = String(path.at(-1));
    const line = { path, depth: path.length - 2, name, isChanged: isChanged(path) };
    const json = exactText(item) ?? 'undefined';
    const entries = entriesOf(item);
    if (entries.length === 0 || json.length <= WIDTH) return [{ ...line, value: json, fold: null }];
    const fold = foldOf(path, entries.length);
    const shown = entries.filter(
      ([key]) => fold === 'open' || (fold === 'changes' && isChanged([...path, key])),
    );
    const value = {
      open: '',
      changes: `(${shown.length} of ${entries.length} entries)`,
      closed: entries.length > FEW ? `(${entries.length} entries)` : json,
    }[fold];
    const below = shown.flatMap(([key, inner]) => linesOf([...path, key], inner));
    return [{ ...line, value, fold }, ...below];
  }

  return entriesOf(ownState(state))
    .toSorted(([, a], [, b]) => Number(isObject(a)) - Number(isObject(b)))
    .flatMap(([key, item]) => linesOf(['state', key], item));
}
