/** Searches for each mutant with several seeds, and measures the cost. */
import { existsSync, readFileSync } from 'node:fs';
import { failureOf, search } from '../../pipeline/index.ts';
import { minimize } from '../../shrink/index.ts';
import { subjectOf, tryChanged, type Subject } from '../../load/run/index.ts';
import { catalogue, mutants, mutantScenario, withheldFaults } from '../../load/registry/index.ts';
import { packageRoot } from '../../support/package/index.ts';
import { Draft, setting, type MutantEntry, type ProtocolEntry } from '../../scenario/index.ts';
import type { Found } from '../../search/index.ts';
import { readTrace } from '../../trace/index.ts';
import {
  inOrder,
  threadTimeMs,
  type Jobs,
  type Perform,
  type Task,
} from '../../support/threads/index.ts';
import { noteDeath, type Io } from '../terminal/index.ts';

/** The combined result of the searches for one mutant. */
export interface MutantRow {
  readonly id: string;
  readonly nodes: number;
  readonly control: boolean;
  readonly caught: boolean;
  /** How many of the `searches` found a violation. */
  readonly found: number;
  readonly searches: number;
  /** How many found it with an attack that an early warning had aimed. */
  readonly aimed: number;
  /** The invariant that was violated most often. */
  readonly invariant: string | null;
  readonly expected: boolean;
  /** Explains why an invariant other than the documented one catches the bug first. */
  readonly remark: string | null;
  /** If another invariant caught it first: an extra search with only the documented invariants. */
  readonly named: NamedSearch | null;
  /** Medians to the first violation. */
  readonly runs: number;
  readonly events: number;
  readonly cpuMs: number;
  readonly foundEvents: number | null;
  readonly shrunkEvents: number | null;
  /** The length of the mutant's regression trace, or null if it has none. */
  readonly bestKnown: number | null;
}

interface NamedSearch extends Omit<Searched, 'found'> {
  /** The documented invariant that caught the bug, or null. */
  readonly invariant: string | null;
}

export interface Wanted extends Pick<MutantEntry, 'protocol' | 'id'> {
  /** Default: the smallest cluster that shows the bug. */
  readonly nodes?: number;
}

export interface MutantPlan {
  readonly wanted: readonly Wanted[];
  readonly seeds: number;
  readonly cpuMs: number;
  readonly strategy: string;
  readonly jobs: Jobs;
}

interface MutantBudget extends Pick<MutantPlan, 'cpuMs' | 'strategy'> {
  readonly interrupted: () => boolean;
}

interface Searched {
  readonly runs: number;
  readonly events: number;
  readonly cpuMs: number;
  readonly found: Found | null;
}

interface Measured extends Searched {
  readonly shrunkEvents: number | null;
  readonly budgetMs: number;
}

/** Yields a row for each mutant whose searches all finished before an interruption. */
export async function* searchMutants(
  plan: MutantPlan,
  io: Io,
  interrupted: () => boolean,
): AsyncGenerator<MutantRow, void> {
  const { wanted, seeds, jobs } = plan;
  const searches = inOrder(task, plan, {
    count: wanted.length * seeds,
    jobs,
    perform: searcherOf(plan, interrupted),
    isOver: interrupted,
    onDeath: noteDeath(io, (index: number) => wantedAt(plan, index).id),
  });
  const searched: Measured[] = [];
  let index = 0;
  for await (const one of searches) {
    // An interrupted search must not count as a miss.
    if (one.found === null && one.cpuMs < one.budgetMs) return;
    if (searched.push(one) === seeds) {
      yield await rowOf(wantedAt(plan, index), searched.splice(0), { ...plan, interrupted });
    }
    index++;
  }
}

/** @public Each work item is one seed of one mutant. */
export const task: Task<MutantPlan, Measured> = {
  module: 'sim/cli/mutants/search.ts',
  open: (plan) => searcherOf(plan, () => false),
};

function searcherOf(plan: MutantPlan, isOver: () => boolean): Perform<Measured> {
  const { seeds, strategy } = plan;
  return async (index, tick) => {
    const { mutant, subject } = opened(wantedAt(plan, index));
    const interrupted = () => {
      tick();
      return isOver();
    };
    const budget = { strategy, cpuMs: plan.cpuMs / (mutant.control ? seeds : 1), interrupted };
    const searched = await searchOnce(subject, String(1 + (index % seeds)), budget);
    const failure = searched.found && failureOf(subject, searched.found);
    const minimized = failure && (await minimize(failure, { budget: SHRINK, isOutOfTime: isOver }));
    const shrunkEvents = minimized?.shrunk?.steps.length ?? null;
    return { ...searched, shrunkEvents, budgetMs: budget.cpuMs };
  };
}

