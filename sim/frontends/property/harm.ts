/**
 * Follows a wrong step to its harm, as a search does: with attacks from that step, and then with
 * new runs. These runs depend only on the seed of the run with the step.
 */
import { stepsAside, warningIdsIn } from '../../engine/index.ts';
import { perSubject, tryChanged, type Subject } from '../../load/run/index.ts';
import {
  attackAfter,
  begin,
  canBeAttacked,
  limitsLateness,
  neededSteps,
  onDemandWarningsIn,
  passableIn,
  pastWarnings,
} from '../../pipeline/index.ts';
import { nodeKindOf, setting } from '../../scenario/index.ts';
import { Rng, type SearchStrategy } from '../../search/index.ts';
import type { Evidence } from './evidence.ts';
import type { Schedule } from './schedule.ts';

/** Makes runs that count as no evidence. */
export interface Player {
  strategyOf(runSeed: number): SearchStrategy;
  play(subject: Subject, strategy: SearchStrategy, runSeed: number): Schedule;
}

export interface SeededRun {
  readonly schedule: Schedule;
  readonly strategy: SearchStrategy;
  readonly runSeed: number;
}

/** The attacks after the run of a wrong step. Those after its shrunk run are cheaper. */
const ATTACKS = { whole: 8, shrunk: 24 };
const NEW_RUNS = 32;
/** If this many runs have violated other invariants, the one that is asked for is not at risk. */
const MOST_HARMS = 3;
/** How many of Raft's wrong steps a property follows with all of these runs. */
const THOROUGH_FOLLOWS = 8;
/** A safe variant may break other early warnings in most runs, so few of those get attacks. */
const ATTACKED_ONE_IN = 32;
/** A mutant has no such step if this many runs in a row show none. */
const MOST_MISSES = 24;
const RUN_SEEDS = 0x4000_0000;

/** These would be violations if the servers reported who votes. */
const UNPROVEN_STEPS = new Set(['raft-votes-missing', 'raft-old-term-committed']);

interface Spent {
  follows: number;
  misses: number;
}

export class HarmSearch {
  private readonly test: Subject;
  private readonly player: Player;
  private readonly spent = new WeakMap<Evidence, Spent>();
  /** The seeds that have led to harm. They need no budget, so that a `path` repeats its failure. */
  private readonly harmful = new Set<number>();

  constructor(test: Subject, player: Player) {
    this.test = test;
    this.player = player;
  }

  /** The failing runs to which a wrong step of this run leads. Each is made only on demand. */
  *after(run: SeededRun, evidence: Evidence): Generator<Schedule, void> {
    const spent = this.spent.get(evidence) ?? { follows: 0, misses: 0 };
    this.spent.set(evidence, spent);
    let harms = 0;
    for (const further of stepsAside(this.furtherRuns(run, spent))) {
      if (further.violation === null) continue;
      yield further;
      if (++harms === MOST_HARMS) return;
    }
  }

  private *furtherRuns(run: SeededRun, spent: Spent): Generator<Schedule, void> {
    const { test } = this;
    const { schedule, runSeed } = run;
    const violated = schedule.violation?.invariant;
    if (violated !== undefined && !passableIn(test).includes(violated)) return;
    const subject = violated === undefined ? test : pastWarnings(test);
    if (subject === null) return;
    const rng = new Rng(runSeed);
    if (violated !== undefined && !onDemandWarningsIn(test).includes(violated)) {
      if (rng.below(ATTACKED_ONE_IN) === 0) yield* this.attacks(subject, schedule, rng, 'whole');
      return;
    }
    const isSpent = spent.follows >= THOROUGH_FOLLOWS || spent.misses >= MOST_MISSES;
    if (isSpent && !this.harmful.has(runSeed)) return;
    const wrong = violated === undefined ? this.stoppedAtWrongStep(run, spent) : schedule;
    if (wrong === null) return;
    spent.follows++;
    for (const further of this.thoroughRuns(subject, wrong, rng)) {
      if (further.violation !== null) this.harmful.add(runSeed);
      yield further;
    }
  }

  /** Repeats a passing run up to a wrong step that fails no test. Null if it has none. */
  private stoppedAtWrongStep(run: SeededRun, spent: Spent): Schedule | null {
    const { test, player } = this;
    // A right program gets these warnings if it reports late, and its runs are slow.
    if (nodeKindOf(test).runsPrograms) return null;
    const warning = warningIdsIn(run.schedule.world).find((id) => UNPROVEN_STEPS.has(id));
    const stopping = warning === undefined ? checkingSteps(test) : stoppingAt(test, warning);
    if (stopping === null) return null;
    const stopped = player.play(stopping, run.strategy, run.runSeed);
    spent.misses = stopped.violation === null ? spent.misses + 1 : 0;
    return stopped.violation === null ? null : stopped;
  }

  private *thoroughRuns(subject: Subject, wrong: Schedule, rng: Rng): Generator<Schedule, void> {
    yield* this.attacks(subject, wrong, rng, 'whole');
    yield* this.attacks(subject, wrong, rng, 'shrunk');
    for (let left = NEW_RUNS; left > 0; left--) {
      const runSeed = rng.below(RUN_SEEDS);
      yield this.player.play(subject, this.player.strategyOf(runSeed), runSeed);
    }
  }

  private *attacks(
    subject: Subject,
    wrong: Schedule,
    rng: Rng,
    after: keyof typeof ATTACKS,
  ): Generator<Schedule, void> {
    const failure = limitsLateness(subject) ? null : wrong.caught();
    if (failure === null || failure.timeline !== undefined) return;
    const { world, steps: scripted } = begin(wrong.subject, wrong.seed);
    if (!canBeAttacked(world)) return;
    const steps = after === 'shrunk' ? neededSteps(failure) : failure.steps.slice(scripted.length);
    if (steps === null) return;
    const strategy = attackAfter(wrong.seed, steps);
    for (let left = ATTACKS[after]; left > 0; left--) {
      yield this.player.play(subject, strategy, rng.below(RUN_SEEDS));
    }
  }
}

/** A scenario with mutants has its early warnings off, but they can still show where to attack. */
const checkingSteps = perSubject((subject): Subject | null => {
  const { protocol, mutants, invariants: named, skip = [] } = subject.scenario;
  if (mutants.length === 0 || named !== undefined) return null;
  const invariants = (subject.catalogue.protocols.get(protocol)?.invariants ?? [])
    .filter((one) => one.isEarlyWarning && one.isOnDemand && !skip.includes(one.id))
    .map(({ id }) => id);
  if (invariants.length === 0) return null;
  return tryChanged(subject, setting({ invariants, stop_at_warning: 'raft-votes-missing' }));
});

const stoppingAt = perSubject((subject, warning: string) =>
  tryChanged(subject, setting({ stop_at_warning: warning })),
);
