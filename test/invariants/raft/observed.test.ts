/** The five invariants on what any implementation observes. */
import { describe, expect, test } from 'vitest';
import { anyRaft, readRaftState } from '../../../invariants/index.ts';
import { missingEntries, observeEntry, observeLog } from '../../../sim/compiled/raft-log.ts';
import type { NodeState } from '../../../sim/compiled/state.ts';
import { createWatchers, type Monitor, type WorldView } from '../../../sim/engine/index.ts';

type Shown = Record<string, unknown>;
type Step = readonly [node: number, shown: Shown | null];

/** `1a 2b`: terms and commands. */
const logOf = (text: string) =>
  (text.match(/\d\w/g) ?? []).map(([term, command]) => ({ term: Number(term), command }));
const follower = (term: number, log = '', commitIndex = 0, more: Shown = {}): Shown => ({
  role: 'follower',
  term,
  commitIndex,
  log: logOf(log),
  ...more,
});
const leader: typeof follower = (...given) => ({ ...follower(...given), role: 'Leader' });
const after = (lastIncludedIndex: number, lastIncludedTerm: number) => ({
  snapshot: { lastIncludedIndex, lastIncludedTerm },
});

/** The first violation. Each step runs in a fork, as in a search. */
function violated(steps: readonly Step[]): string | null {
  const nodes = [0, 1, 2].map(() => ({ state: null as Shown | null, incarnation: 0 }));
  const protocol = { observe: readRaftState };
  const world = { nodes, nodeIds: ['a', 'b', 'c'], protocol } as unknown as WorldView;
  let monitor = createWatchers(anyRaft(true).invariants, world)[0]?.monitor as Monitor;
  for (const [node, state] of steps) {
    if (state !== null) expect(readRaftState(state)).toBeTypeOf('object');
    Object.assign(nodes[node] ?? {}, { state });
    monitor = monitor.fork();
    const finding = monitor.afterEvent(world, node);
    if (finding !== null) return String(finding.invariant);
  }
  return null;
}

// prettier-ignore
const wrong: [string, string, ...Step[]][] = [
  ['election-safety', 'two leaders', [0, leader(1)], [0, null], [1, leader(1)]],
  ['leader-append-only', 'a deleted entry', [0, leader(1, '1a 1b')], [0, leader(1, '1a')]],
  ['leader-append-only', 'a changed command', [0, leader(1, '1a 1b')], [0, leader(1, '1x 1b')]],
  ['log-matching', 'other commands', [0, follower(1, '1a')], [1, follower(1, '1b')]],
  ['log-matching', 'other predecessors', [0, follower(3, '1a 3c')], [1, follower(3, '2b 3c')]],
  ['log-matching', 'a log that does not continue its snapshot',
    [0, follower(3, '1a 3c')], [1, follower(3, '3c', 1, after(1, 2))]],
  ['log-matching', 'entries without a command',
    [0, follower(1, '', 0, { log: [{ term: 1, key: 'x' }] })],
    [1, follower(1, '', 0, { log: [{ term: 1, key: 'y' }] })]],
  ['leader-completeness', 'a missing entry', [0, leader(1, '1a', 1)], [1, leader(2)]],
  ['leader-completeness', 'a late commit', [1, leader(2)], [0, leader(1, '1a', 1)]],
  ['leader-completeness', 'a missing snapshot',
    [0, leader(1, '', 2, after(2, 1))], [1, leader(2, '1a')]],
  ['state-machine-safety', 'other entries', [0, follower(2, '1a', 1)], [1, follower(2, '2b', 1)]],
  ['state-machine-safety', 'another snapshot',
    [0, follower(2, '1a', 1)], [1, follower(2, '', 1, after(1, 2))]],
  ['state-machine-safety', 'an entry that arrives after its commit index',
    [0, follower(2, '1a', 1)], [1, follower(2, '', 1)], [1, follower(2, '2b', 1)]],
];

