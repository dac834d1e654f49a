/** The state of every node at the cursor, as one table: logs, slots, transactions. */
import { signal } from '@preact/signals';
import type { Panel } from '../../../../engine/index.ts';
import {
  gap,
  gridOf,
  stateOnDisk,
  type GridCell,
  type Progress,
  type GridRow,
} from '../../model/grid.ts';
import { termColour } from '../../model/palette.ts';
import { disksOf, isByzantine } from '../replayed.ts';
import { focused, isNarrating } from '../lesson-state.ts';
import type { TracePane } from '../pane.ts';

/** Whether every position of a long log is shown. */
const isWhole = signal(false);

function Gap() {
  return (
    <button type="button" class="link" title="show all" onClick={() => (isWhole.value = true)}>
      {gap}
    </button>
  );
}

export function NodeTable({ pane }: { pane: TracePane }) {
  const { panel, header } = pane.store;
  const disks = disksOf(pane);
  const cluster = pane.cluster.value.map((node, i) => {
    if (disks[i] === undefined) return node;
    return { ...node, state: stateOnDisk(panel, pane.states.at(-1)[i]?.state, disks[i]) };
  });
  const grid = gridOf(panel, header.nodes, cluster, isWhole.value);
  const last = typeof grid === 'object' ? grid?.columns.at(-1) : undefined;
  if (grid === null) return null;
  if (typeof grid === 'string') return <p class="quiet knowledge">{grid}</p>;
  const { columns, rows, progress } = grid;
  const words = [...new Set(rows.flatMap(({ marks }) => [...marks.values()].flat()))];
  const conflicts = rows.some(({ cells }) => columns.some((at) => cells.get(at)?.conflicts));
  return (
    <section class="knowledge" aria-label="state of every node">
      <div class="grid" tabIndex={0} role="region" aria-label="the table of all nodes">
        <table class={typeof last === 'string' ? 'named' : ''}>
          <thead>
            <tr>
              <th scope="col">{panel.columns}</th>
              {columns.map((at, i) => (
                <th key={i} scope="col">
                  {at === gap ? <Gap /> : at}
                </th>
              ))}
              {progress.map(({ leader, epoch, words: kept }) => (
                <th key={leader} scope="col" class="progress">
                  ★ {leader} {epoch < 0 ? '' : panel.epochText(epoch)}
                  <div>{kept.join(' / ')}</div>
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map((row, i) => (
              <Row
                key={row.node}
                row={row}
                columns={columns}
                pane={pane}
                disk={disks[i]}
                progress={progress}
              />
            ))}
          </tbody>
        </table>
      </div>
      <details open={isNarrating.value}>
        <summary>
          how to read it
          {conflicts && <b class="bad"> · ≠ nodes differ</b>}
        </summary>
        <p>
          {panel.legend}
          {conflicts && ' ≠ on red: another node has a different value there.'}
        </p>
        {isWhole.value && (
          <button type="button" onClick={() => (isWhole.value = false)}>
            show only the ends
          </button>
        )}
        {words.length > 0 && (
          <p>Below a cell: {words.map((word) => `${letterOf(word)} ${word}`).join(' · ')}.</p>
        )}
        {progress.length > 0 && (
          <p>A ★ column holds the indexes that this leader keeps for each node.</p>
        )}
      </details>
    </section>
  );
}

const letterOf = (word: string) => word.slice(0, 1).toUpperCase();

interface RowProps {
  readonly row: GridRow;
  readonly columns: readonly (number | string)[];
  readonly pane: TracePane;
  /** The disk of a crashed node; null if it is empty, undefined if it is unknown. */
  readonly disk: unknown;
  readonly progress: readonly Progress[];
}

function Row({ row, columns, pane, disk, progress }: RowProps) {
  const { node, role, epoch, status, leads } = row;
  const { panel, header } = pane.store;
  const stored = disk === undefined ? '' : disk === null ? ', disk empty' : ', on disk:';
  const word = status === 'up' ? role : status + stored;
  return (
    <tr class={`${status} ${focused.value.has(node) ? 'focused' : ''}`}>
      <th scope="row">
        {leads && status !== 'down' ? '★ ' : ''}
        {node} <small>{epoch < 0 ? '' : panel.epochText(epoch)}</small>
        <small class="role">{word}</small>
        {isByzantine(pane, header.nodes.indexOf(node)) && (
          <small class="byzantine">⚑ Byzantine</small>
        )}
      </th>
      {columns.map((at, i) => (
        <td key={i}>
          <Cell row={row} at={at} panel={panel} />
          {typeof at === 'number' && row.marks.has(at) && (
            <small class="marks" title={row.marks.get(at)?.join(', ')}>
              {row.marks.get(at)?.map(letterOf).join(' ')}
            </small>
          )}
        </td>
      ))}
      {progress.map(({ leader, values }) => (
        <td key={leader} class="progress">
          {values
            .get(node)
            ?.map((value) => value ?? '–')
            .join(' / ')}
        </td>
      ))}
    </tr>
  );
}

interface CellProps {
  readonly row: GridRow;
  readonly at: number | string;
  readonly panel: Panel;
}

function Cell({ row, at, panel }: CellProps) {
  const cell: GridCell | undefined = row.cells.get(at);
  if (cell === undefined) {
    if (typeof at !== 'number' || at > row.last) return null;
    return at <= row.folded ? (
      <span class="folded" title="in a snapshot">
        ▤
      </span>
    ) : (
      <span class="hole" title="a hole: this node has nothing here">
        ∅
      </span>
    );
  }
  const { epoch, text, stage, conflicts, counts = [] } = cell;
  const colour = epoch === undefined ? 'var(--faint)' : termColour(epoch);
  return (
    <span
      class={`entry ${stage}${conflicts ? ' conflict' : ''}`}
      style={{ borderColor: colour }}
      title={`${text} ${counts.join(' ')}: ${stage}`}
    >
      <b>
        {conflicts ? '≠ ' : ''}
        {epoch === undefined ? '' : panel.epochText(epoch)}
      </b>
      <span>{text}</span>
      {counts.map((count) => (
        <small key={count}>{count}</small>
      ))}
    </span>
  );
}
