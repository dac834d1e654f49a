/** Judges stored faults as a search judges drawn ones, so that a test of a check pins no seed. */
import type { Fault, TimedFault } from '../../sim/faults/index.ts';
import type { Subject } from '../../sim/load/run/index.ts';
import { searchFor } from '../../sim/pipeline/target.ts';
import { settlerOf } from '../../sim/load/run/subject.ts';
import { runBatch, type Exploration } from '../../sim/search/index.ts';

/** One run, with the further ones by which a check confirms or excuses a failure. */
export async function judgeTimeline(
  subject: Subject,
  faults: (Omit<TimedFault, 'fault'> & { fault: Fault })[],
): Promise<Exploration> {
  const search = searchFor({
    subject,
    seed: '1',
    strategy: 'timelines',
    hasConsecutiveSeeds: true,
  });
  const scope = { ...search.scope, faultsOf: () => faults as TimedFault[] };
  const playing = runBatch({ ...search, scope }, 0, 1, () => true);
  for (;;) {
    const { done, value } = playing.next(true);
    if (done === true) return value;
    await settlerOf(subject)();
  }
}
