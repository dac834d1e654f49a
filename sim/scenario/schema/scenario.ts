/** A scenario: what to run, what goes wrong, and what must hold. This schema is its manual. */
import { z } from 'zod';
import { knownFailures } from './known.ts';
import {
  clusterConfig,
  checkedLevel,
  diskConfig,
  networkAssumptions,
  problemType,
} from './cluster.ts';
import { adapterWorkload } from './adapter.ts';
import { workloadConfig } from './clients.ts';
import { duration, pause, prose, MODULE_PATH } from '../../support/values/index.ts';
import { statedFaults } from '../fault-model.ts';
import { extraFaults } from './extra-faults.ts';
import { timelineEntry } from './faults.ts';
import { lesson } from './lesson.ts';
import { machineConfig } from './machine.ts';
import { maelstromConfig } from './maelstrom.ts';
import { randomFaults } from './random-faults.ts';
import { retryConfig } from './retry.ts';
import { clientCalls, keptRequests, serviceChecks } from './programs.ts';
import { setupCommand } from './programs.ts';
import {
  clientCount,
  clientLoad,
  clientModule,
  composeConfig,
  programs,
  rulesModule,
} from './programs.ts';
import { initial, schedule } from './schedule.ts';
import { statedBounds } from './bounds.ts';
import { stopAtWarning } from './warnings.ts';
import { strictValue } from './strict.ts';

const outcome = z
  .enum(['holds', 'violates'])
  .describe('holds: no violation is found. violates: one is found (a known weakness, a mutant).');

