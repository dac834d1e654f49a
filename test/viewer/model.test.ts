/** The viewer's model must agree with the trace reader on real traces. */
import { expect, test } from 'vitest';
import { explain, identityOf, readTrace, stateAt, type Trace } from '../../sim/trace/index.ts';
import { answer } from '../../sim/report/viewer/fork/fork.ts';
import { align, follow } from '../../sim/report/viewer/model/align.ts';
import { arrowsIn, sentBy } from '../../sim/report/viewer/model/arrows.ts';
import { Effects, whyViolated } from '../../sim/report/viewer/model/causes.ts';
import { openingLine } from '../../sim/report/viewer/model/opening.ts';
import { pendingAfter } from '../../sim/report/viewer/model/pending.ts';
import { formatHash, parseHash } from '../../sim/report/viewer/model/permalink.ts';
import { changesOf } from '../../sim/report/viewer/model/state-diff.ts';
import { treeOf } from '../../sim/report/viewer/model/state-tree.ts';
import { States } from '../../sim/report/viewer/model/states.ts';
import { openStore } from '../../sim/report/viewer/model/store.ts';
import { writeOf } from '../../sim/report/viewer/model/writes.ts';
import { storedTrace, opened, recorded, scenarioText } from './examples.ts';
import { slow } from '../helpers/slow.ts';

const bytes = await recorded(scenarioText('split-brain'), '42');
const trace = readTrace(bytes).trace as Trace;
const store = opened(bytes);
const effects = new Effects(store);
const figure8 = opened(await recorded(scenarioText('raft/figure-8'), '1'));

test('columns and decoded events say what the reader of traces says', () => {
  expect(store.count).toBe(trace.events.length);
  expect(store.header).toEqual(trace.header);
  expect(store.footer).toEqual(trace.footer);
  for (const event of trace.events) {
    const { index, at, actor, from = -1, cause = -1, previous = -1, stem } = event;
    const { columns, stems } = store;
    const held = [columns.at, columns.actor, columns.from, columns.cause, columns.previous];
    expect(held.map((column) => column[index])).toEqual([at, actor, from, cause, previous]);
    expect(stems.texts[columns.stem[index] ?? 0]).toBe(stem);
  }
  for (const index of [0, 499, 500, 3553, 1234]) {
    expect(store.event(index)).toEqual(trace.events[index]);
  }
});

test('states match the trace in any order of access', () => {
  const states = new States(store);
  for (const index of [-1, 0, 498, 499, 500, 777, 776, 775, 3553, 2, 1]) {
    expect(states.at(index)).toEqual(stateAt(trace, index));
  }
});

test('the causes of a violation are those that explain gives', () => {
  for (const name of ['vote-not-persisted', 'commit-old-term', 'match-regress']) {
    const file = storedTrace(name);
    const found = explain(readTrace(file).trace as Trace);
    const held = opened(file);
    const { causes, chain } = whyViolated(held, found?.violation as never);
    expect({ causes, chain }).toEqual({ causes: found?.causes, chain: found?.chain });
  }
});

test('every message that arrived has one arrow, and every dropped one ends midway', () => {
  const all = trace.events.flatMap(({ index }) => sentBy(store, effects, index));
  const arrived = all.filter(({ toEvent }) => toEvent !== null);
  const kinds = ['message', 'request', 'response'];
  const messages = trace.events.filter(
    ({ kind, cause }) => kinds.includes(kind) && cause !== undefined,
  );
  expect(new Set(arrived.map(({ toEvent }) => toEvent))).toEqual(
    new Set(messages.map(({ index }) => index)),
  );
  expect(arrived).toHaveLength(messages.length);
  const dropped = all.filter(({ fate }) => fate === 'dropped');
  expect(dropped).toHaveLength(trace.footer?.counters.dropped ?? -1);
});

test('a window of rows shows the arrows that pass through it without touching it', () => {
  const long = arrowsIn(store, effects, 0, store.count, 1e9).find(
    ({ fromEvent, toEvent }) => toEvent !== null && toEvent - fromEvent > 4,
  );
  const { fromEvent, toEvent } = long as { fromEvent: number; toEvent: number };
  const inside = arrowsIn(store, effects, fromEvent + 2, toEvent - 1);
  expect(inside).toContainEqual(long);
});

test('the scan collects partitions, roles and operations', () => {
  const { cuts, spans, operations, elections } = store.summary;
  expect(cuts).toEqual([
    expect.objectContaining({
      index: 913,
      sides: [
        ['n1', 'n2'],
        ['n3', 'n4', 'n5'],
      ],
      to: expect.objectContaining({ index: 1897 }),
    }),
  ]);
  const leaders = spans.flat().filter(({ leads }) => leads);
  expect(leaders.map(({ epoch }) => epoch)).toEqual([1, expect.any(Number)]);
  expect(elections).toHaveLength(2);
  const outcomes = trace.events.flatMap(({ outcomes: ended = [] }) => ended);
  expect(operations.filter(({ end }) => end !== null)).toHaveLength(outcomes.length);
});

test('a crashed node has a span without a state', () => {
  const statuses = figure8.summary.spans[0]?.map(({ status }) => status);
  expect(statuses).toContain('down');
});

