/** Scans, and their check, in both protocols of ranges. */
import { describe, expect, test } from 'vitest';
import { played, scanAnswer, witness } from './witness.ts';

describe.each([
  ['range-partitioning', 'scan-trusts-new-routes', 'Forward'],
  ['replicated-ranges', 'group-scan-trusts-new-routes', 'ToGroup'],
])('a scan of %s', (_protocol, mutant, forward) => {
  const scenario = witness(mutant);
  const after = (...steps: string[]) => ({
    ...scenario,
    schedule: ['run 1s', 'request n1 put k1 1', 'run 100ms', ...steps],
  });

  test('omits no key if two ranges merge meanwhile', () => {
    expect(scanAnswer(scenario)).toEqual([['k4', 4]]);
    expect(played({ ...scenario, mutants: [mutant] }).violation?.message).toBe(
      'n1 answers a scan without k4, which was stored throughout',
    );
  });

  test('repeats no key if a range splits after its answer', () => {
    const split = after(
      ...[2, 7].flatMap((n) => [`request n1 put k${n} ${n}`, 'run 100ms']),
      'request n1 scan',
      `deliver n2<-n1 ${forward}`,
      `drop n2<-n1 ${forward}`,
      'deliver n1<-n2 Forwarded',
      'request n2 split-range key=k2',
      'run 15ms',
      // The router learns of the split before it resends the scan.
      'request n1 get k2',
      'run 10ms',
    );
    expect(String(scanAnswer(split))).toBe('k1,1,k2,2,k7,7');
    expect(played({ ...split, mutants: [mutant] }).violation?.message).toBe(
      'n1 answers a scan with k2 twice, or out of order',
    );
  });

  test.each(['from=k3 to=k3', 'from=k4 to=k2'])('is empty %s', (bounds) => {
    expect(scanAnswer(after(`request n1 scan ${bounds}`))).toEqual([]);
  });

  test('is not accused if one event deletes a key, scans it and writes it again', () => {
    // The requests wait for the routes.
    const batch = after('request n2 delete k1', 'request n2 scan', 'request n2 put k1 2');
    expect(scanAnswer(batch)).toEqual([]);
  });
});

test('a key counts again once its delete has been answered', () => {
  const scenario = witness('scan-trusts-new-routes');
  const schedule = ['run 1s', 'request n1 delete k4', ...(scenario.schedule ?? [])];
  const { violation } = played({ ...scenario, schedule, mutants: ['scan-trusts-new-routes'] });
  expect(violation?.invariant).toBe('partitioning/scan-is-whole');
});
