/** The state of all nodes as a table: a row per node, a column per position, transaction or key. */
import { distinctText } from '../../../../protocols/common/index.ts';
import { isMapping, type Panel, type PanelCell, type PanelRow } from '../../../engine/index.ts';
import type { TracedNode } from '../../../trace/index.ts';
import { projectionOf, type Projection } from './projection.ts';

export interface GridCell extends PanelCell {
  /** Another node has a different value in this column. */
  readonly conflicts: boolean;
  /** As the panel has read it, without the name of its request in the text. */
  readonly own: PanelCell;
}

interface GridRow extends Projection {
  readonly node: string;
  /** By column. */
  readonly cells: ReadonlyMap<number | string, GridCell>;
  readonly folded: number;
  /** As the panel has read it. */
  readonly own: PanelRow;
}

/** The indexes that one leader keeps for the other nodes, such as match and next. */
export interface Progress {
  readonly leader: string;
  readonly epoch: number;
  readonly words: readonly string[];
  /** By node: one value for each word. */
  readonly values: ReadonlyMap<string, readonly (number | undefined)[]>;
}

export interface Grid {
  readonly columns: readonly (number | string)[];
  readonly rows: readonly GridRow[];
  readonly progress: readonly Progress[];
}

/** Only the last columns are shown. */
const MOST_COLUMNS = 200;

/** Returns null if no node has a row, and an error message if the panel throws. */
export function gridOf(
  panel: Panel,
  names: readonly string[],
  cluster: readonly TracedNode[],
): Grid | string | null {
  let read: readonly (PanelRow | null)[];
  try {
    read = cluster.map(({ state }) => rowOf(panel, state));
  } catch (error) {
    // The trace may be from another version, or the panel may be a user's. Still show the rest.
    return `the panel cannot show this state: ${error instanceof Error ? error.message : ''}`;
  }
  if (read.every((row) => row === null)) return null;
  const conflicting = findConflicts(read);
  const columns = columnsOf(read);
  const shown = new Set(columns);
  const rows = cluster.map((node, i): GridRow => {
    const own = read[i] ?? { cells: [] };
    const cells = own.cells
      .filter(({ at }) => shown.has(at))
      .map((cell): [number | string, GridCell] => [
        cell.at,
        {
          ...cell,
          own: cell,
          text: distinctText(cell, conflicting.get(cell.at) ?? []),
          conflicts: conflicting.has(cell.at) && cell.content !== '',
        },
      ]);
    const name = names[i] as string;
    return {
      node: name,
      ...projectionOf(panel, node),
      cells: new Map(cells),
      folded: own.folded ?? 0,
      own,
    };
  });
  const progress = rows.flatMap((row, i) => progressOf(row, read[i]?.others));
  return { columns, rows, progress };
}

/** Rows are cached by state, because a step usually changes only one node. */
const known = new WeakMap<object, PanelRow | null>();

function rowOf(panel: Panel, state: unknown): PanelRow | null {
  if (typeof state !== 'object' || state === null) return null;
  let row = known.get(state);
  if (row === undefined) {
    row = panel.row(state);
    known.set(state, row);
  }
  return row;
}

/** Sorted names, or consecutive log positions. */
function columnsOf(rows: readonly (PanelRow | null)[]): readonly (number | string)[] {
  const known = [...new Set(rows.flatMap((row) => row?.cells.map(({ at }) => at) ?? []))];
  const names = known.filter((at) => typeof at === 'string');
  if (names.length > 0) return names.sort(inOrder).slice(-MOST_COLUMNS);
  const [first, last] = known.length === 0 ? [1, 0] : [min(known), max(known)];
  const from = Math.max(first, last - MOST_COLUMNS + 1);
  return Array.from({ length: last - from + 1 }, (_, i) => from + i);
}

const min = (list: readonly unknown[]) => Math.min(...(list as number[]));
const max = (list: readonly unknown[]) => Math.max(0, ...(list as number[]));

/** Sorts `n1.1.10` after `n1.1.9`. */
function inOrder(a: string, b: string): number {
  return a.localeCompare(b, 'en', { numeric: true });
}

/** The columns in which the nodes disagree, each with its different cells. */
function findConflicts(rows: readonly (PanelRow | null)[]): Map<number | string, PanelCell[]> {
  const columns = new Map<number | string, PanelCell[]>();
  for (const cell of rows.flatMap((row) => row?.cells ?? [])) {
    const rivals = columns.get(cell.at) ?? [];
    if (cell.content !== '' && rivals.every(({ content }) => content !== cell.content))
      columns.set(cell.at, [...rivals, cell]);
  }
  return new Map([...columns].filter(([, cells]) => cells.length > 1));
}

function progressOf({ node, epoch }: GridRow, others: PanelRow['others'] = {}): Progress[] {
  const words = [...new Set(Object.values(others).flatMap(Object.keys))];
  const values = Object.entries(others)
    .filter(([name]) => name !== node)
    .map(([name, kept]) => [name, words.map((word) => kept[word])] as const);
  return values.length === 0 ? [] : [{ leader: node, epoch, words, values: new Map(values) }];
}

/**
 * A crashed node's disk as a state that its panel can read: the durable fields, and the volatile
 * ones as they were when the run began. Null if the panel cannot read it.
 */
export function stateOnDisk(panel: Panel, initial: unknown, disk: unknown): object | null {
  if (!isMapping(disk) || !isMapping(initial)) return null;
  const state = { ...initial, ...disk };
  try {
    panel.lead(state);
    const row = panel.row(state);
    // Marks, such as the commit index, are volatile or belong to a running leader.
    known.set(state, row === null ? null : { cells: row.cells, folded: row.folded ?? 0 });
    return state;
  } catch {
    return null;
  }
}
