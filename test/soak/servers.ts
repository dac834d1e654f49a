/** Each real server with its safe settings: a long search, and its hashes in several processes. */
import { execFileSync } from 'node:child_process';
import { dirname } from 'node:path';
import { countsOf } from '../../sim/engine/index.ts';
import { search, searchVerdict } from '../../sim/pipeline/index.ts';
import type { Subject } from '../../sim/load/run/index.ts';
import { messagesOf } from '../../sim/reasons/index.ts';
import { runScenario } from '../../sim/trace/index.ts';
import { secondsOf, steppers } from '../linux/meter.ts';
import { opened } from '../linux/servers.ts';
import type { Soak } from './soak.ts';

const ONE_FOR_EACH_SERVER = [
  'etcd',
  'jetstream-replicated',
  'sentinel-wait',
  'mariadb-snapshot',
  'mongodb-majority',
];

// `jetstream-synced` needs NATS 2.10.
const newerNats = process.env['SCHISM_NEWER_NATS'];
if (newerNats) process.env['PATH'] = `${dirname(newerNats)}:${process.env['PATH']}`;

const PART_SECONDS = 60;
const seconds = () => secondsOf('thread-self') + steppers().seconds();

/** The number of a part is its seed. */
function campaign(name: string): Soak {
  let opening: Promise<Subject> | undefined;
  return {
    what: 'processor seconds of search',
    amount: 3600,
    parts: (amount) => Math.ceil(amount / PART_SECONDS),
    async run(index, amount) {
      const meter = steppers();
      const target = { subject: await (opening ??= opened(name)), seed: String(index) };
      const done = Math.min(PART_SECONDS, amount - index * PART_SECONDS);
      const until = seconds() + done;
      const totals = await search(target, { runs: Infinity, isOutOfTime: () => seconds() > until })
        // The other parts can still run.
        .catch((error: unknown) => String(error));
      const alarm = (why: string) => `schism search ${target.subject.file} --seed ${index}: ${why}`;
      if (typeof totals === 'string') return { done, alarms: [alarm(totals)] };
      const { runs, events, found, tally } = totals;
      const problems = found
        ? [`run ${found.run + 1}: ${found.violation.message}`]
        : messagesOf(searchVerdict(target, { totals, saved: null }).reasons);
      const { partition = 0, pause = 0, crash = 0 } = countsOf(tally, 'fault');
      const megabytes = Math.round(process.memoryUsage.rss() / 0x10_0000);
      return {
        done,
        alarms: problems.map(alarm),
        counts: { runs, events, faults: partition + pause + crash },
        level: `${megabytes} MB and ${meter.living.size} processes`,
      };
    },
  };
}

/** These share their start-up. The trial runs have another. */
const SEEDS = ['68', '69'];

interface Hashed {
  readonly seed: string;
  readonly hash: string;
  readonly hasBooted: boolean;
}

/** @public A new process calls it. */
export async function printHashes(name: string, ...seeds: string[]): Promise<void> {
  const [meter, subject] = [steppers(), await opened(name)];
  const runs = seeds.map((seed): Hashed => {
    const { boots } = meter;
    const { hash } = runScenario(subject.prepare(seed));
    return { seed, hash, hasBooted: meter.boots > boots };
  });
  console.log(JSON.stringify(runs));
}

function inNewProcess(name: string, seeds: readonly string[]): Hashed[] {
  const code =
    "import('./test/soak/servers.ts').then((m) => m.printHashes(...process.argv.slice(1)))";
  const args = ['--import', './scripts/sources/register.mjs', '-e', code, name, ...seeds];
  return JSON.parse(String(execFileSync(process.execPath, args))) as Hashed[];
}

/** The order of the seeds alternates, so each is run both from boot and from a snapshot. */
const hashes = (name: string): Soak => ({
  what: 'processes, each with a run from boot and one from a snapshot',
  amount: 10,
  parts: () => 1,
  run(_, amount) {
    const runs = Array.from({ length: amount }, (__, i) =>
      inNewProcess(name, i % 2 === 0 ? SEEDS : SEEDS.toReversed()),
    ).flat();
    const counts: Record<string, number> = {};
    for (const key of runs.map(({ seed, hash }) => `× hash ${hash} of seed ${seed}`))
      counts[key] = (counts[key] ?? 0) + 1;
    const alarms = Object.keys(counts).length > SEEDS.length ? ['the hashes differ'] : [];
    if (runs.some(({ hasBooted }, i) => hasBooted !== (i % 2 === 0)))
      alarms.push('a first run has not booted, or a second one has');
    return { done: amount, alarms, counts };
  },
});

export const serverSoaks: Readonly<Record<string, Soak>> = Object.fromEntries([
  ...[...ONE_FOR_EACH_SERVER, 'etcd-lock-fenced', 'jetstream-synced'].map(
    (name) => [`servers/${name}`, campaign(name)] as const,
  ),
  ...ONE_FOR_EACH_SERVER.map((name) => [`server-hashes/${name}`, hashes(name)] as const),
]);
