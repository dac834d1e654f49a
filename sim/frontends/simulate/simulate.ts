/** `simulate`: runs the user's programs under faults, from a test. */
import type { FaultName } from '../../faults/index.ts';
import type { MachineName } from '../../scenario/index.ts';
import type { StandIn } from '../../programs/stand-ins/index.ts';
import { printedMessage } from '../../support/io/index.ts';
import { callerOf } from './caller.ts';
import type { ComposeOptions } from './compose.ts';
import type {
  Faults,
  KeyedRuleOptions,
  ProgramOptions,
  ReplicasWorkload,
  SimulateOptions,
} from './options.ts';
// Loaded with the test file, so that loading does not count towards the test's timeout.
import { simulated, type Simulated } from './simulated.ts';
import { SimulationError } from './error.ts';
import { inMainRealm } from './main-realm.ts';

const work = inMainRealm('./simulated.js', { simulated });
const errors = inMainRealm('./error.js', { SimulationError });

/** Programs call the rules of `SimulateOptions`, so only `simulate` takes the further results. */
type WithKeys<Options, Name extends string> = Omit<Options, keyof KeyedRuleOptions<Name>> &
  KeyedRuleOptions<Name>;

/** Programs read these fields of `SimulateOptions`, so only `simulate` takes the further names. */
type WithMachine<Options extends Pick<SimulateOptions, 'machine'> & { readonly faults?: unknown }> =
  Omit<Options, 'machine' | 'faults'> & {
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
  readonly programs: Readonly<Record<Name, StandIn | ProgramOptions>>;
};

type ComposeWithStandIns = Omit<ComposeOptions, 'programs'> & {
  readonly programs?: Readonly<Record<string, StandIn | Partial<ProgramOptions>>>;
};

/** As the other forms, for a sync engine. */
export function simulate(
  options: WithReplicas<WithMachine<WithKeys<ComposeWithStandIns, string>>, string>,
): Promise<Simulated>;
export function simulate<const Name extends string>(
  options: WithReplicas<
    WithMachine<WithKeys<WithStandIns<SimulateOptions<Name>, Name>, Name>>,
    Name
  >,
): Promise<Simulated>;
/** As the other forms, with `db: postgres()`, `machine: 'linux'`, or any fault in a list. */
export function simulate(
  options: WithMachine<WithKeys<ComposeWithStandIns, string>>,
): Promise<Simulated>;
export function simulate<const Name extends string>(
  options: WithMachine<WithKeys<WithStandIns<SimulateOptions<Name>, Name>, Name>>,
): Promise<Simulated>;
/**
 * Runs the programs many times, with different faults at different times, until a rule is violated
 * or all are done. On a violation it rejects with the story of the shrunk run, its seed, and the
 * paths of its trace and HTML report in the folder `out`.
 */
export function simulate(options: ComposeOptions): Promise<Simulated>;
export function simulate<const Name extends string>(
  options: SimulateOptions<Name>,
): Promise<Simulated>;
export async function simulate(options: unknown): Promise<Simulated> {
  const caller = callerOf(simulate);
  const asked: { stack?: string } = {};
  Error.captureStackTrace(asked, simulate);
  try {
    return await work.simulated(options, caller);
  } catch (error) {
    if (error instanceof errors.SimulationError) {
      // Make the stack point to the line of the test.
      const calls = (asked.stack ?? '').split('\n').filter((line) => /^ +at /.test(line));
      error.stack = [`Error: ${printedMessage(error)}`, ...calls].join('\n');
    }
    throw error;
  }
}
