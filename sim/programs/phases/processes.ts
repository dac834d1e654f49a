/** Creates the processes of a node. A command such as `migrate && start` has several in a row. */
import type { AnyMessage, Effects } from '../../engine/index.ts';
import {
  type Disk,
  diskAtStart,
  withoutDiskBehaviours,
  type TickCache,
  type Executable,
  type HostPlan,
  type End,
  type StartOptions,
  type Process,
} from '../../node/index.ts';
import { readyPortOf, type Role } from './state.ts';

/** The fields of a spec that determine what starts. */
interface NodeSpec extends Pick<StartOptions, 'id' | 'env' | 'args' | 'hosts' | 'pid'> {
  readonly versions: readonly Executable[];
  readonly role?: Role;
  readonly pipe?: unknown;
  /** Its HTTP requests are read from its connections, because its runtime does not report them. */
  readonly watchesHttp?: boolean;
}

interface Place {
  readonly spec: NodeSpec;
  readonly cache: TickCache;
  /** The index of the process in its command. */
  readonly step: number;
}

/** Keyed by the id of an incarnation, because a node's state may hold only data. */
const places = new WeakMap<
  object,
  Place & { readonly before: NonNullable<Executable['before']> }
>();

export const placeOf = (life: Process): Place => places.get(life.id) as Place;

export const TRIAL_SEED = 'start-up';

/** More than the first process ids of a cluster span, so that a restart takes an unused one. */
const PIDS_PER_RESTART = 20_000;

export function begin(
  place: Place,
  disk: Disk,
  plan: HostPlan,
  effects: Effects<AnyMessage, never>,
): Process {
  const { id, versions, env, hosts, pipe, role, pid } = place.spec;
  const args = role?.prepared?.args ?? place.spec.args;
  const last = versions[Math.min(effects.version ?? 0, versions.length - 1)] as Executable;
  const { before = [] } = last;
  const program = before[place.step] ?? last;
  const { isStandIn, given } = program;
  const seed = effects.choose(0x1_0000_0000);
  const harsh = isStandIn === true ? withoutDiskBehaviours(plan) : plan;
  const machine = { id, hosts, seed, harsh, disk: diskAtStart(disk, harsh) };
  const { incarnation = 0 } = effects;
  const settings = { env, args, ...given, ...readyPortOf(role), ...(isStandIn && { isStandIn }) };
  const options = { ...machine, ...settings, incarnation, isPiped: pipe !== undefined };
  const own = pid === undefined ? {} : { pid: pid + PIDS_PER_RESTART * (incarnation % 200) };
  const { runSeed = TRIAL_SEED } = effects;
  const run = program.checksItself && runSeed !== TRIAL_SEED && { runSeed };
  const life = program.start({ ...options, ...own, ...run }, place.cache);
  places.set(life.id, { ...place, before });
  return life;
}

/** The index of the process that starts after this one has ended; null if the command is over. */
export function stepAfter(life: Process, { code }: Pick<End, 'code'>): number | null {
  const { before = [], step = 0 } = places.get(life.id) ?? {};
  const next = code === 0 ? step + 1 : (before[step]?.onFailure ?? Infinity);
  return next <= before.length ? next : null;
}
