/** What a program written for release d006f2f7 adds to that of 69c25a8, which it could use too. */
import { simulate, type ClientTools, type ComposeOptions, type Covered } from 'schism';
import type { FaultName, Faults, FinalTools, ProgramOptions, Searched } from 'schism';
import type { SearchOptions, Simulated, SimulateOptions } from 'schism';
import type { Invariant, LatencyShape, Panel, RaftObservation, World } from 'schism/engine';
import type { FaultPlansOptions, Schedule, SchedulesOptions, Subject } from 'schism/property';
import type { Cluster, Programs, RuleTime, TimedRule, TimedRules } from 'schism/programs';
import type { Expectation, ProtocolEntry, Scenario, ScenarioInput } from 'schism/scenario';
import type { ScriptStep } from 'schism/scenario';
import type { Exploration, Found, Scope, Search } from 'schism/search';
import type { Shrunk } from 'schism/shrink';
import { postgres, redis, s3, sentinel, smtp, type StandIn } from 'schism/stand-ins';
import type { ReplayReport } from 'schism/trace';
import { program as earlier } from '../69c25a8/program.ts';

/** A table over a union fails to compile when the union gains or loses an alternative. */
type Each<Union extends string> = Record<Union, 1>;
type Maybe<Value> = Value | undefined;
type Check = NonNullable<SimulateOptions['checks']>[number];

export const unions = [
  {
    blackhole: 1,
    break: 1,
    clock: 1,
    'clock-drift': 1,
    crash: 1,
    delay: 1,
    disk: 1,
    dns: 1,
    duplicate: 1,
    kill: 1,
    loss: 1,
    'new-address': 1,
    'one-way': 1,
    partition: 1,
    pause: 1,
    reorder: 1,
    'replay-old': 1,
    stop: 1,
    'torn-write': 1,
    upgrade: 1,
  } satisfies Each<FaultName>,
  { exponential: 1, fixed: 1, 'heavy-tail': 1, normal: 1, uniform: 1 } satisfies Each<LatencyShape>,
  { 'graceful-shutdown': 1, 'no-exit': 1, 'no-hang': 1, recovery: 1 } satisfies Each<Check>,
  { always: 1, eventually: 1 } satisfies Each<NonNullable<Invariant['kind']>>,
  { holds: 1, violates: 1, standstill: 1 } satisfies Each<Extract<Scenario['expect'], string>>,
  { all: 1, each: 1 } satisfies Each<Expectation['type']>,
];

export function kindsIn(faults: Faults): string[] {
  return Array.isArray(faults) ? (faults as FaultName[]) : Object.keys(faults);
}

export function readyText({ ready }: ProgramOptions): string {
  if (ready === undefined || ready === 'exit') return String(ready);
  return 'port' in ready ? ready.port.toFixed() : ready.url;
}

export function stepText(step: ScriptStep): string {
  if (step.type === 'run') return step.forUs.toFixed();
  if (step.type === 'fault') return step.fault.kind;
  return step.type === 'perform' ? step.event : step.type;
}

type Counts = Readonly<Record<string, number>>;

