/** What a monitor tallies if its checker has not decided a history. */
import { runFact, type RunFact } from '../../sim/engine/index.ts';

/** The reasons of `eventual` that say what the run has lacked. With others, a checker gave up. */
export const NO_FINAL_READS = {
  quiescence: 'the run ended before quiescence',
  phase: 'the run has no final reads',
  read: 'the history has no read',
  lateRead: 'no read came after quiescence',
  secondRead: 'no key was read twice after quiescence',
  total: 'no read covers all accounts',
  drain: 'the run ended before the queue was drained',
  partition: 'a partition lasts',
} as const;

/** `exhausted` is that of the last check of the run; undefined if that has decided. */
export function undecidedFacts(invariant: string, exhausted: string | undefined): RunFact[] {
  if (exhausted === undefined) return [];
  if (Object.values<string>(NO_FINAL_READS).includes(exhausted)) {
    return [runFact('check-outcome', { invariant, outcome: 'lacks', cause: 'final-reads' })];
  }
  return [runFact('check-outcome', { invariant, outcome: 'gave-up', cause: exhausted })];
}
