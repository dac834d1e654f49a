/** Creates the processes of a node. A command such as `migrate && start` has several in a row. */
import type { AnyMessage, Effects } from '../../../engine/index.ts';
import { diskAtStart, withoutDiskBehaviours, StoredDisk, withLayout } from '../../machine/index.ts';
import type { Disk, Executable, HostPlan, End, Placed, Process } from '../../machine/index.ts';
import type { TickCache, StartOptions } from '../../node/index.ts';
import { asInitialised, isInitialised, type RunningServer } from '../servers/running.ts';
import { startSeedOf, TRIAL_SEED } from './shared-start.ts';
import { readyPortOf, type Role } from './state.ts';
import { drawn, type Choices } from './vary.ts';

/** The fields of a spec that determine what starts. */
interface NodeSpec extends Pick<StartOptions, 'id' | 'env' | 'args' | 'hosts' | 'pid'> {
  readonly versions: readonly Executable[];
  readonly role?: Role;
  readonly layout?: readonly Placed[];
  readonly vary?: Choices;
  readonly pipe?: unknown;
  readonly stopSignal?: string | undefined;
  /** Its HTTP requests are read from its connections, because its runtime does not report them. */
  readonly watchesHttp?: boolean;
}

interface Place {
  readonly spec: NodeSpec;
  readonly cache: TickCache;
  /** The index of the process in its command. Default: the first that is due. */
  readonly step?: number | undefined;
  /** The exit after which a supervisor has started the command again. */
  readonly lastExit?: End | undefined;
}

/** Keyed by the id of an incarnation, because a node's state may hold only data. */
const places = new WeakMap<
  object,
  Place & { readonly before: NonNullable<Executable['before']> }
>();

export const placeOf = (life: Process): Place => places.get(life.id) as Place;

export const serverOf = (life: Process): RunningServer | undefined =>
  places.get(life.id)?.spec.role?.server;

/** The values that this run has for the `vary` of its program. */
export const settingsOf = (life: Process, runSeed: string): Record<string, string> =>
  drawn(places.get(life.id)?.spec.vary ?? {}, runSeed);

/**
 * Whether it is the user's program, and no server. A server has its own rules for exits, and may
 * delay a stop or a reply on purpose, as when it hands over its leadership.
 */
export const isApplication = (life: Process): boolean =>
  life.isUserCode && serverOf(life) === undefined;

/** Whether it is a Linux executable under test. */
export const meetsKernel = ({ versions }: NodeSpec): boolean =>
  versions.every(({ callsKernel, isStandIn }) => callsKernel && !isStandIn);

export const noticesPause = ({ life }: { readonly life: Process }): boolean =>
  life.harsh.interrupted_waits !== undefined && life.isUserCode && meetsKernel(placeOf(life).spec);

/**
 * Whether a failpoint may hit it in the start-up. Stand-ins and jobs only prepare the run, and a
 * cluster that its tool has half formed needs an operator.
 */
export const isStartUnderTest = ({ life, phase }: { life: Process; phase?: string }): boolean =>
  life.isUserCode &&
  phase === 'starting' &&
  placeOf(life).spec.role?.ready !== 'exit' &&
  serverOf(life)?.form === undefined;

/** More than the first process ids of a cluster span, so that a restart takes an unused one. */
const PIDS_PER_RESTART = 20_000;

export function begin(
  place: Place,
  disk: Disk,
  plan: HostPlan,
  effects: Effects<AnyMessage, never>,
): Process {
  const { id, versions, env, hosts, pipe, role, pid, vary } = place.spec;
  const args = role?.prepared?.args ?? place.spec.args;
  const last = versions[Math.min(effects.version ?? 0, versions.length - 1)] as Executable;
  const { before = [] } = last;
  const hasInit = role?.server !== undefined && before.length > 0;
  const step = place.step ?? (hasInit && isInitialised(disk) ? before.length : 0);
  const program = before[step] ?? last;
  const isInit = hasInit && program !== last;
  const own = hasInit && program === last ? asInitialised(disk) : disk;
  const { given } = program;
  const isSpared = role?.server !== undefined && plan.spares_servers === true;
  const isStandIn = isSpared || program.isStandIn;
  const seed = effects.choose(0x1_0000_0000);
  // The makers of a real server have tested it on the file systems of Linux.
  const usual = isStandIn === true ? withoutDiskBehaviours(plan) : plan;
  const harsh = role?.server === undefined ? usual : { ...plan, linux: true as const };
  const machine = { id, hosts, seed, harsh, disk: diskAtStart(own, harsh) };
  const { incarnation = 0, runSeed = TRIAL_SEED } = effects;
  const settings = {
    env,
    args,
    ...given,
    ...(!isInit && readyPortOf(role)),
    ...(isStandIn && { isStandIn }),
  };
  if (vary !== undefined) settings.env = { ...settings.env, ...drawn(vary, runSeed) };
  const options = { ...machine, ...settings, incarnation, isPiped: pipe !== undefined };
  const ids = pid === undefined ? {} : { pid: pid + PIDS_PER_RESTART * (incarnation % 200) };
  const run = program.checksItself && runSeed !== TRIAL_SEED && { runSeed };
  const isLong = role !== undefined;
  // The initialisation of a server is the same in all runs.
  const startSeed = isInit ? 0 : startSeedOf(runSeed, isLong);
  const isFirst = incarnation === 0 && (!isLong || effects.isStarting === true);
  const start = program.sharesStarts && isFirst && { start: { seed: startSeed, isLong } };
  const shared = program.callsKernel && { machineSeed: startSeed };
  const life = program.start({ ...options, ...shared, ...ids, ...run, ...start }, place.cache);
  places.set(life.id, { ...place, step, before });
  return life;
}

/** The index of the process that starts after this one has ended; null if the command is over. */
export function stepAfter(life: Process, { code }: Pick<End, 'code'>): number | null {
  const { before = [], step = 0 } = places.get(life.id) ?? {};
  const next = code === 0 ? step + 1 : (before[step]?.onFailure ?? Infinity);
  return next <= before.length ? next : null;
}

export function firstDisk({ role, layout }: NodeSpec): StoredDisk {
  const stored = role?.prepared?.disk?.fork() ?? new StoredDisk();
  return layout === undefined ? stored : new StoredDisk(withLayout(stored.disk, layout));
}

/** The signal that the fault `stop` sends to this process. */
export const stopSignalOf = (life: Process | undefined): string =>
  (life && places.get(life.id)?.spec.stopSignal) ?? 'SIGTERM';

const LONGEST_MS = 7_200_000;

export function wakeIn(ms: number, effects: Effects<AnyMessage, 'wake'>): void {
  const soon = Math.min(Math.max(Math.ceil(ms * 1000) / 1000, 0), LONGEST_MS);
  if (ms === Infinity) effects.cancelTimer('wake');
  else effects.setTimer('wake', soon, soon);
}
