/** One row of the table of advice: the tests that show that a code's advice fits. */
import type { Code } from '../../../sim/reasons/index.ts';
import type { Example } from '../example.ts';

export interface Case {
  /** What the test has or lacks, as in `with clients`. */
  readonly when: string;
  readonly example: Example;
  /** Pieces of the code's message. */
  readonly says?: readonly string[];
  /** Pieces that the message must not have. */
  readonly omits?: readonly string[];
  /** The test has followed the advice, and so does not get the code at all. */
  readonly isGone?: true;
}

/** Why the advice of a code without cases fits every test that gets it. */
type Fixed =
  /** It asks for a change of the user's code or files, or for nothing. */
  | 'names no setting'
  /** The test gets the code only because it has the setting that the advice names. */
  | 'names its cause';

export type Advice = { readonly [One in Code]?: Fixed | readonly Case[] };

export function fitting(
  when: string,
  example: Example,
  pieces: Pick<Case, 'says' | 'omits'>,
): Case {
  return { when, example, ...pieces };
}

export function gone(when: string, example: Example): Case {
  return { when, example, isGone: true };
}
