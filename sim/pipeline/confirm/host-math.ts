/**
 * Programs get a `Math` that is the same on every host, and rules get the host's. A rule that
 * repeats a program's calculation may therefore fail a right program by its last digit.
 */
import type { Subject } from '../../load/run/index.ts';
import { nodeKindOf } from '../../scenario/index.ts';
import type { Check } from './check.ts';
import { disappearsWith } from './failed-run.ts';
import { Retest, withSettings } from './retest.ts';

const SETTINGS = { hostDetails: true } as const;

/** Whether the two have differed in a run of this thread. */
const hasDiffered = (subject: Subject): boolean => nodeKindOf(subject).hasMathDiffered?.() === true;

export const hostMath: Check = {
  isAboutFailure: false,
  applies({ subject }, { hasThreads }) {
    const { machine } = subject.scenario;
    if (typeof machine === 'object' && machine.host_details === true) return false;
    return hasThreads ? nodeKindOf(subject).hasMathDiffered !== undefined : hasDiffered(subject);
  },
  *confirm(run) {
    const { subject, seed, violation } = run;
    // Another thread has made the run, and only a run in this one shows if it uses `Math`.
    if (!hasDiffered(subject)) yield* run.repeat(subject);
    if (!hasDiffered(subject)) return null;
    if (!(yield* disappearsWith(withSettings(subject, SETTINGS, seed), run))) return null;
    throw new Retest(
      SETTINGS,
      "A failure disappears with your Node's Math; " +
        'testing again with machine: { host_details: true }',
      `${violation.invariant} fails with Schism's Math, but not with that of your Node: ` +
        'allow a tolerance, or set machine: { host_details: true }',
    );
  },
};
