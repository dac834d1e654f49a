/**
 * Runs `setup` and the one-off programs (jobs, such as migrations) once, in a separate simulation
 * without faults. Every run starts from the disks that they leave.
 */
import { EventKind, NotSimulatedError, timed, World } from '../../engine/index.ts';
import type { Observer, WorldConfig } from '../../engine/index.ts';
import { awaitedBy } from '../../scenario/index.ts';
import { StoredDisk, syncAll } from '../../node/index.ts';
import { nothingRefused } from '../not-simulated.ts';
import { programsProtocol, type ProgramState, type Seat } from '../protocol.ts';
import { afterSteps } from '../../stand-ins/host.ts';
import { StandInFork } from './ask.ts';
import { neverListening, Startup } from './startup.ts';
import type { Prepared, Role } from './state.ts';

const LIMITS = { untilUs: 3_600_000_000, events: 1_000_000 };

const roleOf = ({ role }: Seat) => role as Role;
const isStandIn = ({ versions }: Seat) => versions[0]?.isStandIn === true;

/** A program that the setup needs is not running. `message` holds that program's name. */
class Needed extends Error {}

/**
 * Returns what each host starts from. `seats` has one entry per process, except for `setup`.
 * `plain` is the configuration without faults.
 */
export function runSetup(
  seats: readonly Seat[],
  setup: Seat | undefined,
  plain: WorldConfig,
): Map<string, Prepared> {
  const order = Object.fromEntries(
    seats.map((one) => [one.program, { after: [...roleOf(one).after] }]),
  );
  const seatsOf = (program: string) => seats.filter((seat) => seat.program === program);
  const isJob = (program: string) =>
    seatsOf(program).length === 1 && seatsOf(program).every((one) => roleOf(one).ready === 'exit');
  const isEarly = (program: string) => isJob(program) || seatsOf(program).every(isStandIn);
  const early = Object.keys(order).filter((name) => [...awaitedBy(order, name)].every(isEarly));
  if (setup === undefined && !early.some(isJob)) return new Map();
  // Services stay stopped at first, because they may need tables that the setup has yet to create.
  // If the setup connects to one, it starts over with that service running.
  const started = new Set(early);
  for (;;) {
    try {
      const cast = setupSeats(seats, setup, started);
      return resultOf(cast, worldAfter(cast, plain), started, setup);
    } catch (error) {
      if (!(error instanceof Needed)) throw error;
      for (const name of awaitedBy(order, error.message)) started.add(name);
    }
  }
}

function setupSeats(seats: readonly Seat[], setup: Seat | undefined, started: ReadonlySet<string>) {
  const cast = seats.map((seat): Seat => {
    // The role of a client keeps this program from starting: clients wait until all other programs
    // are ready, and this simulation ends at that point.
    if (!started.has(seat.program)) return { ...seat, role: { ready: 'client', after: [] } };
    return roleOf(seat).ready === 'exit' ? { ...seat, restartMs: null } : seat;
  });
  if (setup === undefined) return cast;
  return [...cast, { ...setup, role: { ready: 'exit', after: [...started] } } satisfies Seat];
}

function worldAfter(cast: readonly Seat[], plain: WorldConfig): World {
  const { quietUs: _, ...rest } = plain;
  const config = {
    ...rest,
    protocol: programsProtocol(cast),
    nodes: cast.length,
    hosts: cast.map(({ id }) => id),
    network: { ...plain.network, regions: null, regionLatencyUs: null },
  };
  const observer: Observer = {
    afterEvent(_world, { event: { kind, actor } }) {
      const seat = kind === EventKind.message ? cast[actor] : undefined;
      if (seat?.role?.ready === 'client') throw new Needed(seat.program);
    },
  };
  const excused = neverListening(cast, config);
  const startup = new Startup(cast, excused);
  const invariants = plain.invariants.filter(({ id }) => id === nothingRefused.id);
  const gated = { ...config, invariants, startup: (one: World) => startup.advance(one) };
  const world = new World(gated, timed, observer);
  startup.finish(world, LIMITS);
  if (world.violation !== null) throw new NotSimulatedError(`setup: ${world.violation.message}`);
  return world;
}

function resultOf(
  cast: readonly Seat[],
  world: World,
  started: ReadonlySet<string>,
  setup: Seat | undefined,
): Map<string, Prepared> {
  const setupMs = Math.ceil(world.now / 1000);
  const kept = cast.map((seat, index) => {
    if (seat.role?.ready === 'client') return undefined;
    const copy = new StandInFork(world, index);
    const hasEnded = (world.nodes[index]?.state as ProgramState | undefined)?.ended !== null;
    const steps = isStandIn(seat) && !hasEnded ? (copy.ask('keep') as string[] | null) : null;
    const disk = { ...copy.life.written() };
    syncAll(disk);
    return { steps, disk: new StoredDisk(disk) };
  });
  const frozen = afterSteps(cast.map(({ id, args }, i) => ({ id, args, steps: kept[i]?.steps })));
  const written = setup && kept.at(-1)?.disk;
  const entries = cast.map((seat, i): [string, Prepared] => {
    const args = frozen.get(seat.id);
    if (args !== undefined) return [seat.id, { setupMs, args }];
    const isDone = started.has(seat.program) && seat.role?.ready === 'exit';
    const disk = kept[i]?.disk ?? (isStandIn(seat) ? undefined : written);
    return [seat.id, { setupMs, isDone, ...(disk && { disk }) }];
  });
  return new Map(entries);
}
