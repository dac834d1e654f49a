/** Arms failpoints. The engine makes a fault event of each hit. */
import type { World } from '../../engine/index.ts';
import type { FailpointFault } from '../failpoint.ts';
import { namesOf, resolveNodes } from '../nodes.ts';
import type { Performed } from '../performed.ts';

const nameOf = ({ before, file, nth, effect }: FailpointFault) =>
  `${effect} ${before} ${nth} ${file} at `;

export function performFailpoint(world: World, fault: FailpointFault): Performed {
  const { before, file, nth: left, effect, forUs, withinUs = Infinity } = fault;
  const actors = resolveNodes(world, fault.nodes);
  const { now, readyAt, config } = world;
  if (fault.hit !== undefined) {
    if (effect !== 'stall') return { done: fault, undo: null };
    for (const { disk } of actors.map((index) => world.own(index)))
      disk.stalledUntil = Math.max(disk.stalledUntil, now + (forUs ?? 0));
    return { done: fault, undo: { kind: 'end', what: 'failpoint', fault } };
  }
  const id = nameOf(fault) + (now - readyAt);
  const point = { id, before, file, effect, left, stallMs: (forUs ?? 0) / 1000 };
  // The quiet time before `finally` has no new faults.
  const lastUs = config.quietUs === undefined ? Infinity : readyAt + (config.lastsUs ?? Infinity);
  const untilUs = world.isStarting ? Infinity : Math.min(now + withinUs, lastUs);
  const endsProcess = effect === 'kill' || effect === 'crash';
  const action = endsProcess ? { kind: effect, before, ...(forUs && { forUs }) } : fault;
  for (const index of actors) {
    const { disk, id: node } = world.own(index);
    // One for the first start has been armed before its own event.
    const early = disk.failpoints.find((one) => one.point.id === id);
    const armed = { point, strike: { ...action, nodes: [node] }, ...early, untilUs };
    disk.failpoints = [...disk.failpoints.filter((one) => one !== early), armed];
  }
  return { done: { ...fault, nodes: namesOf(world, actors) }, undo: null };
}

/** Whether it has armed a failpoint whose call had to come, and has not. */
export function lacksItsCall({ nodes }: World, fault: FailpointFault): boolean {
  if (fault.withinUs !== undefined) return false;
  return !nodes
    .flatMap(({ id, disk }) => (fault.nodes.includes(id) ? disk.failpoints : []))
    .some(({ point }) => point.left === 0 && point.id.startsWith(nameOf(fault)));
}
