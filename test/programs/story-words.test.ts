/** The words that relate a line of a story to a violation. */
import { expect, test } from 'vitest';
import { wordsIn } from '../../sim/programs/story/words.ts';

test('times, source places and placeholders are no words', () => {
  expect(wordsIn('order-7 took 12.5 ms (src/app.ts:3:14) $1')).toEqual(['order-7', 'took']);
});

// In quadratic time, each of these would take minutes.
test('a long message without spaces is read', () => {
  expect(wordsIn('{"order":12},'.repeat(50_000))).toEqual(['order', '12']);
  expect(wordsIn('1'.repeat(650_000))).toHaveLength(1);
});
