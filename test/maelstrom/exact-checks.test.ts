/** The checks of Maelstrom's workloads at their edges. */
import { expect, test } from 'vitest';
import type { ClientHistory } from '../../sim/history/index.ts';
import { workloads } from '../../sim/programs/maelstrom/workloads/index.ts';
import type { Body } from '../../sim/programs/maelstrom/workloads/workload.ts';
import { maelstromConfig } from '../../sim/scenario/schema/maelstrom.ts';
import { slow } from '../helpers/slow.ts';
import { maelstrom, nodeWith } from './harness.ts';

function verdictOf(workload: 'echo' | 'lin-kv', ...calls: [Body, Body][]): unknown {
  const history: ClientHistory = calls.map(([input, output], i) => ({
    client: 'c1',
    input,
    output,
    outcome: 'ok',
    invokedAt: 2 * i,
    completedAt: 2 * i + 1,
  }));
  return workloads[workload].check(history, maelstromConfig.parse({ bin: './node.js' }), Infinity);
}

test('an echo may order the fields of an object differently', () => {
  const request = { type: 'echo', echo: { b: 1, a: 2 } };
  expect(verdictOf('echo', [request, { type: 'echo_ok', echo: { a: 2, b: 1 } }])).toBeNull();
  expect(verdictOf('echo', [request, { type: 'echo_ok', echo: { a: 1, b: 2 } }])).not.toBeNull();
});

test('"no such key" to a cas is wrong after a confirmed write', () => {
  const write: [Body, Body] = [{ type: 'write', key: 0, value: 1 }, { type: 'write_ok' }];
  const refused = (code: number): [Body, Body] => [
    { type: 'cas', key: 0, from: 5, to: 6 },
    { type: 'error', code },
  ];
  expect(verdictOf('lin-kv', refused(20), refused(22), write, refused(22))).toBeNull();
  expect(verdictOf('lin-kv', write, refused(20))).toMatchObject({ positions: [0, 1] });
});

slow('exactly the stated share of requests is available enough', async () => {
  const code = "reply(served++ < 55 ? { echo: body.echo } : { type: 'error', code: 11 });";
  const node = nodeWith('share', code, 'let served = 0;');
  const flags = '-w echo --node-count 1 --rate 20 --availability 0.55';
  expect(await maelstrom(node, flags)).toMatchObject({
    code: 0,
    out: expect.stringContaining('55 ok, 45 fail') as string,
  });
});
