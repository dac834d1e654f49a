/** The stand-in gives the replies that were recorded from the real Redis. */
import { expect, test } from 'vitest';
import { converse } from './ask.ts';
import { differences } from './differences.ts';
import { families, type Answered } from './record.ts';
import { withRedis } from './with-redis.ts';

const isTheSame = ([line]: Answered) => !Object.hasOwn(differences, line);

test.each([...families])('%s', async (_family, recorded) => {
  await withRedis(async ({ redis }) => {
    const answered = await converse(redis, recorded);
    expect(answered.filter(isTheSame)).toEqual(recorded.filter(isTheSame));
  });
});

test('every documented difference is a recorded command', () => {
  const recorded = [...families.values()].flat();
  const lines = new Set(recorded.map(([line]) => line));
  expect(Object.keys(differences).filter((line) => !lines.has(line))).toEqual([]);
});
