/**
 * Follows a wrong step to its harm, for searches and properties. The further runs depend only on
 * the seed of the run with the step.
 */
import { stepsAside, type Violation } from '../../engine/index.ts';
import { perSubject, tryChanged, type Subject } from '../../load/run/index.ts';
import { checksOnlyListed, nodeKindOf, setting } from '../../scenario/index.ts';
import { Rng, type SearchStrategy } from '../../search/index.ts';
import type { Failure } from '../../play/index.ts';
import { attacksAfter, type Effort } from './attacks.ts';
import { onDemandWarningsIn, passableIn, pastWarnings } from './early-warnings.ts';

export interface EndedRun {
  readonly violation: Violation | null;
  caught(): Failure | null;
}

/** Makes runs that count as no evidence. */
export interface Player<Run extends EndedRun> {
  play(subject: Subject, strategy: SearchStrategy, runSeed: number): Run;
  /** If set, new runs follow the attacks. A search needs none, because it goes on anyway. */
  readonly strategyOf?: (runSeed: number) => SearchStrategy;
}

export interface SeededRun {
  readonly ended: EndedRun;
  /** The ids of its warnings. */
  readonly warnings: readonly string[];
  readonly strategy: SearchStrategy;
  readonly runSeed: number;
}

const NEW_RUNS = 32;
/** If this many runs have violated other invariants, the one that is asked for is not at risk. */
const MOST_HARMS = 3;
/** How many wrong steps a test follows with all of these runs. */
const THOROUGH_FOLLOWS = 8;
/** A safe variant may break other early warnings in most runs, so few of those get attacks. */
const ATTACKED_ONE_IN = 32;
/** A mutant has no such step if this many runs in a row show none. */
const MOST_MISSES = 24;
const RUN_SEEDS = 0x4000_0000;

const LOST_VOTE = 'raft-votes-missing';
/** These only warn, because a safe variant may have them. */
const UNPROVEN_STEPS = new Set([LOST_VOTE, 'raft-old-term-committed', 'counted-not-stored']);

interface Spent {
  follows: number;
  misses: number;
}

export class HarmSearch<Run extends EndedRun> {
  private readonly test: Subject;
  private readonly aimedBy: Subject | undefined;
  private readonly player: Player<Run>;
  private readonly spent = new WeakMap<object, Spent>();
  /** The seeds that have led to harm. They need no budget, so that a `path` repeats its failure. */
  private readonly harmful = new Set<number>();

  /** `aimedBy` checks early warnings that `test` goes past. */
  constructor(test: Subject, player: Player<Run>, aimedBy?: Subject) {
    this.aimedBy = aimedBy;
    this.test = test;
    this.player = player;
  }

  /**
   * The failing runs to which a wrong step of this run leads. Each is made only on demand. Calls
   * with the same `owner` share one budget.
   */
  *after(run: SeededRun, owner: object): Generator<Run, void> {
    const spent = this.spent.get(owner) ?? { follows: 0, misses: 0 };
    this.spent.set(owner, spent);
    let harms = 0;
    for (const further of stepsAside(this.furtherRuns(run, spent))) {
      if (further.violation === null) continue;
      yield further;
      if (++harms === MOST_HARMS) return;
    }
  }

  private *furtherRuns(run: SeededRun, spent: Spent): Generator<Run, void> {
    const { test } = this;
    const { ended, runSeed } = run;
    const violated = ended.violation?.invariant;
    if (violated !== undefined && !passableIn(test).includes(violated)) return;
    const subject = violated === undefined ? test : pastWarnings(test);
    if (subject === null) return;
    const rng = new Rng(runSeed);
    if (violated !== undefined && !onDemandWarningsIn(test).includes(violated)) {
      if (rng.below(ATTACKED_ONE_IN) === 0)
        yield* this.attacks(subject, ended.caught(), rng, 'brief');
      return;
    }
    const isSpent = spent.follows >= THOROUGH_FOLLOWS || spent.misses >= MOST_MISSES;
    if (isSpent && !this.harmful.has(runSeed)) return;
    const wrong = violated === undefined ? this.stoppedAtWrongStep(run, spent) : ended;
    if (wrong === null) return;
    spent.follows++;
    for (const further of this.thoroughRuns(subject, wrong, rng)) {
      if (further.violation !== null) this.harmful.add(runSeed);
      yield further;
    }
  }

  /** Repeats a passing run up to a wrong step that fails no test. Null if it has none. */
  private stoppedAtWrongStep(run: SeededRun, spent: Spent): Run | null {
    const { test, player } = this;
    // A right program gets these warnings if it reports late, and its runs are slow.
    if (nodeKindOf(test).runsPrograms) return null;
    const stopping = this.stoppingFor(run.warnings);
    if (stopping === null) return null;
    const stopped = player.play(stopping, run.strategy, run.runSeed);
    spent.misses = stopped.violation === null ? spent.misses + 1 : 0;
    return stopped.violation === null ? null : stopped;
  }

  /** The subject in which a run with these warnings would stop at a wrong step. */
  private stoppingFor(warnings: readonly string[]): Subject | null {
    const { test, aimedBy } = this;
    const warning = warnings.find((id) => UNPROVEN_STEPS.has(id));
    if (warning !== undefined) return stoppingAt(test, warning);
    return aimedBy === undefined ? checkingSteps(test) : stoppingAt(aimedBy, LOST_VOTE);
  }

  private *thoroughRuns(subject: Subject, wrong: EndedRun, rng: Rng): Generator<Run, void> {
    yield* this.attacks(subject, wrong.caught(), rng, 'thorough');
    const { strategyOf } = this.player;
    if (strategyOf === undefined) return;
    for (let left = NEW_RUNS; left > 0; left--) {
      const runSeed = rng.below(RUN_SEEDS);
      yield this.player.play(subject, strategyOf(runSeed), runSeed);
    }
  }

  /** The runs of `subject` that attack from the end of `wrong`. */
  *attacks(
    subject: Subject,
    wrong: Failure | null,
    rng: Rng,
    effort: Effort,
  ): Generator<Run, void> {
    if (wrong === null) return;
    for (const strategy of attacksAfter(wrong, effort)) {
      yield this.player.play(subject, strategy, rng.below(RUN_SEEDS));
    }
  }
}

/** A scenario with mutants has its early warnings off, but they can still show where to attack. */
const checkingSteps = perSubject((subject): Subject | null => {
  const { protocol, mutants, invariants: named = [], skip = [] } = subject.scenario;
  if (mutants.length === 0 || checksOnlyListed(subject.scenario)) return null;
  const invariants = (subject.catalogue.protocols.get(protocol)?.invariants ?? [])
    .filter((one) => one.isEarlyWarning && one.isOnDemand && !skip.includes(one.id))
    .map(({ id }) => id);
  if (invariants.length === 0) return null;
  return tryChanged(
    subject,
    setting({ invariants: [...named, ...invariants], stop_at_warning: LOST_VOTE }),
  );
});

const stoppingAt = perSubject((subject, warning: string) =>
  tryChanged(subject, setting({ stop_at_warning: warning })),
);
