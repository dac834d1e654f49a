/** The checkers against brute force; `npm run soak -- checkers` does the same for much longer. */
import { expect } from 'vitest';
import { checkListAppend } from '../../invariants/history/transactions/check-list-append.ts';
import { slow } from '../helpers/slow.ts';
import { falseClaims, unusedForms } from './claims.ts';
import { Claims, differentials, leastMinimalShare, usualName } from './differential.ts';

for (const [name, run] of Object.entries(differentials)) {
  // Seeds 0 … cases-1.
  const cases = name.startsWith('a file') ? 100 : 250;
  slow(`${name} agrees with brute force on ${cases} histories, both verdicts among them`, () => {
    const claims = new Claims();
    let valid = 0;
    for (let seed = 0; seed < cases; seed += 1) if (run(seed, claims)) valid += 1;
    expect(valid).toBeGreaterThan(cases / 20);
    expect(valid).toBeLessThan(cases - cases / 20);
    expect(claims.minimal).toBeGreaterThanOrEqual(leastMinimalShare(name) * claims.all);
  });
}

slow('each form of sentence that is checked occurs in a counterexample', () => {
  // The random histories lack this cycle: c1 appends to x without having seen c2's append.
  const history = [
    [
      ['r', 'x', []],
      ['append', 'x', 1],
      ['append', 'y', 1],
    ],
    [
      ['append', 'x', 2],
      ['r', 'y', []],
    ],
  ].map((ops, i) => ({
    client: `c${i + 1}`,
    input: { type: 'txn', ops },
    output: ops,
    outcome: 'ok' as const,
    invokedAt: 1,
    completedAt: 2,
  }));
  const { counterexample } = checkListAppend(history, { level: 'snapshot-isolation' });
  expect(falseClaims(counterexample?.because ?? [], history, usualName)).toEqual([]);
  // After the tests above, no case has to run again.
  for (let seed = 0; seed < 250 && unusedForms.size > 0; seed += 1) {
    for (const run of Object.values(differentials)) run(seed);
  }
  expect([...unusedForms]).toEqual([]);
});

slow('a sentence that the history contradicts is noticed', () => {
  const at = (client: string, invokedAt: number) =>
    ({
      client,
      input: client,
      output: null,
      outcome: 'ok',
      invokedAt,
      completedAt: invokedAt + 1,
    }) as const;
  const history = [at('c1', 1), at('c2', 5)];
  const claims = (...because: string[]): string[] =>
    falseClaims(because, history, ({ client }) => `${client}'s call`);
  expect(claims("c1's call completed before c2's call was invoked.")).toEqual([]);
  const untrue = ["c2's call completed before c1's call was invoked.", "c3's call was the first."];
  expect(claims(...untrue)).toEqual(untrue);
});
