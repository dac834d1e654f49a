/** The forms in which `simulate` takes its options. */
import type { StandIn } from '../../programs/stand-ins/index.ts';
import type { ComposeOptions } from './compose.ts';
import type { ProgramOptions, SimulateOptions } from './options.ts';
import type { Simulated } from './simulated.ts';
import type { TypedChecks } from './typed-checks.ts';

/** Options that several tests can share. `Name` has the programs that its faults name. */
export type SharedOptions<Name extends string = never> = Omit<
  SimulateOptions<Name>,
  'programs' | keyof TypedChecks<unknown>
>;

/** TypeScript does not look for misspelt keys in a value whose type it infers. */
type WithKnownKeys<Programs> = {
  readonly [Name in keyof Programs]: {
    readonly [
      Key in Exclude<keyof Programs[Name], keyof ProgramOptions | keyof StandIn | `~${string}`>
    ]: never;
  };
};

type TypedForm<Programs> = {
  readonly programs: Programs & NoInfer<WithKnownKeys<Programs>>;
  readonly compose?: undefined;
} & SharedOptions<NoInfer<keyof Programs & string>> &
  TypedChecks<NoInfer<Programs>>;

/** The form that a call means. The first branch is never taken; it infers the parameters. */
type MeantForm<Name extends string, Compose> = [Compose | 'any'] extends [never]
  ? { programs?: Record<Name, unknown>; compose?: Compose }
  : [Compose] extends [undefined]
    ? SimulateOptions<Name>
    : ComposeOptions;

/**
 * For a wrong call, TypeScript reports the errors of the overload that it has tried last. It tries
 * the first declaration of an interface last, while `Parameters` reads the end of the second.
 */
export interface Simulate {
  <const Name extends string, Compose = undefined>(
    options: MeantForm<Name, Compose>,
  ): Promise<Simulated>;
}

export interface Simulate {
  <Programs extends SimulateOptions['programs']>(options: TypedForm<Programs>): Promise<Simulated>;
  (options: ComposeOptions): Promise<Simulated>;
  <const Name extends string>(options: SimulateOptions<Name>): Promise<Simulated>;
}
