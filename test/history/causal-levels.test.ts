/** A scenario's `causal` accepts both causal memory and causal convergence. */
import { expect, test } from 'vitest';
import { check } from '../../invariants/history/check.ts';
import { historyInvariants } from '../../invariants/history/monitor.ts';
import { recordedHistory } from '../../invariants/history/of-programs.ts';
import { modelOf } from '../../invariants/history/requirements.ts';
import type { World } from '../../sim/engine/index.ts';
import { Recorder, toModelOperations } from '../../sim/history/index.ts';
import { Operations } from '../../sim/programs/machine/operations.ts';
import { slow } from '../helpers/slow.ts';
import { run } from '../small-protocols/run.ts';

const LEVELS = ['causal', 'causal-memory', 'causal-convergence'];

type Step = readonly [client: number, type: 'put' | 'get', value: number];

/** Each client takes the other's write for the later one. */
const DIVERGING: Step[] = [
  [0, 'put', 1],
  [1, 'put', 2],
  [0, 'get', 2],
  [1, 'get', 1],
];
const GOING_BACK: Step[] = [
  [0, 'put', 1],
  [0, 'put', 2],
  [1, 'get', 2],
  [1, 'get', 1],
];

function recorded(steps: readonly Step[]): Recorder {
  const recorder = new Recorder();
  for (const [i, [client, type, value]] of steps.entries()) {
    const command = { type, key: 'x', ...(type === 'put' && { value }) };
    recorder.invoked(client, i, command, 2 * i, 2 * i);
    recorder.completed(
      client,
      i,
      { type: 'ok', value: type === 'get' ? value : null },
      2 * i + 1,
      2 * i + 1,
    );
  }
  return recorder;
}

function holdsForClients(level: string, steps: readonly Step[]): boolean {
  const clientsConfig = { history: recorded(steps), workload: { kind: 'register' } };
  const world = { clientsConfig, protocol: {}, config: {}, eventIndex: 9 } as unknown as World;
  const invariant = historyInvariants.find(({ id }) => id === `history/${level}`);
  return invariant?.create(world).atStop?.(world) === null;
}

function holdsForPrograms(level: string, steps: readonly Step[]): boolean {
  const nodes = ['a', 'b'].map((id) => ({
    id,
    incarnation: 0,
    state: { operations: new Operations() },
  }));
  const world = { nodes, now: 0, eventIndex: 0 } as unknown as World;
  const monitor = recordedHistory(level).create(world);
  for (const [id, [client, type, value]] of steps.entries()) {
    const { operations } = (nodes[client] as (typeof nodes)[number]).state;
    const input = { type, key: 'x', ...(type === 'put' && { value }) };
    operations.add({ id, input, outcome: 'info', output: null });
    operations.add({ id, input: null, outcome: 'ok', output: value });
    monitor.afterEvent(world, client);
  }
  return monitor.atStop?.(world) === null;
}

test.each([
  ['clients', holdsForClients],
  ['programs', holdsForPrograms],
])('a history of %s is causal unless it is wrong under both meanings', (_, holds) => {
  expect(LEVELS.filter((level) => holds(level, DIVERGING))).toEqual(['causal', 'causal-memory']);
  expect(LEVELS.filter((level) => holds(level, GOING_BACK))).toEqual([]);
});

test('for `check`, causal is still causal convergence', () => {
  const history = toModelOperations(recorded(DIVERGING).history(), 'register');
  const model = modelOf('register') as NonNullable<ReturnType<typeof modelOf>>;
  expect(check(history, model, { consistency: 'causal' }).verdict).toBe('invalid');
});

slow.each([
  ['causal', null],
  ['causal-convergence', null],
  ['causal-memory', 'history/causal-memory'],
])('last writer wins with several keys, required to be %s, violates %s', async (level, id) => {
  const { violated, untested } = await run({
    protocol: 'conflict-resolution',
    options: { sessions: 'causal', gossip_ms: 200 },
    cluster_config: { nodes: 3 },
    consistency_requirement: level,
    workload: { clients: 6, operations: 'map' },
    duration: '2s',
    seed: 4,
  });
  expect(violated).toBe(id);
  expect(untested).not.toContain(`history/${level}`);
});
