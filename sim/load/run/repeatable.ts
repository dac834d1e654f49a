/**
 * Checks that programs are deterministic. When a scenario with programs is opened, the start of a
 * run is executed twice, and once more with no package shared between nodes. Bisection finds the
 * packages through which nodes affect each other, and each node then gets its own copy of those. A
 * program that still behaves differently is rejected.
 */
import { Activity, during } from '../../support/io/index.ts';
import { ModuleError, NotSimulatedError, type World, type WorldView } from '../../engine/index.ts';
import { drawMachine, loadScenario, nodeKindOf, prepare, PROGRAMS } from '../../scenario/index.ts';
import { runInSlices } from '../../trace/index.ts';
import { draftOf, withFields, type Opened, type Subject } from './subject.ts';

/** The number of events that are executed twice. */
const EVENTS = 500;

const CHECKING = 'checking that the programs are deterministic';

const ADVICE =
  'Both runs had the same clock and random values, so look for state that outlives a run: on a ' +
  'built-in object (Array, Object.prototype, process), in a native add-on, or dependent on the ' +
  'garbage collector (WeakRef, FinalizationRegistry)';

interface Checked {
  /** The packages that must not be shared. */
  readonly alone: readonly string[];
  readonly remarks: readonly string[];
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

/** `again` reopens the scenario with the current set of shared packages. */
export function openRepeatable(open: Subject, again: () => Promise<Subject>): Promise<Opened> {
  return during(CHECKING, () => check(open, again));
}

async function check(open: Subject, again: () => Promise<Subject>): Promise<Opened> {
  const runtime = await import('../../programs/cluster/index.ts');
  const name = `${open.file}\n${JSON.stringify(draftOf(open).data)}`;
  const shared = runtime.takeSharedPackages();
  const before = runtime.alonePackages();
  if (runtime.isKnownToRepeat(name)) return { ok: true, open };
  const { duration } = open.scenario;
  const cached = nodeKindOf(open).cache?.<Checked>(['repeats', ...before, keyOf(open)]);

  const openWith = async (names: readonly string[]) => {
    runtime.setAlonePackages([...before, ...names]);
    try {
      return await again();
    } finally {
      runtime.setAlonePackages(before);
      runtime.takeSharedPackages();
    }
  };
  const accept = async ({ alone, remarks }: Checked): Promise<Opened> => {
    const found = alone.length === 0 ? open : await openWith(alone);
    if (alone.length > 0) runtime.setAlonePackages([...before, ...alone]);
    runtime.rememberThatRepeats(name);
    return { ok: true, open: withFields(found, { remarks }) };
  };
  const known = cached?.recall();
  if (known !== undefined && duration <= (known.upToUs ?? Infinity)) return accept(known);
  try {
    const truth = beginning(shared.length === 0 ? open : await openWith([runtime.EVERY_PACKAGE]));
    const conclude = (alone: readonly string[], remarks: readonly string[]) => {
      const checked = { alone, remarks, upToUs: truth.isFull ? null : duration };
      cached?.storeIfSlow(checked);
      return accept(checked);
    };
    const difference = ({ nodes, course }: Beginning) =>
      runtime.differenceIn(nodes) ??
      (course === truth.course ? null : 'sharing it changes the run');
    const whenShared = (subject: Subject): string | null => {
      try {
        return difference(beginning(subject));
      } catch (error) {
        if (!(error instanceof NotSimulatedError || error instanceof ModuleError)) throw error;
        return 'sharing it ends the run with an error';
      }
    };
    const first = shared.length === 0 ? difference(truth) : whenShared(open);
    if (first === null) return await conclude([], []);
    const own = shared.length === 0 ? first : difference(truth);
    if (own !== null) return refusal(open, own);

    const stateful = await smallest(
      shared,
      async (names) => whenShared(await openWith(names)) === null,
    );
    const why = `loaded separately for each node, because it keeps state between ticks (${first})`;
    const remarks = stateful.length === 0 ? [] : [`${stateful.join(', ')}: ${why}`];
    return await conclude(stateful, remarks);
  } catch (error) {
    // The run itself reaches the same limit at once, and reports it.
    if (error instanceof NotSimulatedError) return { ok: true, open };
    throw error;
  }
}

interface Beginning {
  readonly nodes: World['nodes'];
  /** Every input, printed line and observed value of the programs. */
  readonly course: string;
  /** The limit on events has ended it, before the end of its duration. */
  readonly isFull: boolean;
}

/**
 * A package may cache the result of an asynchronous call, such as a file that it has read. Only a
 * run in which that call takes time shows the difference between the first node and the others.
 */
function seedWithDelays({ scenario }: Subject): string {
  const own = String(scenario.seed ?? 1);
  const seeds = [own, ...Array.from({ length: 32 }, (_, i) => `${own}/${i}`)];
  return seeds.find((seed) => drawMachine(scenario, seed).async_delays === true) ?? own;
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
  const whole = prepare(scenario, { seed: seedWithDelays(open), catalogue: open.catalogue });
  // The user's rules and `finally` are called only for the runs that count.
  const prepared = { ...whole, world: { ...whole.world, invariants: [] } };
  const course: unknown[] = [];
  let events = 0;
  const note = ({ nodes }: Pick<WorldView, 'nodes'>) => {
    activity.show(`${CHECKING}: event ${++events}`);
    for (const { state } of nodes) course.push(nodeKindOf(open).fingerprint?.(state));
  };
  const slices = runInSlices(prepared, { observers: [{ begin: note, afterEvent: note }] }, EVENTS);
  // The start-up of real servers has many events, and the programs come after it.
  for (let most = whole.world.startSeed ? undefined : EVENTS; ;) {
    const { done, value } = slices.next();
    if (done !== true && value.counters.events < (most ??= value.counters.events + EVENTS))
      continue;
    const { nodes, now, readyAt, isStarting } = done === true ? value.world : value;
    const isFull = done !== true && (isStarting || now - readyAt < scenario.duration);
    return { nodes, course: JSON.stringify(course), isFull };
  }
}

/** Finds a small subset of `all` that passes, given that `all` does and the empty set does not. */
async function smallest(
  all: readonly string[],
  passes: (some: readonly string[]) => Promise<boolean>,
): Promise<string[]> {
  const found: string[] = [];
  let rest = all;
  while (rest.length > 0 && (found.length === 0 || !(await passes(found)))) {
    // The last element of the shortest sufficient prefix is necessary.
    let [low, high] = [1, rest.length];
    while (low < high) {
      const middle = Math.floor((low + high) / 2);
      if (await passes([...found, ...rest.slice(0, middle)])) high = middle;
      else low = middle + 1;
    }
    found.push(rest[low - 1] as string);
    rest = rest.slice(0, low - 1);
  }
  return found;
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
