/**
 * Keeps shared packages from deciding a test. One or two early runs and the failing one are
 * repeated without sharing, and the test begins anew if one differs. A check after the last run
 * would leave no time for that in a test with a time limit.
 */
import type { Subject } from '../../load/run/index.ts';
import { nodeKindOf } from '../../scenario/index.ts';
import { during } from '../../support/io/index.ts';
import type { Deadline } from '../deadline.ts';
import { EARLY_RUNS, type EarlyRun } from '../find/totals.ts';
import { tuned } from '../find/tuning.ts';
import type { Check, Limits } from './check.ts';
import { disappearsWith } from './failed-run.ts';
import { Retest } from './retest.ts';
import { compared, sharedIn, statefulIn, withSeparate, type RepeatedRun } from './stateful.ts';
import { awaited, performNow, type Steps } from './steps.ts';

const ACTIVITY = 'repeating a run without shared packages';
/** Of the only run of a test, no more events are compared, or a long run would cost three. */
const MOST_EVENTS = 10_000;

const RESTARTING: ReadonlySet<string> = new Set(['kill', 'crash', 'stop']);

const UNCHECKED =
  'No time was left to check that processes share no state in a package; ' +
  'allow more time, or set SCHISM_SHARE=0';

export const sharing: Check = {
  isAboutFailure: true,
  applies: ({ subject }) => sharedIn(subject).length > 0,
  *confirm(run, circumstances) {
    const { canWait } = circumstances;
    const retest = yield* canWait ? awaited(retestFor(run, circumstances)) : roughRetestFor(run);
    if (retest !== null) throw retest;
    if (circumstances.isOver?.() === true) return null;
    // That comparison takes events in the order of time, which the failing run may not have.
    const shared = sharedIn(run.subject);
    if (yield* disappearsWith(withSeparate(run.subject, shared), run)) throw retestWithout(shared);
    return null;
  },
};

/** For `schism run`. Throws a `Retest` if sharing has changed this run. */
export async function confirmPass(run: RepeatedRun, limits: Limits): Promise<void> {
  if (sharedIn(run.subject).length === 0 || limits.isOver?.() === true) return;
  const retest = await retestFor({ ...run, events: Math.min(run.events, MOST_EVENTS) }, limits);
  if (retest !== null) throw retest;
}

/** For a test that has passed, and cannot wait or begin anew: why its early runs are in doubt. */
export function doubtAboutPass(subject: Subject, early: readonly EarlyRun[]): string | null {
  for (const run of worthRepeating(subject, early)) {
    const retest = performNow(roughRetestFor(run));
    if (retest !== null) return retest.remedy;
  }
  return null;
}

async function retestFor(run: RepeatedRun, limits: Limits): Promise<Retest | null> {
  const { isOver = (): boolean => false, isOutOfTime = isOver, tell } = limits;
  const stateful = await during(ACTIVITY, () => statefulIn(run, isOver));
  if (stateful === null && isOutOfTime()) tell?.(UNCHECKED);
  return stateful === null || stateful.length === 0 ? null : retestWithout(stateful);
}

/** It names all shared packages, because narrowing them down is asynchronous. */
function* roughRetestFor(run: RepeatedRun): Steps<Retest | null> {
  const { first } = yield* compared(run, () => false);
  return first === null ? null : retestWithout(sharedIn(run.subject));
}

function retestWithout(separate: readonly string[]): Retest {
  const names = separate.join(', ');
  return new Retest(
    { separate },
    `Processes shared the state of ${names}; testing again with a copy for each`,
    `processes shared the state of a package: add separate_packages: [${names}]`,
  );
}

/** Checks the early runs of a search. */
export class SharingCheck {
  private readonly subject: Subject;
  private readonly deadline: Deadline;
  private readonly tell: (line: string) => void;
  private readonly runs: EarlyRun[] = [];
  private isChecked = false;
  private retest: Retest | null = null;

  constructor(subject: Subject, deadline: Deadline, tell: (line: string) => void) {
    this.subject = subject;
    this.deadline = deadline;
    this.tell = tell;
  }

  /** Whether the search is void, and should end. */
  get hasFoundState(): boolean {
    return this.retest !== null;
  }

  /** Checks after the last early run, or sooner if a quarter of the time has passed. */
  async afterRun(run: EarlyRun): Promise<void> {
    const { runs, deadline } = this;
    runs.push(run);
    if (runs.length === EARLY_RUNS || deadline.isWithin(3 * deadline.spentMs())) {
      await this.checkEarlyRuns();
    }
  }

  /** Throws a `Retest` if the search is void. A failure has a check of its own. */
  async conclude(hasPassed: boolean): Promise<void> {
    if (hasPassed) await this.checkEarlyRuns();
    if (this.retest !== null) throw this.retest;
  }

  private async checkEarlyRuns(): Promise<void> {
    const { subject, runs, tell } = this;
    const { isOver, isOutOfTime } = this.deadline;
    if (this.isChecked || runs.length === 0) return;
    this.isChecked = true;
    for (const run of worthRepeating(subject, runs)) {
      this.retest = await retestFor(run, { isOver, isOutOfTime, tell });
      if (this.hasFoundState || isOver()) return;
    }
  }
}

/**
 * The run with the most different faults, which has probably taken most error paths. If another has
 * more restarts, that one too, because some code runs only after a restart.
 */
function worthRepeating(test: Subject, early: readonly EarlyRun[]): RepeatedRun[] {
  if (sharedIn(test).length === 0) return [];
  const runs = early.toSorted((a, b) => varietyOf(b) - varietyOf(a));
  const byRestarts = runs.toSorted((a, b) => restartsIn(b, test) - restartsIn(a, test));
  return [...new Set([...runs.slice(0, 1), ...byRestarts.slice(0, 1)])].map((run) => {
    const subject = tuned(test, run.seed);
    // A short run would miss state that is first used late, and a long one costs several.
    const timeline = run.timeline && { ...run.timeline, durationUs: subject.scenario.duration };
    return { subject, seed: run.seed, timeline, events: Infinity };
  });
}

/** How often hosts that share a package start again within the repeated part of the run. */
function restartsIn({ timeline }: EarlyRun, test: Subject): number {
  const { sharedPackages } = nodeKindOf(test);
  const hosts = (timeline?.faults ?? []).flatMap(({ atUs, forUs, fault }) => {
    const hasEnded = atUs + (forUs ?? 0) < test.scenario.duration;
    return hasEnded && RESTARTING.has(fault.kind) && 'nodes' in fault ? (fault.nodes ?? []) : [];
  });
  return hosts.filter((host) => sharedPackages?.has(host)).length;
}

function varietyOf({ timeline }: EarlyRun): number {
  const faults = timeline?.faults.map(({ fault }) =>
    JSON.stringify([fault.kind, 'nodes' in fault && fault.nodes]),
  );
  return new Set(faults).size;
}
