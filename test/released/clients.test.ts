/** What 0.13.0 stored keeps the client of that release, and so does a schedule that needs it. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { catalogue } from '../../sim/load/registry/index.ts';
import { subject } from '../../sim/load/run/index.ts';
import { readTrace } from '../../sim/trace/index.ts';
import { cli } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';
import { runFile } from '../programs/run-programs.ts';

const fileOf = (name: string) => join(import.meta.dirname, 'clients-0.13.0', name);

slow.each(['circle', 'dead-node', 'tail', 'class'])(
  '%s replays, unlike a new run',
  async (name) => {
    const path = fileOf(`${name}.msgpack`);
    const hash = readTrace(readFileSync(path)).trace?.footer?.hash;
    const { out } = await cli(['replay', path, '--json']);
    expect(JSON.parse(out)).toMatchObject({ outcome: 'same', hash });
    const scenario = fileOf(`${name}.yaml`);
    expect((await runFile(readFileSync(scenario, 'utf8'), scenario, '1')).hash).not.toBe(hash);
  },
);

slow('a schedule in which a client stays at a dead node still runs', async () => {
  const { code, err } = await cli([
    'run',
    fileOf('schedule.yaml'),
    '--no-trace',
    '--no-html',
    '-v',
  ]);
  expect([code, err]).toEqual([0, expect.stringContaining('retry.earlier_client is set')]);
});

test('every built-in protocol but PBFT can get the earlier client', () => {
  const without = [...catalogue.protocols.keys()].filter((protocol) => {
    const scenario = { protocol, cluster_config: { nodes: 4 }, workload: { clients: 1 } };
    return subject(scenario).prepare('1').world.clients?.protocol.earlier === undefined;
  });
  expect(without).toEqual(['pbft']);
});

test('a schedule gets the earlier client only if that helps', () => {
  const text = readFileSync(fileOf('schedule.yaml'), 'utf8');
  const isEarlier = (lastStep: string): boolean | undefined =>
    subject(text.replace(/drop n1<-c1 get\n$/, lastStep)).scenario.retry.earlier_client;
  expect(isEarlier('drop n1<-c1 get')).toBe(true);
  expect(isEarlier('run 1ms')).toBeUndefined();
  expect(isEarlier('drop n1<-c1 put')).toBeUndefined();
});

test.each([
  [{ retry_on: [] }, {}, 0],
  [{ abort_on: ['TIMEOUT'] }, {}, 0],
  [{ retry_on: [] }, { strict: true }, 1],
])(
  "with %j and %j, a test of a user's sticky sessions exits with %d",
  async (retry, more, exit) => {
    const input = JSON.stringify({
      protocol: './test/released/clients-0.13.0/local-store.mjs',
      cluster_config: { nodes: 2 },
      workload: { clients: 1, operations: { kind: 'register', reads: 0.8, cas: 0 } },
      retry: { ...retry, attempt_timeout_ms: 100 },
      invariants: ['history/read-your-writes'],
      faults: [{ at: '500ms', crash: ['n1', 'n2'], for: '50ms' }],
      duration: '1s',
      seed: 1,
      ...more,
    });
    const { code, out, err } = await cli(['run', '-', '--no-trace', '--no-html'], { input });
    expect(code, out + err).toBe(exit);
  },
);
