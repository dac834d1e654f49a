/** Random commands on streams and their groups get the same replies as from the real Redis. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { withRedis } from '../../programs/stand-ins/redis/with-redis.ts';
import { Line } from './play.ts';
import { isInstalled, startRealRedis } from './real-redis.ts';

if (!isInstalled) console.warn('No redis-server here: apt-get install redis-server. Not compared.');

/** Alternatives are separated by `|`, and NEXT is an id above all before it. */
const patterns = [
  'XADD s NEXT a b',
  'XADD s NOMKSTREAM NEXT a b',
  'XADD s MAXLEN =|~ 0|1|3 NEXT a b',
  'XDEL s ID',
  'XTRIM s MAXLEN =|~ 0|2|4',
  // With ~, the result depends on deleted entries that Redis still holds in its blocks.
  'XTRIM s MINID 0|2|4',
  'XGROUP CREATE|SETID s g|h 0|$|2-1',
  'XGROUP DELCONSUMER|CREATECONSUMER s g|h c|d',
  'XREADGROUP GROUP g|g|h c|d COUNT 0|1|2 STREAMS s >|>|0',
  'XREADGROUP GROUP g c|d NOACK STREAMS s >',
  'XACK s g|h ID',
  'XCLAIM s g c|d 0|999999 ID ID FORCE|JUSTID|ID',
  'XAUTOCLAIM s g c|d 0|999999 0|ID COUNT 1|2',
  'XINFO GROUPS|STREAM s',
  'XINFO CONSUMERS s g',
  'XPENDING s g|h',
];
const ids = ['1-1', '2-1', '3-1', '4-1', '5-1'];
const wordOf = (word: string) =>
  fc.constantFrom(...word.split('|').flatMap((one) => (one === 'ID' ? ids : [one])));
const command = fc.oneof(...patterns.map((pattern) => fc.tuple(...pattern.split(' ').map(wordOf))));

/** Without times, the layout of memory, and the wording of errors. */
const comparable = (reply: string) =>
  reply.replace(/^"-(\w+).*/, '$1').replaceAll(/"(?:idle|radix-tree-\w+)",\d+/g, '');

async function converse(line: Line, commands: readonly string[][]): Promise<string[]> {
  let count = 0;
  const all = [['FLUSHALL'], 'XGROUP CREATE s g 0 MKSTREAM'.split(' '), ...commands];
  for (const words of all) line.send(words.map((one) => (one === 'NEXT' ? `${++count}-1` : one)));
  const replies: string[] = [];
  while (replies.length < all.length) replies.push(comparable(await line.next()));
  return replies;
}

test.skipIf(!isInstalled)('streams, groups and claims (seed 1)', async () => {
  const server = await startRealRedis();
  try {
    await withRedis(async ({ port }) => {
      const [ours, real] = [await Line.open(port), await Line.open(server.port)];
      const commands = fc.array(command, { maxLength: 40, size: 'max' });
      const property = fc.asyncProperty(commands, async (sent) => {
        expect(await converse(ours, sent)).toEqual(await converse(real, sent));
      });
      await fc.assert(property, { seed: 1, numRuns: 500 }).finally(() => ours.close());
    });
  } finally {
    await server.stop();
  }
});
