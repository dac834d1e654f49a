/** The scoreboard: the odds that the guide's test finds each bug, and its false alarms. */
import { UsageError } from '../../../sim/support/io/index.ts';
import { check } from './check.ts';
import type { Budget, Tally } from './job.ts';
import { buildThisCheckout, chosenBy, guideTest, isBuilt, measureAll } from './measure.ts';
import { twinOf, VALUES, type Trial } from './measure.ts';
import type { Finds } from './odds.ts';
import { errorsIn, findsOf, scoreboard, twinPasses, type Column, type Results } from './report.ts';
import { FEWEST_FINDS, readStored, store } from './stored.ts';

interface Flags {
  readonly only?: string;
  readonly seed?: string;
  readonly time?: string;
  readonly columns?: string;
  readonly against?: string;
  readonly quick?: boolean;
  readonly store?: boolean;
  readonly check?: boolean;
}

/** The seconds of a bug, the finds that suffice, and the values of a right class's properties. */
const FULL = { seconds: 20, finds: 6, values: VALUES, columns: 'schism,plain' };
const QUICK = { seconds: 4, finds: 4, values: 20, columns: 'schism' };
/** The plain simulator is only the floor, so its odds need less precision. */
const PLAIN_FINDS = 3;
/** With more stored finds, a check notices a smaller loss. */
const FINDS_TO_STORE = 16;
/** `--store` gives a rare bug this many further seconds, so that a check can show its loss. */
const SECONDS_TO_STORE = 80;

type Side = Pick<Trial, 'checkout' | 'searcher'> & { readonly title: string };

export async function findsBench(flags: Flags): Promise<object> {
  const form = flags.quick === true ? QUICK : FULL;
  const seconds = Number(flags.time ?? form.seconds);
  const firstSeed = Number(flags.seed ?? 1);
  const searchers = (flags.columns ?? form.columns).split(',');
  const isPattern = await Promise.try(RegExp, flags.only ?? '').then(Boolean, () => false);
  const { bugs, classes } = chosenBy(isPattern ? flags.only : '');
  const { against } = flags;
  const isShortened = flags.quick === true || (flags.time ?? flags.columns) !== undefined;
  refuse([
    !(seconds > 0) && '--time takes the processor seconds for each bug, such as 20',
    !Number.isInteger(firstSeed) && '--seed takes the first seed, such as 1',
    !isPattern && '--only takes a regular expression, such as raft/vote',
    isPattern && classes.length === 0 && '--only matches no class or bug of test/corpus/index.ts',
    searchers.some((one) => one !== 'schism' && one !== 'plain') && '--columns takes schism,plain',
    against !== undefined && !isBuilt(against) && `run "npm install" in the checkout ${against}`,
    flags.store &&
      isShortened &&
      '--store needs the full form, without --quick, --time or --columns',
    flags.check &&
      (isShortened || flags.store || against) &&
      '--check takes only --only and --seed',
  ]);
  buildThisCheckout();
  if (flags.check === true) return check(flags.only, firstSeed);

  const all: (Side | false)[] = [
    searchers.includes('schism') && { title: 'this checkout', checkout: '.', searcher: 'schism' },
    against !== undefined && { title: against, checkout: against, searcher: 'schism' },
    searchers.includes('plain') && {
      title: 'the plain simulator',
      checkout: '.',
      searcher: 'plain',
    },
  ];
  const sides = all.filter((side) => side !== false);
  const enoughFinds = flags.store === true ? FINDS_TO_STORE : form.finds;
  const twins = new Set(bugs.map(twinOf));

  function trialsOf(name: string, side: Side): (Trial & Side)[] {
    const trial = (budget: Budget, values = VALUES) => [
      { ...side, name, firstSeed, values, budget },
    ];
    const finds = side.searcher === 'plain' ? PLAIN_FINDS : enoughFinds;
    if (bugs.includes(name)) return trial({ seconds, finds });
    if (side.searcher === 'schism') return trial(guideTest, form.values);
    return twins.has(name) ? trial({ seconds, finds: 1 }) : [];
  }
  // The sides of one bug are neighbours, so that a change of the host's load affects them alike.
  const tallies = await measureAll(
    [...classes, ...bugs].flatMap((name) => sides.flatMap((side) => trialsOf(name, side))),
  );
  const columns = sides.map(({ title, searcher }): Column => {
    const own = tallies.filter(([trial]) => trial.title === title);
    const results = new Map(own.map(([{ name }, tally]) => [name, tally]));
    return { title, results, isSchism: searcher === 'schism' };
  });
  if (flags.store === true) store(await toStore((columns[0] as Column).results, bugs, firstSeed));
  return {
    text: scoreboard(columns, bugs, seconds),
    hasFailed: columns.some(({ results }) => errorsIn(results).length > 0),
    ...Object.fromEntries(
      columns.map(({ title, results }) => [title, Object.fromEntries(results)]),
    ),
  };
}

function refuse(problems: readonly unknown[]): void {
  const messages = problems.filter((problem) => typeof problem === 'string');
  if (messages.length > 0) throw new UsageError(messages.join('\n'));
}

/** The finds that count, after further seeds for the rare bugs. */
async function toStore(results: Results, bugs: readonly string[], seed: number) {
  const sums = new Map<string, Finds>();
  const further: Trial[] = [];
  const stored = readStored();
  for (const name of bugs) {
    const { work, seeds, error } = results.get(name) as Tally;
    const finds = findsOf(results, name);
    // A broken trial or a false alarm must not replace a figure that can show a loss.
    const isInDoubt = error !== undefined || !twinPasses(results, name);
    if (isInDoubt && name in stored) continue;
    sums.set(name, { finds, work });
    if (finds === 0 || finds >= FEWEST_FINDS) continue;
    const budget = { finds: FEWEST_FINDS - finds, seconds: SECONDS_TO_STORE };
    const side = { checkout: '.', searcher: 'schism' } as const;
    further.push({ ...side, name, firstSeed: seed + seeds, values: VALUES, budget });
  }
  for (const [{ name }, more] of await measureAll(further)) {
    const { finds, work } = sums.get(name) as Finds;
    sums.set(name, { finds: finds + more.finds, work: work + more.work });
  }
  return sums;
}
