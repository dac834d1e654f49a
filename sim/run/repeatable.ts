/**
 * One seed is one run, and that is checked: when a scenario with programs is opened, they play the
 * beginning of a run twice, and once more with no package shared. Packages through which nodes
 * change each other are found by halving, and are no longer shared; a program that still does
 * something else is refused.
 */
import { NotSimulatedError, type World, type WorldView } from '../engine/index.ts';
import type { ProgramState } from '../programs/index.ts';
import { loadScenario, PROGRAMS } from '../scenario/index.ts';
import { runInSlices } from '../trace/index.ts';
import type { Opened, Subject } from './subject.ts';

/** So much of the first run is played twice. */
const EVENTS = 500;

const ADVICE =
  'Time and chance are the same in both, so look for what outlives a run: something kept on a ' +
  'built-in object (Array, Object.prototype, process), in a native add-on, or decided by the ' +
  'garbage collector (WeakRef, FinalizationRegistry)';

/** `again` opens it with the packages that are shared by then. */
export async function openRepeatable(
  open: Subject,
  again: () => Promise<Subject>,
): Promise<Opened> {
  const runtime = await import('../programs/index.ts');
  const name = `${open.file}\n${open.text}`;
  const shared = runtime.takeSharedPackages();
  const before = runtime.alonePackages();
  const check = runtime.takeCheck([name, ...before].join('\n'));
  if (runtime.isKnownToRepeat(name)) return { ok: true, open };

  const openWith = async (names: readonly string[]) => {
    runtime.setAlonePackages([...before, ...names]);
    try {
      return await again();
    } finally {
      runtime.setAlonePackages(before);
      runtime.takeSharedPackages();
      runtime.takeCheck(name);
    }
  };
  const accept = async (alone: readonly string[], remarks: readonly string[]): Promise<Opened> => {
    const found = alone.length === 0 ? open : await openWith(alone);
    if (alone.length > 0) runtime.setAlonePackages([...before, ...alone]);
    runtime.rememberThatRepeats(name);
    check.store({ alone, remarks });
    return { ok: true, open: { ...found, remarks } };
  };
  const known = check.recall();
  if (known !== undefined) return accept(known.alone, known.remarks);
  try {
    const truth = beginning(shared.length === 0 ? open : await openWith([runtime.EVERY_PACKAGE]));
    const difference = ({ nodes, course }: Beginning) =>
      runtime.differenceIn(nodes) ??
      (course === truth.course ? null : 'shared, it changes the run');
    const first = difference(shared.length === 0 ? truth : beginning(open));
    if (first === null) return await accept([], []);
    const own = shared.length === 0 ? first : difference(truth);
    if (own !== null) return refusal(open, own);

    const guilty = await smallest(
      shared,
      async (names) => difference(beginning(await openWith(names))) === null,
    );
    const why = `evaluated for each node, for it keeps something between turns (${first})`;
    const remarks = guilty.length === 0 ? [] : [`${guilty.join(', ')}: ${why}`];
    return await accept(guilty, remarks);
  } catch (error) {
    // The run itself reaches the same limit at once, and reports it.
    if (error instanceof NotSimulatedError) return { ok: true, open };
    throw error;
  }
}

interface Beginning {
  readonly nodes: World['nodes'];
  /** All that programs were given, printed and showed. */
  readonly course: string;
}

/** The first events of the first run. */
function beginning(open: Subject): Beginning {
  const prepared = open.prepare(String(open.scenario.seed ?? 1));
  const course: unknown[] = [];
  const note = ({ nodes }: Pick<WorldView, 'nodes'>) => {
    for (const { state } of nodes) {
      const { life, said, shown } = (state ?? {}) as Partial<ProgramState>;
      course.push(life?.hash(0), said, shown);
    }
  };
  const slices = runInSlices(prepared, { observers: [{ begin: note, afterEvent: note }] }, EVENTS);
  for (;;) {
    const { done, value } = slices.next();
    if (done !== true && value.counters.events < EVENTS) continue;
    return { nodes: (done === true ? value.world : value).nodes, course: JSON.stringify(course) };
  }
}

/** A few of `all` with which the test passes, as it does with all of them. */
async function smallest(
  all: readonly string[],
  passes: (some: readonly string[]) => Promise<boolean>,
): Promise<string[]> {
  const found: string[] = [];
  let rest = all;
  while (rest.length > 0 && !(await passes(found))) {
    // The shortest beginning of the rest that is enough ends with one that is needed.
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

/** As a problem of the scenario, at the place of its programs. */
function refusal({ text, file, catalogue }: Subject, difference: string): Opened {
  const why = `a program does not do the same twice: ${difference}. ${ADVICE}`;
  const protocols = new Map([...catalogue.protocols].filter(([name]) => name !== PROGRAMS));
  const failures = new Map([[PROGRAMS, why]]);
  const loaded = loadScenario(text, { file, catalogue: { ...catalogue, protocols, failures } });
  if (loaded.ok) throw new Error(why);
  return loaded;
}
