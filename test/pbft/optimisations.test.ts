/** Read-only requests, tentative execution and authenticators: Castro and Liskov, §5. */
import { describe, expect, test } from 'vitest';
import type { PbftClientState } from '../../protocols/pbft/client.ts';
import { committed, prepared as prepares } from '../../protocols/pbft/mutants/mutant.ts';
import { spanOf } from '../../protocols/pbft/read-only.ts';
import type { PbftState } from '../../protocols/pbft/state.ts';
import { run, runPrefix, timed, World } from '../../sim/engine/index.ts';
import { subjectOf } from '../../sim/load/run/subject.ts';
import { catalogue } from '../../sim/load/registry/catalogue.ts';
import { runText } from '../helpers/scenario-run.ts';
import { slow } from '../helpers/slow.ts';

/** Four replicas with read-only requests; `more` are further lines of the scenario. */
function prepared(seed: number, more: string, options = '{ read_only: true }') {
  const text = `
name: reads outside the order
protocol: pbft
options: ${options}
cluster_config: { nodes: 4, failure_tolerance: 1 }
retry: { attempt_timeout_ms: 200, max_attempts: 1000 }
seed: ${seed}
expect: holds
${more}
`;
  return subjectOf(text, 'read-only.yaml', catalogue).prepare(String(seed));
}

/** After these steps of a client c1 that writes, where n1 may lie (seed 1). */
function afterSteps(steps: readonly (string | object)[], options: string): World {
  const more = `
workload: { clients: 1, operations: { kind: register, reads: 0 } }
network_assumptions: { byzantine: [n1] }
disk: { sync_ms: 0 }
duration: 2s
schedule:
${steps.map((step) => `  - ${JSON.stringify(step)}`).join('\n')}`;
  const { world: config, prefix } = prepared(1, more, options);
  const world = new World(config, timed);
  expect(runPrefix(world, prefix)).toBeNull();
  return world;
}

function commandsOrdered(world: World): string[] {
  const replica = world.nodes[0]?.state as PbftState | undefined;
  const executed = replica?.log.slice(replica.log.firstIndex, replica.log.lastIndex) ?? [];
  return executed.flatMap(({ batch }) => batch.map(({ command }) => command.type));
}

describe('with one Byzantine node', () => {
  slow.each([
    ['{ read_only: true }', 1],
    ['{ read_only: true }', 2],
    ['{ read_only: true }', 3],
    ['{ tentative: true }', 4],
    ['{ tentative: true, read_only: true }', 5],
    ['{ tentative: true, read_only: true }', 6],
    ['{ tentative: true, read_only: true }', 7],
    ['{ authenticators: true }', 8],
    ['{ authenticators: true, tentative: true, read_only: true }', 9],
  ])(
    'every invariant holds, and all clients continue afterwards (%s, seed %i)',
    (options, seed) => {
      const { world: config, limits } = prepared(
        seed,
        `
network_assumptions: { latency_ms: 5, byzantine: true }
workload: { clients: 3, operations: { kind: register, reads: 0.6 } }
duration: 5s
random_faults: { until: 3s, kinds: [byzantine] }`,
        options,
      );
      const world = new World(config, timed);
      run(world, { ...limits, untilUs: limits.untilUs - 1_000_000 });
      const before = world.clients.map(({ sequence }) => sequence);
      expect(run(world, limits).violation).toBeNull();
      world.clients.forEach(({ sequence }, client) => {
        expect(sequence).toBeGreaterThan((before[client] as number) + 3);
      });
    },
  );
});

test('without faults no read of a client that is alone is ordered (seed 1)', () => {
  const { world: config, limits } = prepared(
    1,
    `
workload: { clients: 1, operations: { kind: register, reads: 0.6 } }
duration: 2s`,
  );
  const world = new World(config, timed);
  expect(run(world, limits).violation).toBeNull();
  expect(world.clients[0]?.sequence).toBeGreaterThan(commandsOrdered(world).length + 3);
  expect(commandsOrdered(world)).toContain('put');
  expect(commandsOrdered(world)).not.toContain('get');
});

test("a replica's corrected reply counts, although its first reply was false (seed 1)", () => {
  const replies = ['n1', 'n2', 'n3'].map((node) => `deliver c1<-${node} ok`);
  const steps = [
    'c1 invoke',
    'deliver n1<-c1 put',
    ...prepares(0, 'n1', 'n2', 'n3'),
    ...committed(0, 'n1', 'n2', 'n3'),
    ...committed(0, 'n2', 'n1', 'n3'),
    ...committed(0, 'n3', 'n1', 'n2'),
    { lie: { message: 'c1<-n1 ok', field: 'response.value', value: 666 } },
    ...replies,
    'fire c1 timeout',
    'fire c1 retry',
    'deliver n1<-c1 put',
    'deliver c1<-n1 ok',
  ];
  const isAnswered = (count: number) => {
    const { world: config, prefix } = prepared(
      1,
      `
workload: { clients: 1, operations: { kind: register, reads: 0 } }
network_assumptions: { byzantine: [n1] }
disk: { sync_ms: 0 }
duration: 2s
schedule:
${steps
  .slice(0, count)
  .map((step) => `  - ${JSON.stringify(step)}`)
  .join('\n')}`,
    );
    const world = new World(config, timed);
    expect(runPrefix(world, prefix)).toBeNull();
    const client = world.clients[0]?.state as PbftClientState | undefined;
    return client?.request === null;
  };
  // A quorum of three has to reply to a write, and n4 has heard of nothing.
  expect(isAnswered(steps.length - 1)).toBe(false);
  expect(isAnswered(steps.length)).toBe(true);
});

