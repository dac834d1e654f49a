/** A program written for release a778554. It reads as well as writes the types of every import. */
import type { Completion, EndReason, Invariant, NodeStatus, Observer } from 'schism/engine';
import { run, timed, World, type Response, type RunResult } from 'schism/engine';
import type { Verdict as Delivery, Violation, WorldConfig } from 'schism/engine';
import { check, register, type CheckRequest, type CheckResult } from 'schism/history';
import type { CausalLevel, TransactionModel, Verdict } from 'schism/history';
import { faultPlans, schedules, subject, type FaultPlansOptions } from 'schism/property';
import type { Kept, OperationKind, PlanKind, Schedule, SchedulesOptions } from 'schism/property';
import type { Subject, SubjectInput } from 'schism/property';
import { editScenario, formatProblems, loadScenario, parseDuration } from 'schism/scenario';
import type { Edit, Exhaustion, Expectation, Loaded, Problem } from 'schism/scenario';
import type { Prepared, ProtocolEntry, Scenario, ScenarioInput } from 'schism/scenario';
import { defaultPortfolio, explore, scopeFor } from 'schism/search';
import type { Budget, Exploration, Found, Scope, Search } from 'schism/search';
import { variantOf, type Shrunk, type Story, type Variant, type Weather } from 'schism/shrink';
import { readTrace, Recorder, type ReplayReport, type Trace } from 'schism/trace';

/** A table over a union fails to compile when the union gains or loses an alternative. */
type Each<Union extends string> = Record<Union, 1>;

export const unions = [
  { events: 1, interrupted: 1, quiet: 1, time: 1, violation: 1 } satisfies Each<EndReason>,
  { down: 1, paused: 1, up: 1 } satisfies Each<NodeStatus>,
  { pass: 1, drop: 1, deliver: 1 } satisfies Each<Delivery['kind']>,
  { valid: 1, invalid: 1, unknown: 1 } satisfies Each<Verdict>,
  { CC: 1, CCv: 1, CM: 1 } satisfies Each<CausalLevel>,
  { 'list-append': 1, 'rw-register': 1 } satisfies Each<TransactionModel>,
  { append: 1, counter: 1, register: 1 } satisfies Each<OperationKind>,
  { crash: 1, delay: 1, loss: 1, 'one-way': 1, partition: 1, pause: 1 } satisfies Each<PlanKind>,
  { 'as configured': 1, calm: 1, doubled: 1 } satisfies Each<Weather>,
  { continue: 1, stop: 1 } satisfies Each<Scenario['after_schedule']>,
  { timed: 1, untimed: 1 } satisfies Each<Trace['header']['order']>,
  { causal: 1, eventual: 1, linearizable: 1, sequential: 1 } satisfies Each<
    NonNullable<ScenarioInput['consistency_requirement']>
  >,
];

export function completionText(completion: Completion): string {
  switch (completion.type) {
    case 'ok':
      return JSON.stringify(completion.value);
    case 'fail':
    case 'info':
      return completion.error;
  }
}

export function responseText(response: Response): string {
  switch (response.type) {
    case 'ok':
      return JSON.stringify(response.value);
    case 'error':
      return response.code;
  }
}

export function expected(expectation: Expectation, id: string): 'holds' | 'violates' | undefined {
  switch (expectation.type) {
    case 'all':
      return expectation.outcome;
    case 'each':
      return expectation.of.get(id);
  }
}

