/** The logs of all nodes side by side, with as many columns as there is room for. */
import { useState } from 'preact/hooks';
import type { Progress } from '../../model/grid.ts';
import type { HiddenPart } from '../../model/lesson.ts';
import type { Scene, SceneNode } from '../../model/scene.ts';
import { Cell, CHARACTER, widthOf } from './cell.tsx';
import { CROWDED } from './geometry.ts';
import { shortened } from './messages.tsx';
import { epochWords, foldedWord, isByValue, stateWord } from './notation.ts';
import { useSize } from './size.ts';

/** Widths in em. */
const GAP = 0.25;
const NAME = 7.2;
const WITH_QUORUM = 8;
const NARROWEST = 5.4;
const WIDEST = 15;
const PROGRESS = 5.4;
/** A leader's indexes, and in a lesson long texts, give way to this many entries. */
const FEWEST = 3;

type Column = number | string;

/** The newest columns, the first conflict and the end of each log; then those before them. */
function columnsFor({ columns: filled, nodes, conflict: harm }: Scene, room: number): Column[] {
  // A snapshot is shown even if no log has an entry after it.
  const folded = Math.max(...nodes.map((node) => node.folded));
  const columns =
    folded > 0 && !filled.includes(folded)
      ? [...filled, folded].toSorted((a, b) => Number(a) - Number(b))
      : filled;
  if (typeof columns[0] === 'string') {
    const values = (at: Column) => new Set(nodes.map(({ cells }) => cells.get(at)?.text)).size;
    const telling = columns.toSorted((a, b) => Math.min(2, values(b)) - Math.min(2, values(a)));
    return columns.filter((at) => telling.slice(0, room).includes(at));
  }
  const conflict = columns.filter((at) => nodes.some(({ cells }) => cells.get(at)?.conflicts));
  const ends = nodes.flatMap(({ cells }) => columns.findLast((at) => cells.has(at)) ?? []);
  const newest = columns.toReversed();
  const wanted = [
    ...(harm ? [harm.at] : []),
    ...newest.slice(0, 1),
    ...conflict.slice(0, 1),
    ...newest.slice(1, 2),
    ...ends,
    ...newest,
  ];
  const shown = new Set([...new Set(wanted)].slice(0, room));
  return columns.filter((at) => shown.has(at));
}

/** Wide enough for the usual entries, so that columns keep their width from step to step. */
function cellWidth(scene: Scene): number {
  const recent = scene.columns.slice(-12);
  const cells = scene.nodes
    .flatMap((node) => [...node.cells.values()])
    .filter(({ at, text, own }) => recent.includes(at) || text !== own.text);
  const least = isByValue(scene) ? WITH_QUORUM : NARROWEST;
  return Math.min(WIDEST, Math.max(least, ...cells.map((cell) => widthOf(scene, cell))));
}

/** The widths of the names and of a cell. They shrink so that the first few columns fit `room`. */
function widthsOf(scene: Scene, isAlone: boolean, room: number): { name: number; width: number } {
  const widthOfText = (text: string) => text.length * CHARACTER + 1.6;
  const heads = scene.nodes.map((node) => widthOfText(headOf(scene, node, isAlone)));
  const usual = { name: Math.min(WIDEST, Math.max(NAME, ...heads)), width: cellWidth(scene) };
  const count = Math.min(FEWEST, scene.columns.length);
  if (usual.name + count * (usual.width + GAP) <= room) return usual;
  const texts = [scene.columnName, ...scene.nodes.map((node) => remarkOn(node, scene))];
  const name = Math.min(usual.name, Math.max(...heads, ...texts.map(widthOfText)));
  // A little less than its share, so that rounding loses no column.
  const share = (room - name) / count - GAP - 0.01;
  const least = isByValue(scene) ? WITH_QUORUM : NARROWEST;
  return { name, width: Math.max(least, Math.min(usual.width, share)) };
}

/** Fills the room with the next positions of a log, which are still empty. */
function padded(scene: Scene, columns: readonly Column[], room: number): readonly Column[] {
  const last = columns.at(-1) ?? 0;
  if (typeof last === 'string' || !(scene.protocol === 'raft' || isByValue(scene))) return columns;
  return [...columns, ...Array.from({ length: room - columns.length }, (_, i) => last + i + 1)];
}

interface Props {
  readonly scene: Scene;
  readonly focus: ReadonlySet<string>;
  /** No ring stands beside it, so it has the roles and epochs, and can show all columns. */
  readonly isAlone?: boolean;
  /** Only in a lesson. It keeps no room for what is hidden, and cuts long texts before columns. */
  readonly hidden?: readonly HiddenPart[] | undefined;
}

