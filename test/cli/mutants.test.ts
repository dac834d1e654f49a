/** What `schism mutants` measures. */
import { expect, test } from 'vitest';
import { cli } from './harness.ts';

test('if a stricter invariant fails first, the documented one is searched separately', async () => {
  const flags = ['--only', 'paxos-amnesia-rejoin', '--seeds', '1', '--budget', '20s'];
  const { out, code } = await cli(['mutants', ...flags, '--json']);
  expect(JSON.parse(out)).toMatchObject({
    mutants: [
      {
        caught: true,
        found: 1,
        searches: 1,
        invariant: 'multi-paxos/chosen-by-quorum',
        expected: false,
        named: { invariant: 'multi-paxos/promise-kept', runs: expect.any(Number) },
      },
    ],
    score: 1,
  });
  expect(code).toBe(0);
});
