/** Crashing, killing, pausing and resuming nodes. Faults call these functions. */
import { EventKind, type PendingEvent } from '../event.ts';
import { noteHit } from '../hits.ts';
import { cutWrites } from '../network/cut.ts';
import type { NodeRuntime } from './node.ts';
import type { World } from '../world-interface.ts';

/** The machine loses power, and with it volatile state, timers and unsynced writes. */
export function crash(world: World, index: number): boolean {
  const node = world.own(index);
  if (node.status === 'down') return false;
  rememberDecision(world, node);
  resume(world, index);
  node.hasPower = false;
  cutWrites(world, (from) => from === index);
  // Its parts that a partition holds back are lost too.
  world.heldParts = world.heldParts.filter(({ from }) => from !== index);
  const stream = world.draws.streams.actor(index);
  const choose = (bound: number) => world.draws.draw(stream, world.now, bound);
  const { disk, state } = node;
  world.nodeActions.losePower(node);
  const tear = () => world.protocol.tear?.(state as object, disk.writes[0]?.fields ?? null, choose);
  disk.crash(choose, tear, (effect) => noteHit(world, effect, node.id));
  stop(world, node);
  return true;
}

/** The process dies but its machine stays up, so no write is lost. */
export function kill(world: World, index: number): boolean {
  const node = world.own(index);
  if (node.status === 'down') return false;
  rememberDecision(world, node);
  resume(world, index);
  world.nodeActions.kill(node);
  stop(world, node);
  return true;
}

/** Records that a node has decided something, before its state is lost. */
function rememberDecision(world: World, { state }: NodeRuntime): void {
  if (state === null || world.config.hosts !== undefined) return;
  world.hasDeciderStopped ||= world.protocol.observe(state).decided > 0;
}

function stop(world: World, node: NodeRuntime): void {
  const { index } = node;
  node.status = 'down';
  node.state = null;
  node.hashes = null;
  world.schedule.disarm(node.timers);
  world.inboxes?.reset(world.schedule, index, world.now);
  const syncs: PendingEvent[] = [];
  world.schedule.each((event) => {
    if (event.kind === EventKind.disk && event.actor === index) syncs.push(event);
  });
  for (const event of syncs) world.schedule.remove(event);
}

/** The node stops handling events, which wait for it. Its timers keep running. */
export function pause(world: World, index: number): boolean {
  const node = world.own(index);
  if (node.status !== 'up') return false;
  node.status = 'paused';
  return true;
}

/** A protocol whose nodes may notice a pause. Those that do get the timer `resumed` after it. */
interface WithPauses {
  noticesPause?(state: object | null): boolean;
}

/** Events that became due during the pause happen now, in their original order. */
export function resume(world: World, index: number): boolean {
  const node = world.own(index);
  if (node.status !== 'paused') return false;
  node.status = 'up';
  // A schedule or an untimed search leaves the events of a paused node where they are.
  world.schedule.each(({ actor, at }) => {
    if (actor === index && at < world.now) noteHit(world, 'wait', node.id);
  });
  comeDue(world, node);
  const { protocol, schedule, now, eventIndex } = world;
  if ((protocol as WithPauses).noticesPause?.(node.state) === true)
    schedule.arm(EventKind.timer, node.timers, index, 'resumed', '', now, eventIndex);
  return true;
}

export function comeDue(world: World, node: NodeRuntime): void {
  for (const slot of node.held) world.schedule.putBack(slot);
  node.held = [];
  world.inboxes?.reset(world.schedule, node.index, world.now);
}
