/** The advice for invalid durations. */
import { expect, test } from 'vitest';
import { durationAdvice, parseDuration } from '../../sim/support/values/duration.ts';

test('a unit that is missing or spelt out is suggested', () => {
  expect(durationAdvice(10)).toMatch(/did you mean 10ms\?$/);
  expect(durationAdvice('3 seconds')).toMatch(/did you mean 3s\?$/);
});

test('every suggestion is a valid duration', () => {
  const suggested = [7, '2 min', '1.5sec'].map((wrong) =>
    parseDuration(/did you mean (.*)\?$/.exec(durationAdvice(wrong))?.[1] ?? ''),
  );
  expect(suggested).toEqual([7000, 120_000_000, 1_500_000]);
  for (const wrong of ['99999999999999999h', '1.23456789s', 12345678901]) {
    expect(durationAdvice(wrong)).not.toContain('did you mean');
  }
});
