/** A write that is lost and then resent has two lines, because only one of them has an effect. */
import { expect, test } from 'vitest';
import { followAnswers } from '../../sim/programs/story/answers.ts';
import { loopsOf } from '../../sim/programs/story/fold.ts';
import type { Line } from '../../sim/programs/story/timeline.ts';

function write(event: number, isLost: boolean): Line {
  const quote = `put x=${event}`;
  return {
    at: 1000 * event,
    order: event,
    event,
    inputs: isLost ? [] : [event + 1],
    kind: 'message',
    nodes: [0, 1],
    sender: 'db-1',
    text: quote,
    quotes: [quote],
    isTrouble: isLost,
    isUnreceived: isLost,
  };
}

const first = write(10, false);
const routine = write(20, false);
const lost = write(30, true);
const resent = write(40, false);
const lines = [first, routine, lost, resent];

test('the lost one is not folded into those that arrive', () => {
  const loops = loopsOf(lines, ['db', 'db']);
  expect(loops.get(lost)).toEqual([lost]);
  expect(loops.get(resent)).toEqual([first, routine, resent]);
});

test('the story of a history rates the resent one, but not the routine before it', () => {
  const read = { client: 'c1', text: 'read x', outcome: 'ok', isInConflict: true } as const;
  const operations = [{ ...read, invokedAt: 0, completedAt: 50_000 }];
  const rated = new Set<Line | undefined>();
  followAnswers(operations, { lines, steps: [], isServer: () => true }, (line) => rated.add(line));
  expect(lines.filter((line) => rated.has(line))).toEqual([first, resent]);
});
