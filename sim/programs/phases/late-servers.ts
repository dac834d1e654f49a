/** Finds the servers that start so slowly that a test without phases would never reach them. */
import { EventKind, ModuleError, NotSimulatedError } from '../../engine/index.ts';
import { takeSteps, timed, World, type PendingEvent } from '../../engine/index.ts';
import type { WorldConfig } from '../../engine/index.ts';
import type { Scenario } from '../../scenario/index.ts';
import { type Segment, listens } from '../../node/index.ts';
import type { ProgramState } from '../protocol.ts';
import { plainWorld } from './index.ts';

/** The limit on events until a connection is refused. It keeps the check cheap for most tests. */
const WITHOUT_REFUSAL = 200;
const MOST_EVENTS = 20_000;
const LIMIT_US = 180_000_000;

/** The port of each program that refuses connections to it until after `lateUs`. */
export function lateServers(
  config: WorldConfig,
  scenario: Scenario,
  lateUs: number,
): Map<string, number> {
  const late = new Map<string, number>();
  /** By node: the port on which it has refused a connection. */
  const refused = new Map<number, number>();
  const step = (world: World): boolean => {
    const limitUs = refused.size === 0 ? lateUs : LIMIT_US;
    const most = refused.size === 0 ? WITHOUT_REFUSAL : MOST_EVENTS;
    if (world.nextTime() > limitUs || world.counters.events >= most) return false;
    const event = world.next() as PendingEvent;
    if (world.perform(event) !== null) return false;
    const state = world.nodes[event.actor]?.state as ProgramState | null | undefined;
    const port = refused.get(event.actor) ?? portOpenedBy(event);
    if (port === null || state?.life.isUserCode !== true || state.ended !== null) return true;
    if (!listens(state.life.servers(), port)) refused.set(event.actor, port);
    else if (refused.delete(event.actor) && world.now > lateUs) late.set(state.program, port);
    return true;
  };
  try {
    const world = new World({ ...plainWorld(config, scenario), invariants: [] }, timed);
    takeSteps(world.protocol, () => step(world));
  } catch (error) {
    // The search meets the same error, and reports it with a seed.
    if (!(error instanceof NotSimulatedError || error instanceof ModuleError)) throw error;
  }
  return late;
}

export function portOpenedBy({ kind, payload }: PendingEvent): number | null {
  const [first] = kind === EventKind.message ? ((payload as Partial<Segment>).items ?? []) : [];
  return typeof first === 'object' && typeof first?.port === 'number' ? first.port : null;
}
