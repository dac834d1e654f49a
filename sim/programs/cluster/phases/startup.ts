/** Starts programs in dependency order, and decides when all of them are ready. */
import { EventKind, takeSteps } from '../../../engine/index.ts';
import type { NotSimulatedError, PendingEvent, World } from '../../../engine/index.ts';
import { formatDuration } from '../../../support/values/index.ts';
import type { End } from '../../machine/index.ts';
import type { ProgramState, NodeSpec } from '../protocol.ts';
import { notStarted } from '../refusal-text.ts';
import { awaitsTurn, formingText, RETRY_US, type Forming } from '../servers/form.ts';
import { probeText } from '../servers/local.ts';
import { probesOf, failedStart, hasHadFault, logText } from '../servers/running.ts';
import { placeOf } from './processes.ts';
import { isService } from './shared-start.ts';
import { isFailedStart, StartWatch } from './start-watch.ts';
import type { Role } from './state.ts';

export const STARTUP_LIMITS = { untilUs: 180_000_000, events: 200_000 };

/** A program that still exits this long after a failpoint is left to the checks of the run. */
const CRASH_LOOP_US = 10_000_000;

const stateAt = ({ nodes }: World, i: number) => nodes[i]?.state as ProgramState | undefined;

const finished = new WeakMap<World, readonly string[]>();

/** The programs that may be the test's load, and had exited before its faults began. */
export const finishedEarly = (world: World): readonly string[] => finished.get(world) ?? [];

export class Startup {
  private readonly specs: readonly NodeSpec[];
  /** The programs that never listen: they are ready as soon as they run. */
  private readonly excused: ReadonlySet<string>;
  hasEverStarted = false;
  /** Real servers have failed the first start. Each further one would take as long to say so. */
  private failure: NotSimulatedError | null = null;

  constructor(specs: readonly NodeSpec[], excused: ReadonlySet<string>) {
    this.specs = specs;
    this.excused = excused;
  }

  /**
   * Starts the programs whose dependencies are ready. Once all are, starts the clients and returns
   * true.
   */
  advance(world: World): boolean {
    const unready = this.unready(world);
    for (const index of unready) this.checkStart(world, index);
    const forming = unready.filter((index) => stateAt(world, index)?.forming);
    for (const program of new Set(forming.map((index) => this.specs[index]?.program)))
      this.form(world, program);
    const isReady = unready.length === 0;
    const { lastsUs = 0, quietUs } = world.config;
    for (const { index, timers } of world.nodes) {
      const { ready, after } = this.roleAt(index);
      if (stateAt(world, index)?.phase !== 'waiting' || timers.size > 0) continue;
      const isDue = !unready.some((i) => after.includes(this.specs[i]?.program ?? ''));
      if (ready === 'client' ? isReady : isDue) this.begin(world, index);
      if (ready === 'client' && isReady && quietUs !== undefined)
        arm(world, index, 'quiet', lastsUs);
    }
    if (isReady) finished.set(world, this.exitedLoad(world));
    return isReady;
  }

  /** Gives the turn to the host with the earliest command, or to all when none is left. */
  private form(world: World, program: string | undefined): void {
    const hosts = [...this.specs.keys()].filter((index) => this.specs[index]?.program === program);
    const isWaiting = (index: number): boolean => {
      const state = stateAt(world, index);
      const { server } = this.roleAt(index);
      return Boolean(state && server && awaitsTurn(state, server));
    };
    if (!hosts.every(isWaiting)) return;
    const steps = hosts.map((index) => stateAt(world, index)?.forming?.step ?? 0);
    const step = Math.min(...steps);
    const next = hosts[steps.indexOf(step)] as number;
    for (const index of step === this.roleAt(next).server?.form?.length ? hosts : [next]) {
      const state = world.own(index).state as { forming: Forming };
      state.forming = { ...state.forming, isBusy: true };
      arm(world, index, 'form', state.forming.failures === 0 ? 0 : RETRY_US);
    }
  }

