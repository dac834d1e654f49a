/** Finds the timers that would take a node beyond the scenario's bound on epochs. */
import { stateCopyOf, type AnyMessage, type Effects, type World } from '../engine/index.ts';

interface Timer {
  readonly actor: number;
  readonly name: string;
  readonly key: string;
  /** When it is due, in microseconds. */
  readonly at: number;
}

/**
 * Tries the handler on a copy of the node's state. The answer depends only on that state and the
 * timer, so a run that continues in a fork has the same choices as its replay.
 */
export function passesLastEpoch(world: World, { actor, name, key, at }: Timer): boolean {
  const last = world.config.bounds?.epochs;
  const node = world.nodes[actor];
  if (last === undefined || !node?.state || world.isByzantine(actor)) return false;
  if (world.protocol.isCostlyToCopy === true) {
    const { leads, epoch } = world.protocol.observe(node.state);
    return !leads && epoch >= last;
  }
  const state = stateCopyOf(world.protocol)(node.state);
  try {
    world.protocol.onTimer[name]?.(state, noEffects(world, node.id, at / 1000), key);
    return world.protocol.observe(state).epoch > last;
  } catch {
    // The real event reports it.
    return false;
  }
}

function ignore(): void {}

function noEffects(world: World, self: string, nowMs: number): Effects<AnyMessage, string> {
  return {
    self,
    nodes: world.nodeIds,
    now: () => nowMs,
    monotonic: () => nowMs,
    send: ignore,
    setTimer: ignore,
    cancelTimer: ignore,
    persist: () => 0,
    respond: ignore,
    choose: () => 0,
    sign: () => ({ signer: self, tag: 0 }),
    verify: () => true,
    log: ignore,
  };
}
