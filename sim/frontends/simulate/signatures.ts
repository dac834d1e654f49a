/** The forms in which `simulate` takes its options. */
import type { FaultName } from '../../faults/index.ts';
import type { MachineName } from '../../scenario/index.ts';
import type { StandIn } from '../../programs/stand-ins/index.ts';
import type { ComposeOptions } from './compose.ts';
import type {
  Faults,
  GivenProgram,
  KeyedRuleOptions,
  ReplicasWorkload,
  SimulateOptions,
} from './options.ts';
import type { Simulated } from './simulated.ts';
import type { TypedChecks } from './typed-checks.ts';

/** Programs call the rules of `SimulateOptions`, so only `simulate` takes the further results. */
type WithKeys<Options, Name extends string> = Omit<Options, keyof KeyedRuleOptions<Name>> &
  KeyedRuleOptions<Name>;

/** Programs read these fields of `SimulateOptions`, so only `simulate` takes the further names. */
type WithMachine<Options extends Pick<SimulateOptions, 'machine'> & { readonly faults?: unknown }> =
  Omit<Options, 'machine' | 'faults' | 'consistency'> & {
    readonly consistency?: SimulateOptions['consistency'] | 'causal-memory' | 'causal-convergence';
    readonly machine?: MachineName | NonNullable<Options['machine']>;
    readonly faults?: readonly FaultName[] | NonNullable<Options['faults']>;
  };

/** Programs read the kinds of `workload` too. Faults may also name the program `replica`. */
type WithReplicas<Options, Name extends string> = Omit<Options, 'workload' | 'faults'> & {
  readonly workload: ReplicasWorkload;
  readonly faults?: readonly FaultName[] | Faults<NoInfer<Name> | 'replica'>;
};

/** Programs read `programs` too, so only `simulate` takes a stand-in without `run`. */
type WithStandIns<Options, Name extends string> = Omit<Options, 'programs'> & {
  readonly programs: Readonly<Record<Name, StandIn | GivenProgram>>;
};

type ComposeWithStandIns = Omit<ComposeOptions, 'programs'> & {
  readonly programs?: Readonly<Record<string, StandIn | Partial<GivenProgram>>>;
};

type ComposeForm = WithMachine<WithKeys<ComposeWithStandIns, string>>;

type ProgramsForm<Name extends string> = WithMachine<
  WithKeys<WithStandIns<SimulateOptions<Name>, Name>, Name>
>;

type UntypedOptions<Name extends string> = Omit<
  ProgramsForm<Name>,
  'programs' | keyof TypedChecks<unknown>
>;

/** Options that several tests can share. `Name` has the programs that its faults name. */
export type SharedOptions<Name extends string = never> = Omit<UntypedOptions<Name>, 'consistency'> &
  Pick<SimulateOptions, 'consistency'>;

/** TypeScript does not look for misspelt keys in a value whose type it infers. */
type WithKnownKeys<Programs> = {
  readonly [Name in keyof Programs]: {
    readonly [
      Key in Exclude<keyof Programs[Name], keyof GivenProgram | keyof StandIn | `~${string}`>
    ]: never;
  };
};

type TypedForm<Programs> = {
  readonly programs: Programs & NoInfer<WithKnownKeys<Programs>>;
} & UntypedOptions<NoInfer<keyof Programs & string>> &
  TypedChecks<NoInfer<Programs>>;

type ForWorkload<Options, Name extends string, Kind> = [Kind] extends ['replicas']
  ? WithReplicas<Options, Name>
  : Options;

/** The form that a call means. The first branch is never taken; it infers the parameters. */
type MeantForm<Name extends string, Compose, Kind> = [Kind | 'any'] extends [never]
  ? { programs?: Record<Name, unknown>; compose?: Compose; workload?: { kind: Kind } }
  : [Compose] extends [undefined]
    ? ForWorkload<ProgramsForm<Name>, Name, Kind>
    : ForWorkload<ComposeForm, string, Kind>;

/**
 * For a wrong call, TypeScript reports the errors of the overload that it has tried last. It tries
 * the first declaration of an interface last, while `Parameters` reads the end of the second.
 */
export interface Simulate {
  <const Name extends string, Compose = undefined, const Kind = undefined>(
    options: MeantForm<Name, Compose, Kind>,
  ): Promise<Simulated>;
}

export interface Simulate {
  // With a single type parameter, this overload would refuse `typeof simulate<'db'>`.
  // oxlint-disable-next-line typescript/no-unnecessary-type-parameters
  <Programs extends Readonly<Record<string, StandIn | GivenProgram>>, Compose extends undefined>(
    options: TypedForm<Programs> & { readonly compose?: Compose },
  ): Promise<Simulated>;
  (options: WithReplicas<ComposeForm, string>): Promise<Simulated>;
  <const Name extends string>(options: WithReplicas<ProgramsForm<Name>, Name>): Promise<Simulated>;
  (options: ComposeForm): Promise<Simulated>;
  <const Name extends string>(options: ProgramsForm<Name>): Promise<Simulated>;
  (options: ComposeOptions): Promise<Simulated>;
  <const Name extends string>(options: SimulateOptions<Name>): Promise<Simulated>;
}
