/** The commands of the Gossip Glomers challenges, with their published flags. */
import { expect, test } from 'vitest';
import { cli } from '../cli/harness.ts';
import { amount } from '../helpers/amount.ts';
import { folder, nodeFile } from '../maelstrom/harness.ts';

const fast = '--concurrency 2n --time-limit 20 --rate 1000';
const wide = '-w broadcast --node-count 25 --time-limit 20 --rate 100 --latency 100';
const txn = (nodes: number, model: string) =>
  `-w txn-rw-register --node-count ${nodes} ${fast} --consistency-models ${model}`;

test.each([
  ['1', '-w echo --node-count 1 --time-limit 10', 50],
  [
    '2',
    '-w unique-ids --time-limit 30 --rate 1000 --node-count 3 ' +
      '--availability total --nemesis partition',
    30_000,
  ],
  ['3a', '-w broadcast --node-count 1 --time-limit 20 --rate 10', 200],
  ['3b', '-w broadcast --node-count 5 --time-limit 20 --rate 10', 200],
  ['3c', '-w broadcast --node-count 5 --time-limit 20 --rate 10 --nemesis partition', 200],
  ['3d and 3e', wide, 2000],
  ['3d and 3e under partitions', `${wide} --nemesis partition`, 2000],
  ['4', '-w g-counter --node-count 3 --rate 100 --time-limit 20 --nemesis partition', 2000],
  ['5a', `-w kafka --node-count 1 ${fast}`, 20_000],
  ['5b and 5c', `-w kafka --node-count 2 ${fast}`, 20_000],
  ['6a', `${txn(1, 'read-uncommitted')} --availability total`, 20_000],
  ['6b', txn(2, 'read-uncommitted'), 20_000],
  [
    '6b under partitions',
    `${txn(2, 'read-uncommitted')} --availability total --nemesis partition`,
    20_000,
  ],
  ['6c', `${txn(2, 'read-committed')} --availability total --nemesis partition`, 20_000],
])('challenge %s', async (_, flags, requests) => {
  const own = ['--bin', nodeFile('challenges'), '--seed', '1', '--json', '-o', folder];
  // Thousands of requests take seconds, so only the soak makes them all.
  const share = requests > 200 ? amount(0.05, 1) : 1;
  const timed = flags.replace(/(?<=--time-limit )\d+/, (limit) => String(share * Number(limit)));
  const { code, out } = await cli(['maelstrom', 'test', ...own, ...timed.split(' ')]);
  const { valid, statistics } = JSON.parse(out);
  expect([code, valid]).toEqual([0, true]);
  expect(statistics.operations.ok).toBeGreaterThan(0.99 * share * requests);
});
