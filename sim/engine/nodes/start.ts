/** Starts a node from its disk, and starts the clients. */
import { assert } from '../assert.ts';
import { createStreams, Draws } from '../choices/draws.ts';
import type { ClientActions } from './client-effects.ts';
import type { NodeActions } from './effects.ts';
import { clientName } from '../event.ts';
import { ClientRuntime } from './node.ts';
import type { World } from '../world-interface.ts';
import { comeDue } from './lifecycle.ts';

/** Starts a node that is down, from what its disk holds. */
export function startNode(world: World, index: number, actions: NodeActions): void {
  const node = world.own(index);
  assert(node.status === 'down', 'only a node that is down can start');
  if (node.incarnation < 0) {
    if (index === 0) world.director?.beforeStart?.(world);
    node.disk.durable = world.config.initialDurable?.[index] ?? null;
  }
  node.status = 'up';
  node.incarnation++;
  node.hasPower = true;
  node.isDestroyed = false;
  node.destroyedDisk = undefined;
  node.hashes = null;
  comeDue(world, node);
  actions.start(node);
}

export function startClients(world: World, actions: ClientActions): void {
  const config = world.clientsConfig;
  if (config === null) return;
  for (let i = 0; i < config.count; i++) {
    const client = new ClientRuntime(clientName(i), i, world.token);
    world.clients.push(client);
    actions.of(client);
    client.state = config.protocol.start(config.options, actions);
    actions.planNext(config.workload.pauseUs(i, 0, actions.choose, world.now));
  }
}

/** Ends the start-up once all nodes are ready, and lets the director schedule its faults. */
export function advanceStartup(world: World): void {
  if (world.violation !== null || world.config.startup?.(world) !== true) return;
  world.isStarting = false;
  world.readyAt = world.now;
  const { config, draws } = world;
  if (config.startSeed !== undefined)
    world.draws = new Draws(createStreams(config.seed, world.actors), draws.strategy);
  if (config.disk.hasSyncedStart === true) syncDisks(world);
  world.director?.begin(world);
}

/** No program can tell before a power cut, so the sync takes effect only then. */
function syncDisks(world: World): void {
  for (const { index, state } of world.nodes) {
    if (state === null) continue;
    world.own(index).disk.syncedAtStart = world.protocol.kernel?.pageCache?.(state);
  }
}
