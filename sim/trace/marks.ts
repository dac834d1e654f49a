/** The marks by which a trace or a regression file says that its release had a later behaviour. */
import { z } from 'zod';

export const markFields = {
  /** For programs: the release that ran them knew Node's order of late timers. */
  timerLists: z.boolean().optional(),
  /** The Redis stand-in acted after its deadlines; see `early_deadlines` of a machine. */
  redisDeadlines: z.boolean().optional(),
  /** Time passed between two readings of a clock; see `still_clocks` of a machine. */
  fineClocks: z.boolean().optional(),
  /** Each synchronous write of a class had its own sync; see `grouped_writes` of a disk. */
  singleSyncs: z.boolean().optional(),
};

export type Marks = { readonly [Name in keyof typeof markFields]?: boolean | undefined };

/** What this release writes for a run of programs. */
export const PROGRAM_MARKS: Marks = { timerLists: true, redisDeadlines: true, fineClocks: true };

/** What this release writes for a run of a class. */
export const CLASS_MARKS: Marks = { singleSyncs: true };