function wantedAt({ wanted, seeds }: MutantPlan, index: number): Wanted {
  return wanted[Math.floor(index / seeds)] as Wanted;
}

/** All seeds of a mutant share one subject, and with it the cache of tuned worlds. */
let last: { wanted: Wanted; mutant: MutantEntry; subject: Subject } | undefined;

function opened(wanted: Wanted): { mutant: MutantEntry; subject: Subject } {
  if (last?.wanted === wanted) return last;
  const { protocol, id, nodes } = wanted;
  // The names were validated by the command.
  const mutant = mutants().find((one) => one.protocol === protocol && one.id === id) as MutantEntry;
  last = { wanted, mutant, subject: searchedSubject(mutant, nodes) };
  return last;
}

/** The mutant's scenario, with all the extra faults that its protocol tolerates. */
export function searchedSubject(mutant: MutantEntry, nodes?: number): Subject {
  const entry = catalogue.protocols.get(mutant.protocol) as ProtocolEntry;
  const open = (keys: object): Subject => subjectOf(Draft.of(keys), `${mutant.id}.yaml`, catalogue);
  const keys = mutantScenario(mutant, entry, nodes);
  return open({ ...keys, extra_faults: withheldFaults(open(keys).scenario, entry) });
}

async function rowOf(
  wanted: Wanted,
  searched: readonly Measured[],
  budget: MutantBudget,
): Promise<MutantRow> {
  const { mutant, subject } = opened(wanted);
  const { id, control, violates, remark = null } = mutant;
  const seeds = searched.length;
  const hits = searched.flatMap(({ found }) => found ?? []);
  const lengths = searched.flatMap(({ shrunkEvents }) => shrunkEvents ?? []);
  const invariant = mostFrequent(hits.map(({ violation }) => violation.invariant));
  const expected = invariant !== null && violates.includes(invariant);
  const isOther = invariant !== null && !expected && !control;
  return {
    id,
    nodes: subject.scenario.cluster_config.nodes,
    control,
    caught: hits.length === seeds,
    found: hits.length,
    searches: seeds,
    aimed: hits.filter(({ isAimed }) => isAimed).length,
    invariant,
    expected,
    remark,
    named: isOther ? await searchNamed(subject, violates, budget) : null,
    runs: median(searched.map(({ runs }) => runs)) as number,
    events: median(searched.map(({ events }) => events)) as number,
    cpuMs: Math.round((median(searched.map((one) => one.cpuMs)) as number) * 10) / 10,
    foundEvents: median(hits.map(({ steps }) => steps.length)),
    shrunkEvents: median(lengths),
    bestKnown: storedLength(mutant),
  };
}

/**
 * A stricter invariant often catches a bug before the documented one does. This search shows
 * whether the documented invariants catch it at all. Null if a scenario cannot select them.
 */
async function searchNamed(
  subject: Subject,
  violates: readonly string[],
  budget: MutantBudget,
): Promise<NamedSearch | null> {
  const narrow = tryChanged(subject, setting({ invariants: violates }));
  if (narrow === null) return null;
  const { found, ...cost } = await searchOnce(narrow, '1', budget);
  return { invariant: found?.violation.invariant ?? null, ...cost };
}

async function searchOnce(
  subject: Subject,
  seed: string,
  { strategy, cpuMs, interrupted }: MutantBudget,
): Promise<Searched> {
  const since = threadTimeMs();
  let [asked, isSpent] = [0, false];
  // Reading the thread's CPU time costs more than a short run.
  const isOutOfTime = () =>
    (isSpent ||= asked++ % 32 === 0 && (threadTimeMs() - since >= cpuMs || interrupted()));
  const totals = await search({ subject, seed, strategy }, { runs: Infinity, isOutOfTime });
  const { runs, events, found } = totals;
  return { runs, events, cpuMs: threadTimeMs() - since, found };
}

/** The event budget of one shrink: a second or two. */
const SHRINK = 1_000_000;

function storedLength({ id, protocol }: MutantEntry): number | null {
  const file = new URL(`traces/${protocol}/${id}.msgpack`, packageRoot());
  if (!existsSync(file)) return null;
  return readTrace(readFileSync(file)).trace?.events.length ?? null;
}

/** For an even count, returns the lower middle value. */
function median(numbers: readonly number[]): number | null {
  return numbers.toSorted((a, b) => a - b)[(numbers.length - 1) >> 1] ?? null;
}

function mostFrequent(words: readonly string[]): string | null {
  let best: string | null = null;
  let most = 0;
  for (const word of words) {
    const times = words.filter((other) => other === word).length;
    if (times > most) [best, most] = [word, times];
  }
  return best;
}
