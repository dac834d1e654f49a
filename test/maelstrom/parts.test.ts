/** Services, the kafka checker, topologies, the nemesis and the output reader, each alone. */
import * as fc from 'fast-check';
import seedrandom from 'seedrandom';
import { describe, expect, test } from 'vitest';
import type { Command } from '../../sim/engine/index.ts';
import { readOutput, type NodeState } from '../../sim/programs/maelstrom/protocol.ts';
import { topologyOf } from '../../sim/programs/maelstrom/topology.ts';
import { checkLogs } from '../../sim/programs/maelstrom/workloads/kafka-check.ts';
import { serviceNamed } from '../../sim/programs/stand-ins/maelstrom/services.ts';
import { maelstromConfig } from '../../sim/scenario/index.ts';
import { drawNemesis } from '../../sim/scenario/maelstrom.ts';

function drawOf(seed: string) {
  const random = seedrandom(seed);
  return (bound: number) => Math.floor(random() * bound);
}
const configOf = (fields: object) => maelstromConfig.parse({ bin: './node.js', ...fields });

describe('services', () => {
  test('lin-kv compares by content, and creates a key only when asked to', () => {
    const service = serviceNamed('lin-kv', drawOf('1'));
    const cas = (fields: object) => service({ type: 'cas', key: 'k', ...fields }, 'n0');
    expect(cas({ from: 0, to: 1 })).toMatchObject({ code: 20 });
    expect(cas({ to: { a: 1, b: 2 }, create_if_not_exists: true })).toEqual({ type: 'cas_ok' });
    expect(cas({ from: { a: 1 }, to: 3 })).toMatchObject({ code: 22 });
    expect(cas({ from: { b: 2, a: 1 }, to: 3 })).toEqual({ type: 'cas_ok' });
    expect(service({ type: 'read', key: 'k' }, 'n1')).toEqual({ type: 'read_ok', value: 3 });
    expect(service({ type: 'delete', key: 'k' }, 'n1')).toMatchObject({ code: 10 });
  });

  /** What n0 and n1 read after each of the writes 1 to 200 by n0. */
  function reads(name: string) {
    const service = serviceNamed(name, drawOf('1'));
    const read = (client: string) =>
      Number(service({ type: 'read', key: 0 }, client)['value'] ?? 0);
    const both = Array.from({ length: 200 }, (_, i) => {
      service({ type: 'write', key: 0, value: i + 1 }, 'n0');
      return [read('n0'), read('n1')] as const;
    });
    return { own: both.map(([own]) => own), other: both.map(([, other]) => other), read };
  }
  const latest = Array.from({ length: 200 }, (_, i) => i + 1);
  const sorted = (values: number[]) => values.toSorted((a, b) => a - b);

  test('seq-kv shows a client its own writes, and others a past that only advances', () => {
    const { own, other } = reads('seq-kv');
    expect(own).toEqual(latest);
    expect(other).not.toEqual(latest);
    expect(other).toEqual(sorted(other));
  });

  test('lww-kv goes back in time, and converges', () => {
    const { own, read } = reads('lww-kv');
    expect(own).not.toEqual(sorted(own));
    expect(new Set(latest.map(() => read('n0')).slice(150)).size).toBe(1);
  });
});

describe('the kafka checker', () => {
  type Exchange = readonly [request: Command, reply: object | 'fail'];
  const send = (msg: number, offset: number): Exchange => [
    { type: 'send', key: 'k', msg },
    { offset },
  ];
  const poll = (from: number, ...pairs: number[][]): Exchange => [
    { type: 'poll', offsets: { k: from } },
    { msgs: { k: pairs } },
  ];
  const commit: Exchange = [{ type: 'commit_offsets', offsets: { k: 2 } }, {}];
  const list = (k: number): Exchange => [{ type: 'list_committed_offsets' }, { offsets: { k } }];
  function judge(exchanges: Exchange[]) {
    const history = exchanges.map(([input, reply], i) => ({
      client: 'c1',
      input,
      invokedAt: 2 * i,
      completedAt: 2 * i + 1,
      ...(reply === 'fail' ? { outcome: reply } : { outcome: 'ok', output: reply }),
    }));
    const verdict = checkLogs(history as never);
    return typeof verdict === 'string' ? verdict : (verdict?.message ?? 'valid');
  }
  const two = [send(7, 2), send(8, 5)];

  test.each<[string, Exchange[]]>([
    [
      'valid',
      [...two, poll(0, [2, 7]), poll(3), commit, list(3), list(0), poll(0, [2, 7], [5, 8])],
    ],
    ['no poll returned', [...two, poll(0)]],
    ['Inconsistent offsets', [...two, poll(0, [2, 8])]],
    ['Applied twice', [...two, poll(6, [6, 8])]],
    ['which no client sent', [...two, poll(6, [6, 9])]],
    ['Dirty read', [[send(7, 0)[0], 'fail'], poll(0, [0, 7])]],
    ['Nonmonotonic send', [send(7, 2), send(8, 1)]],
    ['Nonmonotonic poll', [...two, poll(3, [2, 7])]],
    ['Skipped message', [...two, poll(0, [5, 8])]],
    ['no client has committed 8', [...two, commit, list(6)]],
  ])('%s', (verdict, exchanges) => {
    expect(judge(exchanges)).toContain(verdict);
  });
});

test.each([
  ['grid', 'n1 n3|n0 n2 n4|n1|n0 n4|n1 n3'],
  ['line', 'n1|n0 n2|n1 n3|n2 n4|n3'],
  ['tree', 'n1 n2|n0 n3 n4|n0|n1|n1'],
  ['tree3', 'n1 n2 n3|n0 n4|n0|n0|n1'],
])('the topology %s', (topology, expected) => {
  const neighbours = Object.values(topologyOf(configOf({ topology })));
  expect(neighbours.map((ids) => ids.join(' ')).join('|')).toBe(expected);
});

test('the nemesis strikes at least once, spares services, and ends by the time limit', () => {
  const config = configOf({ node_count: 3, time_limit: '5s' });
  for (let seed = 0; seed < 100; seed++) {
    const faults = drawNemesis({ partition: ['n0', 'n1', 'n2'] }, config, drawOf(String(seed)));
    expect(faults).not.toEqual([]);
    expect(JSON.stringify(faults)).not.toContain('kv');
    for (const { atUs, forUs = Infinity } of faults) expect(atUs + forUs).toBeLessThanOrEqual(5e6);
  }
});

test('a line of output is sent or refused, wherever it is cut', () => {
  const id = fc.oneof(fc.constantFrom('n0', 'c1', 'n9'), fc.jsonValue());
  const message = fc.record({ src: id, dest: id, body: fc.oneof(fc.object(), fc.jsonValue()) });
  const line = fc.oneof(
    message.map((one) => JSON.stringify(one)),
    fc.json(),
    fc.string(),
  );
  const property = fc.property(line, fc.nat(40), (text, cut) => {
    const state = {} as NodeState;
    let sent = 0;
    const effects = { nodes: ['n0'], send: () => sent++, respond: () => sent++ };
    for (const part of [text.slice(0, cut), `${text.slice(cut)}\n`]) {
      readOutput(state, part, effects as never);
    }
    expect(sent + Number(state.stdio?.malformed !== null)).toBe(1);
  });
  fc.assert(property, { seed: 1, numRuns: 300 });
});