export const scenarioSchema = z
  .strictObject({
    name: z
      .string()
      .min(1)
      .prefault('scenario')
      .describe("What happens, best as a sentence. It names the test. Default: the file's name."),
    description: prose.optional().describe('What to watch, and why it happens.'),
    protocol: z
      .string()
      .min(1)
      .describe('The protocol to run, or your own module: ./my-protocol.ts'),
    state_machine: z
      .string()
      .regex(MODULE_PATH, { error: 'expected a module beside the scenario: ./bank.ts' })
      .optional()
      .describe('A module with `initial`, `apply` and `operation`, for the protocol to replicate.'),
    program: z
      .string()
      .optional()
      .describe('A single program (./server.ts): short for `programs` with nothing else.'),
    programs: programs.optional(),
    compose: composeConfig.optional(),
    machine: machineConfig.optional(),
    maelstrom: maelstromConfig.optional(),
    always: rulesModule
      .optional()
      .describe('A module whose `always` says what must hold in every state.'),
    eventually: rulesModule
      .optional()
      .describe('A module whose `eventually` says what must become true after the last fault.'),
    sometimes: rulesModule
      .optional()
      .describe(
        'A module whose `sometimes` says what must be true in at least one run. For a protocol ' +
          'or a class, a search shows a short such run.',
      ),
    describe: rulesModule
      .optional()
      .describe('A module whose `describe` turns a binary message into text for reports.'),
    test: z
      .strictObject({
        file: z.string().describe('The test file.'),
        rules: z
          .array(z.string().describe('The title of a rule.'))
          .default([])
          .describe(
            'Rules that only the test can evaluate. With any, no run is reported as passed.',
          ),
      })
      .optional()
      .describe('Written by Schism: the test whose failure this scenario reproduces.'),
    options: z
      .record(z.string(), z.unknown())
      .default({})
      .describe("The protocol's own options. Omitted options have the protocol's defaults."),
    problem_type: problemType.optional(),
    advised: z
      .string()
      .optional()
      .describe('Written by Schism: the recommendation of `advise` that chose the protocol.'),
    outages: z
      .strictObject({
        uncovered_regions: z
          .array(z.string().describe('A region.'))
          .describe('The regions whose loss exceeds the failure tolerance.'),
      })
      .optional()
      .describe('Written by Schism: `faults` has the outages that the stated problem tolerates.'),
    cluster_config: clusterConfig,
    network_assumptions: networkAssumptions.prefault({}),
    consistency_requirement: checkedLevel.optional(),
    disk: diskConfig.prefault({}),
    duration: duration
      .default(10_000_000)
      .describe(
        'How much virtual time the run lasts; programs may get `recovery_time` after it. ' +
          'Default: 10s, or 500 latencies if longer.',
      ),
    setup: setupCommand.optional(),
    client: clientModule.optional(),
    clients: clientCount.optional(),
    load: clientLoad.optional(),
    calls: clientCalls.optional(),
    kept_requests: keptRequests.optional(),
    checks: serviceChecks.optional(),
    quiet: duration
      .optional()
      .describe('After `duration` the clients stop, and the run continues for this long.'),
    recovery_time: duration
      .optional()
      .describe(
        'How long programs get to make progress after the last fault. Default: 90s. Also the ' +
          'deadline of `eventually` for a protocol or a class, by default at least 5s, and the ' +
          'time before `liveness/clients-are-served` counts attempts, by default at least 20s.',
      ),
    checked_until: z
      .record(z.string(), pause.describe('The duration for which the check was written.'))
      .optional()
      .describe(
        'By id, the checks that end sooner than a run that Schism lengthens, ' +
          'for example because the test data lasts no longer.',
      ),
    usual_run: z
      .strictObject({
        duration: duration.describe("The test's duration."),
        varies: z.boolean().optional().describe('The test has left the duration to the search.'),
        ended_early: z
          .array(z.string())
          .optional()
          .describe('The entries of `checked_until` that Schism has added. Each is a gap.'),
      })
      .optional()
      .describe(
        'Written with a saved run, so that it ends by the rules of its test. ' +
          'Remove it to make the file a test of its own.',
      ),
    max_events: z
      .int()
      .min(1)
      .max(1_000_000_000)
      .default(10_000_000)
      .describe('The run ends after this many events, even if time is left.'),
    seed: z
      .union([z.int().min(0), z.string().min(1).max(100)], {
        error: 'expected a whole number or a word',
      })
      .optional()
      .describe('The same seed gives the same run. Default: the command line chooses one.'),
    workload: workloadConfig.optional(),
    default_clients: z
      .boolean()
      .optional()
      .describe('Written by `run`: it has added `workload`, so a run that serves none only warns.'),
    // Users write it as `workload`; see `withAdapter`.
    adapter_workload: adapterWorkload.optional(),
    retry: retryConfig.prefault({}),
    initial: initial.optional(),
    schedule: schedule.default([]),
    after_schedule: z
      .enum(['continue', 'stop'])
      .default('continue')
      .describe('Whether the run continues after the last step of the schedule.'),
    faults: z.array(timelineEntry).default([]).describe('The timeline of faults, in any order.'),
    allowed_faults: statedFaults
      .optional()
      .describe(
        'The fault model of a scenario whose `faults` is a timeline. It limits what a search or ' +
          'a shrink may add; a single run injects the timeline only.',
      ),
    extra_faults: extraFaults.optional(),
    bounds: statedBounds.optional(),
    total_outages: z
      .boolean()
      .optional()
      .describe(
        'A search also tries a power cut of all nodes, and ten minutes without a network. ' +
          'Default: true for a protocol that `tolerates` them, and for a class unless the test ' +
          'states faults or bounds.',
      ),
    slow_nodes: z
      .boolean()
      .optional()
      .describe(
        'Written by a shrink: any node or message may be late, despite the fault model. ' +
          'A list under `invariants` is then all that is checked.',
      ),
    random_faults: randomFaults.optional(),
    mutants: z
      .array(z.string())
      .default([])
      .describe('Deliberate bugs to enable in the protocol; see `schism list mutants`.'),
    invariants: z
      .array(z.string())
      .min(1)
      .optional()
      .describe(
        'The ids of invariants to check besides the defaults. If the scenario expects one of ' +
          'them to be violated, only these are checked.',
      ),
    skip: z
      .array(z.string())
      .optional()
      .describe('Ids of invariants that are not checked, such as `programs/no-uncaught-error`.'),
    known: knownFailures.optional(),
    strict: strictValue
      .optional()
      .describe(
        'The test is inconclusive if it has a gap, such as a check without evidence, or a search ' +
          'that a time limit ended. Default: these only warn.',
      ),
    early_warnings: z
      .array(z.string())
      .optional()
      .describe(
        'Ids of invariants that check a step and not its result. After a violation of one, the ' +
          'run goes on to look for harm. Without harm, that violation is the failure.',
      ),
    stop_at_warning: stopAtWarning.optional(),
    independent_of_time: z
      .array(z.string())
      .optional()
      .describe(
        'Ids of invariants that must hold however slow nodes and messages are. A failure of one ' +
          'is also shrunk by its events in any order, which gives a much shorter story.',
      ),
    expect: z
      .union(
        [
          outcome,
          z.literal('standstill').describe('Like holds, but no operation has to succeed.'),
          z
            .record(z.string().describe('The id of an invariant.'), outcome)
            .describe('The expected outcome of each named invariant. All others must hold.'),
        ],
        { error: 'expected holds, violates, or { invariant: holds | violates }' },
      )
      .default('holds')
      .describe('The outcome that counts as success: one word for all, or one per invariant.'),
    shows: z
      .array(z.string())
      .optional()
      .describe(
        'The point of the scenario: kinds of notes, or conditions as in `when`, that must occur ' +
          'in this order. Otherwise the run is inconclusive. A search shows a short such run, ' +
          'unless the file states both `seed` and `expect`.',
      ),
    beyond_tolerance: z
      .boolean()
      .default(false)
      .describe(
        'Set it if the scenario deliberately has more failures than the cluster tolerates.',
      ),
    lesson: lesson.optional(),
  })
  .describe('A Schism scenario: a cluster, its network, its faults, and what must hold.');

/** A scenario as read and checked: defaults filled in, durations in microseconds. Plain data. */
export type Scenario = z.output<typeof scenarioSchema> & {
  /** Its `faults` is a fault model, now in `allowed_faults`: a single run draws its timeline. */
  readonly drawsFaults?: true;
  /** It states `faults: []`, and no fault model. */
  readonly hasEmptyTimeline?: true;
  /** Its programs may use UDP, which adds to the default faults. */
  readonly maySendDatagrams?: true;
  /** Its `shows` is a question, for which a search finds a witness. */
  readonly seeksShows?: true;
  /** The retired keys that it has stated, each with the first release that ignores it. */
  readonly retired?: readonly { readonly key: string; readonly since: string }[];
};
/** A scenario as written. */
export type ScenarioInput = z.input<typeof scenarioSchema>;
