/** No seed makes a test inconclusive: a few extra runs first aim at what its runs have lacked. */
import { isEventual, stepsAside, type Violation } from '../../engine/index.ts';
import { addTally, type Tally } from '../../evidence/index.ts';
import type { Subject } from '../../load/run/index.ts';
import { rowOf, type Reason } from '../../reasons/index.ts';
import { nodeKindOf } from '../../scenario/index.ts';
import {
  defaultPortfolio,
  furtherRuns,
  runBatch,
  runsWithFault,
  runsWithProgressCheck,
  wholeRuns,
} from '../../search/index.ts';
import type { Aim, Found, Search } from '../../search/index.ts';
import { integerSeed } from './run-seeds.ts';

/** The work of all extra runs. It is that of about a thousand usual runs of the built-in Raft. */
const MOST_WORK = 300_000;

export interface Shortfall {
  readonly subject: Subject;
  readonly search: Search;
  /** What the runs have shown. The extra runs add to it. */
  readonly tally: Tally;
  /** Why the test does not pass with the tally as it is now. */
  reasons(): readonly Reason[];
  /** The search does not know which faults the test allows, so it may add none. */
  readonly isWithoutFaults?: boolean;
  /** Whether a violation fails the test. Default: each does. */
  readonly isWanted?: (violation: Violation) => boolean;
}

/** Yields within and after each run, and returns the run that has failed, if any. */
export function* extraRuns(shortfall: Shortfall): Generator<void, Found | null> {
  const { search, tally, isWanted = () => true } = shortfall;
  if (!tally.runs) return null;
  const firstSeed = integerSeed(`${search.seed}/extra`) >>> 2;
  const made = new Map<string, number>();
  const runsOf = ([name]: NamedAim): number => made.get(name) ?? 0;
  for (let work = 0; work < MOST_WORK; yield) {
    const [next] = aimsOf(shortfall)
      .filter((one) => runsOf(one) < one[1].runs)
      .toSorted((a, b) => runsOf(a) - runsOf(b));
    if (next === undefined) break;
    const [name, aim] = next;
    // Neighbouring seeds go through all tunings of the scenario.
    const runSeed = firstSeed + runsOf(next);
    made.set(name, runsOf(next) + 1);
    const seeded = { ...aim.search, runSeedOf: () => runSeed };
    const playing = runBatch(seeded, 0, 1, (_, found) => found !== null && isWanted(found));
    const played = yield* stepsAside({ next: () => playing.next(true) });
    // A run has met a limit. The test keeps its reasons.
    if (played === null) break;
    addTally(tally, played.tally ?? {});
    // By itself, the strategy of an aim would inject other faults.
    if (played.found !== null) return { ...played.found, strategy: defaultPortfolio.name };
    work += played.work ?? played.events;
  }
  return null;
}

type NamedAim = readonly [name: string, aim: Aim];

/** The most specific aims come first. */
function aimsOf(shortfall: Shortfall): NamedAim[] {
  const { subject, search } = shortfall;
  const open = shortfall.reasons().filter(({ code }) => rowOf(code).mayBeBadLuck);
  if (open.length === 0) return [];
  if (shortfall.isWithoutFaults === true) return [['whole', wholeRuns(search)]];
  const named = (...fields: string[]): string[] =>
    open.flatMap(({ data }) => fields.flatMap((field) => data[field] ?? []).map(String));
  const ids = named('invariant', 'invariants');
  // The checks of programs wait for progress in every run.
  const lacksProgress =
    nodeKindOf(subject).runsPrograms !== true &&
    subject
      .prepare(search.seed)
      .world.invariants.some((one) => isEventual(one) && ids.includes(one.id));
  const aims: (readonly [string, Aim | null])[] = [
    ...named('kind', 'kinds').map((kind) => [kind, runsWithFault(search, kind)] as const),
    ['progress', lacksProgress ? runsWithProgressCheck(search) : null],
    ['whole', wholeRuns(search)],
    ['further', furtherRuns(search)],
  ];
  return aims.filter((one): one is NamedAim => one[1] !== null);
}
