/** Clock jumps and drift. Timers that are already armed keep their deadline. */
import { EventKind, type World } from '../../engine/index.ts';
import type { Fault } from '../fault.ts';
import { namesOf, resolveNodes } from '../nodes.ts';
import type { Performed } from '../performed.ts';

type Kind<K extends Fault['kind']> = Extract<Fault, { kind: K }>;

export function performClockStep(world: World, fault: Kind<'clock-step'>): Performed {
  const actors = resolveNodes(world, fault.nodes);
  for (const node of actors) world.own(node).clock.step(fault.byUs);
  const nodes = namesOf(world, actors);
  const done = { ...fault, nodes };
  const undo = { kind: 'end', what: 'clock-step', fault: done } as const;
  return { done, undo: nodes.length === 0 ? null : undo };
}

/** Resets the clocks to true time, as a time server would. Any drift continues. */
export function endClockStep(world: World, fault: Kind<'clock-step'>): void {
  for (const node of resolveNodes(world, fault.nodes)) {
    const { clock } = world.own(node);
    clock.step(world.now - clock.read(world.now));
  }
}

/** When the drift ends, the clock keeps its offset. `heal clocks` removes the offset too. */
export function performClockDrift(world: World, fault: Kind<'clock-drift'>): Performed {
  const actors = resolveNodes(world, fault.nodes);
  for (const node of actors) world.own(node).clock.drift(world.now, fault.ppm);
  const nodes = namesOf(world, actors);
  const steady = { kind: 'clock-drift', nodes, ppm: 0 } as const;
  return { done: { ...fault, nodes }, undo: nodes.length === 0 ? null : steady };
}

/** Firing a timer by name would move time to its deadline, past the timers of all other nodes. */
export function performExpire(world: World, fault: Kind<'expire'>): Performed {
  const [node] = resolveNodes(world, [fault.node]);
  if (node === undefined) return { done: { ...fault, skipped: 'no such node' }, undo: null };
  const { timers } = world.own(node);
  const timer = [...timers.values()].find(({ name, armed }) => armed && name === fault.timer);
  if (timer === undefined) return { done: { ...fault, skipped: 'no such timer runs' }, undo: null };
  const { schedule, now, eventIndex } = world;
  schedule.arm(EventKind.timer, timers, node, timer.name, timer.key, now, eventIndex);
  return { done: { ...fault, node: world.nodeIds[node] }, undo: null };
}

/** Removes all offsets and drift. Returns the nodes whose clocks were wrong. */
export function setClocks(world: World): string[] {
  const wrong = world.nodes
    .filter(({ clock }) => clock.driftPpm !== 0 || clock.read(world.now) !== world.now)
    .map(({ index }) => index);
  for (const node of wrong) {
    const { clock } = world.own(node);
    clock.drift(world.now, 0);
    clock.step(world.now - clock.read(world.now));
  }
  return namesOf(world, wrong);
}
