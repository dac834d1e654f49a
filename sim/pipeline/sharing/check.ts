/**
 * Keeps shared packages from deciding a test. One or two early runs and the failing one are
 * repeated without sharing, and the test begins anew if one differs. A check after the last run
 * would leave no time for that in a test with a time limit.
 */
import type { Subject } from '../../load/run/index.ts';
import { nodeKindOf } from '../../scenario/index.ts';
import type { Found } from '../../search/index.ts';
import { during } from '../../support/io/index.ts';
import type { Deadline } from '../deadline.ts';
import { failureOf, type Failure } from '../failure.ts';
import { EARLY_RUNS, type EarlyRun } from '../find/totals.ts';
import { tuned } from '../find/tuning.ts';
import { sharedIn, statefulIn, withSeparate, type RepeatedRun } from './stateful.ts';

const ACTIVITY = 'repeating a run without shared packages';
/** `schism run` compares no more events, or a long run would cost three. */
const MOST_EVENTS = 10_000;

const RESTARTING: ReadonlySet<string> = new Set(['kill', 'crash', 'stop']);

const sharedStateText = (packages: readonly string[]): string =>
  `Processes shared the state of ${packages.join(', ')}; testing again with a copy for each`;

/** For `schism run`: returns `test` itself, unless sharing has changed this run of it. */
export async function withoutSharedState(
  test: Subject,
  run: RepeatedRun,
  isOver: () => boolean,
  tell: (line: string) => void,
): Promise<Subject> {
  if (sharedIn(test).length === 0 || isOver()) return test;
  const events = Math.min(run.events, MOST_EVENTS);
  const stateful = await during(ACTIVITY, () => statefulIn({ ...run, events }, isOver));
  if (stateful === null) tell(UNCHECKED);
  if (stateful === null || stateful.length === 0) return test;
  tell(sharedStateText(stateful));
  return withSeparate(test, stateful);
}

/** The caller must repeat the test with these packages separate. */
export class SharedStateError extends Error {
  readonly packages: readonly string[];

  constructor(packages: readonly string[]) {
    super(sharedStateText(packages));
    this.packages = packages;
  }
}

const UNCHECKED =
  'No time was left to check that processes share no state in a package; ' +
  'allow more time, or set SCHISM_SHARE=0';

export class SharingCheck {
  private readonly subject: Subject;
  private readonly deadline: Deadline;
  private readonly tell: (line: string) => void;
  private readonly runs: EarlyRun[] = [];
  private isChecked = false;
  private stateful: readonly string[] = [];

  constructor(subject: Subject, deadline: Deadline, tell: (line: string) => void) {
    this.subject = subject;
    this.deadline = deadline;
    this.tell = tell;
  }

  /** Whether the search is void, and should end. */
  get hasFoundState(): boolean {
    return this.stateful.length > 0;
  }

  /** Checks after the last early run, or sooner if a quarter of the time has passed. */
  async afterRun(run: EarlyRun): Promise<void> {
    const { runs, deadline } = this;
    runs.push(run);
    if (runs.length === EARLY_RUNS || deadline.isWithin(3 * deadline.spentMs())) {
      await this.checkEarlyRuns();
    }
  }

  /** Throws a `SharedStateError` if the result of the search may come from sharing. */
  async confirm(found: Found | null): Promise<void> {
    if (sharedIn(this.subject).length === 0) return;
    if (found === null) await this.checkEarlyRuns();
    else if (!this.hasFoundState) await this.confirmFailure(failureOf(this.subject, found));
    if (this.hasFoundState) throw new SharedStateError(this.stateful);
  }

  /** Like `confirm`, for one failure. */
  async confirmFailure(failure: Failure): Promise<void> {
    if (sharedIn(failure.subject).length === 0) return;
    await this.check({ ...failure, events: failure.steps.length });
    if (this.hasFoundState) throw new SharedStateError(this.stateful);
  }

  /**
   * Repeats the run with the most different faults, which has probably taken most error paths. If
   * another has more restarts, it repeats that too, because some code runs only after a restart.
   */
  private async checkEarlyRuns(): Promise<void> {
    const runs = this.runs.toSorted((a, b) => varietyOf(b) - varietyOf(a));
    if (this.isChecked || runs.length === 0 || sharedIn(this.subject).length === 0) return;
    this.isChecked = true;
    const byRestarts = runs.toSorted((a, b) => this.restartsIn(b) - this.restartsIn(a));
    for (const run of new Set([...runs.slice(0, 1), ...byRestarts.slice(0, 1)])) {
      const subject = tuned(this.subject, run.seed);
      // A short run would miss state that is first used late, and a long one costs several.
      const timeline = run.timeline && { ...run.timeline, durationUs: subject.scenario.duration };
      await this.check({ subject, seed: run.seed, timeline, events: Infinity });
      if (this.hasFoundState || this.deadline.isOver()) return;
    }
  }

  /** How often hosts that share a package start again within the repeated part of the run. */
  private restartsIn({ timeline }: EarlyRun): number {
    const { sharedPackages } = nodeKindOf(this.subject);
    const hosts = (timeline?.faults ?? []).flatMap(({ atUs, forUs, fault }) => {
      const hasEnded = atUs + (forUs ?? 0) < this.subject.scenario.duration;
      return hasEnded && RESTARTING.has(fault.kind) && 'nodes' in fault ? (fault.nodes ?? []) : [];
    });
    return hosts.filter((host) => sharedPackages?.has(host)).length;
  }

  private async check(run: RepeatedRun): Promise<void> {
    const stateful = await during(ACTIVITY, () => statefulIn(run, this.deadline.isOver));
    if (stateful === null && this.deadline.isOutOfTime()) this.tell(UNCHECKED);
    this.stateful = stateful ?? [];
  }
}

function varietyOf({ timeline }: EarlyRun): number {
  const faults = timeline?.faults.map(({ fault }) =>
    JSON.stringify([fault.kind, 'nodes' in fault && fault.nodes]),
  );
  return new Set(faults).size;
}
