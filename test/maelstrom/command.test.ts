/** `schism maelstrom test`. test/outside/maelstrom.outside.ts has all workloads. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { cli } from '../cli/harness.ts';
import { folder, maelstrom, nodeFile, nodeWith, written } from './harness.ts';
import { expectExcerpt } from '../helpers/shown.ts';
import { slow } from '../helpers/slow.ts';
import { blocks } from '../readme/blocks.ts';
import { needs } from '../helpers/needs.ts';

slow('a lost broadcast is shrunk to one request and one fault, and is saved', async () => {
  const flags = '-w broadcast --nemesis partition';
  expect((await maelstrom(nodeFile('sets'), flags)).code).toBe(0);
  const { code, out } = await maelstrom(nodeFile('sets'), `${flags} no-retry`);
  expect(code).toBe(1);
  expect(out).toMatch(/→ 1 fault, 50 → 1 request, 3 → 2 nodes\./);
  expectExcerpt('docs/maelstrom.md', blocks('docs/maelstrom.md', 'text').join(''), out);
  const stem = join(folder, 'sets-broadcast-1');
  expect(readFileSync(`${stem}.yaml`, 'utf8').match(/client: /g)).toHaveLength(1);
  expect((await cli(['replay', `${stem}.msgpack`])).out).toContain('the same run');
  const again = await cli(['run', `${stem}.yaml`, '--no-trace', '--no-html']);
  expect([again.code, again.out]).toEqual([1, expect.stringContaining('maelstrom/broadcast')]);
});

slow('messages per operation and stable latencies follow from the topology', async () => {
  const flags = '-w broadcast --node-count 4 --topology line --latency 100 --rate 40 --json';
  const { valid, statistics } = JSON.parse((await maelstrom(nodeFile('sets'), flags)).out);
  expect(valid).toBe(true);
  // Each element crosses three links, and is confirmed on each.
  expect(statistics.messages.servers).toBe(6 * statistics.byType.broadcast.ok);
  expect(statistics.messages.clients).toBe(2 * (200 + 4));
  expect(statistics.stableLatencies.at(-1).ms).toBeGreaterThan(250);
  expect(statistics.stableLatencies.at(-1).ms).toBeLessThanOrEqual(300);
});

slow('a node that needs no peer passes under partitions, with a warning', async () => {
  const node = nodeWith('alone', 'reply({ echo: body.echo });');
  const { code, out } = await maelstrom(node, '-w echo --nemesis partition');
  expect([code, out]).toEqual([0, expect.stringContaining('the fault partition hit nothing')]);
  expect((await maelstrom(node, '-w echo --nemesis break')).code).toBe(3);
});

slow('a node that answers nothing is inconclusive', async () => {
  const { code, out } = await maelstrom(nodeWith('mute', ''), '-w lin-kv');
  expect([code, out]).toEqual([3, expect.stringContaining('no write request succeeded')]);
  expect(out).toContain('--log-stderr');
});

test('all mistakes of the flags are reported at once', async () => {
  const flags = '-w lin-kw --rate fast --nemesis partitions --test-count 0';
  const { code, err } = await maelstrom(nodeFile('raft'), flags);
  expect(code).toBe(2);
  expect(err).toMatch(/--workload: .*\n--rate: .*\n--nemesis: .*partition.*\n--test-count: /);
});

test('a source file in another language gets the command that builds it', async () => {
  needs('Linux on x64', process.platform === 'linux' && process.arch === 'x64');
  const { code, err } = await maelstrom(written('main.go', 'package main\n'), '-w echo');
  expect([code, err]).toEqual([2, expect.stringMatching(/go build -o |needs Linux on x64/)]);
});
