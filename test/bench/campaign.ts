/**
 * The overhead of a campaign compared with a plain loop over the same batches in one process. The
 * set-ups alternate, so that changes in machine speed affect them equally. The first round is a
 * warm-up. CPU time includes the workers, the coordinator with its journal, and Redis.
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { loadavg, tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect, createCampaign, freshIdentity } from '../../sim/frontends/campaign/index.ts';
import { LocalBackend, QueueBackend, Coordinator } from '../../sim/frontends/campaign/index.ts';
import type {
  Backend,
  Job,
  Listener,
  Manifest,
  OpenBackend,
} from '../../sim/frontends/campaign/index.ts';
import type { Tally } from '../../sim/frontends/campaign/index.ts';
import { manifestOf } from '../../sim/cli/campaign/running.ts';
import { settingsOf } from '../../sim/cli/campaign/settings.ts';
import { processIo } from '../../sim/cli/terminal/process-io.ts';
import { sessionOf } from '../../sim/cli/terminal/session.ts';
import { portfolioNamed } from '../../sim/pipeline/index.ts';
import { searchOf } from '../../sim/pipeline/index.ts';
import { subject } from '../../sim/load/run/subject.ts';
import { exploreBatch } from '../../sim/search/index.ts';
import { ownRedis } from '../outside/campaign/own-redis.ts';
import { isInstalled } from '../outside/redis/real-redis.ts';

interface Spent {
  wallMs: number;
  cpuMs: number;
}

/** Batches in which each worker warms up. */
const WARM = 4;
/** The approximate length of one round per set-up. It determines the number of batches. */
const TURN_MS = 5000;
/** Another round starts only if it would end within this time. */
const BUDGET_MS = 100_000;

const text = 'name: clean Raft\nprotocol: raft\ncluster_config: { nodes: 3 }\n';

export async function campaignBench(): Promise<object> {
  const until = performance.now() + BUDGET_MS;
  const store = mkdtempSync(join(tmpdir(), 'schism-bench-'));
  const file = join(store, 'raft.yaml');
  writeFileSync(file, text);
  const mistakes = { problems: [], places: [] };
  const whole = await manifestOf([file], { seed: '1' }, sessionOf(processIo(), {}), mistakes);
  // One strategy, so that a few batches warm up all that is measured.
  const targets = whole.targets.map((target) => ({ ...target, arms: target.arms.slice(0, 1) }));
  const manifest = { ...whole, targets };
  const redis = isInstalled ? await ownRedis() : null;
  const server = redis && (await connect(redis.url, console.error));
  const pool = (jobs: string) => settingsOf({ jobs }, []).pool;
  const opens: Record<string, OpenBackend> = {
    '1 worker': (listener) => new LocalBackend(manifest, pool('1'), listener),
    '2 workers': (listener) => new LocalBackend(manifest, pool('2'), listener),
  };
  if (server !== null) {
    opens['BullMQ, 1 worker'] = (listener) =>
      new QueueBackend(server, manifest, pool('1'), listener);
  }
  const setUps = Object.entries(opens).map(
    ([name, open]) => new SetUp(name, open, store, manifest),
  );
  const raft = subject(text);
  const loop = () => {
    for (const { seed, arm, runs } of setUps[0]?.jobs ?? []) {
      exploreBatch(searchOf(raft, { seed, portfolio: portfolioNamed(arm) }), 0, runs);
    }
  };
  try {
    return await compare(setUps, loop, until);
  } finally {
    await Promise.all(setUps.map(({ backend }) => backend.close()));
    server?.redis.disconnect();
    await redis?.kill();
    rmSync(store, { recursive: true });
  }
}

/** Each round is a separate campaign, but the workers are reused, as in a long campaign. */
class SetUp {
  readonly name: string;
  readonly backend: Backend;
  /** The jobs of the last round. */
  jobs: Job[] = [];
  private readonly store: string;
  private readonly manifest: Manifest;
  private readonly listener: Listener = { onOutcome() {}, onError() {} };

