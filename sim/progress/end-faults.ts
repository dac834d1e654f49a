/** The beginning of a check of progress: the last losses, and then the end of all faults. */
import { endSearchFaults, takeSteps, type FaultAction, type World } from '../engine/index.ts';
import { driftBoundOf, FAST_CLOCK_PPM, Rng } from '../faults/index.ts';
import { inFlight, loseMessages } from './losses.ts';
import type { Plan } from './plan.ts';

export function loseAsPlanned(world: World, { core, losses, interrupted }: Plan): void {
  if (losses === undefined) return;
  const rng = new Rng(losses.seed);
  const dying = interrupted === undefined ? [] : [interrupted];
  if (losses.of === 'the dead') dying.push(...othersThan(world, core));
  // The bounds let a node that is down lose what it has sent.
  const running = dying.filter((node) => world.nodes[node]?.status !== 'down');
  if (running.length > 0) perform(world, { kind: 'crash', nodes: namesOf(world, running) });
  const isFromAny = interrupted === undefined && losses.of !== 'the dead';
  const exposed = inFlight(world).filter(({ from }) => isFromAny || dying.includes(from));
  loseMessages(world, losses.of === 'half' ? exposed.filter(() => rng.below(2) === 0) : exposed);
}

/** Ends all faults, and leaves only the nodes of `core` running. */
export function endFaults(
  world: World,
  plan: Pick<Plan, 'core' | 'keepsClocks' | 'fastNode' | 'jump' | 'behaviours'>,
): void {
  const { core, keepsClocks = false, fastNode = -1, jump, behaviours } = plan;
  endSearchFaults(world);
  // Correcting a clock is a jump, which a protocol that depends on clocks need not survive.
  const clocks = !keepsClocks && driftBoundOf(world) === null ? ['clocks'] : [];
  for (const what of ['partitions', 'messages', ...clocks, 'disks']) {
    perform(world, { kind: 'heal', what });
  }
  const atNodes = (kind: string, nodes: readonly number[], more?: object): void => {
    if (nodes.length > 0) perform(world, { kind, nodes: namesOf(world, nodes), ...more });
  };
  atNodes('resume', core);
  atNodes('crash', othersThan(world, core));
  atNodes('restart', core);
  if (jump !== undefined && !world.usage.isStranded) {
    atNodes('clock-step', jump.nodes, { byUs: jump.byUs });
  }
  const mayDrift = fastNode in world.nodes && !world.usage.isStranded;
  atNodes('clock-drift', mayDrift ? [fastNode] : [], { ppm: FAST_CLOCK_PPM });
  const liars = core.filter((node) => behaviours !== undefined && world.isByzantine(node));
  atNodes('byzantine', liars, { behaviours, ppm: 1_000_000 });
}

export function perform(world: World, fault: FaultAction): void {
  if (world.violation !== null) return;
  // Outside a step, each call of a user's invariant would start a time limit of its own.
  takeSteps(world.protocol, () => {
    world.perform(world.scheduleFault(world.now, fault));
    return false;
  });
}

function othersThan(world: World, core: readonly number[]): number[] {
  return [...world.nodes.keys()].filter((node) => !core.includes(node));
}

function namesOf({ nodeIds }: World, nodes: readonly number[]): string[] {
  return nodes.map((node) => nodeIds[node] as string);
}
