/** Servers whose messages are hidden show a failover only in their logs. */
import { expect, test } from 'vitest';
import { followAnswers } from '../../sim/programs/story/answers.ts';
import type { Line } from '../../sim/programs/story/timeline.ts';

const CLIENT = 2;
const shown = { client: 'c1', outcome: 'ok', isInConflict: true } as const;
const operations = [
  { ...shown, text: 'add 1', invokedAt: 100, completedAt: 110 },
  { ...shown, text: 'read', invokedAt: 900, completedAt: 910 },
];

function log(at: number, node: number, text: string): Line {
  return { at, order: at, event: at, inputs: [], kind: 'log', nodes: [node], text, quotes: [text] };
}

function ratedAmong(lines: readonly Line[]): Line[] {
  const rated = new Set<Line | undefined>();
  const isServer = (node: number): boolean => node !== CLIENT;
  followAnswers(operations, { lines, steps: [], isServer }, (line) => rated.add(line));
  return lines.filter((line) => rated.has(line));
}

test('a promotion after the lost write is rated once, although the start had one too', () => {
  const promoted = log(300, 1, 'promoted');
  const lines = [log(10, 0, 'promoted'), log(200, CLIENT, 'retry'), promoted];
  expect(ratedAmong([...lines, log(400, 1, 'promoted')])).toEqual([promoted]);
});

test('the log of a server that prints much is not rated', () => {
  expect(ratedAmong(Array.from({ length: 20 }, (_, i) => log(200 + i, 0, `got ${i}`)))).toEqual([]);
});
