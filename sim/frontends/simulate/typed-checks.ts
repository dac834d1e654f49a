/** Derives the parameters of a test's rules and of its `finally` from the types of its programs. */
import type { FinalTools, RuleResult, RuleTime, Shown } from '../../programs/cluster/index.ts';
import type { StandInView, StandInViews } from '../../programs/cluster/index.ts';

/** Each field is optional, because a process that has just started has observed nothing. */
type StateOf<Program> = '~state' extends keyof Program
  ? { readonly id: string } & Readonly<Partial<NonNullable<Program['~state']>>>
  : Shown;

type Rules<Programs, Result> = Readonly<
  Record<
    string,
    (
      programs: { readonly [Name in keyof Programs]: readonly StateOf<Programs[Name]>[] },
      time: RuleTime,
    ) => Result
  >
>;

/** `'redis'` for the result of `redis()`, and `never` if the type does not tell. */
type KindOf<Program> = {
  [Kind in keyof StandInViews]: `~${Kind}` extends keyof Program ? Kind : never;
}[keyof StandInViews];

type ViewOf<Program> = Program extends { readonly run: infer Run }
  ? ViewOf<Run>
  : [KindOf<Program>] extends [never]
    ? StandInView
    : StandInViews[KindOf<Program>];

type Stores<Programs> = string extends keyof Programs
  ? FinalTools
  : FinalTools<never> & {
      readonly [Name in keyof Programs & string as Name | `${Name}-${number}`]: ViewOf<
        Programs[Name]
      >;
    };

export interface TypedChecks<Programs> {
  /** Rules that must hold at every moment (safety), by title. */
  readonly always?: Rules<Programs, RuleResult>;
  /** Rules that must become true after the last fault (liveness), by title. */
  readonly eventually?: Rules<Programs, RuleResult>;
  /** Rules that must be true at some moment of at least one run, or the test is inconclusive. */
  readonly sometimes?: Rules<Programs, boolean | string>;
  /** Runs at the end of each run. It gets each stand-in under its name, and fails by throwing. */
  readonly finally?: (stores: Stores<Programs>) => unknown;
}
