/** Checks shared packages ahead of a search whose runs other processes make. */
import { Deadline } from '../deadline.ts';
import { search } from '../find/search.ts';
import { EARLY_RUNS } from '../find/totals.ts';
import type { Target } from '../target.ts';
import { setAside } from '../../engine/index.ts';
import { retesting, type Settings } from './retest.ts';
import { SharingCheck } from './sharing.ts';
import { sharedIn } from './stateful.ts';

/** Makes the early runs of the search, and returns the settings that they call for. */
export function settingsFor(target: Target, tell: (line: string) => void): Promise<Settings> {
  return retesting(target, tell, async (subject, settings) => {
    if (sharedIn(subject).length === 0) return settings;
    const sharing = new SharingCheck(subject, new Deadline(null), tell);
    const early = search(
      { ...target, subject },
      { runs: EARLY_RUNS, onEarlyRun: (run) => sharing.afterRun(run), isWanted: () => false },
    );
    // The search itself reports a run that cannot be made.
    await early.catch(setAside);
    await sharing.conclude(true);
    return settings;
  });
}
