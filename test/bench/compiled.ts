/** Event and fork rates of etcd's Raft in WebAssembly, compared with the native Raft. */
import { existsSync } from 'node:fs';
import { run, timed, World } from '../../sim/engine/index.ts';
import { subject } from '../../sim/load/run/index.ts';
import type { Row } from './table.ts';

const FORKS = 500;
const ROUNDS = 5;

/** Five nodes, 1 % loss, two clients in a closed loop, all invariants; no history. */
function cluster(protocol: string): World {
  const { world } = subject({
    protocol,
    cluster_config: { nodes: 5 },
    network_assumptions: { loss: 0.01 },
    workload: { clients: 2 },
  }).prepare('bench');
  const invariants = world.invariants.filter(({ id }) => !id.startsWith('history/'));
  const clients = world.clients && { ...world.clients, history: null };
  return new World({ ...world, invariants, clients, careful: false }, timed);
}

function play(world: World, maxEvents: number): World {
  const { violation } = run(world, { untilUs: Number.MAX_SAFE_INTEGER, maxEvents });
  if (violation !== null) throw new Error(violation.message);
  return world;
}

function perCpuSecond(count: number, work: () => void): number {
  const before = process.cpuUsage();
  work();
  const { user, system } = process.cpuUsage(before);
  return Math.round((1e6 * count) / (user + system));
}

function measure(protocol: string, events: number) {
  const best = (count: number, work: () => void) =>
    Math.max(...Array.from({ length: ROUNDS }, () => perCpuSecond(count, work)));
  const world = cluster(protocol);
  const eventsPerCpuSecond = best(events, () => play(world, events));
  const young = play(cluster(protocol), 300);
  const forksOfEightEventsPerCpuSecond = best(FORKS, () => {
    for (let i = 0; i < FORKS; i++) play(young.fork(), 8);
  });
  return { eventsPerCpuSecond, forksOfEightEventsPerCpuSecond };
}

export function compiledBench(): object {
  const file = './out/wasm/etcd.wasm';
  if (!existsSync(file)) return { etcd: 'not built: npm run build:wasm' };
  const [native, etcd] = [measure('raft', 300_000), measure(file, 20_000)];
  const goal: Row = {
    what: 'etcd, compiled: share of native events',
    measured: etcd.eventsPerCpuSecond / native.eventsPerCpuSecond,
    goal: { atLeast: 2 / 3 },
    baseline: `native: ${native.eventsPerCpuSecond}`,
    limit: 'not profiled; a module encodes each message and record, and Go brings its own runtime',
  };
  return { native, etcd, goals: [goal] };
}