/** Each reader states the type of every field that it reads. */
export const readers = {
  violation: (it: Violation): [string, string, number, number, string | null, string[]] => [
    it.invariant,
    it.message,
    it.event,
    it.at,
    it.node,
    it.facts.map(({ text }) => text),
  ],
  result: (it: RunResult): [EndReason, Violation | null, number, number] => [
    it.reason,
    it.violation,
    it.events,
    it.virtualUs,
  ],
  checked: (it: CheckResult): [Verdict, string, number, readonly string[] | undefined] => [
    it.verdict,
    it.algorithm,
    it.operations,
    it.counterexample?.because,
  ],
  scenario: (it: Scenario): [string, string, number, number, number, readonly string[]] => [
    it.name,
    it.protocol,
    it.duration,
    it.max_events,
    it.cluster_config.nodes,
    it.mutants,
  ],
  input: (it: ScenarioInput): [string | undefined, string | undefined] => [
    it.description,
    it.duration,
  ],
  problem: (it: Problem): [string, number, number, string] => [
    it.file,
    it.line,
    it.column,
    it.message,
  ],
  prepared: (it: Prepared): [ProtocolEntry, WorldConfig, number, number] => [
    it.entry,
    it.world,
    it.limits.untilUs,
    it.limits.maxEvents,
  ],
  entry: (it: ProtocolEntry): [string, string, readonly Invariant[]] => [
    it.name,
    it.description,
    it.invariants,
  ],
  exhaustion: (it: Exhaustion): boolean => it.symmetric,
  found: (it: Found): [number, string, string, Violation, boolean] => [
    it.run,
    it.arm,
    it.worldSeed,
    it.violation,
    it.atEnd,
  ],
  explored: (it: Exploration): [number, number, ReadonlySet<number>, Found | null] => [
    it.runs,
    it.events,
    it.states,
    it.found,
  ],
  shrunk: (it: Shrunk): [number, Variant, boolean, number] => [
    it.steps.length,
    it.variant,
    it.isMinimal,
    it.replays,
  ],
  story: (it: Story): string[] => [it.title, ...it.facts, ...it.lines.map(({ label }) => label)],
  schedule: (it: Schedule): [string, Violation | null, boolean, Kept | null] => [
    it.seed,
    it.violation,
    it.holds(),
    it.keep(),
  ],
  kept: (it: Kept): [string, Uint8Array, Trace] => [it.text, it.bytes, it.trace],
  replayed: (it: ReplayReport): [number, string, number | undefined] => [
    it.events,
    it.hash,
    it.divergence?.index,
  ],
  trace: ({ header, events, footer }: Trace): [2, string, string[], number[], string?] => [
    header.format,
    header.scenario.text,
    header.nodes,
    events.map(({ at }) => at),
    footer?.hash ?? '',
  ],
};

const input: SubjectInput = {
  protocol: 'raft',
  cluster_config: { nodes: 3 },
  duration: '1s',
  workload: { clients: 1, operations: 'register' },
  faults: [{ at: '500ms', crash: 'n1', for: '100ms' }],
  expect: 'holds',
};

export const written: ScenarioInput = { ...input, name: 'a crash', protocol: 'raft' };

function recorded(raft: Subject): Trace | null {
  const parts: Uint8Array[] = [];
  const about = { engine: '0.1.0', file: raft.file, text: raft.text, mutants: [] };
  const recorder = new Recorder(about, timed, (part) => parts.push(part));
  const observer: Observer = recorder;
  const { world: config, limits } = raft.prepare('1');
  const world = new World(config, recorder.strategy, observer);
  recorder.begin(world);
  recorder.finish(run(world, limits).reason);
  return readTrace(Buffer.concat(parts)).trace;
}

export function arbitraries(raft: Subject): unknown[] {
  const plans: FaultPlansOptions = { nodes: 3, withinMs: 500, most: 2, kinds: ['crash', 'loss'] };
  const options: SchedulesOptions = { portfolio: defaultPortfolio, scope: { crashes: 1 } };
  return [faultPlans(plans), schedules(raft, options)];
}

export function program(): object {
  const raft = subject(input);
  const edits: Edit[] = [{ path: ['duration'], value: 'soon' }];
  const { file, catalogue } = raft;
  const loaded: Loaded = loadScenario(editScenario(raft.text, edits), { file, catalogue });
  const scope: Scope = { ...scopeFor(3, false), crashes: 1 };
  const search: Search = {
    makeWorld: (seed, strategy) => new World(raft.prepare(seed).world, strategy),
    scope,
    portfolio: defaultPortfolio,
    seed: '1',
  };
  const budget: Budget = { runs: 3 };
  const { runs, found } = explore(search, budget);
  const request: CheckRequest = { consistency: 'linearizable', counterexample: true };
  const read = { client: 'a', input: { type: 'read' }, invokedAt: 1, completedAt: 2 };
  return {
    durationUs: parseDuration('1.5s'),
    isRefused: !loaded.ok && formatProblems(loaded.problems).includes('soon'),
    searched: { runs, found },
    nodes: variantOf(raft.prepare('1').world).nodes,
    ended: recorded(raft)?.footer?.reason,
    verdict: check([{ ...read, outcome: 'ok', output: 7 }], register(), request).verdict,
  };
}
