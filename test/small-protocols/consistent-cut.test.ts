/** Snapshots complete and are added up, also while the next one has begun. */
import { expect, test } from 'vitest';
import { total } from '../../protocols/consistent-cut/invariants/snapshots.ts';
import type { Recording } from '../../protocols/consistent-cut/state.ts';
import type { WorldView } from '../../sim/engine/index.ts';
import { run } from './run.ts';

const TOTAL = 'consistent-cut/total';
const SLOW = {
  protocol: 'consistent-cut',
  cluster_config: { nodes: 7 },
  network_assumptions: { latency_ms: 300 },
  options: { pay_ms: 200 },
  duration: '10s',
};

test('a snapshot that misses money fails on a slow network', async () => {
  expect((await run({ ...SLOW, mutants: ['cut-forgets-channels'] })).violated).toBe(TOTAL);
});

test('right snapshots are judged there', async () => {
  expect(await run(SLOW)).toMatchObject({ code: 0, untested: [] });
});

test('a run without a complete snapshot says so', async () => {
  const { code, untested } = await run({ ...SLOW, duration: '300ms' });
  expect(code).toBe(0);
  expect(untested).toContain(TOTAL);
});

test('the next marker waits for an incomplete part', async () => {
  const scenario = {
    protocol: 'consistent-cut',
    cluster_config: { nodes: 3 },
    options: { pay_ms: 3_600_000, snapshot_ms: 3_600_000 },
    disk: { sync_ms: 0 },
    duration: '1s',
    schedule: [
      'request n1 snapshot',
      'deliver n2<-n1 Parcel marker',
      'deliver n3<-n1 Parcel marker',
      'deliver n1<-n2 Parcel marker',
      'deliver n1<-n3 Parcel marker',
      'request n1 snapshot',
      'deliver n3<-n1 Parcel marker',
    ],
  };
  expect(await run(scenario)).toMatchObject({ code: 0, untested: [] });
  const old = await run({ ...scenario, mutants: ['cut-abandons-part'] });
  expect(old.violated).toBe('consistent-cut/parts-complete');
});

test('a crash after the first write of a snapshot leaves no channel without a marker', async () => {
  const scenario = {
    protocol: 'consistent-cut',
    cluster_config: { nodes: 3 },
    options: { pay_ms: 3_600_000 },
    disk: { sync_ms: 10 },
    invariants: ['consistent-cut/liveness'],
    duration: '4s',
    schedule: ['request n1 snapshot', 'run 15ms', 'crash n1', 'restart n1'],
  };
  expect(await run(scenario)).toMatchObject({ code: 0, untested: [] });
  const old = await run({ ...scenario, mutants: ['cut-markers-stored-singly'] });
  expect(old.violated).toBe('consistent-cut/liveness');
});

test('a part that a crash has undone is not added up', () => {
  const nodes = [0, 1].map((index) => ({ index, state: { recording: null as Recording | null } }));
  const world = { nodes, nodeIds: ['n1', 'n2'], options: { opening: 10 } } as unknown as WorldView;
  const monitor = total.create(world);
  const record = (node: number, coins: number, open: string[]) => {
    const recording = { number: 1, coins, inFlight: 0, open };
    nodes[node] = { index: node, state: { recording } };
    return monitor.afterEvent(world, node)?.message ?? null;
  };
  const steps = [record(1, 10, []), record(1, 5, ['n1']), record(0, 15, []), record(1, 5, [])];
  expect(steps).toEqual([null, null, null, null]);
  expect(monitor.isVacuous).toBe(false);
});
