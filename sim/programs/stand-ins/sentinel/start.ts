/** Redis Sentinel: watches a primary, and promotes a replica when the primary is down. */
import { lookup } from 'node:dns/promises';
import type { Server as Listening } from 'node:net';
import { publish } from '../redis/commands/subscriptions.ts';
import { listen } from '../redis/listen.ts';
import { randomId, Server, type Command } from '../redis/server.ts';
import { defaults, parseAddress } from '../redis/settings.ts';
import { commandsOf } from './commands.ts';
import { Failover } from './failover.ts';
import { Group, readSaved, type Saved } from './group.ts';
import type { SentinelSettings } from './options.ts';
import { markDown, repair } from './repair.ts';

const TICK_MS = 100;

/** The events that explain a run. Clients can subscribe to the others too. */
const LOGGED = /^(?:\+odown|\+switch-master|\+convert-to-slave|\+fix-slave|-failover-abort)/;

export async function start(settings: SentinelSettings): Promise<Listening> {
  const commands: Record<string, Command> = {};
  const server = new Server({ ...defaults, port: settings.port, save: '' }, commands);
  const saved = readSaved(settings) ?? (await firstState(settings));
  const group = new Group(settings, saved, (event, message) => {
    if (LOGGED.test(event)) console.log(`${event} ${message}`);
    publish(server, event, message);
    server.flush();
  });
  group.save();
  const failover = new Failover(group);
  Object.assign(commands, commandsOf(group, failover));
  for (const one of group.all) one.tick();
  const timer = setInterval(() => {
    if (!failover.isRunning) for (const replica of group.replicas) repair(group, replica);
    group.now += TICK_MS;
    for (const one of group.all) markDown(group, one);
    failover.tick();
    for (const one of group.all) one.tick();
  }, TICK_MS);
  return listen(server).on('close', () => {
    clearInterval(timer);
    for (const one of group.all) one.close();
  });
}

/** Like Redis, it gives clients IP addresses, and exits if it cannot resolve the primary's name. */
async function firstState(settings: SentinelSettings): Promise<Saved> {
  const { host, port } = parseAddress(settings.primary);
  const primary = { host: (await lookup(host, 4)).address, port };
  const nothing = { epoch: 0, configEpoch: 0, vote: undefined, replicas: [], sentinels: [] };
  return { id: randomId(), primary, ...nothing };
}
