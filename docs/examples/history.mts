/** A read returns a value that was never written. */
import assert from 'node:assert/strict';
import { check, register } from 'schism/history';

const [write, read] = [{ type: 'write', value: 1 }, { type: 'read' }];
const { verdict } = check(
  [
    { client: 'a', input: write, output: null, outcome: 'ok', invokedAt: 1, completedAt: 2 },
    { client: 'b', input: read, output: 2, outcome: 'ok', invokedAt: 3, completedAt: 4 },
  ],
  register(),
  { consistency: 'linearizable' },
);
assert.equal(verdict, 'invalid');