/** Each reader states the type of every field that it reads. */
export const readers = {
  covered: (it: Covered): [number, number, Counts, Counts, Maybe<Counts>, boolean | null] => [
    it.runs,
    it.virtualMs,
    it.faults,
    it.operations,
    it.requests,
    it.newStates,
  ],
  results: (it: Simulated | Searched): [Covered, Maybe<readonly string[]>] => [
    it.covered,
    it.covered.engines,
  ],
  options: (it: SimulateOptions): [Maybe<Faults>, Maybe<string>, Maybe<number>, Maybe<string>] => [
    it.faults,
    it.setup,
    it.clients,
    it.quiet,
  ],
  more: (it: SimulateOptions): [Maybe<readonly string[]>, Maybe<string>, Maybe<AbortSignal>] => [
    it.skip,
    it.strategy,
    it.signal,
  ],
  rule: (it: SimulateOptions, programs: Programs, time: RuleTime): Maybe<boolean | string> =>
    it.sometimes?.['a title']?.(programs, time),
  cluster: (it: Cluster): [TimedRules, Maybe<TimedRules>, Maybe<readonly string[]>] => [
    it.always,
    it.sometimes,
    it.named,
  ],
  nodes: (it: Cluster): Maybe<string[]> => it.arrange?.([]).map(({ id, program }) => id + program),
  input: (it: ScenarioInput): [Maybe<string>, Maybe<string>, Maybe<string>] => [
    it.name,
    it.client,
    it.state_machine,
  ],
  scenario: (it: Scenario): [string, Maybe<string>, Maybe<string>, Maybe<string>] => [
    it.name,
    it.sometimes,
    it.maelstrom?.bin,
    it.test?.file,
  ],
  entry: (it: ProtocolEntry, world: World): [void, Maybe<Promise<void> | null>] => [
    it.awaitReady?.(world),
    it.settle?.(),
  ],
  subject: (it: Subject): [Maybe<readonly string[]>, Scenario] => [it.remarks, it.scenario],
  panel: (it: Panel): Maybe<readonly string[]> => it.leadFields,
  explored: (it: Exploration): Maybe<Counts> => it.tally,
  found: (it: Found): [Maybe<number>, Maybe<number>] => [it.faultFreeFrom, it.timeline?.durationUs],
  scope: (it: Scope): Maybe<readonly string[]> => it.faults?.crash,
  schedule: (it: Schedule): Maybe<Shrunk | null> => it.minimized?.shrunk,
  replayed: (it: ReplayReport): string | null => it.notAsked,
};

/** A search may count under names of its own. */
export const counting: Pick<Search, 'count'> = {
  count(world, tally) {
    tally['my events'] = (tally['my events'] ?? 0) + world.counters.events;
  },
};

export const standIns: StandIn[] = [
  postgres({ engine: 'pglite', extensions: [], databases: ['shop'] }),
  redis({ replica_of: 'cache:6379', min_replicas_to_write: 1, save: '' }),
  sentinel({ name: 'main', primary: 'cache:6379', quorum: 2 }),
  smtp({ port: [25, 587], starttls: true }),
  s3({ buckets: ['files'] }),
];

export const server: RaftObservation = {
  role: 'leader',
  term: 2,
  commitIndex: 1,
  log: [{ term: 1, index: 1 }],
};

export const scenario: ScenarioInput = {
  protocol: 'raft',
  cluster_config: { nodes: 3 },
  network_assumptions: { shape: 'exponential' },
  allowed_faults: { crash: ['n1'], partition: true },
  skip: ['raft/log-matching'],
  expect: 'standstill',
};

export const options: [SearchOptions, SchedulesOptions, FaultPlansOptions] = [
  { faults: ['crash'], signal: new AbortController().signal },
  { faults: { crash: true } },
  { kinds: ['kill', 'clock-drift'] },
];

const client = async ({ id, pick, note }: ClientTools): Promise<void> => {
  const { status } = await fetch(`http://api/${pick('a', 'b')}`);
  note(id, status);
};

export function testService(): Promise<Simulated>[] {
  const compose: ComposeOptions = {
    compose: { file: ['compose.yaml'], env_file: '.env', profiles: ['test'], without: ['proxy'] },
    machine: 'mild',
    checks: ['no-exit', 'recovery'],
    client,
    finally: ({ noted }: FinalTools) => noted('client-1'),
  };
  return [
    simulate(compose),
    simulate({
      programs: {
        db: { run: postgres() },
        api: { run: 'npm start', cwd: '..', hosts: ['shop'], ready: { port: 80 }, after: ['db'] },
      },
      faults: { kill: ['api'], pause: ['db-1'], partition: true },
      machine: { split_writes: false, strict_sync: true },
      setup: 'npm run migrate',
      client,
      clients: 3,
      quiet: '2s',
      finally: ({ noted }) => noted('client-1').length,
    }),
  ];
}

const spent: TimedRule = ({ account = [] }, { nowMs, sinceFaultMs }) =>
  nowMs >= sinceFaultMs && account.some(({ balance }) => balance === 0);

export async function program(): Promise<object> {
  const { covered } = await simulate({
    programs: { account: { run: '../69c25a8/account.mjs', env: { LIMIT: 0 } } },
    faults: { kill: ['account'] },
    machine: 'harsh',
    sometimes: { spent },
    skip: ['programs/comes-back'],
    strategy: 'timelines',
    runs: 2,
    seed: 1,
    time: '2m',
    duration: '3s',
  });
  return { ...(await earlier()), covered: [covered.runs, Object.keys(covered.faults)] };
}
