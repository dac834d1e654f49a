/** The first line of a failure names the thing and its values, not the kind of assertion. */
import assert from 'node:assert/strict';
import { describe, expect, test } from 'vitest';
import { uncaughtAssertionText } from '../../sim/programs/cluster/checks/assertions.ts';
import { callFinally } from '../../sim/programs/cluster/phases/call-finally.ts';

const firstLine = async (check: () => unknown) =>
  (await callFinally(check, { nodes: [] } as never, {})).finding?.message;
const [rows, account] = [[1, 2, 2], { id: 1, balance: -5 }];

describe('finally', () => {
  test.each<[string, () => unknown]>([
    ['rows.length is 3, but should be 4', () => assert.equal(rows.length, 4)],
    ['rows lacks 3, and has the extra items [2]', () => assert.deepEqual(rows, [1, 2, 3])],
    ['rows is [ 1, 2, 2 ], but should be [ 2, 2, 1 ]', () => assert.deepEqual(rows, [2, 2, 1])],
    ['Math.max(1, 2) is 2, but should be 1', () => expect(Math.max(1, 2)).toBe(1)],
    ['rows lacks 3, 4, 5 and 1 more', () => expect(rows).toEqual([1, 2, 2, 3, 4, 5, 6])],
    ['rows[0]: expected 1 to be less than 0', () => expect(rows[0]).toBeLessThan(0)],
    [
      'the books do not balance',
      () => assert.equal(account.balance, 0, 'the books do not balance'),
    ],
    ['no rows', () => Promise.reject(new Error('no rows'))],
  ])('%s', async (text, check) => expect(await firstLine(check)).toBe(text));

  test('names the field that differs, and quotes any other assertion', async () => {
    const same = () => {
      assert.deepEqual(account, { id: 1, balance: 0 });
    };
    expect(await firstLine(same)).toBe('account.balance is -5, but should be 0');
    const holds = () => {
      assert.ok(account.balance >= 0);
    };
    expect(await firstLine(holds)).toBe('this does not hold: assert.ok(account.balance >= 0)');
    const differs = () => {
      assert.notEqual(account.id, 1);
    };
    expect(await firstLine(differs)).toBe('this does not hold: assert.notEqual(account.id, 1)');
  });

  test('reads the error of Jest', async () => {
    const error = new Error('expect(received).toBe(expected) // Object.is equality\n\nExpected: 2');
    Object.assign(error, { matcherResult: { actual: 1, expected: 2 }, stack: '' });
    expect(await firstLine(() => Promise.reject(error))).toBe('the value is 1, but should be 2');
  });
});

test('an uncaught assertion of a program has its line and its values', () => {
  const textOf = (check: () => void) => {
    try {
      check();
    } catch (error) {
      return uncaughtAssertionText(`${String(error)}\n    at run (client.ts:7:3)`);
    }
    return 'it passed';
  };
  expect(textOf(() => assert.equal(1, 2))).toBe('at client.ts:7: got 1, expected 2');
  expect(textOf(() => assert.deepEqual({ n: 1, m: 0 }, { n: 2, m: 0 }))).toMatch(
    /^at client\.ts:7: got n: 1,?, expected n: 2,?$/,
  );
  expect(textOf(() => assert.notEqual(1, 1))).toBe('at client.ts:7');
  expect(textOf(() => assert.equal(1, 2, 'sold twice'))).toBeNull();
});
