/**
 * Runs `setup` and the one-off programs (jobs, such as migrations) once, in a separate simulation
 * without faults. Every run starts from the disks that they leave.
 */
import { deserialize, serialize } from 'node:v8';
import { expectBlocking } from '../../../support/io/index.ts';
import { EventKind, NotSimulatedError, timed, World } from '../../../engine/index.ts';
import type { Observer, WorldConfig } from '../../../engine/index.ts';
import { awaitedBy, RunLog, type CachedResult } from '../../../scenario/index.ts';
import { StoredDisk, syncAll, type Disk } from '../../machine/index.ts';
import { discover } from '../discover.ts';
import { nothingRefused } from '../refused-calls.ts';
import { programOn, programsProtocol, type NodeSpec } from '../protocol.ts';
import { afterSteps, repliesTo } from '../../stand-ins/host.ts';
import { StandInFork } from './ask.ts';
import { isService } from './shared-start.ts';
import { runWhile, Startup } from './startup.ts';
import type { Prepared, Role } from './state.ts';

const LIMITS = { untilUs: 3_600_000_000, events: 1_000_000 };
/** A real server may hold confirmed writes in its memory for this long. */
const FLUSH_US = 1_200_000;

const roleOf = ({ role }: NodeSpec) => role as Role;

/** A larger result takes longer to read than to compute. */
const MOST_CACHED_BYTES = 32 << 20;

/** What the setup has left, as data that the disk cache can hold. */
interface Result {
  readonly setupMs: number;
  readonly nodes: readonly {
    readonly id: string;
    readonly args: readonly string[];
    /** What a real server has been sent. */
    readonly steps: readonly string[] | null;
    readonly disk: Disk | undefined;
    readonly isDone: boolean;
  }[];
  /** A digest of the real servers' replies, because the cache does not know their files. */
  readonly replies: string;
}

/** A program that the setup needs is not running. `message` holds that program's name. */
class Needed extends Error {}

/**
 * Returns what each host starts from. `specs` has one entry per process, except for `setup`.
 * `plain` is the configuration without faults.
 */
export function runSetup(
  specs: readonly NodeSpec[],
  setup: NodeSpec | undefined,
  plain: WorldConfig,
  cached: CachedResult<string>,
): Map<string, Prepared> {
  const order = Object.fromEntries(
    specs.map((one) => [one.program, { after: [...roleOf(one).after] }]),
  );
  const nodeSpecs = (program: string) => specs.filter((spec) => spec.program === program);
  const isJob = (program: string) =>
    nodeSpecs(program).length === 1 &&
    nodeSpecs(program).every((one) => roleOf(one).ready === 'exit');
  const isEarly = (program: string) => isJob(program) || nodeSpecs(program).every(isService);
  const early = Object.keys(order).filter((name) => [...awaitedBy(order, name)].every(isEarly));
  if (setup === undefined && !early.some(isJob)) return new Map();
  const stored = cached.recall();
  const known = stored && (deserialize(Buffer.from(stored, 'base64')) as Result);
  if (known && known.replies === repliesTo(known.nodes)) return preparedBy(known);
  expectBlocking();
  // Services stay stopped at first, because they may need tables that the setup has yet to create.
  // If the setup connects to one, it starts over with that service running.
  const started = new Set(early);
  for (;;) {
    const cast = setupSpecs(specs, setup, started);
    const log = new RunLog(cast.map(({ id }) => id));
    try {
      const result = resultOf(cast, worldAfter(cast, plain, log), started, setup);
      const bytes = cast.some(({ role }) => role?.server) ? null : serialize(result);
      if (bytes !== null && bytes.length <= MOST_CACHED_BYTES)
        cached.store(bytes.toString('base64'));
      return preparedBy(result);
    } catch (error) {
      if (error instanceof NotSimulatedError) error.setupLog ??= log.finish(error);
      if (!(error instanceof Needed)) throw error;
      for (const name of awaitedBy(order, error.message)) started.add(name);
    }
  }
}

function setupSpecs(
  specs: readonly NodeSpec[],
  setup: NodeSpec | undefined,
  started: ReadonlySet<string>,
) {
  const cast = specs.map((spec): NodeSpec => {
    // The role of a client keeps this program from starting: clients wait until all other programs
    // are ready, and this simulation ends at that point.
    if (!started.has(spec.program)) return { ...spec, role: { ready: 'client', after: [] } };
    return roleOf(spec).ready === 'exit' ? { ...spec, restartMs: null } : spec;
  });
  if (setup === undefined) return cast;
  return [...cast, { ...setup, role: { ready: 'exit', after: [...started] } } satisfies NodeSpec];
}

function worldAfter(cast: readonly NodeSpec[], plain: WorldConfig, log: RunLog): World {
  const { quietUs: _, ...rest } = plain;
  const config = {
    ...rest,
    protocol: programsProtocol(cast),
    nodes: cast.length,
    hosts: cast.map(({ id }) => id),
    network: { ...plain.network, regions: null, regionLatencyUs: null },
  };
  const observer: Observer = {
    onLog: (node, event) => log.onLog(node, event),
    afterEvent(view, { event: { kind, actor } }) {
      log.afterEvent(view);
      const spec = kind === EventKind.message ? cast[actor] : undefined;
      if (spec?.role?.ready === 'client') throw new Needed(spec.program);
    },
  };
  const startup = new Startup(cast, new Set(discover(cast, config).silent));
  const invariants = plain.invariants.filter(({ id }) => id === nothingRefused.id);
  const gated = { ...config, invariants, startup: (one: World) => startup.advance(one) };
  const world = new World(gated, timed, observer);
  startup.finish(world, LIMITS);
  if (world.violation !== null)
    throw new NotSimulatedError(`setup: ${world.violation.message}`, 'not-started');
  if (cast.some(({ role }) => role?.server)) {
    world.observer = null;
    // The programs that wait for the end of the setup must not start.
    for (const [i, { role }] of cast.entries())
      if (role?.ready === 'client') world.own(i).timers.clear();
    runWhile(world, world.now + FLUSH_US, () => true);
  }
  return world;
}

function resultOf(
  cast: readonly NodeSpec[],
  world: World,
  started: ReadonlySet<string>,
  setup: NodeSpec | undefined,
): Result {
  const kept = cast.map((spec, index) => {
    if (spec.role?.ready === 'client') return undefined;
    const copy = new StandInFork(world, index);
    const hasEnded = programOn(world.nodes[index])?.ended !== null;
    const canKeep = isService(spec) && spec.role?.server === undefined && !hasEnded;
    const steps = canKeep ? (copy.ask('keep') as string[] | null) : null;
    const disk = { ...copy.life.written() };
    syncAll(disk);
    return { steps, disk };
  });
  const written = setup && kept.at(-1)?.disk;
  const nodes = cast.map((spec, i) => ({
    id: spec.id,
    args: spec.args,
    steps: kept[i]?.steps ?? null,
    disk: kept[i]?.disk ?? (isService(spec) ? undefined : written),
    isDone: started.has(spec.program) && spec.role?.ready === 'exit',
  }));
  return { setupMs: Math.ceil(world.now / 1000), nodes, replies: repliesTo(nodes) };
}

function preparedBy({ setupMs, nodes }: Result): Map<string, Prepared> {
  const frozen = afterSteps(nodes);
  const entries = nodes.map(({ id, disk, isDone }): [string, Prepared] => {
    const args = frozen.get(id);
    if (args !== undefined) return [id, { setupMs, args }];
    return [id, { setupMs, isDone, ...(disk && { disk: new StoredDisk(disk) }) }];
  });
  return new Map(entries);
}
