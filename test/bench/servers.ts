/** Real servers under the search, beside the same cluster with faults in real time. */
import { spawn, type ChildProcess } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { search } from '../../sim/pipeline/search.ts';
import { catalogue } from '../../sim/registry/index.ts';
import { openScenario } from '../../sim/run/index.ts';
import { etcdServer } from '../../sim/stand-ins/real/etcd.ts';
import { countSteppers, processorSeconds } from './linux.ts';
import { figure, type Row } from './table.ts';

const RUNS = 12;
const textOf = (name: string) => readFileSync(`scenarios/servers/${name}.yaml`, 'utf8');

/** Processor seconds and events of a run, after a first one that is executed twice. */
async function costOf(text: string, runs: number) {
  const file = 'scenarios/servers/bench.yaml';
  const opened = await openScenario(text, file, catalogue);
  if (!opened.ok) throw new Error(opened.problems.map(({ message }) => message).join('\n'));
  const searched = async (seed: string, count: number) => {
    const { found } = await search({ subject: opened.open, seed }, { runs: count });
    if (found !== null) throw new Error(found.violation.message);
  };
  await searched('1', 1);
  const before = processorSeconds();
  await searched('2', runs);
  return (processorSeconds() - before) / runs;
}

/** One run of etcd.yaml on loopback, with a pause and a kill. A partition would need root. */
async function etcdInRealTime(): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), 'schism-bench-'));
  const hosts = [1, 2, 3].map((i) => `127.0.40.${i}`);
  const start = (host: string) => {
    const node = { host, hosts, addressOf: String, executable: 'etcd', version: '' };
    const { args = [] } = etcdServer.start({ ...node, options: { port: 23_790 } });
    const own = args.map((one) =>
      one.replace('0.0.0.0', host).replace('/data', `${folder}/${host}`),
    );
    return spawn('etcd', own, { stdio: 'ignore' });
  };
  const ask = (i: number, path: string) =>
    fetch(`http://${hosts[i % 3]}:23790/v3/kv/${path}`, {
      method: 'POST',
      body: '{"key":"eA=="}',
      signal: AbortSignal.timeout(1000),
    }).catch(() => null);
  let seconds = 0;
  const kill = (server: ChildProcess) => {
    const fields = readFileSync(`/proc/${server.pid}/stat`, 'utf8').split(') ')[1]?.split(' ');
    seconds += (Number(fields?.[11]) + Number(fields?.[12])) / 100;
    server.kill('SIGKILL');
  };
  const [began, servers] = [performance.now(), hosts.map(start)];
  try {
    for (let tries = 0; (await ask(0, 'range'))?.ok !== true; tries++) {
      if (tries === 300) throw new Error('etcd does not start on loopback');
      await sleep(100);
    }
    for (let tick = 0; tick < 16; tick++) {
      if (tick === 2 || tick === 6) servers[0]?.kill(tick === 2 ? 'SIGSTOP' : 'SIGCONT');
      if (tick === 8) kill(servers.pop() as ChildProcess);
      if (tick === 11) servers.push(start(hosts[2] as string));
      for (const path of ['put', 'range', 'range']) void ask(tick, path);
      await sleep(500);
    }
  } finally {
    servers.forEach(kill);
    rmSync(folder, { recursive: true, maxRetries: 5 });
  }
  const perMinute = 60_000 / (performance.now() - began);
  return `in real time ${figure(perMinute)} a minute, of ${figure(seconds)} processor seconds`;
}

const rate = (what: string, seconds: number) => ({
  what: `runs per processor minute, ${what}`,
  measured: 60 / seconds,
});

export async function serversBench(): Promise<object> {
  countSteppers();
  const etcd = textOf('etcd');
  const usual = await costOf(etcd, RUNS);
  const calm = etcd.replace(/^faults: .*/m, 'faults: [clock]');
  const [small, long, large] = [
    await costOf(calm, 3),
    await costOf(calm.replace('duration: 8s', 'duration: 80s'), 1),
    await costOf(calm.replace('count: 3', 'count: 15'), 1),
  ];
  const goals: Row[] = [
    {
      ...rate('three etcd servers, 8 virtual seconds', usual),
      goal: { atLeast: 120 },
      baseline: await etcdInRealTime(),
      limit: 'each system call is a signal and two switches between processes',
    },
    {
      ...rate('MariaDB with a Node service', await costOf(textOf('mariadb-snapshot'), RUNS)),
      goal: { atLeast: 300 },
      baseline: 'not measured in real time',
    },
    {
      what: 'cost of a run of etcd that is ten times as long',
      measured: long / small,
      goal: { atMost: 12 },
      baseline: `${figure(small)} processor seconds for 8 virtual seconds`,
    },
  ];
  const others = ['jetstream-replicated', 'sentinel-wait'];
  const rates = [];
  for (const name of others) rates.push(rate(name, await costOf(textOf(name), RUNS / 2)));
  return { rates, costOfFiveTimesTheServers: large / small, goals };
}
