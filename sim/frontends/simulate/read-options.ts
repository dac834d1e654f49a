/** Validates the options of `simulate`, and adds their defaults. */
import { z } from 'zod';
import type { KnownFailure } from '../../engine/index.ts';
import { strategiesWithinModel, testOptions, type TestOptions } from '../../pipeline/index.ts';
import type { Describe, Finally } from '../../programs/cluster/index.ts';
import type { TimedRule } from '../../programs/cluster/index.ts';
import { standIns, type StandIn } from '../../programs/stand-ins/index.ts';
import { composeConfig, checkedLevel, knownFailures } from '../../scenario/index.ts';
import {
  programConfig,
  programs,
  resolveFaults,
  shapeProblems,
  statedFaults,
} from '../../scenario/index.ts';
import { clientCount, phaseProblems, USUAL_FAULTS, withClients } from '../../scenario/index.ts';
import type { Located, ProgramsConfig, ScenarioInput, StatedFaults } from '../../scenario/index.ts';
import {
  serviceChecks,
  setupCommand,
  usualFaultsOf,
  type ServiceCheck,
} from '../../scenario/index.ts';
import { serverProblems } from '../../scenario/index.ts';
import type { ComposeConfig } from '../../scenario/index.ts';
import { adapterWorkload, hasReplicas, type AdapterWorkload } from '../../scenario/index.ts';
import { duration } from '../../support/values/index.ts';
import { ClientSource } from './client-source.ts';
import { SimulationError } from './error.ts';
import { missingFiles, missingSetup } from './missing-files.ts';
import type { ProgramOptions, SimulateOptions } from './options.ts';

/** The validated options, with defaults. */
export interface CheckedOptions extends TestOptions {
  /** The programs in the syntax of a scenario file. `programs` has them parsed. */
  readonly written: NonNullable<ScenarioInput['programs']>;
  readonly programs: ProgramsConfig;
  readonly compose?: ComposeConfig | undefined;
  readonly faults: StatedFaults;
  /** False: the test names no faults, and has the default ones. */
  readonly hasOwnFaults: boolean;
  readonly client?: SimulateOptions['client'] | ClientSource | undefined;
  readonly clients?: number | undefined;
  readonly workload?: AdapterWorkload | undefined;
  readonly writtenWorkload?: SimulateOptions['workload'];
  readonly setup?: string | undefined;
  readonly finally?: Finally | undefined;
  readonly quiet?: number | undefined;
  readonly recoveryTime?: number | undefined;
  readonly checkedUntil: Readonly<Record<string, number>>;
  readonly always: Readonly<Record<string, TimedRule>>;
  readonly eventually: Readonly<Record<string, TimedRule>>;
  readonly sometimes: Readonly<Record<string, TimedRule>>;
  readonly describe?: Describe | undefined;
  readonly consistency?: undefined | z.output<typeof checkedLevel>;
  readonly checks: readonly ServiceCheck[];
  readonly skip: string[];
  readonly known: readonly KnownFailure[];
  readonly earlyWarnings: readonly string[];
  readonly independentOfTime: readonly string[];
  readonly durationUs: number;
  readonly hasDefaultDuration: boolean;
  readonly seed?: number | undefined;
  readonly strategy: string;
}

const rule = z.custom<TimedRule>((value) => typeof value === 'function', {
  error: 'expected a function: ({ worker }) => worker.length > 0',
});
const rules = z.record(z.string().min(1), rule).default({});

const service = z.object({ standIn: z.string(), options: z.record(z.string(), z.unknown()) });

const programsSchema = z.record(
  programs.keyType,
  programConfig.extend({ run: z.union([z.string(), service]) }),
);

// Rules are functions of the test, which no other thread can call. A server's `options` has `bin`.
const schema = testOptions.omit({ jobs: true, bin: true, bounds: true }).extend({
  compose: composeConfig.optional(),
  programs: programsSchema.refine((all) => Object.keys(all).length > 0, {
    error: 'expected at least one program',
  }),
  faults: statedFaults.optional(),
  client: z
    .custom<CheckedOptions['client']>(
      (value) => ['string', 'function'].includes(typeof value) || value instanceof ClientSource,
      {
        error: "expected a function, or a file that exports one: './client.ts'",
      },
    )
    .optional(),
  clients: clientCount.optional(),
  workload: adapterWorkload.optional(),
  finally: z
    .custom<Finally>((value) => typeof value === 'function', {
      error: 'expected a function: async finally({ postgres }) { … }',
    })
    .optional(),
  setup: setupCommand.optional(),
  quiet: duration.optional(),
  recoveryTime: duration.optional(),
  checkedUntil: z.record(z.string(), duration).default({}),
  always: rules,
  eventually: rules,
  sometimes: rules,
  describe: z
    .custom<Describe>((value) => typeof value === 'function', {
      error: "expected a function: (bytes) => 'Vote term=3'",
    })
    .optional(),
  consistency: checkedLevel.optional(),
  checks: serviceChecks.default([]),
  skip: testOptions.shape.skip.default([]),
  known: knownFailures.default([]),
  earlyWarnings: z.array(z.string()).default([]),
  independentOfTime: z.array(z.string()).default([]),
  duration: duration.optional(),
  seed: z.int().min(0).max(Number.MAX_SAFE_INTEGER).optional(),
  strategy: z.enum(strategiesWithinModel).default('portfolio'),
});

