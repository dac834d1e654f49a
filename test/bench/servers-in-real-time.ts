/** One run of a cluster on loopback, with a pause and a kill. A partition would need root. */
import { execFileSync, spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir, userInfo } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { createConnection } from 'mysql2/promise';
import { installedCommand } from '../../sim/programs/linux/index.ts';
import type { Server } from '../../sim/programs/stand-ins/index.ts';
import { etcdServer } from '../../sim/programs/stand-ins/real/etcd.ts';
import { mysqlOptions, mysqlServer } from '../../sim/programs/stand-ins/real/mysql.ts';
import { figure } from './table.ts';

const [PORT, PEER_PORT, TICKS] = [21_790, 21_791, 16];
const HOSTS = ['127.0.40.1', '127.0.40.2', '127.0.40.3'] as const;

interface Cluster<Options> {
  readonly server: Server<Options>;
  readonly options: Options;
  readonly hosts: readonly string[];
  readonly durationMs: number;
  /** Rejects unless the server has answered. */
  readonly ask: (host: string) => Promise<void>;
}

/** Initialises one machine in the folder, and returns a function that starts it. */
function install<Options>(cluster: Cluster<Options>, host: string, folder: string) {
  const { server, options, hosts } = cluster;
  const executable = installedCommand(server.executables[0] as string, '.') as string;
  const version = String(execFileSync(executable, ['--version']));
  const launch = server.start({ host, hosts, addressOf: String, executable, version, options });
  const local = (text: string) =>
    text
      .replaceAll('0.0.0.0', host)
      .replaceAll(':2380', `:${PEER_PORT}`)
      .replaceAll('/data/', `${folder}/`);
  mkdirSync(folder);
  for (const [path, text] of Object.entries(launch.files ?? {}))
    writeFileSync(local(path), local(String(text)));
  const how = { stdio: 'ignore', env: { ...process.env, ...launch.env } } as const;
  for (const [path = '', ...args] of launch.init ?? []) execFileSync(path, args.map(local), how);
  return () => spawn(executable, launch.args?.map(local) ?? [], how);
}

async function inRealTime<Options>(cluster: Cluster<Options>): Promise<string> {
  const { hosts, durationMs, ask } = cluster;
  const folder = mkdtempSync(join(tmpdir(), 'schism-bench-'));
  const starts = hosts.map((host) => install(cluster, host, join(folder, host)));
  const answers = (host: string) =>
    ask(host).then(
      () => true,
      () => false,
    );
  let seconds = 0;
  const kill = async (server: ChildProcess) => {
    const fields = readFileSync(`/proc/${server.pid}/stat`, 'utf8').split(') ')[1]?.split(' ');
    seconds += (Number(fields?.[11]) + Number(fields?.[12])) / 100;
    server.kill('SIGKILL');
    await once(server, 'exit');
  };
  const [began, servers] = [performance.now(), starts.map((start) => start())];
  try {
    for (let tries = 0; !(await answers(HOSTS[0])); tries++) {
      if (tries === 300) throw new Error('the server does not start on loopback');
      await sleep(100);
    }
    for (let tick = 0; tick < TICKS; tick++) {
      if (tick === 2 || tick === 5) servers[0]?.kill(tick === 2 ? 'SIGSTOP' : 'SIGCONT');
      if (tick === 7) await kill(servers.pop() as ChildProcess);
      if (tick === 9) servers.push(...starts.slice(-1).map((start) => start()));
      for (const host of hosts) void answers(host);
      await sleep(durationMs / TICKS);
    }
  } finally {
    await Promise.all(servers.map(kill));
    rmSync(folder, { recursive: true });
  }
  const perMinute = figure(60_000 / (performance.now() - began));
  return `in real time ${perMinute} a minute, each ${figure(seconds)} processor seconds of servers`;
}

export const etcdInRealTime = (): Promise<string> =>
  inRealTime({
    server: etcdServer,
    options: { port: PORT },
    hosts: HOSTS,
    durationMs: 8000,
    async ask(host) {
      for (const path of ['range', 'put']) {
        const request = {
          method: 'POST',
          body: '{"key":"eA=="}',
          signal: AbortSignal.timeout(800),
        };
        const { ok, statusText } = await fetch(`http://${host}:${PORT}/v3/kv/${path}`, request);
        if (!ok) throw new Error(statusText);
      }
    },
  });

export const mariadbInRealTime = (): Promise<string> =>
  inRealTime({
    server: mysqlServer,
    options: mysqlOptions.parse({
      port: PORT,
      config: `bind_address = ${HOSTS[0]}\nuser = ${userInfo().username}`,
      schema: 'CREATE TABLE counter (last INT); INSERT INTO counter VALUES (0);',
    }),
    hosts: [HOSTS[0]],
    durationMs: 3000,
    async ask(host) {
      const db = await createConnection({ host, port: PORT, database: 'app' });
      db.on('error', () => {});
      await db.query('UPDATE counter SET last = last + 1').finally(() => db.destroy());
    },
  });
