/**
 * Finds a witness for each goal of a search. Runs that end at a goal are made besides those of the
 * search, which so checks the invariants in the same runs as without goals.
 */
import { unreachedIn } from '../../evidence/index.ts';
import { BATCH, type Found, type IsWanted } from '../../search/index.ts';
import type { Deadline } from '../deadline.ts';
import { failureOf } from '../failure.ts';
import { repeatRun, search } from '../find/search.ts';
import type { SearchTotals } from '../find/totals.ts';
import type { Target } from '../target.ts';
import { testBudget, type Test, type TestListener } from '../test.ts';
import { goalsOf, seeking, type Goal } from './goals.ts';
import { saveWitness } from './save.ts';
import type { Witness } from './witness.ts';

/** The share of a time limit that may pass before the search for violations begins. */
const SHARE_OF_TIME = 0.5;
/** After the first run that reaches a goal, this many more may reach it sooner. */
const FURTHER_RUNS = 32;

interface Running {
  readonly test: Test;
  readonly listener: TestListener;
  readonly deadline: Deadline;
}

export class WitnessFinder {
  readonly witnesses: Witness[] = [];
  private readonly target: Target;
  private readonly running: Running;
  private open: readonly Goal[];

  constructor(target: Target, running: Running) {
    this.target = target;
    this.running = running;
    this.open = goalsOf(target.subject);
  }

  /** Tries the first batch before the search does, so that the user need not wait for that. */
  beforeSearch(): Promise<void> {
    const { test, deadline } = this.running;
    const untilMs = SHARE_OF_TIME * (test.limit?.searchMs ?? Infinity);
    const runs = Math.min(BATCH, testBudget(test).runs);
    return this.seek(this.open, runs, () => deadline.spentMs() >= untilMs);
  }

  /** Repeats the latest batch of the search for the goals that the search has reached. */
  async afterBatch({ tally, runs, found }: SearchTotals): Promise<void> {
    if (this.open.length === 0 || found !== null || !tally.runs) return;
    const unreached = unreachedIn(this.target.subject.scenario, tally);
    const reached = this.open.filter(({ id }) => !unreached.includes(id));
    await this.seek(reached, runs, this.running.deadline.isOver);
  }

  /** Looks in the batch that ends after `runs` runs. */
  private async seek(goals: readonly Goal[], runs: number, isOver: () => boolean): Promise<void> {
    if (goals.length === 0) return;
    const { test, listener, deadline } = this.running;
    const { subject } = this.target;
    const found = await this.shortestRun(goals, runs, isOver);
    const goal = goals.find(({ id }) => id === found?.violation.invariant);
    if (found === null || goal === undefined) return;
    const isOutOfTime = (): boolean => isOver() || deadline.isOver();
    const saving = { subject, place: test.placeOf(found.run), style: test.style, isOutOfTime };
    const run = failureOf(seeking(subject, [goal]), found);
    const witness = await saveWitness(run, found.run, saving);
    this.witnesses.push(witness);
    listener.onWitness?.(witness);
    const isOther = (one: Goal): boolean => one !== goal;
    this.open = this.open.filter(isOther);
    await this.seek(goals.filter(isOther), runs, isOver);
  }

  /** A shrink cannot undo every detour, so it begins with the shortest of several runs. */
  private async shortestRun(
    goals: readonly Goal[],
    runs: number,
    isOver: () => boolean,
  ): Promise<Found | null> {
    const { test, listener, deadline } = this.running;
    const { signal } = test.options;
    const { onWorld } = listener;
    const target = { ...this.target, subject: seeking(this.target.subject, goals) };
    const hits: { readonly run: number; readonly event: number }[] = [];
    let hasEnough = false;
    const isWanted: IsWanted = (run, violation) => {
      const isHit = violation !== null && goals.some(({ id }) => id === violation.invariant);
      if (isHit) hits.push({ run, event: violation.event });
      hasEnough = run >= (hits[0]?.run ?? Infinity) + FURTHER_RUNS;
      // Any other violation ends these runs, and the search itself reports it.
      return !isHit;
    };
    await search(target, {
      from: (Math.ceil(runs / BATCH) - 1) * BATCH,
      runs,
      work: testBudget(test).work,
      isWanted,
      isOutOfTime: () => hasEnough || isOver(),
      returnsAtLimit: true,
      ...(signal && { signal }),
      ...(onWorld && { onWorld }),
    });
    const [best] = hits.toSorted((a, b) => a.event - b.event);
    if (best === undefined) return null;
    return repeatRun(target, best.run, (one) => one?.event === best.event, deadline.isOver);
  }
}
