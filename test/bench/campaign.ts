/**
 * What a campaign costs beside a plain loop over the same batches in one process. The set-ups take
 * turns, so that a machine whose speed changes treats them alike; the first turn warms them up.
 * Processor time is that of all who take part: workers, the coordinator with its journal, Redis.
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { loadavg, tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect, createCampaign, freshIdentity } from '../../sim/campaign/index.ts';
import { LocalBackend, QueueBackend, Sitting } from '../../sim/campaign/index.ts';
import type { Backend, Job, Listener, Manifest, OpenBackend } from '../../sim/campaign/index.ts';
import { manifestOf } from '../../sim/cli/campaign/running.ts';
import { settingsOf } from '../../sim/cli/campaign/settings.ts';
import { processIo } from '../../sim/cli/io.ts';
import { sessionOf } from '../../sim/cli/session.ts';
import { portfolioNamed } from '../../sim/cli/strategies.ts';
import { searchOf } from '../../sim/property/hunt.ts';
import { subject } from '../../sim/property/subject.ts';
import { exploreBatch } from '../../sim/search/index.ts';
import { ownRedis } from '../outside/campaign/own-redis.ts';
import { isInstalled } from '../outside/redis/real-redis.ts';

/** Runs of a turn: enough for batches of full size. */
const RUNS = 8000;
/** A further turn begins only if it would end within this time. */
const BUDGET_MS = 105_000;

const text = 'name: clean Raft\nprotocol: raft\ncluster_config: { nodes: 3 }\n';

export async function campaignBench(): Promise<object> {
  const store = mkdtempSync(join(tmpdir(), 'schism-bench-'));
  const file = join(store, 'raft.yaml');
  writeFileSync(file, text);
  const flags = { seed: '1', runs: String(RUNS) };
  const mistakes = { problems: [], places: [] };
  const manifest = await manifestOf([file], flags, sessionOf(processIo(), {}), mistakes);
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
    return await compare([...setUps, { name: 'plain loop', turn: loop }]);
  } finally {
    await Promise.all(setUps.map(({ backend }) => backend.close()));
    server?.redis.disconnect();
    await redis?.kill();
    rmSync(store, { recursive: true });
  }
}

/** Each turn is a whole campaign, but the workers stay, as they do through a night. */
class SetUp {
  readonly name: string;
  readonly backend: Backend;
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

  async turn(seed: string): Promise<void> {
    this.jobs = [];
    const campaign = createCampaign(this.store, { ...this.manifest, ...freshIdentity(), seed });
    const backend = (listener: Listener): Backend => {
      Object.assign(this.listener, listener);
      const submit = (job: Job) => {
        this.jobs.push(job);
        this.backend.submit(job, false);
      };
      return { workers: 0, submit, withdraw() {}, close: () => Promise.resolve() };
    };
    const sitting = new Sitting(campaign, { backend, timeMs: null, onEntry() {}, onTick() {} });
    await sitting.run();
    if (sitting.summary.total.runs !== RUNS) throw new Error(`${this.name} has lost runs`);
  }
}

/** With the last of them. */
async function compare(all: readonly { name: string; turn(seed: string): unknown }[]) {
  const began = performance.now();
  const rows = all.map((setUp) => ({ setUp, wallMs: 0, cpuMs: 0 }));
  for (const setUp of all) await setUp.turn('warm-up');
  let turns = 0;
  do {
    for (const row of rows) {
      const [wallMs, cpuMs] = [performance.now(), processorMs()];
      await row.setUp.turn(String(turns));
      row.wallMs += performance.now() - wallMs;
      row.cpuMs += processorMs() - cpuMs;
    }
    turns++;
  } while (performance.now() - began + sum(rows.map((row) => row.wallMs)) / turns < BUDGET_MS);
  const rate = (ms: number) => Math.round((1000 * turns * RUNS) / ms);
  const times = (ms: number, loopMs = NaN) => Number((loopMs / ms).toFixed(2));
  const rates = rows.map(({ setUp: { name }, wallMs, cpuMs }) => ({
    name,
    runs_per_second: rate(wallMs),
    times_the_loop: times(wallMs, rows.at(-1)?.wallMs),
    runs_per_cpu_second: rate(cpuMs),
    times_the_loop_by_cpu: times(cpuMs, rows.at(-1)?.cpuMs),
  }));
  return { runs: turns * RUNS, load: loadavg()[0], rates };
}

/** Of this process and its living children, which only Linux tells: in hundredths of a second. */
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
