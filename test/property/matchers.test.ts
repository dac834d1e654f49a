/** A matcher never passes what it has not understood. */
import * as fc from 'fast-check';
import { counter, map, queue, register } from 'schism/history';
import { historyMatchers, runMatchers, schedules, subject } from 'schism/property';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { History } from '../../sim/history/index.ts';

expect.extend({ ...historyMatchers, ...runMatchers });

/** One client makes these calls, one after the other. */
const inTurn = (...calls: [input: object, output: unknown][]): History =>
  calls.map(([input, output], i) => ({
    client: 'c1',
    input,
    output,
    outcome: 'ok',
    invokedAt: 2 * i,
    completedAt: 2 * i + 1,
  }));

const put: [object, null] = [{ type: 'put', key: 'x', value: 1 }, null];
const get = (key: string): object => ({ type: 'get', key });

test("a register's matcher checks the commands of a run, key by key", () => {
  for (const model of [register(), map()]) {
    expect(inTurn(put, [get('x'), 1], [get('y'), null])).toBeLinearizable(model);
    expect(inTurn(put, [get('x'), null])).not.toBeLinearizable(model);
    expect(inTurn(put, [get('x'), 99])).not.toBeCausal(model);
    expect(inTurn(put, [{ type: 'delete', key: 'x' }, null], [get('x'), 1])).not.toBeSequential(
      model,
    );
  }
});

test("a counter's matcher checks the commands of a run", () => {
  const add: [object, number] = [{ type: 'add', key: 'x', by: 2 }, 2];
  expect(inTurn([get('x'), null], add, [get('x'), 2])).toBeLinearizable(counter());
  expect(inTurn(add, [get('x'), null])).not.toBeLinearizable(counter());
});

test("the manual's example passes Raft, and fails it with one changed answer", () => {
  const raft = subject({
    protocol: 'raft',
    cluster_config: { nodes: 3 },
    workload: { clients: 3 },
  });
  const histories = fc.sample(schedules(raft), { seed: 1, numRuns: 2 }).map((run) => run.history);
  for (const history of histories) expect(history).toBeLinearizable(register());
  const [history = []] = histories;
  const read = history.findIndex(({ input, outcome }) => input.type === 'get' && outcome === 'ok');
  const wrong = history.map((one, i) => (i === read ? { ...one, output: 'invented' } : one));
  expect(wrong).not.toBeLinearizable(register());
});

test('an operation that the model does not know is unknown', () => {
  expect(() => expect(inTurn(put)).toBeLinearizable(queue())).toThrow('knows enqueue, dequeue');
  const misspelt = inTurn([{ type: 'Read' }, 5]);
  expect(() => expect(misspelt).not.toBeLinearizable(register())).toThrow('It is unknown');
  expect(inTurn([{ type: 'read' }, null], [{ type: 'touch' }, null])).toHaveConsistency(
    { name: 'register', initial: 0, step: (state: number) => state },
    'linearizable',
  );
});

test('so is one among known operations', () => {
  const history = inTurn([{ type: 'write', value: 1 }, null], [{ type: 'Read' }, 2]);
  expect(() => expect(history).toBeLinearizable(register())).toThrow('but not {"type":"Read"}');
});

test.each([
  ['has no output', [['r', 'x', null]], null, 'lacks its steps'],
  ['writes a register', [['w', 'x', 1]], [['w', 'x', 1]], 'no transaction of the model'],
])('a transaction of lists that %s is unknown', (_, ops, output, why) => {
  const history = inTurn([{ type: 'txn', ops }, output]);
  expect(() => expect(history).toBeIsolated('list-append')).toThrow(why);
});

test('a matcher warns of an invariant that a plain run did not check', () => {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  const run = { violation: null, verdicts: [{ id: 'raft/log-matching', outcome: 'holds' }] };
  expect(run).toHold('raft/log-matching');
  expect(run).toHold('protocol/handlers-do-not-throw');
  expect(warn).not.toHaveBeenCalled();
  expect(run).toHold('raft/log-maching');
  expect(run).not.toViolate('raft/log-maching');
  expect(warn).toHaveBeenCalledTimes(2);
});
