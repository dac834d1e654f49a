/** Under a fault model a saved run shows every fault, so a delayed node gets an explicit pause. */
import { dueAt, dueBefore, eventIdentity, findPending, firstTwinDue } from '../../engine/index.ts';
import { eventLabel, firstInTime, timed, World } from '../../engine/index.ts';
import type { FaultAction, WorldConfig } from '../../engine/index.ts';
import {
  countOlderTwins,
  findOldest,
  followSteps,
  wantedOf,
  type Step,
} from '../../trace/index.ts';

/** Inserts the pauses and resumes that put the steps in the order of virtual time. */
export function withPauses(config: WorldConfig, steps: readonly Step[]): readonly Step[] {
  if (config.pausable === undefined) return steps;
  const world = new World(config, timed);
  const unpaused = new World(config, timed);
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
    const target = targetOf(unpaused, given);
    followSteps(unpaused, [given]);
    const actor =
      given.fault === undefined ? wantedOf(world, given.identity)?.actor : target?.actor;
    if (actor !== undefined && paused.delete(actor) && world.nodes[actor]?.status === 'paused') {
      inject('resume', actor);
    }
    // A label finds no event of a paused node, so this comes after the resume.
    const step = target === null ? byLabel(world, given) : retarget(world, given, target.label);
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

/** False when the steps make a node late in a way that the fault model does not allow. */
export function isWithinModel(config: WorldConfig, steps: readonly Step[]): boolean {
  if (config.pausable === undefined) return true;
  const world = new World(config, timed);
  return withPauses(config, steps).every((step) => {
    const wanted = step.fault === undefined ? wantedOf(world, step.identity) : null;
    const event = wanted && findOldest(world, wanted, step.nth);
    if (event !== null && firstInTime(world, event) !== null) return false;
    followSteps(world, [step]);
    return true;
  });
}

/** The message that a step loses or duplicates, if it does. */
function targetOf(world: World, { fault }: Step): { actor: number; label: string } | null {
  const name = fault?.kind === 'lose' || fault?.kind === 'repeat' ? fault['message'] : null;
  const event = typeof name === 'string' ? findPending(world, name) : null;
  return event && { actor: event.actor, label: eventLabel(world, event) };
}

/** Refers to that message by the identity that it has after requests are renumbered. */
function retarget(world: World, step: Step, label: string): Step {
  const fault = step.fault as FaultAction & { readonly message: string };
  const event = findPending(world, fault.message) ?? findPending(world, label);
  if (event === null) return step;
  return { ...step, fault: { ...fault, message: eventIdentity(world, event) } };
}

/** When several messages carry renumbered requests, only the label identifies the right one. */
function byLabel(world: World, step: Step & { readonly label?: string }): Step {
  if (step.fault !== undefined || step.label === undefined) return step;
  const wanted = wantedOf(world, step.identity);
  if (wanted === null || findOldest(world, wanted) !== null) return step;
  const event = findPending(world, step.label.replace(/(?<=<-script \S+) seq=\d+/, ''));
  return event === null ? step : { ...step, identity: eventIdentity(world, event) };
}
