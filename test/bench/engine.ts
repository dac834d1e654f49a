/**
 * How fast the engine is: the bare loop, four protocols, Raft recorded.
 */
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { raftInvariants } from '../../protocols/raft/invariants/index.ts';
import { EventKind, kindNames, run, timed, type Invariant, World } from '../../sim/engine/index.ts';
import { PendingEvents } from '../../sim/engine/pending-events.ts';
import { Recorder } from '../../sim/trace/index.ts';
import { entryWorld, type EntryWorld } from '../helpers/worlds/entry.ts';
import { raftWorld } from '../helpers/worlds/raft.ts';
import { figure, type Row } from './table.ts';
import { defaultListAppend } from '../helpers/workloads.ts';

const PENDING = 50;
const ROUNDS = 5;

function cpuSeconds(work: () => void): number {
  const before = process.cpuUsage();
  work();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1e6;
}

/** Events per CPU second in the best of several rounds, which has the least noise. */
function best(events: number, work: () => void): number {
  work();
  let seconds = Infinity;
  for (let round = 0; round < ROUNDS; round++) seconds = Math.min(seconds, cpuSeconds(work));
  return Math.round(events / seconds);
}

/** The baseline: the same queue and event records, but each event only schedules the next. */
function bareLoop(events: number): void {
  const schedule = new PendingEvents();
  let now = 0;
  for (let i = 0; i < PENDING; i++) {
    schedule.add(EventKind.message, i * 97, 0, 0, null, '', '', -1);
  }
  for (let i = 0; i < events; i++) {
    const event = schedule.peek();
    if (event === null) return;
    schedule.remove(event);
    now = event.at;
    schedule.add(EventKind.message, now + 1000 + ((i * 7919) % 4001), 0, 0, null, '', '', i);
  }
}

/** Five nodes, 1 % loss, two clients in a closed loop; compaction on, no history. */
function cluster(invariants: readonly Invariant[], recorder: Recorder | null = null): World {
  return raftWorld({
    seed: 'bench',
    nodes: 5,
    clients: 2,
    network: { lossPpm: 10_000 },
    invariants,
    observer: recorder,
    careful: false,
    ...(recorder === null ? {} : { strategy: recorder.strategy }),
  });
}

function continueFor(world: World, maxEvents: number): void {
  const { violation } = run(world, { untilUs: Number.MAX_SAFE_INTEGER, maxEvents });
  if (violation !== null) throw new Error(`${violation.invariant}: ${violation.message}`);
}

/** The share of each kind of event. */
function mixOf(world: World): Record<string, number> {
  const { byKind, events } = world.counters;
  return Object.fromEntries(
    kindNames.map((name, kind) => [name, Math.round((1000 * (byKind[kind] ?? 0)) / events) / 1000]),
  );
}

/** Measures a cluster that already has a leader. Each round continues the previous one. */
function raftRate(events: number, invariants: readonly Invariant[]): [number, World] {
  const world = cluster(invariants);
  return [best(events, () => continueFor(world, events)), world];
}

/** Another protocol under the same conditions, in ten runs of 10,000 events. */
function protocolRate(wanted: EntryWorld): number {
  return best(100_000, () => {
    for (let seed = 1; seed <= 10; seed++) {
      const usual = { seed: `${seed}`, clients: 2, network: { lossPpm: 10_000 }, history: [] };
      const { config } = entryWorld({ ...usual, ...wanted });
      const clients = config.clients && { ...config.clients, history: null };
      continueFor(new World({ ...config, clients, careful: false }, timed), 10_000);
    }
  });
}

function recordedRate(events: number): number {
  return best(events, () => {
    let bytes = 0;
    const about = { engine: 'bench', file: 'bench.yaml', text: '', mutants: [] };
    const recorder = new Recorder(about, timed, (chunk) => {
      bytes += chunk.length;
    });
    const world = cluster(raftInvariants, recorder);
    recorder.begin(world);
    continueFor(world, events);
    if (bytes === 0) throw new Error('nothing was recorded');
  });
}

/** The live heap after each of ten slices of a long run, in MiB. Growth would indicate a leak. */
function memory(events: number): readonly number[] {
  setFlagsFromString('--expose-gc');
  const collectGarbage = runInNewContext('gc') as () => void;
  const world = cluster(raftInvariants);
  return Array.from({ length: 10 }, () => {
    continueFor(world, events / 10);
    collectGarbage();
    return Math.round(process.memoryUsage().heapUsed / 0x100000);
  });
}

/** Runs all rows; `events` scales them. Figures: events per CPU second of this process. */
export function engineBench(events = 1_000_000): Record<string, unknown> {
  const bare = best(events * 3, () => bareLoop(events * 3));
  const [raft5, world] = raftRate(events, raftInvariants);
  const [without] = raftRate(events, []);
  const recorded = recordedRate(Math.floor(events / 20));
  const paxos = protocolRate({ protocol: 'multi-paxos', nodes: 5 });
  const pbft = protocolRate({ protocol: 'pbft', nodes: 4 });
  const workload = { operations: defaultListAppend };
  const commit = protocolRate({ protocol: 'two-phase-commit', nodes: 4, workload });
  const beside = (name: string, rate: number, atLeast: number, limit: string): Row => ({
    what: `${name}: events/s over the bare loop's`,
    measured: rate / bare,
    goal: { atLeast },
    baseline: `${figure(rate)}/s; bare loop ${figure(bare)}/s`,
    limit,
  });
  const goals: Row[] = [
    { ...beside('Raft', raft5, 0.2, limits.raft), peer: 'Chronos 47,000/s; etcd/raft 520,000/s' },
    // Twice the ratios of commit f0fc4e3.
    beside('Multi-Paxos', paxos, 0.08, limits.paxos),
    beside('PBFT', pbft, 0.037, limits.pbft),
    beside('two-phase commit', commit, 0.049, limits.commit),
    {
      what: 'Raft, recorded: events/s',
      measured: recorded,
      goal: { atLeast: 200_000 },
      baseline: `unrecorded ${figure(raft5)}/s`,
      limit: limits.recorded,
    },
  ];
  return {
    bare,
    raft5,
    raft5_without_invariants: without,
    raft5_recorded: recorded,
    multi_paxos5: paxos,
    pbft4: pbft,
    two_phase_commit4: commit,
    raft5_mix: mixOf(world),
    heapMiB_over_10_million_events: memory(events * 10),
    goals,
  };
}

/** The top entries of each workload's profile. */
const limits = {
  raft: 'flat profile, no function above 6 %: handlers 44 %, invariants 21 %, sending 12 %',
  paxos: 'flat profile: handlers 45 %, invariants 24 %, sending 7 %, garbage 6 %',
  pbft: 'handlers 64 %, of which signatures 15 points; invariants 15 %',
  commit: 'flat profile: handlers 62 %, invariants 11 %',
  recorded: 'each event is packed, and the state of its node is compared with the one before',
};