  constructor(name: string, open: OpenBackend, store: string, manifest: Manifest) {
    this.name = name;
    this.store = store;
    this.manifest = manifest;
    this.backend = open(this.listener);
  }

  async turn(seed: string, batches: number): Promise<Tally> {
    this.jobs = [];
    const campaign = createCampaign(this.store, { ...this.manifest, ...freshIdentity(), seed });
    const backend = (listener: Listener): Backend => {
      Object.assign(this.listener, listener);
      const submit = (job: Job) => {
        if (this.jobs.length === batches) return;
        this.jobs.push(job);
        this.backend.submit(job, false);
      };
      return { workers: 0, submit, withdraw() {}, close: () => Promise.resolve() };
    };
    let left = batches;
    const onEntry = () => --left === 0 && coordinator.interrupt();
    const coordinator: Coordinator = new Coordinator(campaign, {
      backend,
      timeMs: null,
      onEntry,
      onTick() {},
    });
    await coordinator.run();
    return coordinator.summary.total;
  }
}

/** `cpu_in_batches` is measured within one set-up, so a changing load does not affect it. */
async function compare(setUps: readonly SetUp[], loop: () => void, until: number) {
  const plain = { wallMs: 0, cpuMs: 0 };
  const warming = { ...plain };
  const rows = setUps.map((setUp) => ({ setUp, ...plain, runs: 0, inBatchesMs: 0 }));
  const warm = (setUp: SetUp) => setUp.turn('warm-up', WARM * Math.max(1, setUp.backend.workers));
  await Promise.all(setUps.map(warm));
  await timed(warming, loop);
  let batchMs = warming.wallMs / WARM;
  let played = 0;
  do {
    const batches = 2 * Math.ceil(TURN_MS / batchMs / 2);
    for (const row of rows) {
      const { runs, cpuMs } = await timed(row, () => row.setUp.turn(String(played), batches));
      row.runs += runs;
      row.inBatchesMs += cpuMs;
    }
    await timed(plain, loop);
    played += batches;
    batchMs = plain.wallMs / played;
  } while (performance.now() + (rows.length + 1) * TURN_MS < until);
  const ratio = (one: number, other: number) => Number((one / other).toFixed(2));
  const runs = rows[0]?.runs ?? 0;
  const ratesOf = ({ wallMs, cpuMs }: Spent) => ({
    runs_per_second: Math.round((1000 * runs) / wallMs),
    runs_per_cpu_second: Math.round((1000 * runs) / cpuMs),
  });
  if (rows.some((row) => row.runs !== runs)) throw new Error('the set-ups executed different runs');
  const campaigns = rows.map((row) => ({
    name: row.setUp.name,
    ...ratesOf(row),
    times_the_loop: ratio(plain.wallMs, row.wallMs),
    times_the_loop_by_cpu: ratio(plain.cpuMs, row.cpuMs),
    cpu_in_batches: ratio(row.inBatchesMs, row.cpuMs),
  }));
  return { runs, load: loadavg()[0], plain_loop: ratesOf(plain), campaigns };
}

async function timed<Result>(spent: Spent, work: () => Result): Promise<Awaited<Result>> {
  const [wallMs, cpuMs] = [performance.now(), processorMs()];
  const result = await work();
  spent.wallMs += performance.now() - wallMs;
  spent.cpuMs += processorMs() - cpuMs;
  return result;
}

/** The CPU time of this process and its live children. Linux only, with a resolution of 10 ms. */
function processorMs(): number {
  if (process.platform !== 'linux') return NaN;
  const children = readFileSync(`/proc/self/task/${process.pid}/children`, 'utf8').match(/\d+/g);
  const ticks = ['self', ...(children ?? [])].flatMap((pid) => {
    const fields = readFileSync(`/proc/${pid}/stat`, 'utf8')
      .replace(/^.*\) /, '')
      .split(' ');
    return fields.slice(11, 13).map(Number);
  });
  return 10 * sum(ticks);
}

const sum = (numbers: readonly number[]) => numbers.reduce((all, one) => all + one, 0);
