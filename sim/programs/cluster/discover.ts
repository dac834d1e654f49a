/** The trial start: one run without faults that finds out who listens where, and when. */
import { EventKind, ModuleError, NotSimulatedError, timed, World } from '../../engine/index.ts';
import type { Observer, PendingEvent, WorldConfig, WorldView } from '../../engine/index.ts';
import type { Segment } from '../machine/index.ts';
import { withoutCoverage } from '../node/index.ts';
import { drawMachine, type Scenario } from '../../scenario/index.ts';
import { isService, TRIAL_SEED } from './phases/shared-start.ts';
import { StartWatch } from './phases/start-watch.ts';
import { runWhile, runWhileStarting, Startup, STARTUP_LIMITS } from './phases/startup.ts';
import { programOn, type NodeSpec, type ProgramState } from './protocol.ts';

export interface Discovery {
  /** The programs that never listen, so that runs with phases need not wait for them. */
  readonly silent: readonly string[];
  readonly delays: readonly Delay[];
}

/** A server has refused a connection to a port, and has opened that port later. */
interface Delay {
  readonly program: string;
  readonly port: number;
  readonly refusedUs: number;
  readonly listensUs: number;
}

/** A program that has run this long without listening is assumed not to be a server. */
const PATIENCE_US = 60_000_000;
/** Real servers cost processor time even while they are idle. */
const BESIDE_SERVERS_US = 8_000_000;
const MOST_EVENTS = 20_000;
/** Without phases, the trial ends here unless a connection was refused. Most tests stay cheap. */
const WITHOUT_REFUSAL = 200;

/** Watches the ports of the user's programs in a run. */
export class Listeners implements Observer {
  /** By program: the most sockets that it had open at once, since it was ready. */
  readonly bound = new Map<string, readonly { address: string; port: number }[]>();
  /** The programs and stand-ins to which something has connected. */
  readonly reached = new Set<string>();
  readonly delays: Delay[] = [];
  /** By node: the first connection that it refused, until it opens that port. */
  readonly refused = new Map<number, Pick<Delay, 'port' | 'refusedUs'>>();
  private actor = 0;
  private dialled: number | undefined;

  beforeEvent({ kind, actor, payload }: PendingEvent): void {
    const [first] = kind === EventKind.message ? ((payload as Partial<Segment>).items ?? []) : [];
    this.actor = actor;
    this.dialled =
      typeof first === 'object' && typeof first?.port === 'number' ? first.port : undefined;
  }

  begin(world: WorldView): void {
    world.nodes.forEach((_, node) => this.look(world, node));
  }

  afterEvent(world: WorldView): void {
    this.look(world, this.actor);
  }

  private look({ nodes, now }: WorldView, node: number): void {
    const state = programOn(nodes[node]);
    if (state === null) return;
    const { program, life, ended, phase } = state;
    if (this.dialled !== undefined) this.reached.add(program);
    if (!life.isUserCode || ended !== null) return;
    const keys = life.lastTick.hasServer ? [...life.servers().keys()] : [];
    const open = keys
      .map((key) => key.split(' '))
      .map(([address = '', port]) => ({ address, port: Number(port) }))
      .filter(({ port }) => port > 0);
    if (phase === 'starting' || open.length >= (this.bound.get(program)?.length ?? 0))
      this.bound.set(program, open);
    const { port = this.dialled, refusedUs = now } = this.refused.get(node) ?? {};
    if (port === undefined) return;
    if (!open.some((one) => one.port === port)) this.refused.set(node, { port, refusedUs });
    else if (this.refused.delete(node))
      this.delays.push({ program, port, refusedUs, listensUs: now });
  }
}

/** A world without faults or harsh behaviours, which is the same for every seed. */
export function plainWorld(config: WorldConfig, scenario: Scenario): WorldConfig {
  const { machine } = scenario;
  const options = {
    ...drawMachine({ ...scenario, machine: 'mild' }, ''),
    ...(typeof machine === 'object' &&
      machine.staggered_starts === true && { staggered_starts: true }),
    spares_servers: true,
  };
  const network = { ...config.network, lossPpm: 0, duplicatePpm: 0 };
  return { ...config, seed: TRIAL_SEED, options, network, director: null };
}

const mayBeSilent = (spec: NodeSpec) => spec.role?.ready === 'listens' && !isService(spec);

/** No rule checks the trial, so an error handler that runs only there has not been tested. */
export function discover(specs: readonly NodeSpec[], plain: WorldConfig): Discovery {
  return withoutCoverage(() => runTrial(specs, plain));
}

function runTrial(specs: readonly NodeSpec[], plain: WorldConfig): Discovery {
  const [silent, listeners] = [new Set<string>(), new Listeners()];
  const config = { ...plain, invariants: [] };
  try {
    if (specs.every(({ role }) => role === undefined)) {
      const world = new World(config, timed, listeners);
      const most = () => (listeners.refused.size === 0 ? WITHOUT_REFUSAL : MOST_EVENTS);
      runWhile(world, STARTUP_LIMITS.untilUs, () => world.counters.events < most());
    } else if (specs.some(mayBeSilent)) findSilent(specs, config, silent);
  } catch (error) {
    // A failed start of real servers has its log, and is not repeated.
    if (error instanceof NotSimulatedError && error.setupLog !== null) throw error;
    // Every run meets the same error, and reports it with its seed.
    if (!(error instanceof NotSimulatedError || error instanceof ModuleError)) throw error;
  }
  return { silent: [...silent], delays: listeners.delays };
}

/** Each round excuses some programs, which lets those start that wait for them. */
function findSilent(specs: readonly NodeSpec[], config: WorldConfig, silent: Set<string>): void {
  const startup = new Startup(specs, silent);
  const world = new World({ ...config, startup: (one) => startup.advance(one) }, timed);
  const processes = () => world.nodes.map((node) => startingProcess(programOn(node)));
  const servers = specs.flatMap(({ role }, i) => (role?.server === undefined ? [] : [i]));
  const patienceUs = servers.length > 0 ? BESIDE_SERVERS_US : PATIENCE_US;
  const watch = new StartWatch(world, startup);
  if (servers.length > 0) {
    const isStarting = (i: number) => programOn(world.nodes[i])?.phase !== 'ready';
    const isWithin = () => world.counters.events < STARTUP_LIMITS.events;
    const awaitsServers = () => servers.some(isStarting) && isWithin();
    watch.follow((goesOn) =>
      runWhile(world, STARTUP_LIMITS.untilUs, () => awaitsServers() && goesOn()),
    );
    if (startup.areServersToBlame(world)) throw watch.withLog(startup.notReadyError(world));
    runWhile(world, world.now, isWithin);
  }
  for (let round = 0; round <= 2 * specs.length; round++) {
    const [before, events] = [processes(), world.counters.events + MOST_EVENTS];
    // These rounds are not watched: a program that never listens is not stuck.
    if (runWhileStarting(world, { untilUs: world.now + patienceUs, events })) return;
    processes().forEach((process, i) => {
      const spec = specs[i] as NodeSpec;
      // Keep waiting for a program that keeps failing, so that a run reports its error.
      if (mayBeSilent(spec) && process !== null && process === before[i]) silent.add(spec.program);
    });
    if (startup.advance(world)) return;
  }
}

function startingProcess(state: ProgramState | null): object | null {
  return state?.phase === 'starting' && state.ended === null ? state.life.id : null;
}
