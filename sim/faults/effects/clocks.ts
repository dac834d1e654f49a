/** Clock jumps and drift. Timers that are already armed keep their deadline. */
import { EventKind, type World } from '../../engine/index.ts';
import type { Fault, HealFault } from '../fault.ts';
import { namesOf, resolveNodes } from '../nodes.ts';
import type { Performed } from '../performed.ts';
import { addSetting, addSpan, dropSpans, endSpan, spansOf } from '../spans.ts';

type Kind<K extends Fault['kind']> = Extract<Fault, { kind: K }>;

const jumpSpan = (node: string): string => `jump ${node}`;
const driftSpan = (node: string): string => `drift ${node}`;

export function performClockStep(world: World, fault: Kind<'clock-step'>): Performed {
  const actors = resolveNodes(world, fault.nodes);
  for (const { clock, id } of actors.map((node) => world.own(node))) {
    clock.step(fault.byUs);
    addSpan(world, jumpSpan(id), fault, fault.byUs);
  }
  const nodes = namesOf(world, actors);
  const done = { ...fault, nodes };
  const undo = { kind: 'end', what: 'clock-step', fault: done } as const;
  return { done, undo: nodes.length === 0 ? null : undo };
}

/** Undoes the jump. A clock without another fault is set to true time, as by a time server. */
export function endClockStep(world: World, fault: Kind<'clock-step'>): void {
  for (const node of resolveNodes(world, fault.nodes)) {
    const { clock, id } = world.own(node);
    const beforeUs = jumpedUs(world, id);
    const others = endSpan(world, jumpSpan(id), fault.byUs);
    if (others.length > 0 || clock.driftPpm !== 0) clock.step(jumpedUs(world, id) - beforeUs);
    else clock.step(world.now - clock.read(world.now));
  }
}

/** The sum of the jumps that are in force. */
function jumpedUs(world: World, node: string): number {
  return spansOf(world, jumpSpan(node)).reduce((sum, { amount }) => sum + amount, 0);
}

/**
 * The latest drift in force sets the rate. When the last one ends, the clock keeps its offset.
 * `heal clocks` removes the offset too.
 */
export function performClockDrift(world: World, fault: Kind<'clock-drift'>): Performed {
  const actors = resolveNodes(world, fault.nodes);
  if (fault.ppm === 0 && !('forUs' in fault)) return endClockDrift(world, fault, actors);
  for (const { clock, id } of actors.map((node) => world.own(node))) {
    addSetting(world, driftSpan(id), fault, fault.ppm);
    clock.drift(world.now, fault.ppm);
  }
  const nodes = namesOf(world, actors);
  const steady = { kind: 'clock-drift', nodes, ppm: 0 } as const;
  return { done: { ...fault, nodes }, undo: nodes.length === 0 ? null : steady };
}

/** A fault has one rate, so `done` has that of the first node, and the nodes that share it. */
function endClockDrift(world: World, fault: Kind<'clock-drift'>, actors: number[]): Performed {
  const rates = actors.map((node) => {
    const ppm = endSpan(world, driftSpan(world.own(node).id)).at(-1)?.amount ?? 0;
    world.own(node).clock.drift(world.now, ppm);
    return ppm;
  });
  const [ppm = 0] = rates;
  const nodes = namesOf(
    world,
    actors.filter((_, i) => rates[i] === ppm),
  );
  return { done: { ...fault, nodes, ppm }, undo: null };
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

/** Ends all jumps and drift, and sets the clocks. Returns the nodes whose clocks have changed. */
export function setClocks(world: World, { keepsOffsets }: HealFault): string[] {
  const changed = world.nodes.filter(({ clock, id, index }) => {
    const errorUs = keepsOffsets ? jumpedUs(world, id) : clock.read(world.now) - world.now;
    for (const name of [jumpSpan(id), driftSpan(id)]) dropSpans(world, name);
    if (errorUs === 0 && clock.driftPpm === 0) return false;
    world.own(index).clock.drift(world.now, 0);
    world.own(index).clock.step(-errorUs);
    return true;
  });
  return changed.map(({ id }) => id);
}
