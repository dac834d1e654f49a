/** Under a fault model a saved run shows every fault: a node that falls behind is paused. */
import { dueAt, dueBefore, eventIdentity, findPending, firstTwinDue } from '../engine/index.ts';
import { timed, World } from '../engine/index.ts';
import type { FaultAction, WorldConfig } from '../engine/index.ts';
import { countOlderTwins, findOldest, followSteps, wantedOf, type Step } from '../trace/index.ts';

/** The steps with the pauses and resumes that make them a run in timed order. */
export function withPauses(config: WorldConfig, steps: readonly Step[]): readonly Step[] {
  if (config.pausable === undefined) return steps;
  const world = new World(config, timed);
  const all: Step[] = [];
  const paused = new Set<number>();
  const perform = (step: Step) => {
    // A request is numbered by its event, so the pauses before it change its identity.
    for (const identity of followSteps(world, [step]).performed) all.push({ ...step, identity });
  };
  const inject = (kind: 'pause' | 'resume', node: number) => {
    const fault: FaultAction = { kind, nodes: world.nodeIds.slice(node, node + 1) };
    perform({ identity: '', fault });
  };
  for (const given of steps) {
    const actor = given.fault === undefined ? wantedOf(world, given.identity)?.actor : undefined;
    if (actor !== undefined && paused.delete(actor) && world.nodes[actor]?.status === 'paused') {
      inject('resume', actor);
    }
    // A label finds no event of a paused node, so this comes after the resume.
    const step = byLabel(world, given);
    const wanted = step.fault === undefined ? wantedOf(world, step.identity) : null;
    const oldest =
      wanted && (findOldest(world, wanted) ?? findOldest(world, { ...wanted, content: null }));
    const event = oldest && firstTwinDue(world, oldest);
    const atUs = event === null ? (step.at ?? 0) : dueAt(world, event);
    const late = atUs > world.now ? dueBefore(world, atUs).map(({ actor }) => actor) : [];
    for (const node of new Set(late)) {
      if (node === event?.actor || config.pausable?.[node] !== true) continue;
      paused.add(node);
      inject('pause', node);
    }
    perform({ ...step, nth: event === null ? 0 : countOlderTwins(world, event) });
  }
  return all;
}

/** Of several messages that carry renumbered requests, only the label still says which is meant. */
function byLabel(world: World, step: Step & { readonly label?: string }): Step {
  if (step.fault !== undefined || step.label === undefined) return step;
  const wanted = wantedOf(world, step.identity);
  if (wanted === null || findOldest(world, wanted) !== null) return step;
  const event = findPending(world, step.label);
  return event === null ? step : { ...step, identity: eventIdentity(world, event) };
}
