/** The running members of a cluster, and how far each has got. */
import type { Fact, World } from '../../engine/index.ts';
import { observe, resolveNodes } from '../../faults/index.ts';
import { highestDecided } from '../monitors/core-progress.ts';

export function decidedBy(world: World, node: number): number {
  return observe(world, node)?.decided ?? 0;
}

/** The correct nodes that are up. */
export function runningIn({ correctNodes }: World): number[] {
  return correctNodes.filter(({ status }) => status === 'up').map(({ index }) => index);
}

/** The node that has decided most. It knows best who is a member. */
export function foremostIn(world: World): number {
  const highest = highestDecided(world);
  const candidates = [...resolveNodes(world, ['{leader}']), ...runningIn(world)];
  return candidates.find((node) => decidedBy(world, node) === highest) ?? 0;
}

export function runningMembers(world: World): number[] {
  const voters = observe(world, foremostIn(world))?.electorates?.flat() ?? [];
  return runningIn(world).filter(
    (node) => voters.length === 0 || voters.includes(world.nodeIds[node] as string),
  );
}

export function factOf(world: World, index: number): Fact {
  const node = world.nodeIds[index] as string;
  const seen = observe(world, index);
  if (seen === null) return { text: `${node} is down`, node };
  const { role, epoch, decided, log } = seen;
  const view = world.protocol.epochName === 'view' ? `, and is in view ${epoch}` : '';
  const recovers = seen.recovering === true ? '; it is still recovering' : '';
  const text =
    log === null
      ? `${node} has ${decided} ${decided === 1 ? 'decision' : 'decisions'}${view}`
      : `${node} is ${role} in term ${epoch}, committed ${decided} of ${log.lastIndex}`;
  return { text: text + recovers, node };
}
