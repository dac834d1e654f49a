/** The table of node states: Raft's logs, Paxos's slots, PBFT's votes, transactions. */
import { expect, test } from 'vitest';
import { gridOf, type Grid } from '../../sim/report/viewer/model/grid.ts';
import { States } from '../../sim/report/viewer/model/states.ts';
import type { Store } from '../../sim/report/viewer/model/store.ts';
import { opened, recorded, scenarioText } from './examples.ts';
import { slow } from '../helpers/slow.ts';

const figure8 = opened(await recorded(scenarioText('raft/figure-8'), '1'));

/** The table after an event. */
function gridAt(trace: Store, index: number): Grid {
  const grid = gridOf(trace.panel, trace.header.nodes, new States(trace).at(index));
  if (grid === null || typeof grid === 'string') throw new Error(grid ?? 'no table');
  return grid;
}

test('the table of logs marks what is committed and what contradicts another log', () => {
  const cells = gridAt(figure8, 34).rows.map((row) => row.cells.get(2));
  expect(cells.map((cell) => cell?.epoch)).toEqual([undefined, 2, 2, undefined, 3]);
  const conflicts = cells.map((cell) => cell?.conflicts);
  expect(conflicts).toEqual([undefined, true, true, undefined, true]);
  const [leader] = gridAt(figure8, 26).rows;
  expect([1, 2, 3].map((at) => leader?.cells.get(at)?.stage)).toEqual([
    'decided',
    'decided',
    'held',
  ]);
  // What n1 believes of n3: it has everything up to 2.
  const [progress] = gridAt(figure8, 26).progress;
  expect(progress).toMatchObject({ leader: 'n1', epoch: 4, words: ['match', 'next'] });
  expect(progress?.values.get('n3')?.[0]).toBe(2);
});

test('rival requests with one command show their names', async () => {
  const text = scenarioText('pbft/two-of-four-lie').replaceAll(/put \w+ \w+/g, 'put x 1');
  const store = opened(await recorded(text, '1'));
  const [, n2, n3] = gridAt(store, store.count - 1).rows.map(({ cells }) => cells.get(1)?.text);
  expect(n2).toMatch(/^x=1 of script\/\d+$/);
  expect(n3).not.toBe(n2);
});

test('Multi-Paxos shows holes, what is accepted and what is chosen', async () => {
  const holes = opened(await recorded(scenarioText('paxos/log-holes'), '1'));
  const { rows } = gridAt(holes, 14);
  // n2 has accepted slots 2 and 5, and nothing of 1, 3 and 4.
  expect([1, 2, 3, 4, 5].map((slot) => rows[1]?.cells.get(slot)?.stage)).toEqual([
    undefined,
    'held',
    undefined,
    undefined,
    'held',
  ]);
  const end = gridAt(holes, holes.count - 1).rows;
  expect(end.map(({ cells }) => cells.get(5)?.stage)).toEqual(['decided', 'decided', 'decided']);
  expect(holes.panel.epochText(end[1]?.cells.get(2)?.epoch ?? 0)).toBe('2.n2');
});

test('PBFT counts the votes of a sequence number against 2f + 1', async () => {
  const text = `${scenarioText('byzantine/equivocating-primary')}\nmax_events: 120`;
  const run = opened(await recorded(text, '1'));
  const states = new States(run);
  const seen = new Set<string>();
  for (let i = 0; i < run.count; i++) {
    const grid = gridOf(run.panel, run.header.nodes, states.at(i));
    if (grid === null || typeof grid === 'string') continue;
    const cell = grid.rows[1]?.cells.get(1);
    if (cell !== undefined) seen.add(`${cell.stage} ${cell.counts?.join(' ') ?? ''}`.trim());
  }
  expect([...seen]).toEqual([
    'open P 2/3 C 0/3',
    'open P 2/3 C 1/3',
    'held P 3/3 C 2/3',
    'decided',
  ]);
});

test('two-phase commit shows who is in doubt when the coordinator is gone', async () => {
  const text = scenarioText('transactions/coordinator-crash-blocks');
  const run = opened(await recorded(text, '1'));
  const texts = gridAt(run, run.count - 1).rows.map(({ cells }) => cells.get('n1.1.1')?.text);
  expect(texts).toEqual([undefined, 'prepared x', 'prepared y']);
});

slow('a chain names its head and tail; the tail knows first that all have it', async () => {
  const run = opened(await recorded(scenarioText('chain-replication/stale-tail'), '1'));
  const { rows } = gridAt(run, run.count - 1);
  expect(rows.map(({ role }) => role)).toEqual(['head', 'middle', 'tail', 'master']);
  const last = rows.slice(0, 3).map(({ cells }) => [...cells.values()].at(-1)?.stage);
  expect(last).toEqual(['held', 'held', 'decided']);
});

test('replicas show what a client would read, and where they differ', async () => {
  const run = opened(await recorded(scenarioText('conflict-resolution/crdt-counter'), '1'));
  const cells = gridAt(run, run.count - 1).rows.map((row) => row.cells.get('k1'));
  expect(cells.map((cell) => cell?.text)).toEqual([undefined, '5', '6']);
  expect(cells.map((cell) => cell?.conflicts)).toEqual([undefined, true, true]);
});

slow('a compensating saga is marked, and its shards show the undone steps', async () => {
  const text = scenarioText('transactions/saga');
  const run = opened(await recorded(`${text}\nmax_events: 3000`, '1'));
  const rows = gridAt(run, run.count - 1).rows.flatMap(({ cells }) => [...cells.values()]);
  const back = rows.filter(({ text: what }) => what.startsWith('compensated, 0/'));
  expect(back.length).toBeGreaterThan(0);
  const undone = rows.filter(({ counts }) => counts?.some((one) => one.startsWith('undone: ')));
  expect(undone.length).toBeGreaterThan(0);
});

slow('Percolator shows the newest version of a key, and whose lock is on it', async () => {
  const text = scenarioText('transactions/percolator');
  const run = opened(await recorded(`${text}\nmax_events: 1001`, '1'));
  const states = new States(run);
  const locks = new Set<string>();
  for (let i = 0; i < run.count; i++) {
    const grid = gridOf(run.panel, run.header.nodes, states.at(i));
    if (grid === null || typeof grid === 'string') continue;
    for (const { cells } of grid.rows) {
      for (const { stage, counts = [] } of cells.values()) locks.add(`${stage} ${counts.length}`);
    }
  }
  expect([...locks].sort((a, b) => a.localeCompare(b))).toEqual(['decided 0', 'held 2']);
});

test('small protocols show their fields, and a broadcast what each node has read', async () => {
  const cut = opened(await recorded(scenarioText('consistent-cut/money-in-flight-lost'), '1'));
  const coins = gridAt(cut, 3).rows.map(({ cells }) => cells.get('coins')?.text);
  expect(coins).toEqual(['100', '90', '100']);
  const posts = opened(await recorded(scenarioText('broadcast/answer-before-question'), '1'));
  const first = gridAt(posts, posts.count - 1).rows.map(({ cells }) => cells.get(1)?.text);
  expect(first).toEqual(['where?', 'where?', 'here!']);
});
