/** Sends commands to Redis one millisecond before, at and after their deadlines. */
import { setTimeout as sleep } from 'node:timers/promises';
import { ask, msOf, open, show } from './tools.ts';

await sleep(500);
const first = await open(6379);
const second = await open(6379);
const third = await open(6379);

/** Ends just after the server's periodic task, whose phase differs between servers. */
async function reset(): Promise<void> {
  await ask(first, 'FLUSHDB');
  await ask(first, 'BLPOP nothing 0.01');
}

async function around(setup: string, ms: number, probe: string): Promise<void> {
  const replies: string[] = [];
  for (const offset of [-1, 0, 1]) {
    await reset();
    await Promise.all([ask(first, setup), sleep(ms + offset)]);
    replies.push(await ask(first, probe));
  }
  show(`${setup}, after ${ms} ms ${probe}`, replies);
}

const script = "EVAL return~redis.call('get','k') 0";
const reads = ['PTTL k', 'TTL k', 'GET k', 'EXISTS k', 'KEYS *', 'SCAN 0', 'RANDOMKEY', script];
const writes = ['SET k 2 NX', 'INCR k', 'DEL k', 'PERSIST k', 'PEXPIRE k 9', 'RENAME k other'];
for (const probe of [...reads, ...writes, 'DBSIZE']) await around('SET k 1 PX 20', 20, probe);
await around('SET k 1 PX 20', 120, 'DBSIZE');
await around('SET k 1 PX 520', 20, 'TTL k');
await around('PSETEX k 20 1', 20, 'PTTL k');
await around('SETEX k 1 1', 1000, 'PTTL k');
await around('SET k 1\nPEXPIRE k 20', 20, 'PTTL k');
await around('SET k 1\nGETEX k PX 20', 20, 'PTTL k');
await around('SET k 1 PX 20\nWATCH k', 20, 'MULTI\nPING\nEXEC');

const delivered = 'XADD s 1 f v\nXGROUP CREATE s g 0\nXREADGROUP GROUP g a STREAMS s >';
for (const probe of ['XCLAIM s g b 20 1', 'XAUTOCLAIM s g b 20 0', 'XPENDING s g IDLE 20 - + 9'])
  await around(delivered, 20, probe);

for (const command of ['PEXPIREAT k', 'SET k 1 PXAT', 'GETEX k PXAT']) {
  const replies: string[] = [];
  // The command arrives after 1 ms.
  for (const ms of [0, 1, 2])
    replies.push(await ask(first, `SET k 1\n${command} ${Date.now() + ms}\nPTTL k`));
  show(command, replies);
}

/** How long the command takes on an idle server, and on one that gets a PING each millisecond. */
async function blocking(command: string, before = 'PING'): Promise<void> {
  const measure = async (): Promise<number> => {
    await ask(second, before);
    return msOf(ask(first, command));
  };
  await reset();
  const idle = await measure();
  await reset();
  const pings = setInterval(() => third.write('PING\r\n'), 1);
  const busy = await measure();
  clearInterval(pings);
  show(command, { idle: 10 * Math.round(idle / 10), busy });
}

for (const command of [
  'BLPOP k 0.125',
  'BLPOP k 0.0105',
  'BLPOP k 0.02',
  'BRPOP k 0.125',
  'BLMOVE k to LEFT LEFT 0.125',
  'BRPOPLPUSH k to 0.125',
  'BLMPOP 0.125 1 k LEFT',
  'BZPOPMIN k 0.125',
  'BZPOPMAX k 0.125',
  'BZMPOP 0.125 1 k MIN',
  'XREAD BLOCK 20 STREAMS s $',
  'WAIT 1 20',
])
  await blocking(command);
await blocking('XREADGROUP GROUP g a BLOCK 20 STREAMS s >', 'XGROUP CREATE s g 0 MKSTREAM');
await blocking('SET paused 1', 'CLIENT PAUSE 20 WRITE');

for (const [seconds, ms] of [
  [0.125, 125],
  [0.125, 150],
  [0.125, 250],
  [0.0005, 250],
  [0.001, 250],
]) {
  await reset();
  const popped = ask(first, `BLPOP k ${seconds}`);
  await sleep(ms);
  await ask(second, 'LPUSH k late');
  show(`BLPOP k ${seconds}, a push after ${ms} ms`, await popped);
}

await sleep(1300 - (Date.now() % 1000));
await ask(first, 'SAVE');
const lastSave = async (): Promise<number> => Number((await ask(first, 'LASTSAVE')).slice(1));
const savedAt = await lastSave();
await ask(first, 'CONFIG SET save 1~1\nSET k 1');
await sleep(3000);
show('seconds between saves', (await lastSave()) - savedAt);
