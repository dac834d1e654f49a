/** A counter that reads null may have lost its data, or the read may have failed. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { counter } from 'schism/history';
import { historyMatchers } from 'schism/property';
import { expect, test } from 'vitest';
import { cli, temporaryFolder, type Result } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';

const folder = temporaryFolder();

const STORE = `import { createServer } from 'node:http';
let count = 0;
createServer((request, response) => {
  if (request.method === 'POST') count++;
  response.end(String(count));
}).listen(80);`;

/** Its second read meets a partition. */
const CLIENT = `import { operation } from 'schism/observe';
import { setTimeout as sleep } from 'node:timers/promises';
const call = (method) =>
  fetch('http://db/', { method, signal: AbortSignal.timeout(300) }).then((one) => one.json());
await sleep(200);
await operation('add', 'likes', 1, () => call('POST'));
for (let reads = 0; reads < 3; reads++) {
  await operation('read', 'likes', () => call('GET').catch(() => null));
  await sleep(1000);
}`;

function runStore(): Promise<Result> {
  const scenario = {
    programs: { db: { run: './store.mjs' }, client: { run: './client.mjs' } },
    faults: [{ at: '1s', isolate: 'db', for: '1s' }],
    machine: 'mild',
    duration: '4s',
    seed: 1,
  };
  const files = { 'store.mjs': STORE, 'client.mjs': CLIENT, 'test.yaml': JSON.stringify(scenario) };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  return cli(['run', join(folder, 'test.yaml'), '--no-html', '--no-trace']);
}

const DOUBT = 'a read returned null';

slow('a run is inconclusive if its verdict depends on such a read (seed 1)', async () => {
  const { code, out } = await runStore();
  expect([code, out]).toEqual([3, expect.stringContaining(DOUBT)]);
});

const HISTORY = [
  { input: { type: 'add', by: 1 }, output: null },
  { input: { type: 'read' }, output: 1 },
  { input: { type: 'read' }, output: null },
].map((call, at) => ({
  ...call,
  client: 'a',
  outcome: 'ok' as const,
  invokedAt: 2 * at,
  completedAt: 2 * at + 1,
}));

test('so is its history in a file', async () => {
  const input = HISTORY.map((one) => JSON.stringify(one)).join('\n');
  const { code, out } = await cli(['check', '-'], { input });
  expect([code, out]).toEqual([3, expect.stringContaining(DOUBT)]);
});

test('a matcher throws for that history, but not if an empty counter fits', () => {
  expect(() => historyMatchers.toBeLinearizable(HISTORY, counter())).toThrow(DOUBT);
  expect(historyMatchers.toBeLinearizable(HISTORY.slice(-1), counter()).pass).toBe(true);
});