test('late read-only replies do not count once the read is ordered (seed 1)', () => {
  const late = ['n1', 'n2', 'n3', 'n4'];
  const steps = [
    'c1 invoke',
    ...late.map((node) => `deliver ${node}<-c1 get`),
    'fire c1 timeout',
    'fire c1 retry',
    ...late.map((node) => `deliver c1<-${node} ok`),
  ];
  const { world: config, prefix } = prepared(
    1,
    `
workload: { clients: 1, operations: { kind: register, reads: 1 } }
duration: 2s
schedule:
${steps.map((step) => `  - ${step}`).join('\n')}`,
  );
  const world = new World(config, timed);
  expect(runPrefix(world, prefix)).toBeNull();
  const client = world.clients[0]?.state as PbftClientState | undefined;
  expect(client?.request?.attempt).toBe(2);
  expect(client?.replies).toEqual([]);
});

test('tentative replies complete a request before any replica has committed it (seed 1)', () => {
  const backups = ['n2', 'n3'];
  const steps = [
    'c1 invoke',
    'deliver n1<-c1 put',
    ...backups.map((node) => `deliver ${node}<-n1 PrePrepare`),
    'deliver n2<-n3 Prepare',
    'deliver n3<-n2 Prepare',
    ...backups.map((node) => `deliver n1<-${node} Prepare`),
    ...['n1', ...backups].map((node) => `deliver c1<-${node} ok`),
  ];
  const { world: config, prefix } = prepared(
    1,
    `
workload: { clients: 1, operations: { kind: register, reads: 0 } }
disk: { sync_ms: 0 }
duration: 2s
schedule:
${steps.map((step) => `  - ${step}`).join('\n')}`,
    '{ tentative: true }',
  );
  const world = new World(config, timed);
  expect(runPrefix(world, prefix)).toBeNull();
  const client = world.clients[0]?.state as PbftClientState | undefined;
  expect(client?.request).toBeNull();
  expect(world.nodes.map(({ state }) => (state as PbftState).lastExecuted)).toEqual([0, 0, 0, 0]);
});

test.each([
  ['a put', 'put x 2', 2],
  ['a put of another key', 'put y 2', 1],
  ['a successful cas', 'cas x 1 2', 2],
  ['a failed cas', 'cas x 3 4', 1],
  ['a delete', 'delete x', 2],
])('after %s, the span of a read begins at the last write of its value', (_, command, first) => {
  const requests = ['put x 1', command, 'put z 1', 'get x'];
  const scenario = {
    protocol: 'pbft',
    options: { read_only: true },
    cluster_config: { nodes: 1 },
    disk: { sync_ms: 0 },
    schedule: requests.map((request) => `request n1 ${request}`),
    after_schedule: 'stop',
  };
  const state = runText(JSON.stringify(scenario), '1').nodes[0]?.state as PbftState;
  expect(spanOf(state, 'x', state.machine.read('x'))).toEqual({ first, last: 3 });
});

test('a MAC that one replica cannot verify blocks nothing once the client has signed', () => {
  /** n1 corrupts the MAC for n3 in what it sends to a backup. */
  const spoilt = (to: string) => ({
    lie: {
      message: `${to}<-n1 PrePrepare`,
      how: 'partial-mac',
      field: 'batch.0.signature.n3.tag',
      add: 1,
    },
  });
  const split = [
    'c1 invoke',
    'deliver n1<-c1 put',
    spoilt('n2'),
    spoilt('n3'),
    ...['n2', 'n3', 'n4'].map((node) => `deliver ${node}<-n1 PrePrepare`),
  ];
  const hears = ['fire c1 timeout', 'fire c1 retry', 'deliver n3<-c1 put'];
  // n2 forwards its copy, with the corrupt MAC.
  const passedOn = ['fire n2 status', 'deliver n3<-n2 PrePrepare'];
  const whoAccepts = (steps: readonly (string | object)[]) => {
    const world = afterSteps(steps, '{ authenticators: true }');
    const accepts = (state: object | null) =>
      (state as PbftState | null)?.slots.get(1)?.prePrepare?.view === 0;
    return world.nodes.filter(({ state }) => accepts(state)).map(({ id }) => id);
  };
  expect(whoAccepts(split)).toEqual(['n1', 'n2', 'n4']);
  expect(whoAccepts([...split, ...passedOn])).toEqual(['n1', 'n2', 'n4']);
  expect(whoAccepts([...split, ...hears, ...passedOn])).toEqual(['n1', 'n2', 'n3', 'n4']);
});

test('a request that a replica has from its client is kept as the client signed it', () => {
  const damaged = {
    lie: { message: 'n3<-n1 PrePrepare', how: 'corrupt', field: 'batch.0.signature.tag', add: 1 },
  };
  const steps = [
    'c1 invoke',
    'deliver n1<-c1 put',
    'fire c1 timeout',
    'fire c1 retry',
    'deliver n3<-c1 put',
    damaged,
    'deliver n3<-n1 PrePrepare',
  ];
  const world = afterSteps(steps, '{}');
  const [first, , third] = world.nodes.map(({ state }) => (state as PbftState).slots.get(1)?.batch);
  expect(third).toBeDefined();
  expect(third).toEqual(first);
});
