/** SQL statements in the server's order, in a lane for each connection. */
import { useEffect, useRef } from 'preact/hooks';
import type { SqlLog, SqlRow } from '../../model/sql.ts';
import { go } from '../app-state.ts';
import { revealCurrent } from '../actions.ts';
import type { TracePane } from '../pane.ts';
import { linesOf } from '../story-state.ts';

/** Rows that are listed: those around the step. */
const LISTED = 80;

export function SqlLanes({ pane }: { pane: TracePane }) {
  void pane.scanned.value;
  const box = useRef<HTMLDivElement>(null);
  const { sql } = pane.store.summary;
  const step = pane.step.value;
  const current = sql.rows.findLastIndex(({ index }) => index <= step);
  useEffect(() => {
    revealCurrent(box.current);
  }, [current]);
  const from = Math.max(0, Math.min(current - LISTED / 2, sql.rows.length - LISTED));
  const rows = sql.rows.slice(from, from + LISTED);
  const used = new Set(rows.flatMap(({ busy }) => busy));
  const lanes = sql.lanes.filter((lane) => used.has(lane));
  const lines = linesOf(pane) ?? [];
  const places = new Map(lines.map(({ statement, place }) => [statement, place]));
  const part = `rows ${from + 1} to ${from + rows.length} of ${sql.rows.length}`;
  return (
    <div ref={box} class="sql">
      {rows.length < sql.rows.length && <p class="quiet">{part}</p>}
      <table>
        <thead>
          <tr>
            <th scope="col">time</th>
            {lanes.map((lane, i) => (
              <th scope="col" key={i}>
                {sql.name(lane)} → {pane.nameOf(lane.server)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row, i) => (
            <tr key={from + i} aria-current={row.index === sql.rows[current]?.index}>
              <td class="quiet">{Math.round(row.at / 1000)} ms</td>
              {lanes.map((lane, j) => (
                <td key={j} class={row.busy.includes(lane) ? 'busy' : ''}>
                  {lane === row.lane && <Cell row={row} sql={sql} place={places.get(row.id)} />}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

function Cell({ row, sql, place }: { row: SqlRow; sql: SqlLog; place: string | undefined }) {
  const { index, summary, holders, outcome, isError } = row;
  const names = holders?.map((lane) => sql.name(lane)).join(', ');
  const isEcho = outcome === summary?.split(/[ ;]/, 1)[0]?.toUpperCase();
  return (
    <>
      <button type="button" class="link" onClick={() => go(index)}>
        {summary ?? 'ends'}
      </button>
      {names !== undefined && <b class="waits"> waits for a lock{names && ` held by ${names}`}</b>}
      {outcome !== null && !isEcho && <span class={isError ? 'failed' : ''}> → {outcome}</span>}
      {summary !== null && place !== undefined && (
        <small class="quiet" title={place}>
          {' '}
          {place.split('/').at(-1)}
        </small>
      )}
    </>
  );
}