/** Replicas need no server. */
const schemaOfReplicas = schema.extend({ programs: programsSchema });

const testsReplicas = (options: unknown): boolean =>
  hasReplicas((Object(options) as Partial<SimulateOptions>).workload);

/** Paths are relative to `folder`. Throws one error that lists all problems with their places. */
export function readOptions(options: unknown, folder: string): CheckedOptions {
  const shape = testsReplicas(options) ? schemaOfReplicas : schema;
  const read = shape.safeParse(options);
  const parsed = eachProgram(read.data?.programs ?? {}, withStandInName);
  const problems = [
    ...[...shapeProblems(shape, options), ...faultProblems(options), ...serverProblems(parsed)].map(
      ({ path, message }) => `${placeOf(path)}${message}`,
    ),
    ...missingFiles(options, folder),
    ...missingSetup(options, folder),
  ];
  if (!read.success || problems.length > 0) throw invalidOptionsError(problems);
  const { duration: durationUs, ...rest } = read.data;
  const { faults, workload } = options as SimulateOptions;
  // By now, every program has `run`.
  const asWritten = (options as SimulateOptions).programs as Record<string, ProgramOptions>;
  const allowed = rest.faults ?? usualFaultsOf(parsed, rest.workload);
  return {
    ...rest,
    faults: allowed,
    ...(workload && { writtenWorkload: workload }),
    written: eachProgram(asWritten, withStandInName) as CheckedOptions['written'],
    programs: parsed,
    hasOwnFaults: faults !== undefined,
    durationUs: durationUs ?? defaultDurationUs(allowed),
    hasDefaultDuration: durationUs === undefined,
  };
}

/** A process that is stopped has 10 s to exit, so a run has to last longer than that. */
function defaultDurationUs(faults: StatedFaults): number {
  const hasStop = Array.isArray(faults) ? faults.includes('stop') : Boolean(faults.stop);
  return hasStop ? 20_000_000 : 10_000_000;
}

/** Checked even when the programs have mistakes, as far as their names can be read. */
function faultProblems(options: unknown): Located[] {
  const program = programConfig.pick({ count: true, next: true, after: true, ready: true }).strip();
  const named = z.record(z.string(), program.catch({ count: 1, next: [] }));
  const { data } = z
    .looseObject({ programs: named, faults: schema.shape.faults })
    .safeParse(options);
  if (data === undefined) return [];
  const { client, clients, faults = [...USUAL_FAULTS] } = data;
  const cluster = { programs: withClients(data.programs, { client, clients }), nodes: 0 };
  // Only the scenario has the replicas, and it checks their faults.
  const problems = testsReplicas(options)
    ? []
    : resolveFaults(faults, cluster, ['faults']).problems;
  return [...problems, ...phaseProblems(data, data.programs)];
}

export function invalidOptionsError(problems: readonly string[]): SimulationError {
  const count = problems.length === 1 ? 'a problem' : `${problems.length} problems`;
  return new SimulationError(`the options of simulate have ${count}:\n  ${problems.join('\n  ')}`, {
    problems,
  });
}

function eachProgram<From, To>(all: Readonly<Record<string, From>>, change: (one: From) => To) {
  const changed = Object.entries(all).map(([name, one]) => [name, change(one)] as const);
  return Object.fromEntries(changed);
}

type StandInName = keyof typeof standIns;

/** Converts a stand-in to the syntax of a scenario: its name, and its non-default options. */
function withStandInName<Program extends { readonly run: string | StandIn }>(program: Program) {
  const { run } = program;
  if (typeof run === 'string') return { ...program, run };
  const known = Object.hasOwn(standIns, run.standIn) ? standIns[run.standIn as StandInName] : null;
  const usually = (known as z.ZodType | null)?.safeParse({}).data as typeof run.options | undefined;
  const own = Object.entries(run.options).filter(([name, value]) => usually?.[name] !== value);
  return { ...program, run: run.standIn, options: Object.fromEntries(own) };
}

/** `programs.worker.run: ` */
function placeOf(path: readonly (string | number)[]): string {
  return path.length === 0 ? '' : `${path.join('.')}: `;
}
