/** Which operations a counterexample blames, where replies come in another order than calls. */
import { expect, test } from 'vitest';
import { checkCausal } from '../../invariants/history/causal/check.ts';
import { check, checkAndName, questionOf } from '../../invariants/history/check.ts';
import { models, type Model } from '../../invariants/history/index.ts';
import { decide } from '../../invariants/history/linearizable/decide.ts';
import { shortestPrefix } from '../../invariants/history/linearizable/first-wrong.ts';
import { proofOf } from '../../invariants/history/linearizable/proof.ts';
import { registerAnomalies } from '../../invariants/history/names/registers.ts';
import { causal } from '../../invariants/history/requirements.ts';
import { toModelOperations } from '../../sim/history/index.ts';
import { range } from '../models/property.ts';
import { timedHistory, txn, type TimedStep } from './steps.ts';

const modelOf = (name: string) => models[name]?.() as Model;
const register = modelOf('register');
const read = { type: 'read' };
const write = (value: number) => ({ type: 'write', value });

/** Only the first read shows that 2 was written. A slow read of 1 may end before or after it. */
test.each([15, 30])('a read is stale after a newer one, if a slow read ends at %i', (end) => {
  const history = timedHistory([
    [1, 2, write(1)],
    [3, 0, write(2), 'info'],
    [5, end, read, 1],
    [10, 20, read, 2],
    [40, 50, read, 1],
  ]);
  const wrong = registerAnomalies(questionOf(history, register), register);
  expect([...wrong.keys()]).toEqual([4]);
});

test.each([
  [25, 'c1 and c2'],
  [50, 'c2 and c1'],
])('the later reply is the wrong one: if c1 ends at %i, %s got the same id', (end, both) => {
  const history = timedHistory([
    [10, end, { type: 'generate' }, 7],
    [20, 30, { type: 'generate' }, 7],
  ]);
  const { counterexample } = checkAndName(history, modelOf('unique-ids'), {});
  expect(counterexample?.because[0]).toBe(`Duplicate id: ${both} both got 7.`);
});

test.each([0, 1, 9, 18, 19])('a prefix ends with the first wrong read, number %i', (first) => {
  const history = timedHistory(
    range(0, 19).map((i) => [10 * i + 1, 10 * i + 5, read, i < first ? null : 9]),
  );
  const budget = { configurations: 1000, mayContinue: () => true, suspectedAt: Infinity };
  const whole = decide(history, register, budget);
  const { operations } = shortestPrefix(history, register, whole, budget);
  expect(operations.filter(({ outcome }) => outcome === 'ok')).toEqual(history.slice(0, first + 1));
});

/** Of several writes of the value, the latest suffices. */
test.each([
  [[1, 2, 3, 4], 0],
  [[2, 3, 1, 4], 2],
  [[1, 1, 1, 4], 2],
  [[1, 1, 3, 4], 1],
])('after the writes %j, the proof of a stale read of 1 has write %i', (values, source) => {
  const writes = values.map((value, i): TimedStep => [10 * i + 1, 10 * i + 5, write(value)]);
  const history = timedHistory([...writes, [50, 55, read, 1]]);
  const positions = [source, 3, 4];
  expect(proofOf(history, register, [3, 4])).toEqual({
    positions,
    conflict: positions,
    core: positions.map((position) => history[position]),
    minimal: true,
  });
});

test.each([
  [[], [1], 1],
  [[1], [1, 2], 2],
  [[2], [2, 1], 1],
])('a set that is read as %j after %j has lost %i', (less, more, lost) => {
  const history = timedHistory([
    [1, 0, { type: 'add', value: 1 }, 'info'],
    [2, 0, { type: 'add', value: 2 }, 'info'],
    [10, 15, read, more],
    [20, 25, read, less],
  ]);
  const because = check(history, modelOf('set')).counterexample?.because;
  expect(because?.filter((sentence) => /holds|lacks/.test(sentence))).toEqual([
    expect.stringMatching(new RegExp(`c4.* lacks ${lost}\\.$`)),
    expect.stringMatching(new RegExp(`c3.* holds ${lost}\\.$`)),
  ]);
});

/** The transfers have moved 7 of 10 in all. The blamed ones move more than the read has seen. */
test.each([
  [0, [1, 3]],
  [3, [1, 3]],
  [4, [1, 2, 3]],
  [6, [0, 1, 2, 3]],
])('a bank that shows %i as moved is refuted by the operations %j', (moved, conflict) => {
  const transfers = [1, 4, 2].map((amount, i): TimedStep => {
    const input = { type: 'transfer', from: 'a', to: 'b', amount, opening: 10 };
    return [10 * i + 1, 10 * i + 5, input, { transferred: true }];
  });
  const balances = { type: 'balances', accounts: ['a', 'b'], opening: 10 };
  const steps: TimedStep[] = [...transfers, [40, 45, balances, { a: 10 - moved, b: 10 + moved }]];
  const budget = { configurations: 1000, mayContinue: () => true };
  const found = decide(timedHistory(steps), modelOf('bank'), budget).conflict?.operations;
  expect(new Set(found)).toEqual(new Set(conflict));
});

test('both orders of two unread appends are refuted, each with its key', () => {
  const skewed = (reads: string, writes: string, element: number) =>
    txn(1, 9, [
      ['r', reads, []],
      ['append', writes, 1],
      ['append', 'x', element],
    ]);
  const history = timedHistory([skewed('y', 'z', 1), skewed('z', 'y', 2)]);
  const { counterexample } = check(history, 'list-append', { consistency: 'snapshot-isolation' });
  const orders = counterexample?.because.flatMap(
    (sentence) => /^If .*?(c\d).* appended to (\S+) before .*?(c\d)/.exec(sentence)?.slice(1) ?? [],
  );
  expect(orders).toEqual(['c1', 'x', 'c2', 'c2', 'x', 'c1']);
});

test('a causal violation of lists keeps its reason, although a list is wrong too', () => {
  const steps = [txn(1, 2, [['append', 'x', 1]]), txn(3, 4, [['r', 'x', []]])];
  const history = timedHistory(steps).map((one) => ({ ...one, client: 'c1' }));
  const own = checkCausal(toModelOperations(history, 'list-append'), null, 'CM', {});
  expect(own.verdict).toBe('invalid');
  expect(causal(history, 'list-append').counterexample).toEqual(own.counterexample);
});
