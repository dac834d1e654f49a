/** The scoreboard counts finds as it says, and notices a loss. */
import { expect, test } from 'vitest';
import type { Tally } from './job.ts';
import { chosenBy } from './measure.ts';
import { chanceOfSoFew, isClearlyDearer } from './odds.ts';
import { scoreboard } from './report.ts';
import { canShowLoss, FEWEST_FINDS, readStored } from './stored.ts';

test('the chance of so few finds is that of so few heads', () => {
  // One head or none in ten throws of a fair coin.
  expect(chanceOfSoFew({ finds: 9, work: 50 }, { finds: 1, work: 50 })).toBeCloseTo(11 / 1024, 12);
  expect(chanceOfSoFew({ finds: 0, work: 50 }, { finds: 3, work: 70 })).toBeCloseTo(1, 12);
});

test.each([
  [{ finds: 16, work: 1000 }, false],
  [{ finds: 16, work: 100 }, false],
  [{ finds: 16, work: 2500 }, false],
  [{ finds: 16, work: 5000 }, true],
  [{ finds: 0, work: 1000 }, true],
])('after 16 finds in 1,000 events, %j is clearly dearer: %s', (now, expected) => {
  expect(isClearlyDearer({ finds: 16, work: 1000 }, now)).toBe(expected);
});

test('--store aims at the fewest finds that can show a loss', () => {
  expect(canShowLoss({ finds: FEWEST_FINDS, work: 1000 })).toBe(true);
  expect(canShowLoss({ finds: FEWEST_FINDS - 1, work: 1000 })).toBe(false);
});

test('each bug of the corpus has stored work, and nothing else has', () => {
  expect(Object.keys(readStored()).toSorted()).toEqual(chosenBy().bugs.toSorted());
});

test('a chosen bug brings its twin', () => {
  const bug = 'raft/vote-not-stored';
  expect(chosenBy(`^${bug}`)).toEqual({ bugs: [bug], classes: ['raft'] });
});

const tally = (finds: number, more: Partial<Tally> = {}): Tally => ({
  seeds: 4,
  finds,
  runs: 40,
  work: 800,
  seconds: 2,
  ...more,
});

test('misses come first, and a violation that the twin shares is no find', () => {
  const bugs = ['right/easy', 'right/hard', 'right/missed', 'accused/bug'];
  const results = new Map([
    ['right', tally(0)],
    ['accused', tally(1, { violated: 'raft/log-matching' })],
    ['unsure', tally(0, { inconclusive: 'no-decision' })],
    ['right/easy', tally(4)],
    ['right/hard', tally(1)],
    ['right/missed', tally(0)],
    ['accused/bug', tally(4)],
  ]);
  const text = scoreboard([{ title: 'Schism', results, isSchism: true }], bugs, 2);
  expect(text.replaceAll(/ +/g, ' ').split('\n').slice(2, 6)).toEqual([
    '| right/missed | 0 of 4 seeds | > 40 | > 800 | > 2 |',
    '| accused/bug | twin accused | | | |',
    '| right/hard | 1 of 4 seeds | 40 | 800 | 2 |',
    '| right/easy | 4 of 4 seeds | 10 | 200 | 0.5 |',
  ]);
  expect(text).toContain('finds 2 of 4 bugs');
  expect(text).toContain('Accused:\n  accused: raft/log-matching, in run 40');
  expect(text).toContain('Inconclusive:\n  unsure: no-decision');
});
