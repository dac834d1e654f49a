/** All that Schism knows about one code of a reason or warning. */
import type { Feature } from './features.ts';

export type Row = Traits & (Templated | Described);

export interface Templated {
  /**
   * What happened, in parts that a space joins. `{name}` is a field of the reason's data. A name
   * that ends in `Ms` is a virtual duration. A remedy that applies to every test may follow.
   */
  readonly message: readonly Part[];
  /** Alternatives, of which those that apply follow the message as in `; a, b, or c`. */
  readonly remedies?: readonly Part[];
}

export type Part = string | Conditional;

/** A part that would advise what some tests have, or blame what they lack. */
export interface Conditional {
  readonly text: string;
  /** It is left out unless the test has all of these. */
  readonly with?: readonly Feature[];
  /** It is left out if the test has any of these. */
  readonly without?: readonly Feature[];
  /** The first of these that the test has replaces `text`. */
  readonly instead?: { readonly [One in Feature]?: string };
}

/** The message of such a code is written where its details are known. */
interface Described {
  /** What the manual says in place of the message. */
  readonly meaning: readonly [what: string, remedy: string];
}

/** What a code does to a test that has not failed. */
export type Grade =
  /**
   * The test is inconclusive: something that the user wrote was not tested, nothing happened, or
   * Schism saw a bug that only the user can excuse.
   */
  | 'untested'
  /** It is `untested` if `data.asked` names something that the user wrote, and else `thin`. */
  | 'if-asked'
  /** The evidence is thin. The test passes with a warning, unless it is strict. */
  | 'thin'
  /** The test passes with a warning, even if it is strict. */
  | 'note';

interface Traits {
  readonly grade: Grade;
  /** Other runs may have what these lack, so a search first makes extra runs. */
  readonly mayBeBadLuck?: true;
  /** The programs may not work even without faults, so Schism saves what they have printed. */
  readonly needsLog?: true;
  /** Its remedy is a longer duration, although the next run of a search may not need that. */
  readonly variesByRun?: true;
  /** `schism try` leaves it out if it knows why the requests have tested nothing. */
  readonly isSymptom?: true;
  /** It is about one step of a run, so `stop_at_warning` can name it. */
  readonly isAboutStep?: true;
}