export function Logs({ scene, focus, isAlone = false, hidden }: Props) {
  const [isWhole, setWhole] = useState(false);
  const { nodes, columnName } = scene;
  const kind = nodes.length <= 3 && scene.clients.length === 0 ? 'few' : '';
  const [ref, size] = useSize(kind);
  const free = (taken: number) => (size === null ? 0 : size.width / size.em - taken - 3 * GAP);
  const { name, width } = widthsOf(scene, isAlone, hidden ? free(0) : Infinity);
  const roomBeside = (taken: number) => Math.max(1, Math.floor(free(taken) / (width + GAP)));
  const hasRoom =
    !hidden?.includes('indexes') && (isWhole || roomBeside(name + PROGRESS) >= FEWEST);
  const progress = hasRoom ? scene.progress.toSorted((a, b) => b.epoch - a.epoch)[0] : undefined;
  const isReserved = progress !== undefined || (hasRoom && scene.protocol === 'raft');
  const used = name + (isReserved ? PROGRESS : 0);
  const room = roomBeside(used);
  const isBare = isWhole || hidden?.includes('entries');
  const columns = isBare ? scene.columns : padded(scene, columnsFor(scene, room), room);
  const share = free(used) / Math.max(1, columns.length) - GAP;
  const stretched = Math.max(width, Math.min(WIDEST, share));
  const most = Math.floor((stretched - 0.9) / CHARACTER);
  return (
    <div ref={ref} class={`logs ${kind}`}>
      <table style={{ '--cell': `${stretched}em`, '--name': `${name}em` }}>
        <thead>
          <tr>
            <th scope="col">{columns.length === 0 ? 'node' : columnName}</th>
            {columns.map((at, i) => {
              const isAfterGap = typeof at === 'number' && at !== Number(columns[i - 1] ?? 0) + 1;
              const differs = nodes.some(({ cells }) => cells.get(at)?.conflicts);
              return (
                <th key={at} scope="col" class={differs ? 'bad' : ''}>
                  {`${isAfterGap ? '… ' : ''}${shortened(`${at}`, most)}${differs ? ' ≠' : ''}`}
                </th>
              );
            })}
            {progress && <th scope="col">at {progress.leader}</th>}
          </tr>
        </thead>
        <tbody>
          {nodes.map((node) => (
            <tr
              key={node.name}
              data-row={node.name}
              class={`${node.status} ${focus.has(node.name) ? 'focused' : ''}`}
            >
              <th scope="row">
                <b>{shortened(headOf(scene, node, isAlone), 21)}</b>
                {isAlone && <span>{epochOf(scene, node)}</span>}
                <span>{remarkOn(node, scene)}</span>
              </th>
              {columns.map((at) => (
                <Position key={at} scene={scene} node={node} at={at} most={most} />
              ))}
              {columns.length === 0 && !isBare && <td class="vacant" />}
              {progress && <Indexes progress={progress} node={node.name} />}
            </tr>
          ))}
        </tbody>
      </table>
      {isAlone && (isWhole || scene.columns.length > room) && (
        <button type="button" class="link" onClick={() => setWhole(!isWhole)}>
          show {isWhole ? 'fewer' : scene.columns.length} columns
        </button>
      )}
    </div>
  );
}

/** A crowded ring has no room for the roles. */
function headOf(scene: Scene, node: SceneNode, isAlone: boolean): string {
  if (!isAlone && scene.nodes.length < CROWDED) return node.name;
  const star = isAlone && node.leads && node.status !== 'down' ? '★ ' : '';
  return `${star}${node.name} ${stateWord(scene, node).split(' ')[0]}`;
}

function epochOf(scene: Scene, { epochText }: SceneNode): string {
  const isBallot = scene.protocol === 'multi-paxos' && epochText !== '';
  return isBallot ? `ballot ${epochText}` : epochWords(scene, epochText);
}

function remarkOn(
  { status, cells, isByzantine, votedFor, support, applied }: SceneNode,
  { columnName }: Scene,
): string {
  if (status === 'down') return cells.size > 0 ? 'on its disk:' : 'down';
  if (isByzantine) return '⚑ Byzantine';
  if (support !== null) return `${support.word}: ${support.from.length}`;
  // A log by index has no holes, so its ✓ already shows how far it is applied.
  if (applied !== null && applied.upTo > 0 && columnName !== 'index')
    return `${applied.word} ${applied.upTo}`;
  return votedFor === null ? '' : shortened(`voted ${votedFor}`, 14);
}

function Indexes({ progress: { words, values }, node }: { progress: Progress; node: string }) {
  return (
    <td class="indexes" style={{ width: `${PROGRESS}em` }}>
      {values.get(node)?.map((value, i) => (
        <span key={i}>
          {words[i]} {value}
        </span>
      ))}
    </td>
  );
}

interface PositionProps {
  readonly scene: Scene;
  readonly node: SceneNode;
  readonly at: Column;
  readonly most: number;
}

function Position({ scene, node, at, most }: PositionProps) {
  const cell = node.cells.get(at);
  if (cell !== undefined) return <Cell scene={scene} cell={cell} most={most} />;
  const isFolded = typeof at === 'number' && at <= node.folded;
  return <td class={isFolded ? 'compacted' : 'vacant'}>{isFolded && foldedWord(scene)}</td>;
}
