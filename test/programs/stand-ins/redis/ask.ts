/** Sends commands to a server, and normalizes its replies for comparison. */
import type { Redis } from 'ioredis';
import type { Answered } from './record.ts';

/** Commands whose replies have no defined order. */
const unordered = new Set(
  ['smembers', 'sunion', 'sinter', 'sdiff', 'spop', 'srandmember', 'keys', 'scan', 'sscan'].concat([
    'hrandfield',
    'zrandmember',
    'pubsub',
    'hscan',
    'zscan',
  ]),
);

/** Errors count as equal when their first words are. */
const firstWord = (message: string) => `error ${message.split(' ')[0] ?? ''}`;

const textOf = (answer: unknown): unknown => {
  if (answer instanceof Buffer) return answer.toString('latin1');
  if (answer instanceof Error) return firstWord(answer.message);
  return Array.isArray(answer) ? answer.map(textOf) : answer;
};

const sorted = (answer: unknown): unknown =>
  Array.isArray(answer)
    ? answer.map(sorted).sort((one, other) => (String(one) < String(other) ? -1 : 1))
    : answer;

async function ask(redis: Redis, line: string): Promise<unknown> {
  const [name = '', ...words] = line
    .split(' ')
    .map((word) => (word === '""' ? '' : word.replaceAll('␣', ' ')));
  try {
    const answer = textOf(await redis.callBuffer(name, ...words));
    return unordered.has(name.toLowerCase()) ? sorted(answer) : answer;
  } catch (error) {
    return firstWord(error instanceof Error ? error.message : String(error));
  }
}

/** Empties the server and sends each line. Returns the replies as JSON. */
export async function converse(redis: Redis, lines: readonly Answered[]): Promise<Answered[]> {
  await redis.flushall();
  const answered: Answered[] = [];
  for (const [line] of lines) answered.push([line, JSON.stringify(await ask(redis, line))]);
  return answered;
}
