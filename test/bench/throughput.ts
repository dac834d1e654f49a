/** What an event costs in timed runs, in the default search and in `schism run`, on one cluster. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { run, timed, World } from '../../sim/engine/index.ts';
import { searchOf } from '../../sim/pipeline/index.ts';
import { subject as subjectOf, type Subject } from '../../sim/load/run/index.ts';
import { BATCH, exploreBatch } from '../../sim/search/index.ts';
import * as lock from '../examples/lock.ts';
import { cleanProtocol } from '../helpers/clean-protocols.ts';
import { BUILT, costOf } from './process.ts';

const TIMED_RUNS = 30;
const TIMED_EVENTS = 10_000;
const RECORDED_DURATION = '300s';

/** Events per processor second. `work` returns its number of events. */
function rate(work: () => number): number {
  const before = process.cpuUsage();
  const events = work();
  const { user, system } = process.cpuUsage(before);
  return Math.round((1e6 * events) / (user + system));
}

function timedRuns(subject: Subject): number {
  let events = 0;
  for (let seed = 1; seed <= TIMED_RUNS; seed++) {
    const { world, limits } = subject.prepare(`${seed}`);
    const result = run(new World(world, timed), { ...limits, maxEvents: TIMED_EVENTS });
    if (result.violation !== null) throw new Error(result.violation.message);
    events += result.events;
  }
  return events;
}

/** Both are measured warm: the timed runs on their repetition, the search after its first block. */
function rates(subject: Subject): object {
  const search = searchOf(subject, { seed: '1' });
  exploreBatch(search, 0, BATCH);
  timedRuns(subject);
  return {
    timed: rate(() => timedRuns(subject)),
    search: rate(() => exploreBatch(search, BATCH, 3 * BATCH).events),
  };
}

/** The whole built command, with its start and its trace. */
function recordedRate({ scenario }: Subject): number {
  const folder = mkdtempSync(join(tmpdir(), 'schism-bench-'));
  try {
    const file = join(folder, 'scenario.yaml');
    const { protocol, cluster_config } = scenario;
    const keys = { protocol, cluster_config, workload: { clients: 2 }, seed: 1 };
    writeFileSync(file, JSON.stringify({ ...keys, duration: RECORDED_DURATION }));
    const trace = join(folder, 'trace.msgpack');
    const { out, cpuMs } = costOf([BUILT, 'run', file, '--json', '--out', trace]);
    const { events } = JSON.parse(out) as { events: number };
    return Math.round((1000 * events) / cpuMs);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

function builtInRates(name: string): object {
  const subject = cleanProtocol(name);
  return { ...rates(subject), recorded: recordedRate(subject) };
}

export function throughputBench(): object {
  const protocols = ['raft', 'multi-paxos', 'pbft', 'two-phase-commit'];
  // Only a user's module goes through the wrappers of sim/load/registry/guard.ts.
  const own = { protocol: './test/examples/lock.ts', cluster_config: { nodes: 3 } };
  return {
    ...Object.fromEntries(protocols.map((name) => [name, builtInRates(name)])),
    "a user's lock": rates(subjectOf(own, lock)),
  };
}
