/** Starts programs in their order, and decides when all of them are ready. */
import { EventKind, ModuleError, NotSimulatedError } from '../../engine/index.ts';
import { takeSteps, timed, World } from '../../engine/index.ts';
import type { PendingEvent, WorldConfig } from '../../engine/index.ts';
import { drawMachine, type ProtocolEntry, type Scenario } from '../../scenario/index.ts';
import { formatDuration } from '../../values/index.ts';
import type { ProgramState, Seat } from '../protocol.ts';
import type { Role } from './state.ts';

/** A program that has run this long without listening is taken to be no server. */
const PATIENCE_US = 60_000_000;
const MOST_TRIAL_EVENTS = 20_000;
const LIMIT_US = 180_000_000;
const MOST_EVENTS = 200_000;

/** Whether a running program that does not listen may be taken as ready. */
type IsExcused = (state: ProgramState, world: World) => boolean;

const stateAt = ({ nodes }: World, i: number) => nodes[i]?.state as ProgramState | undefined;

export function startupOf(seats: readonly Seat[]): Pick<ProtocolEntry, 'configure' | 'awaitReady'> {
  let excused: ReadonlySet<string> | undefined;
  const startup = new Startup(seats, ({ program }) => excused?.has(program) === true);
  return {
    configure(config, scenario) {
      excused ??= neverListening(seats, plainWorld(config, scenario));
      return { ...config, startup: (world) => startup.advance(world) };
    },
    awaitReady: (world) => startup.finish(world),
  };
}

/** A world without faults, checks or harsh behaviours, which is the same for every seed. */
export function plainWorld(config: WorldConfig, scenario: Scenario): WorldConfig {
  const options = drawMachine({ ...scenario, machine: 'mild' }, '');
  const network = { ...config.network, lossPpm: 0, duplicatePpm: 0 };
  return { ...config, seed: 'start-up', options, network, director: null, invariants: [] };
}

export class Startup {
  private readonly seats: readonly Seat[];
  private readonly isExcused: IsExcused;

  constructor(seats: readonly Seat[], isExcused: IsExcused) {
    this.seats = seats;
    this.isExcused = isExcused;
  }

  /** Starts the programs whose turn has come. True when all are ready; then the clients start. */
  advance(world: World): boolean {
    const unready = this.unready(world);
    const isReady = unready.length === 0;
    const { lastsUs = 0, quietUs } = world.config;
    for (const { index, timers } of world.nodes) {
      const { ready, after } = this.roleAt(index);
      if (stateAt(world, index)?.phase !== 'waiting' || timers.size > 0) continue;
      const isDue = !unready.some((i) => after.includes(this.seats[i]?.program ?? ''));
      if (ready === 'client' ? isReady : isDue) arm(world, index, 'begin', 0);
      if (ready === 'client' && isReady && quietUs !== undefined)
        arm(world, index, 'quiet', lastsUs);
    }
    return isReady;
  }

  /** Runs the world until all are ready, or until a violation. */
  finish(world: World): void {
    if (runWhileStarting(world, MOST_EVENTS)) return;
    const causes = this.unready(world).flatMap((i) => {
      const state = stateAt(world, i) as ProgramState;
      return state.phase === 'waiting' ? [] : [whyNotReady(this.seats[i] as Seat, state, world)];
    });
    throw new NotSimulatedError(causes.join('\n'));
  }

  /** The indexes of the nodes that are not ready. */
  unready(world: World): number[] {
    return world.nodes.flatMap(({ index }) => (this.isReady(world, index) ? [] : [index]));
  }

  private roleAt(index: number): Role {
    return this.seats[index]?.role as Role;
  }

  private isReady(world: World, index: number): boolean {
    const state = stateAt(world, index) as ProgramState;
    const { ready } = this.roleAt(index);
    if (ready === 'client' || state.phase === 'ready') return true;
    if (state.phase === 'waiting') return false;
    if (state.ended !== null) return state.ended.code === 0 && typeof ready === 'string';
    return ready === 'listens' && this.isExcused(state, world);
  }
}

function arm(world: World, index: number, timer: string, inUs: number): void {
  const { schedule, now, eventIndex } = world;
  schedule.arm(EventKind.timer, world.own(index).timers, index, timer, '', now + inUs, eventIndex);
}

/** False if a limit was reached, or nothing is left to happen, before all were ready. */
function runWhileStarting(world: World, mostEvents: number, untilUs = LIMIT_US): boolean {
  const isOver = () => !world.isStarting || world.violation !== null;
  const goesOn = () =>
    !isOver() && world.nextTime() <= untilUs && world.counters.events < mostEvents;
  if (goesOn()) {
    takeSteps(world.protocol, () => {
      world.perform(world.next() as PendingEvent);
      return goesOn();
    });
  }
  return isOver();
}

/** Finds out by a trial which programs never listen, so that runs do not wait for them. */
export function neverListening(seats: readonly Seat[], plain: WorldConfig): Set<string> {
  const excused = new Set<string>();
  const isUndecided = ({ role, versions }: Seat) =>
    role?.ready === 'listens' && versions[0]?.isStandIn !== true;
  if (!seats.some(isUndecided)) return excused;
  const startup = new Startup(seats, ({ program }) => excused.has(program));
  try {
    const world = new World({ ...plain, startup: (one) => startup.advance(one) }, timed);

    for (let round = 0; round <= 2 * seats.length; round++) {
      const before = world.nodes.map((_, i) => runningLife(stateAt(world, i)));
      const untilUs = world.now + PATIENCE_US;
      if (runWhileStarting(world, world.counters.events + MOST_TRIAL_EVENTS, untilUs)) break;
      for (const i of startup.unready(world)) {
        const life = runningLife(stateAt(world, i));
        const seat = seats[i] as Seat;
        // A program that keeps failing is waited for, so that a run reports its error.
        if (isUndecided(seat) && life !== null && life === before[i]) excused.add(seat.program);
      }
      if (startup.advance(world)) break;
    }
  } catch (error) {
    // Every run meets the same error, and reports it with its seed.
    if (!(error instanceof NotSimulatedError || error instanceof ModuleError)) throw error;
  }
  return excused;
}

function runningLife(state: ProgramState | undefined): object | null {
  return state?.phase === 'starting' && state.ended === null ? state.life.id : null;
}

function whyNotReady({ id, role }: Seat, state: ProgramState, world: World): string {
  const { ended, lastLine, reports, life } = state;
  const { ready } = role as Role;
  const ports = () => [...life.servers().keys()].map((key) => key.split(' ').at(-1)).join(', ');
  let why = 'it does not listen';
  if (ended !== null) {
    const [error] = ended.error?.split('\n') ?? [];
    why = `it exited with code ${ended.code}${error === undefined ? '' : `: ${error}`}`;
  } else if (ready === 'exit') why = 'it has not exited';
  else if (typeof ready === 'object' && 'url' in ready) {
    why = `GET ${ready.url}: ${reports?.since(0).at(-1)?.[1] ?? 'no answer'}`;
  } else if (typeof ready === 'object' && 'port' in ready) {
    why = `it does not listen on port ${ready.port}${ports() === '' ? '' : `, but on ${ports()}`}`;
  }
  const waited = formatDuration(1000 * Math.round(world.now / 1000));
  const when = world.next() === null ? 'never gets ready' : `is not ready after ${waited}`;
  return `${id} ${when}: ${why}${lastLine === undefined ? '' : `. It last printed: ${lastLine}`}`;
}
