/** The nodes at the end of a run. Equal ones share a row, so that one that is stuck stands out. */
import { distinctText } from '../../../protocols/common/index.ts';
import type { NodeView, Panel, PanelRow, World } from '../../engine/index.ts';
import { count, LARGE, namedEpoch } from './format.ts';
import { attempt } from './steps/index.ts';
import { groupBy } from './group-by.ts';

/** A longer log is given by its positions only. */
const MOST_CELLS = 8;

/** `n1 n2: x=5`. Nodes that are down, or for which `textOf` has nothing, are left out. */
export function nodeRows(
  nodes: readonly NodeView[],
  textOf: (state: object) => string | undefined,
): string[] {
  const groups = [
    ...groupBy(nodes, ({ state }) => {
      const text = state === null ? undefined : textOf(state);
      return text === undefined ? [] : [text];
    }),
  ];
  const left = groups.splice(LARGE).flatMap(([, same]) => same).length;
  return [
    ...groups.map(([text, same]) => `${same.map(({ id }) => id).join(' ')}: ${text}`),
    ...(left === 0 ? [] : [`and ${count(left, 'more node')}`]),
  ];
}

/** `backup, view 0, decided 2: [x=1, x=2]`, for a protocol without a `summary`. */
export function replicaText(world: World, state: object, panel: Panel | undefined): string {
  const { role, epoch, decided, applied, log } = world.protocol.observe(state);
  const cells = shortLog(state, panel, world.nodes.slice(0, LARGE));
  const last = log?.lastIndex ?? 0;
  const parts = [
    role,
    namedEpoch(world, epoch),
    `decided ${decided}`,
    applied < decided && `applied ${applied}`,
    cells ? `log [${cells}]` : last > decided && `log up to ${last}`,
  ];
  return parts.filter((part) => part !== false).join(', ');
}

/** A short log as the viewer's table shows it beside those of `peers`, or null. */
export function shortLog(
  state: object | null,
  panel: Panel | undefined,
  peers: readonly NodeView[] = [],
): string | null {
  return (state && panel && attempt(() => cellsText(panel, state, peers))) || null;
}

function rowOf(panel: Panel, state: object): PanelRow {
  const fields = Object.entries(state).map(([name, value]) => {
    return [name, (value as { toPlain?(): unknown } | null)?.toPlain?.() ?? value];
  });
  return panel.row(Object.fromEntries(fields)) ?? { cells: [] };
}

function cellsText(panel: Panel, state: object, peers: readonly NodeView[]): string | null {
  const { cells, folded = 0 } = rowOf(panel, state);
  const fits = cells.every(({ at }) => typeof at === 'number' && at <= MOST_CELLS);
  if (folded > 0 || !fits) return null;
  const length = Math.max(0, ...cells.map(({ at }) => Number(at)));
  const all = peers.flatMap((peer) => (peer.state ? rowOf(panel, peer.state).cells : []));
  const textAt = (index: number): string => {
    const cell = cells.find(({ at }) => at === index);
    if (cell === undefined) return 'a gap';
    const { epoch } = cell;
    const rivals = all.filter(({ at }) => at === index);
    const text = distinctText(cell, rivals);
    // A slot of Paxos or PBFT has the same value under any ballot or view.
    return panel.columns === 'index' && epoch !== undefined ? `t${epoch} ${text}` : text;
  };
  return Array.from({ length }, (_, i) => textAt(i + 1)).join(', ');
}