  /** Unless a failpoint may have caused a server's exit, a restart would only repeat it. */
  private checkStart(world: World, index: number): void {
    const state = stateAt(world, index);
    const { server } = this.roleAt(index);
    if (server === undefined || !state?.ended) return;
    if (!hasHadFault(world) || !state.life.isUserCode)
      throw failedStart(state, server, state.ended);
  }

  /** Beside clients, or if another waits for it, a program that exits only prepares the run. */
  private exitedLoad(world: World): string[] {
    const prepares = (name: string) =>
      this.specs.some(({ role }) => role?.ready === 'client' || role?.after.includes(name));
    const exited = this.specs.filter(
      ({ role }, i) => role?.ready === 'listens' && stateAt(world, i)?.ended?.code === 0,
    );
    return exited.map(({ program }) => program).filter((name) => !prepares(name));
  }

  /** Runs the world until all are ready, or until a violation. */
  finish(world: World, limits = STARTUP_LIMITS): void {
    if (this.failure !== null) throw this.failure;
    const watch = new StartWatch(world, this);
    try {
      watch.follow((goesOn) => {
        if (!runWhileStarting(world, limits, goesOn)) throw this.notReadyError(world);
      });
    } catch (error) {
      // Other programs start differently in each run, so their failure says nothing of the next.
      if (isFailedStart(error) && !this.hasEverStarted && this.areServersToBlame(world))
        this.failure = error;
      throw error;
    }
    this.hasEverStarted = true;
  }

  /** For a failed start: whether real servers are to blame, and no fault or other program. */
  areServersToBlame(world: World): boolean {
    const unready = this.unready(world);
    const isServer = (i: number): boolean => this.roleAt(i).server !== undefined;
    const hasBegun = (i: number): boolean => stateAt(world, i)?.phase === 'starting';
    const areOnlyServers = unready.every((i) => isServer(i) || !hasBegun(i));
    return unready.some(hasBegun) && areOnlyServers && !hasHadFault(world);
  }

  progressText(world: World): string {
    const index = this.unready(world).find((i) => stateAt(world, i)?.phase === 'starting');
    if (index === undefined) return 'starting the programs';
    const { lastLine, lastLines } = stateAt(world, index) as ProgramState;
    const line = lastLines?.at(-1) ?? lastLine;
    const printed = line === undefined ? 'has printed nothing' : `last printed: ${line}`;
    return `${this.specs[index]?.id} is not ready, and ${printed}`;
  }

  notReadyError(world: World): NotSimulatedError {
    const failed = this.unready(world).filter((i) => hasFailed(stateAt(world, i)));
    const causes = (failed.length > 0 ? failed : this.unready(world)).flatMap((i) => {
      const state = stateAt(world, i);
      if (!state) return [`${this.specs[i]?.id} is down after a failpoint; give that a "for"`];
      return state.phase === 'waiting'
        ? []
        : [whyNotReady(this.specs[i] as NodeSpec, state, world)];
    });
    const states = world.nodes.flatMap(({ index }) => stateAt(world, index) ?? []);
    return notStarted(causes.join('\n'), states);
  }

  private begin(world: World, index: number): void {
    arm(world, index, 'begin', 0);
    if (isService(this.specs[index] as NodeSpec)) return;
    // From here on the runs differ, so this is where the snapshots of real servers are taken.
    for (const [i, { role }] of this.specs.entries()) {
      if (role?.server !== undefined && stateAt(world, i)?.phase === 'ready')
        (world.own(i).state as ProgramState).life.endStartup?.();
    }
  }

  /** The indexes of the nodes that are not ready. */
  private unready(world: World): number[] {
    return world.nodes.flatMap(({ index }) => (this.isReady(world, index) ? [] : [index]));
  }

  private roleAt(index: number): Role {
    return this.specs[index]?.role as Role;
  }

