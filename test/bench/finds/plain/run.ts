/**
 * A simulator such as a user would write: timed runs under load and random faults, and then a check
 * of progress. It has no Byzantine nodes, and it records, shrinks and explains nothing.
 */
import { setImmediate as settled } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import type { CreateNode } from 'schism';
import type { Command } from 'schism/engine';
import type { SubjectInput } from 'schism/property';
import type { Job, Runs, Tally } from '../job.ts';
import { Checks, Reads } from './checks.ts';
import { about, chance, Clock, pick } from './clock.ts';
import { Cluster, type Process } from './cluster.ts';

interface Module {
  readonly default: CreateNode;
  readonly defaultOptions?: object;
  readonly searchRequests?: (options: object, nodes: string[]) => Command[];
}

/** The Byzantine classes keep and store every slot, so one long run would take all their time. */
const FAULTS_MS = { crash: 30_000, byzantine: 3000 };
const RECOVERY_MS = 30_000;
const MOST_EVENTS = 200_000;
/** Reading the processor time costs as much as an event, so a run does it this seldom. */
const EVENTS_PER_LOOK = 64;

/** The first exception of this run, in a class or in a check. */
let harm: string | null = null;

function fail(error: unknown): void {
  harm ??= (error as Error).message;
}

export async function searcherOf(job: Job, tally: Tally, isSpent: () => boolean) {
  const module = (await import(pathToFileURL(job.subjects[0]?.protocol ?? '').href)) as Module;
  process.on('unhandledRejection', fail);

  async function* runsOf(subject: SubjectInput, seed: string): Runs {
    for (let number = 0; number < job.values; number++) {
      harm = null;
      const step = begin(module, subject, new Clock(`${seed} ${number}`));
      const most = tally.work + MOST_EVENTS;
      while (tally.work < most && (await step().catch(fail))) {
        tally.work++;
        if (harm !== null || (tally.work % EVENTS_PER_LOOK === 0 && isSpent())) break;
      }
      yield harm;
    }
  }
  return (seed: number) => job.subjects.map((subject, i) => runsOf(subject, `${seed} ${i}`));
}

/** Returns a function that performs one event, and says whether the run goes on. */
function begin(module: Module, subject: SubjectInput, clock: Clock): () => Promise<boolean> {
  const nodes = Array.from({ length: subject.cluster_config.nodes }, (_, i) => `n${i + 1}`);
  const options = { ...module.defaultOptions, ...subject.options };
  const mayCrash = subject.bounds?.restarts !== 0;
  const cluster = new Cluster(
    clock,
    nodes,
    (host) => module.default({ ...host, options }),
    mayCrash,
  );
  const isByzantine = subject.network_assumptions !== undefined;
  const faultsMs = isByzantine ? FAULTS_MS.byzantine : FAULTS_MS.crash;
  const checks = new Checks();
  const further = chance(0.5) ? (module.searchRequests?.(options, nodes) ?? []) : [];
  startClients(cluster, clock, { faultsMs, further, hasReads: subject.workload !== undefined });

  let goal = Infinity;
  const leading = () => {
    const all = [...cluster.live.values()].map((process) => checks.of(process));
    return all.reduce((a, b) => (b.reached > a.reached ? b : a));
  };
  clock.after(faultsMs, null, () => {
    cluster.endFaults();
    goal = leading().reached + 1;
  });

  /** Every member must decide something new, but of a Byzantine protocol only half of them. */
  function hasRecovered(): boolean {
    if (subject.skip?.includes('liveness/every-member-decides')) return true;
    const { members = nodes } = leading();
    const behind = members.filter(
      (id) => checks.of(cluster.live.get(id) as Process).reached < goal,
    );
    return behind.length <= (isByzantine ? members.length / 2 : 0);
  }

  return async () => {
    clock.step();
    await settled();
    if (clock.running?.isOff === false) checks.check(clock.running as Process);
    if (clock.now > faultsMs + RECOVERY_MS) throw new Error('no progress');
    return goal === Infinity || !hasRecovered();
  };
}

interface Load {
  readonly faultsMs: number;
  /** Commands other than puts and gets. */
  readonly further: readonly Command[];
  readonly hasReads: boolean;
}

/** Clients ask any node, and do not wait for answers. */
function startClients(cluster: Cluster, clock: Clock, { faultsMs, further, hasReads }: Load): void {
  const reads = new Reads();
  const meanMs = pick([200, 50, 25]);
  const keys = pick([['x'], ['x', 'y', 'z']]);

  function request(value: number): void {
    const hasFaults = clock.now < faultsMs;
    clock.after(hasFaults ? about(meanMs) : 100, null, () => request(value + 1));
    const process = pick([...cluster.live.values()]);
    if (process.isOff) return;
    clock.running = process;
    const submit = (command: Command, answer?: (result: unknown) => void): void => {
      const id = { client: `c${value}`, sequence: 1 };
      // A rejection is a refusal.
      void Promise.try(() => process.node?.submit?.(command, id)).then(
        (result) => process.isOff || answer?.(result),
        () => {},
      );
    };
    const key = pick(keys);
    if (hasFaults && further.length > 0 && chance(0.1)) submit(pick(further));
    else if (hasReads && chance(0.5)) submit({ type: 'get', key }, reads.get(key));
    else submit({ type: 'put', key, value }, reads.put(key, value));
  }
  clock.after(0, null, () => request(1));
}