test('the last write of a field is the event whose patches touched it', () => {
  const states = new States(store);
  const node = 0;
  const path = ['state', 'commitIndex'];
  const commits = (index: number) =>
    (states.at(index)[node]?.state as { commitIndex: number } | undefined)?.commitIndex;
  const last = writeOf(store, 3000, -1, node, path) as number;
  expect(commits(last)).not.toBe(commits(last - 1));
  expect(commits(2999)).toBe(commits(last));
  expect(writeOf(store, last - 1, 1, node, path)).toBe(last);
  expect(writeOf(store, 5, -1, node, path)).toBeNull();
});

test('what an event changed is listed, and marked in the tree of the state', () => {
  const states = new States(figure8);
  const changes = changesOf(figure8, states, 0);
  expect(changes.map(({ node, text }) => `${node} ${text}`)).toEqual([
    'n1 currentTerm',
    'n1 votedFor',
    'n1 role',
    'n1 votesGranted[0]',
  ]);
  const changed = changes.slice(2).map(({ path }) => path);
  const tree = treeOf(states.at(0)[0]?.state, changed, new Map());
  const lines = tree.filter(({ isChanged }) => isChanged);
  expect(lines.map(({ name, value }) => [name, value])).toEqual([
    ['role', '"candidate"'],
    ['votesGranted', '["n1"]'],
  ]);
});

test('a long log is folded but for its changes, and opens on demand', () => {
  const states = new States(store);
  const index = trace.events.findLastIndex(({ words }) => words?.includes('+1'));
  const state = states.at(index)[store.event(index).actor]?.state;
  const changed = changesOf(store, states, index).map(({ path }) => path);
  const entriesOf = (paths: typeof changed, opened = new Map()) =>
    treeOf(state, paths, opened).filter(({ path }) => path[2] === 'entries' && path.length === 4);
  const names = treeOf(state, [], new Map()).map(({ name }) => name);
  expect(names.indexOf('role')).toBeLessThan(names.indexOf('log'));
  expect(entriesOf([])).toEqual([]);
  expect(entriesOf(changed)).toMatchObject([{ isChanged: true }]);
  expect(entriesOf([], new Map([['state.log.entries', true]])).length).toBeGreaterThan(100);
  expect(entriesOf(changed, new Map([['state.log', false]]))).toEqual([]);
});

test("a failure's page opens at its first wrong step, or else at its last fact", () => {
  const run = { store: figure8, states: new States(figure8) };
  const stepOf = (...marks: ('fact' | 'wrong-step' | null)[]) => {
    const lines = marks.map((mark, event) => ({
      at: 0,
      event,
      text: '',
      details: [],
      ...(mark && { mark }),
    }));
    return openingLine(run, lines, false)?.event;
  };
  expect(stepOf('fact', 'fact', null)).toBe(1);
  expect(stepOf(null, 'wrong-step', 'fact')).toBe(1);
  expect(stepOf(null, null), 'it stays at the violation').toBeUndefined();
});

test('a pending event happens later, or stays in flight', () => {
  const items = pendingAfter(store, effects, 500);
  for (const { cause, happens } of items) {
    expect(cause).toBeLessThanOrEqual(500);
    if (happens !== null) expect(happens).toBeGreaterThan(500);
  }
  const next = trace.events.find(({ kind }, i) => i > 500 && kind !== 'fault');
  expect(items.some(({ happens }) => happens === next?.index)).toBe(true);
});

slow('two runs are aligned by name: first the common part, then each event once', async () => {
  const other = opened(await recorded(scenarioText('split-brain'), '42'));
  const same = align(store, other);
  expect(same.divergence).toBe(store.count);
  const { header, start } = figure8;
  const edits = [{ type: 'drop', event: identityOf(figure8.event(20)) } as const];
  const [before, after] = [figure8.slice(0, 20), figure8.slice(20, figure8.count)];
  const request = {
    type: 'fork',
    header,
    start,
    before,
    edits,
    onward: 'follow',
    after,
  } as const;
  const forked = answer(request, header.engine);
  if (forked.type === 'failed') throw new Error(forked.problem);
  const { divergence, toRight, toLeft } = align(figure8, opened(forked.bytes));
  expect(divergence).toBe(20);
  expect(toRight[20]).toBe(-1);
  expect(toRight.subarray(20).some((right) => right >= 0)).toBe(true);
  for (const [left, right] of toRight.entries()) {
    if (right >= 0) expect(toLeft[right]).toBe(left);
  }
  expect(follow(toRight, divergence)).toBe(divergence - 1);
});

test('a permalink survives a round trip', () => {
  const place = { step: 61, node: 'n1', slice: 1, filter: 'term>2 "a b"', tab: 'log' } as const;
  expect(parseHash(formatHash(place))).toEqual(place);
  expect(parseHash('#step=x&slice=0')).toEqual({});
  expect(parseHash('#beat=2&step=31%22%3E')).toEqual({ beat: 2, step: 31 });
});

slow('a damaged trace reports the position of the damage, and its prefix is usable', () => {
  const broken = bytes.slice();
  broken[1_000_000] = (broken[1_000_000] as number) ^ 0xff;
  const { store: part, problem } = openStore(broken);
  expect(problem).toMatch(/^damaged at byte \d+: the checksum/);
  expect(part?.count).toBeGreaterThan(0);
  part?.scan();
  expect(part?.event(3)).toEqual(trace.events[3]);
  const cut = openStore(bytes.slice(0, 900_000));
  expect(cut.problem).toMatch(/^truncated at byte 900000/);
  expect(cut.store?.footer).toBeNull();
  expect(openStore(new TextEncoder().encode('name: a')).store).toBeNull();
});
