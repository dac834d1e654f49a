/** Starts and ends Byzantine behaviours, and performs the `amnesia` and `twin` faults. */
import { crash, noteHit, switchTwin, type FaultAction, type World } from '../../engine/index.ts';
import { adversaryOf } from '../byzantine/adversary.ts';
import { ByzantineAdversary, type ActiveBehaviours } from '../byzantine/state.ts';
import type { ByzantineFault, Fault, ByzantineNodeFault } from '../fault.ts';
import { drawFault, namesOf, resolve, resolveNodes, shuffled } from '../nodes.ts';
import type { Performed } from '../performed.ts';
import { switchOn } from '../spans.ts';

/** Activates behaviours, or prolongs them if the same ones are active at these nodes. */
export function performByzantine(world: World, fault: ByzantineFault): Performed {
  const adversary = adversaryOf(world);
  const nodes = resolveNodes(world, fault.nodes);
  for (const node of nodes) adversary.mark(node);
  const to = fault.to === undefined ? drawnHalf(world, nodes) : resolve(world, fault.to);
  const done: ByzantineFault = { ...fault, nodes: namesOf(world, nodes), to: namesOf(world, to) };
  if (nodes.length === 0) return { done, undo: null };
  if (fault.behaviours.includes('collude')) adversary.collude(nodes);
  const wasOn = adversary.active.some((other) => isSame(other, done));
  if (!wasOn)
    adversary.active = [...adversary.active, { nodes, fault: done, to, substitutions: new Map() }];
  const needsEnd = switchOn(world, behavioursName(done), fault, wasOn);
  return { done, undo: needsEnd ? { kind: 'end', what: 'byzantine', fault: done } : null };
}

/** Ends one fault's behaviours, or all; returns what they were. */
export function endByzantine(world: World, only: ByzantineFault | null = null): string[] {
  if (world.adversary === null) return [];
  const adversary = adversaryOf(world);
  const [gone, rest] = [[] as ActiveBehaviours[], [] as ActiveBehaviours[]];
  for (const one of adversary.active) (only === null || isSame(one, only) ? gone : rest).push(one);
  adversary.active = rest;
  return gone.map(({ fault: { nodes, behaviours } }) => `${nodes.join(' ')}: ${behaviours.join()}`);
}

/** Whether any Byzantine behaviour is active. */
export function isLying(world: World): boolean {
  return world.adversary instanceof ByzantineAdversary && world.adversary.active.length > 0;
}

export function performAmnesia(world: World, fault: ByzantineNodeFaultOf<'amnesia'>): Performed {
  return atByzantineNodes(world, fault, (node) => {
    crash(world, node);
    world.own(node).disk.wipe();
    world.start(node);
    return true;
  });
}

export function performTwin(world: World, fault: ByzantineNodeFaultOf<'twin'>): Performed {
  return atByzantineNodes(world, fault, (node) => switchTwin(world, node));
}

type ByzantineNodeFaultOf<K extends ByzantineNodeFault['kind']> = Extract<
  ByzantineNodeFault,
  { readonly kind: K }
>;

function atByzantineNodes(
  world: World,
  fault: ByzantineNodeFault,
  commit: (node: number) => boolean,
): Performed {
  const adversary = adversaryOf(world);
  const isRunning = ({ status }: { readonly status: string }) => status === 'up';
  const nodes = resolveNodes(world, fault.nodes, isRunning).filter((node) => {
    adversary.mark(node);
    return commit(node);
  });
  for (const name of namesOf(world, nodes)) noteHit(world, 'lie', name);
  const done: Fault & FaultAction = { ...fault, nodes: namesOf(world, nodes) };
  return { done, undo: null };
}

/** A random half of the other nodes, rounded up, and all clients. */
function drawnHalf(world: World, byzantine: readonly number[]): number[] {
  const others = world.nodes.map(({ index }) => index).filter((node) => !byzantine.includes(node));
  const order = shuffled(others.length, (bound) => drawFault(world, bound));
  const half = order.slice(0, Math.ceil(others.length / 2)).map((place) => others[place] as number);
  const clients = world.clients.map(({ index }) => world.nodes.length + index);
  return [...half.toSorted((a, b) => a - b), ...clients];
}

function isSame({ fault }: ActiveBehaviours, other: ByzantineFault): boolean {
  return behavioursName(fault) === behavioursName(other);
}

export function behavioursName({ nodes, behaviours }: ByzantineFault): string {
  return `byzantine ${nodes.join()} ${behaviours.join()}`;
}