// prettier-ignore
const right: [string, ...Step[]][] = [
  ['a follower replaces uncommitted entries',
    [0, leader(1, '1a 1b', 1)], [0, follower(2, '1a 2c', 2)]],
  ['a leader compacts its log',
    [0, leader(1, '1a 1b', 2)], [0, leader(1, '1b 1c', 2, after(1, 1))]],
  ['a restart with a snapshot and commitIndex 0',
    [0, leader(1, '1a 1b', 2)], [0, null], [0, follower(1, '', 0, after(2, 1))],
    [1, leader(2, '1a 1b')]],
  ['a restart shows its snapshot before its term, after a commit as in Figure 8',
    [0, leader(2, '1a 2b', 1)], [1, leader(3, '1a 3c', 1)], [1, null],
    [0, leader(4, '1a 2b 4d', 3)], [0, null], [0, follower(0, '', 0, after(2, 2))]],
  ['separate clusters',
    [0, leader(1, '1a', 1, { cluster: 'x' })], [1, leader(1, '1b', 1, { cluster: 'y' })]],
  ['a placeholder with index 0',
    [0, follower(1, '1a', 1)],
    [1, follower(1, '', 1, { log: [{ index: 0, term: 0 }, { index: 1, term: 1, command: 'a' }] })]],
  ['local fields beside the command',
    [0, follower(1, '1a')], [1, follower(1, '', 0, { log: [{ term: 1, command: 'a', acks: 2 }] })]],
  ['fields in another order, or lost by JSON',
    [0, follower(1, '', 0, { log: [{ term: 1, command: { a: 1, b: 2, c: null } }] })],
    [1, follower(1, '', 0, { log: [{ term: 1, command: { b: 2, a: 1 } }] })]],
];

test.each(wrong)('%s: %s', (id, _what, ...steps) => expect(violated(steps)).toBe(`raft/${id}`));
test.each(right)('no violation: %s', (_what, ...steps) => expect(violated(steps)).toBeNull());

test.each<[Shown, string]>([
  [
    { role: 2, term: '1' },
    "role is 2, expected 'follower', 'candidate' or 'leader'; term is \"1\"",
  ],
  [{ commitIndex: -1 }, 'commitIndex is -1'],
  [{ log: undefined }, 'log is missing'],
  [{ log: ['x'] }, 'log[0] is "x"'],
  [{ log: [{ term: 1 }, { command: 1 }] }, 'log[1].term is missing'],
  [{ log: [{ term: 0 }] }, 'omit a placeholder'],
  [{ log: [{ term: 1, index: 5 }] }, 'log[0].index is 5, expected 1, or snapshot'],
  [
    {
      log: [
        { term: 1, index: 1 },
        { term: 1, index: 3 },
      ],
    },
    'log[1].index is 3, expected 2',
  ],
  [{ snapshot: { index: 1 } }, 'snapshot.lastIncludedIndex is missing'],
])('%j is refused', (fields, problem) => {
  const text = readRaftState(follower(1, '', 0, fields));
  expect(text).toContain(problem);
  expect(text).toContain("Example: { role: 'leader'");
});

describe('the log of a WebAssembly module', () => {
  test('follows appends, conflicts and snapshots', () => {
    const state = {} as NodeState;
    observeLog(state, [0, 0], 3, 0);
    for (const index of [1, 2, 3]) observeEntry(state, index, 1, 'a');
    observeLog(state, [1, 1], 2, 1);
    observeEntry(state, 2, 2, '\x00');
    const entries = [{ term: 2, command: '0x00' }];
    expect(state.log?.toPlain()).toEqual({ baseIndex: 1, baseTerm: 1, entries });
    expect(missingEntries(state)).toBeNull();
  });

  test('may have no gaps', () => {
    const state = {} as NodeState;
    observeLog(state, [0, 0], 2, 0);
    expect(() => observeEntry(state, 2, 1, '')).toThrow('index is 2');
    expect(missingEntries(state)).toContain('entry 1 was not observed');
  });
});
