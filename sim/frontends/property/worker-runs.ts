/** What a worker does for a property: it makes the runs of later values, and reports the passes. */
import type { RunFact, Tally } from '../../engine/index.ts';
import type { SubjectSource } from '../../load/run/index.ts';
import { runSeedsFrom } from '../../pipeline/index.ts';
import type { Task } from '../../support/threads/index.ts';
import { Evidence } from './evidence.ts';
import { SeededRuns, type Counted, type SearchChoice } from './seeded-runs.ts';
import { subjectInWorker } from './subject.ts';

export interface Input {
  readonly subject: SubjectSource;
  readonly choice: SearchChoice;
  readonly isStrict: boolean;
  /** The arguments of `runSeedsFrom`. The number of a part is the position of its seed. */
  readonly state: readonly number[];
  readonly batch: number;
}

/** A run without a violation. Its tally lacks the coverage of a class, which each thread has. */
export interface Pass extends Omit<Counted, 'world' | 'violation'> {
  readonly thread: number;
  /** It has reached code of a class that no earlier run of this worker has. */
  readonly hasNewCoverage: boolean;
}

/** @public The worker task. A run with a violation gives null. */
export const task: Task<Input, Pass | null> = {
  module: 'sim/frontends/property/worker-runs.ts',
  open({ subject: source, choice, isStrict, state, batch }) {
    const subject = subjectInWorker(source);
    const runs = new SeededRuns(subject, choice);
    const evidence = new Evidence({ subject, requireAllRuns: false }, isStrict);
    const { threadId: thread } = process.getBuiltinModule('node:worker_threads');
    const seeds = runSeedsFrom(state, batch);
    let drawn = 0;
    let covered: readonly string[] | undefined;
    return (index) => {
      for (; drawn < index; drawn++) seeds.next();
      drawn++;
      const start = runs.startOf(seeds.next().value);
      const { world, violation, counts, ...rest } = runs.count(start, evidence);
      if (violation !== null) return null;
      const before = covered;
      covered = world.protocol.tallied?.();
      const tally: Tally = { ...counts.tally };
      for (const fact of covered ?? []) delete tally[fact as RunFact];
      return { ...rest, counts: { ...counts, tally }, thread, hasNewCoverage: covered !== before };
    };
  },
};
