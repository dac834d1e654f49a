/** The logs of all nodes side by side, with as many columns as there is room for. */
import type { GridCell, Progress } from '../../model/grid.ts';
import { termColour } from '../../model/palette.ts';
import type { Scene, SceneNode } from '../../model/scene.ts';
import { shortened } from './messages.tsx';
import { stateWord } from './ring.tsx';
import { useSize } from './size.ts';

/** Widths in em. A character is wider than in most fonts, so that a text is never cut off. */
const CHARACTER = 0.63;
const NARROWEST = 5.4;
const WIDEST = 15;
const PROGRESS = 5.4;
/** A leader's indexes give way if they would leave room for fewer entries. */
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
    ...newest.slice(0, 2),
    ...conflict.slice(0, 1),
    ...ends,
    ...newest,
  ];
  const shown = new Set([...new Set(wanted)].slice(0, room));
  return columns.filter((at) => shown.has(at));
}

function noteOf({ counts = [], stage, epoch, at }: GridCell): string {
  const isLog = typeof at === 'number' || epoch !== undefined;
  // Vote counts say more than the epoch, which the colour and the node repeat.
  const votes = counts.slice(epoch === undefined ? 0 : 1);
  if (votes.length > 0)
    return votes.join(' ').replaceAll(/\b([A-Z])[a-z]* |\b(a)ccepted /g, '$1$2');
  return `${counts.join(' ')}${isLog && stage === 'decided' ? ' ✓' : ''}`;
}

export function Logs({ scene, focus }: { scene: Scene; focus: ReadonlySet<string> }) {
  const { nodes, columnName } = scene;
  const kind = nodes.length <= 3 && scene.clients.length === 0 ? 'few' : '';
  const [ref, size] = useSize(kind);
  const recent = scene.columns.slice(-12);
  const texts = nodes.flatMap(({ cells }) =>
    recent.flatMap((at) => {
      const cell = cells.get(at);
      return cell === undefined ? [] : [`${at}`, cell.text, noteOf(cell)];
    }),
  );
  const longest = (all: readonly string[]) => Math.max(0, ...all.map(({ length }) => length));
  const width = Math.min(WIDEST, Math.max(NARROWEST, longest(texts) * CHARACTER + 1));
  const hasRoles = nodes.some(({ role, isByzantine }) => role !== '' || isByzantine);
  const name = Math.min(
    WIDEST,
    Math.max(hasRoles ? 8.6 : 7, longest(nodes.map(headOf)) * CHARACTER + 1),
  );
  const roomBeside = (used: number) =>
    size === null ? 1 : Math.max(1, Math.floor((size.width / size.em - used) / (width + 0.25)));
  const hasRoom = roomBeside(name + PROGRESS) >= Math.min(FEWEST, scene.columns.length);
  const progress = hasRoom ? scene.progress.toSorted((a, b) => b.epoch - a.epoch)[0] : undefined;
  const columns = columnsFor(scene, roomBeside(name + (progress ? PROGRESS : 0)));
  const most = Math.floor((width - 0.9) / CHARACTER);
  return (
    <div ref={ref} class={`logs ${kind}`}>
      <table style={{ '--cell': `${width}em`, '--name': `${name}em`, '--rows': nodes.length }}>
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
            <tr key={node.name} class={`${node.status} ${focus.has(node.name) ? 'focused' : ''}`}>
              <th scope="row">
                <b>{shortened(headOf(node), 22)}</b>
                <span>{remarkOn(node, scene)}</span>
              </th>
              {columns.map((at) => (
                <Cell
                  key={at}
                  node={node}
                  at={at}
                  most={most}
                  folded={foldedWord(scene.protocol)}
                />
              ))}
              {progress && <Indexes progress={progress} node={node.name} />}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

export const foldedWord = (protocol: string): string =>
  protocol === 'pbft' ? 'stable' : 'snapshot';

const headOf = (node: SceneNode) => `${node.name} ${stateWord(node).split(' ')[0]}`;

function remarkOn(
  { status, cells, isByzantine, votedFor, support, applied }: SceneNode,
  { columnName }: Scene,
): string {
  if (status === 'down') return cells.size > 0 ? 'on its disk:' : '';
  if (isByzantine) return '⚑ Byzantine';
  if (support !== null) return `${support.word}: ${support.from.length}`;
  // A log by index has no holes, so its ✓ already shows how far it is applied.
  if (applied !== null && columnName !== 'index') return `${applied.word} ${applied.upTo}`;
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

function Cell({
  node,
  at,
  most,
  folded,
}: {
  node: SceneNode;
  at: Column;
  most: number;
  folded: string;
}) {
  const cell = node.cells.get(at);
  if (cell === undefined) {
    const isFolded = typeof at === 'number' && at <= node.folded;
    return <td class={isFolded ? 'compacted' : ''}>{isFolded && folded}</td>;
  }
  const { text, stage, epoch } = cell;
  const colour = epoch === undefined ? 'var(--faint)' : termColour(epoch);
  return (
    <td class={`slot ${stage}`} style={{ '--term': colour }} title={text}>
      <span>{shortened(text, most)}</span>
      <span>{shortened(noteOf(cell), most)}</span>
    </td>
  );
}