  private isReady(world: World, index: number): boolean {
    const state = stateAt(world, index);
    if (!state) return false;
    const isLate = world.lastFault !== null && world.now > world.lastFaultAt + CRASH_LOOP_US;
    if (isLate && state.ended !== null) return true;
    const { ready, server } = this.roleAt(index);
    if (ready === 'client' || state.phase === 'ready') return true;
    if (state.phase === 'waiting' || state.isStaggered) return false;
    if (state.ended !== null) return !server && state.ended.code === 0 && typeof ready === 'string';
    return ready === 'listens' && this.excused.has(state.program);
  }
}

export function arm(world: World, index: number, timer: string, inUs: number, key = ''): void {
  const { schedule, now, eventIndex } = world;
  schedule.arm(EventKind.timer, world.own(index).timers, index, timer, key, now + inUs, eventIndex);
}

/** Writes to the standard input of a node's program, after a delay. */
export function sendInput(world: World, index: number, text: string, inUs: number): void {
  arm(world, index, 'input', inUs, text);
}

/** It has exited with an error before it was ready, and no supervisor will start it again. */
function hasFailed(state: ProgramState | undefined): boolean {
  return state?.phase === 'starting' && state.restartMs === null && (state.ended?.code ?? 0) !== 0;
}

/** Performs events up to a time, for as long as the condition holds. */
export function runWhile(world: World, untilUs: number, holds: () => boolean): void {
  const canContinue = () => world.violation === null && world.nextTime() <= untilUs && holds();
  if (!canContinue()) return;
  takeSteps(world.protocol, () => {
    world.perform(world.next() as PendingEvent);
    return canContinue();
  });
}

/** False if a program has failed, a limit was reached, or nothing is left to happen. */
export function runWhileStarting(
  world: World,
  limits: typeof STARTUP_LIMITS,
  goesOn = (): boolean => true,
): boolean {
  const isHealthy = () => !world.nodes.some((_, i) => hasFailed(stateAt(world, i)));
  const isWithin = () => world.counters.events < limits.events;
  runWhile(world, limits.untilUs, () => world.isStarting && isWithin() && isHealthy() && goesOn());
  return !world.isStarting || world.violation !== null;
}

function exitText({ code, error }: End): string {
  const [line] = error?.split('\n') ?? [];
  return `exited with code ${code}${line === undefined ? '' : `: ${line}`}`;
}

function whyNotReady({ id, role }: NodeSpec, state: ProgramState, world: World): string {
  const { ended, lastLine, reports, life } = state;
  const { ready, server } = role as Role;
  const ports = () => [...life.servers().keys()].map((key) => key.split(' ').at(-1)).join(', ');
  const { lastExit } = placeOf(life);
  let why = 'it does not listen';
  if (ended !== null) why = `it ${exitText(ended)}`;
  else if (ready === 'exit') why = 'it has not exited; does it close its connections?';
  else if (typeof ready === 'object' && 'url' in ready) {
    why = `GET ${ready.url}: ${reports?.since(0).at(-1)?.[1] ?? 'no answer'}`;
  } else if (typeof ready === 'object' && 'port' in ready) {
    why = `it does not listen on port ${ready.port}${ports() === '' ? '' : `, but on ${ports()}`}`;
  }
  if (ended === null && lastExit !== undefined) {
    // A worker need not listen, so only its exits keep it from being ready.
    why = `${ready === 'listens' ? 'it keeps restarting' : why}; it last ${exitText(lastExit)}`;
  }
  const waited = formatDuration(1000 * Math.round(world.now / 1000));
  const isFinal = hasFailed(state) || world.next() === null;
  const never = ready === 'exit' ? 'does not succeed' : 'never becomes ready';
  const when = isFinal ? never : `is not ready after ${waited}`;
  if (server !== undefined) {
    const cause =
      formingText(state, server) ?? (probesOf(server) ? probeText(state, server.probes) : why);
    return `${id}, ${server.title}, ${when}: ${cause}${logText(state, null)}`;
  }
  return `${id} ${when}: ${why}${lastLine === undefined ? '' : `. It last printed: ${lastLine}`}`;
}
