/** What a program written for release 69c25a8 adds to that of a778554, which it could use too. */
import { check, observe, register, search, simulate } from 'schism';
import type { FaultName, ProgramOptions, Searched, SearchOptions } from 'schism';
import type { Simulated, SimulateOptions } from 'schism';
import type { DiskRefusal } from 'schism/engine';
import { isSimulated, operation, type Input } from 'schism/observe';
import { BundleError, type Cluster, type Programs, type ProgramState } from 'schism/programs';
import type { Rule, Rules, Shown } from 'schism/programs';
import type { ProgramConfig, ProgramsConfig, Scenario } from 'schism/scenario';
import type { LinkFaults } from 'schism/shrink';
import { advise, calculateQuorum, ConsistentHashRing, contextSchema } from 'schism/spec';
import { defaultRetry, outputOf, retryDelayMs, validateClusterConfig } from 'schism/spec';
import type { AdviceOutput, ClusterAnswer, ClusterQuestion, RetryConfig } from 'schism/spec';
import { http, mqtt, postgres, redis, type StandIn } from 'schism/stand-ins';
import type { Moment } from 'schism/trace';
import { program as earlier } from '../a778554/program.ts';
import { protocols } from './protocols.ts';

/** A table over a union fails to compile when the union gains or loses an alternative. */
type Each<Union extends string> = Record<Union, 1>;

export const unions = [
  { failing: 1, full: 1 } satisfies Each<DiskRefusal>,
  { 'as configured': 1, calm: 1, doubled: 1 } satisfies Each<LinkFaults>,
  { start: 1, event: 1, end: 1 } satisfies Each<Moment>,
  { causal: 1, eventual: 1, linearizable: 1, sequential: 1 } satisfies Each<
    NonNullable<SimulateOptions['consistency']>
  >,
];

type Maybe<Value> = Value | undefined;

/** Each reader states the type of every field that it reads. */
export const readers = {
  options: (it: SimulateOptions): [Maybe<string>, Maybe<string>, Maybe<number>, Maybe<number>] => [
    it.time,
    it.duration,
    it.runs,
    it.seed,
  ],
  program: (it: ProgramOptions): [string | StandIn, Maybe<number>, Maybe<string>] => [
    it.run,
    it.count,
    it.restart,
  ],
  simulated: (it: Simulated): [number, number] => [it.runs, it.seed],
  search: (it: SearchOptions): [Maybe<string | number>, Maybe<number>] => [it.seed, it.jobs],
  searched: (it: Searched): [string, number, number, Maybe<string>, Maybe<string | null>] => [
    it.seed,
    it.runs,
    it.events,
    it.found?.invariant,
    it.found?.trace,
  ],
  standIn: (it: StandIn): [string, Readonly<Record<string, unknown>>] => [it.standIn, it.options],
  shown: (it: Shown): [string, unknown] => [it.id, it['balance']],
  state: (it: ProgramState): [string, object, readonly string[], Maybe<number | null>] => [
    it.program,
    it.shown,
    it.said,
    it.ended?.code,
  ],
  cluster: (it: Cluster): [ProgramsConfig, string, string] => [
    it.programs,
    it.folder,
    it.histories.id,
  ],
  scenario: (it: Scenario): [Maybe<ProgramsConfig>, Maybe<string>] => [it.programs, it.always],
  config: (it: ProgramConfig): [string, number, readonly string[]] => [it.run, it.count, it.next],
  error: (it: unknown): string | null => (it instanceof BundleError ? it.message : null),
  advice: (it: AdviceOutput): [string, number, string[]] => [
    it.protocol.name,
    it.configuration.quorum_size,
    it.failure_scenarios.map(({ recovery }) => recovery),
  ],
};

export const standIns: StandIn[] = [
  redis({ port: 6380, append_only: 'always' }),
  postgres({ port: 5433, schema: 'create table t (n int)' }),
  mqtt({ sessions: 'disk' }),
  http([{ path: '/pay', status: 201, body: { paid: true }, delay_ms: 5 }], 8080),
];

export const faults: readonly FaultName[] = [
  'break',
  'clock',
  'crash',
  'delay',
  'disk',
  'kill',
  'loss',
  'one-way',
  'partition',
  'pause',
  'stop',
  'torn-write',
  'upgrade',
];

const covered: Rule = ({ account = [] }: Programs) => account.every((one) => !one['overdrawn']);
const rules: Rules = { covered };

export function searchFile(path: string): Promise<Searched> {
  const options: SearchOptions = { runs: 10, time: '1m', seed: 'a word', jobs: 1, out: 'out' };
  return search(path, options);
}

/** A correct test: its rule reads a value that appears only on error, and it has few runs. */
function test(): Promise<Simulated> {
  const account: ProgramOptions = { run: './account.mjs', env: { LIMIT: 0 }, restart: '1s' };
  const options: SimulateOptions<'account'> = {
    programs: { account },
    faults: ['crash', 'kill', 'pause', 'clock', 'disk', 'torn-write'],
    always: rules,
    eventually: { spent: ({ account }) => account[0]?.['balance'] === 0 || 'there is money left' },
    consistency: 'linearizable',
    runs: 2,
    seed: 1,
    time: '2m',
    duration: '4s',
  };
  return simulate(options);
}

export async function program(): Promise<object> {
  const question: ClusterQuestion = { nodes: 5, failureTolerance: 3 };
  const answer: ClusterAnswer = validateClusterConfig(question);
  const retry: RetryConfig = { ...defaultRetry, jitterFactor: 0 };
  const context = contextSchema.parse({ problem_type: 'consensus', cluster_config: { nodes: 5 } });
  const ring = new ConsistentHashRing({ virtualNodes: 8 });
  ring.addNode('a');
  const read: Input = { type: 'read', key: 'x' };
  const value: number = await operation(read, () => 5);
  observe({ value });
  return {
    ...earlier(),
    protocols: protocols.length,
    quorums: [calculateQuorum(5), outputOf(advise(context)).configuration.quorum_size],
    spec: [answer.valid, retryDelayMs(retry, 3, () => 0), ring.getNode('key')],
    outside: [isSimulated(), value, check([], register()).verdict],
    simulated: readers.simulated(await test()),
  };
}
