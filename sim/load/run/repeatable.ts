/**
 * Checks that programs are deterministic. When a scenario with programs is opened, the start of a
 * run is executed, and each process is replayed. A program that behaves differently is rejected.
 */
import { getEnvironmentData, setEnvironmentData } from 'node:worker_threads';
import { Activity, during } from '../../support/io/index.ts';
import { NotSimulatedError, type World } from '../../engine/index.ts';
import { loadScenario, nodeKindOf, prepare, PROGRAMS } from '../../scenario/index.ts';
import { runInSlices } from '../../trace/index.ts';
import { draftOf, type Opened, type Subject } from './subject.ts';

/** The number of events that are executed twice. */
const EVENTS = 500;

const CHECKING = 'checking that the programs are deterministic';

const ADVICE =
  'Both runs had the same clock and random values, so look for state that outlives a run: on a ' +
  'built-in object (Array, Object.prototype, process), in a native add-on, or dependent on the ' +
  'garbage collector (WeakRef, FinalizationRegistry)';

/** The threads that this one starts inherit the list, and need not check these scenarios again. */
const PASSED = 'schism: scenarios that repeat';
const passed = (): readonly string[] =>
  (getEnvironmentData(PASSED) as unknown as readonly string[] | undefined) ?? [];

interface Checked {
  /** A longer run has events that were not checked. Null if all `EVENTS` were. */
  readonly upToUs: number | null;
}

/** The check draws no faults from a model, so only the presence of one matters: for the machine. */
function keyOf({ scenario }: Subject): object {
  const { name: _, duration: __, drawsFaults: ___, allowed_faults: model, ...rest } = scenario;
  // Random faults are spread over the duration.
  const isSpread = rest.random_faults || rest.network_assumptions.partition_probability > 0;
  return { ...rest, hasModel: model !== undefined, duration: isSpread && scenario.duration };
}

export async function openRepeatable(open: Subject): Promise<Opened> {
  const name = `${open.file}\n${JSON.stringify(draftOf(open).data)}`;
  if (passed().includes(name)) return { ok: true, open };
  try {
    const difference = await during(CHECKING, () => differenceOf(open));
    if (difference !== null) return refusal(open, difference);
    setEnvironmentData(PASSED, [...passed(), name]);
  } catch (error) {
    // The run itself reaches the same limit at once, and reports it.
    if (!(error instanceof NotSimulatedError)) throw error;
  }
  return { ok: true, open };
}

async function differenceOf(open: Subject): Promise<string | null> {
  const { differenceIn } = await import('../../programs/cluster/index.ts');
  const { duration } = open.scenario;
  const cached = nodeKindOf(open).cache?.<Checked>(['repeats', keyOf(open)]);
  const known = cached?.recall();
  if (known !== undefined && duration <= (known.upToUs ?? Infinity)) return null;
  const { nodes, isFull } = beginning(open);
  const difference = differenceIn(nodes);
  if (difference === null) cached?.storeIfSlow({ upToUs: isFull ? null : duration });
  return difference;
}

interface Beginning {
  readonly nodes: World['nodes'];
  /** The limit on events has ended it, before the end of its duration. */
  readonly isFull: boolean;
}

/** The first events of a run. */
function beginning(open: Subject): Beginning {
  const activity = new Activity();
  try {
    return runBeginning(open, activity);
  } finally {
    activity.clear();
  }
}

function runBeginning(open: Subject, activity: Activity): Beginning {
  const { drawsFaults: _, ...scenario } = open.scenario;
  const whole = prepare(scenario, { seed: String(scenario.seed ?? 1), catalogue: open.catalogue });
  // The user's rules and `finally` are called only for the runs that count.
  const prepared = { ...whole, world: { ...whole.world, invariants: [] } };
  let events = 0;
  const afterEvent = (): void => activity.show(`${CHECKING}: event ${++events}`);
  const slices = runInSlices(prepared, { observers: [{ afterEvent }] }, EVENTS);
  // The start-up of real servers has many events, and the programs come after it.
  for (let most = whole.world.startSeed ? undefined : EVENTS; ;) {
    const { done, value } = slices.next();
    if (done !== true && value.counters.events < (most ??= value.counters.events + EVENTS))
      continue;
    const { nodes, now, readyAt, isStarting } = done === true ? value.world : value;
    const isFull = done !== true && (isStarting || now - readyAt < scenario.duration);
    return { nodes, isFull };
  }
}

/** Reports nondeterminism as a problem of the scenario, located at its programs. */
function refusal({ text, file, catalogue }: Subject, difference: string): Opened {
  const why = `a program is not deterministic: ${difference}. ${ADVICE}`;
  const protocols = new Map([...catalogue.protocols].filter(([name]) => name !== PROGRAMS));
  const failures = new Map([[PROGRAMS, why]]);
  const loaded = loadScenario(text, { file, catalogue: { ...catalogue, protocols, failures } });
  if (loaded.ok) throw new Error(why);
  return loaded;
}
