/** Measures the timeouts that Redis and Sentinel check periodically. The primary is cut off. */
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { ask, msOf, open, show } from './tools.ts';

async function until(host: string, port: number, command: string, reply: RegExp): Promise<void> {
  const socket = await open(port, host);
  while (!reply.test(await ask(socket, command))) await sleep(20);
}

await sleep(Number(process.env['CUT_MS']) - performance.now());
const events = {
  timeout: once(await open(6379), 'close'),
  'min-replicas-max-lag': until('server', 6379, 'SET k 1', /NOREPLICAS/),
  'repl-timeout of the primary': until('server', 6379, 'INFO replication', /connected_slaves:0/),
  'repl-timeout of the replica': until('replica', 6379, 'INFO replication', /link_status:down/),
  'down-after-milliseconds': until('sentinel', 26_379, 'SENTINEL MASTERS', /s_down/),
};
await Promise.all(Object.entries(events).map(async ([name, work]) => show(name, await msOf(work))));
