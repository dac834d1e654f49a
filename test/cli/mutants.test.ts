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

const DEEP = ['percolator-lock-from-future', 'percolator-asks-wrong-primary'];

test('a search of a whole protocol leaves out its deep bugs, and names them', async () => {
  const flags = ['--protocol', 'percolator', '--seeds', '1', '--budget', '1ms', '-j1'];
  const { out } = await cli(['mutants', ...flags, '--strategy', 'random-walk']);
  const [rows, note] = out.split('The score leaves out 2 deep bugs');
  expect(rows).toContain('of 7 bugs caught');
  for (const id of DEEP) {
    expect(rows).not.toContain(id);
    expect(note).toContain(id);
  }
});

test('--json lists the deep bugs that were left out', async () => {
  const { out } = await cli(['mutants', '--protocol', 'percolator', '--json'], { interrupt: true });
  expect(JSON.parse(out).leftOut).toEqual(DEEP);
});

test('a deep bug is searched if --only names it', async () => {
  const flags = ['--only', 'percolator-lock-from-future', '--seeds', '1', '--budget', '1ms'];
  const { out, code } = await cli(['mutants', ...flags, '--json']);
  expect(JSON.parse(out)).toMatchObject({ mutants: [{ caught: false }], leftOut: [], score: 0 });
  expect(code).toBe(3);
});
