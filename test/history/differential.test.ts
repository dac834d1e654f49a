/** The checkers against brute force; `npm run soak -- checkers` does the same for much longer. */
import { expect } from 'vitest';
import { slow } from '../helpers/slow.ts';
import { falseClaims } from './claims.ts';
import { differentials } from './differential.ts';

for (const [name, run] of Object.entries(differentials)) {
  // Seeds 0 … cases-1.
  const cases = name.startsWith('a file') ? 100 : 250;
  slow(`${name} agrees with brute force on ${cases} histories, both verdicts among them`, () => {
    let valid = 0;
    for (let seed = 0; seed < cases; seed += 1) if (run(seed)) valid += 1;
    expect(valid).toBeGreaterThan(cases / 20);
    expect(valid).toBeLessThan(cases - cases / 20);
  });
}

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
