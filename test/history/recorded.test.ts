/** The history of programs whose operations overlap, fail, stay open or outlive their process. */
import { expect, test } from 'vitest';
import { recordedHistory } from '../../invariants/history/of-programs.ts';
import type { Plain, World } from '../../sim/engine/index.ts';

/** An operation begins with its input, or ends with an outcome. `restart` begins an incarnation. */
type Step =
  | readonly [id: number, input: object]
  | readonly [id: number, outcome: string, output?: Plain]
  | 'restart';

function judge(steps: readonly Step[]) {
  let notes: object[] = [];
  let incarnation = 0;
  const worldAt = (eventIndex: number) => {
    const operations = { version: notes.length, since: (count: number) => notes.slice(count) };
    const nodes = [{ id: 'app', incarnation, state: { operations } }];
    return { nodes, now: 700, eventIndex, config: {} } as unknown as World;
  };
  let monitor = recordedHistory('linearizable').create(worldAt(0));
  for (const [event, step] of steps.entries()) {
    if (step === 'restart') {
      notes = [];
      incarnation++;
      continue;
    }
    const [id, what, output = null] = step;
    notes.push(
      typeof what === 'string' ? { id, input: null, outcome: what, output } : { id, input: what },
    );
    monitor = monitor.fork();
    monitor.afterEvent(worldAt(event), 0);
  }
  const finding = monitor.atStop?.(worldAt(steps.length));
  return { finding, verdict: finding ? 'violated' : monitor.judged ? 'held' : 'open' };
}

const write = (value: Plain) => ({ type: 'write', value });
const add = (value: number) => ({ type: 'add', value });
const reads = (value: Plain, id = 9): Step[] => [
  [id, { type: 'read' }],
  [id, 'ok', value],
];

test.each<[string, string, Step[]]>([
  [
    'a write whose outcome is unknown may be seen',
    'held',
    [[1, write(5)], [1, 'info'], ...reads(null), ...reads(5)],
  ],
  ['a write that failed is seen', 'violated', [[1, write(5)], [1, 'fail', 'refused'], ...reads(5)]],
  ['a confirmed write is missed', 'violated', [[1, write(5)], [1, 'ok'], ...reads(null)]],
  ['an open write is missed', 'held', [[1, write(5)], ...reads(null), [1, 'ok']]],
  [
    'an id of the last incarnation ends nothing',
    'held',
    [[1, write(5)], 'restart', [1, 'ok'], ...reads(null)],
  ],
  [
    'a write is missed after a restart',
    'violated',
    [[1, write(5)], [1, 'ok'], 'restart', ...reads(null, 1)],
  ],
  ['a number comes back as text', 'held', [[1, write(5)], [1, 'ok'], ...reads('5')]],
  [
    'a number and its text are both written',
    'violated',
    [[1, write('5')], [1, 'ok'], [2, write(5)], [2, 'ok'], ...reads('5')],
  ],
  [
    'a counter lacks an add',
    'violated',
    [[1, add(2)], [1, 'ok'], [2, add(2)], [2, 'ok'], ...reads(2)],
  ],
  [
    'a counter has both adds',
    'held',
    [[1, add(2)], [2, add(2)], [2, 'ok'], [1, 'ok'], ...reads(4)],
  ],
  [
    'an absent string is read',
    'held',
    [
      [1, { type: 'get', key: 'k' }],
      [1, 'ok'],
      [2, { type: 'append', key: 'k', value: 'a' }],
    ],
  ],
  [
    'nothing succeeds',
    'open',
    [
      [1, write(5)],
      [1, 'fail', 'refused'],
    ],
  ],
])('if %s, the check is %s', (_, verdict, steps) => {
  expect(judge(steps).verdict).toBe(verdict);
});

test('concurrent operations and incarnations are separate clients, and keep their order', () => {
  const { finding } = judge([
    [1, write(4)],
    [2, write(5)],
    [1, 'fail'],
    [2, 'ok'],
    'restart',
    ...reads(null),
  ]);
  expect(finding?.operations).toMatchObject([
    { client: 'app', invokedAt: 700, outcome: 'fail' },
    { client: 'app/2', invokedAt: 701, completedAt: 703, invokeEvent: 1, completeEvent: 3 },
    { client: 'app (incarnation 2)', invokedAt: 704, completedAt: 705 },
  ]);
  expect(finding?.happened).toEqual({ event: 6, at: 705 });
});
