/** Simulates a recommendation, in normal operation and in each of its failure scenarios. */
import { catalogue } from '../../../load/registry/index.ts';
import { assert } from '../../../engine/index.ts';
import { checkSource, Draft, prepare } from '../../../scenario/index.ts';
import type { Scenario, ScenarioInput } from '../../../scenario/index.ts';
import { defaultSetup, type Advice, type Trial } from '../../../advisor/index.ts';
import { figuresOf, type Figures } from './figures.ts';
import { measure, type Measured } from './measure.ts';
import { scaleDown, type Limit } from './scale-down.ts';
import { faultyScenario, steadyScenario, type Times } from './scenarios.ts';
import { consistencyOf, recoveryOf } from './summary.ts';
import type { Consistency, Recovery } from './summary.ts';

/** The result of one failure scenario. */
interface FailureResult extends Figures, Recovery {
  readonly scenario: string;
  readonly promise: Trial['promise'];
  readonly consistency: Consistency;
  /** The first run, for charts. `times` is null if the scenario injects no fault. */
  readonly sample: { readonly measured: Measured; readonly times: Times | null };
}

export interface AdviceSimulation {
  /** The protocol's name in the registry. */
  readonly protocol: string;
  /** The number of simulated nodes. A large cluster is scaled down. */
  readonly nodes: number;
  /** Whether the simulation used exactly the recommended configuration. */
  readonly isExact: boolean;
  /** The ways in which the simulation differs from the advice. */
  readonly remarks: readonly string[];
  /** The requirements that were scaled down. */
  readonly limits?: readonly Limit[];
  readonly runs: number;
  readonly seed: string;
  readonly steady: Figures & {
    readonly consistency: Consistency;
    readonly sample: { readonly measured: Measured };
  };
  readonly failures: readonly FailureResult[];
}

export interface SimulationOptions {
  readonly seed: string;
  /** The number of runs per scenario. Their seeds are `<seed>-1`, `<seed>-2`, … */
  readonly runs: number;
  /** Known bugs to inject into the protocol. */
  readonly mutants?: readonly string[];
}

/** The number of finished runs, and the total. */
export interface SimulationProgress {
  readonly done: number;
  readonly of: number;
}

/** Returns the reasons why these mutants cannot be injected, if any. */
export function mutantProblems(asked: Advice, mutants: readonly string[]): readonly string[] {
  const { advice } = scaleDown(asked);
  const loaded = load({
    ...steadyScenario(advice, defaultSetup(advice)),
    mutants: [...mutants],
  });
  return loaded.ok ? [] : loaded.problems.map(({ message }) => message);
}

/** Yields before each run, so that the caller can show progress or stop. */
export function* simulationSteps(
  asked: Advice,
  { runs, seed, mutants = [] }: SimulationOptions,
): Generator<SimulationProgress, AdviceSimulation> {
  const { advice, isExact, remarks, limits } = scaleDown(asked);
  const { failures, participants } = advice;
  const setup = defaultSetup(advice);
  let done = 0;
  function* runAll(input: ScenarioInput): Generator<SimulationProgress, Measured[]> {
    const scenario = opened({ ...input, mutants: [...mutants] });
    const measured: Measured[] = [];
    for (let i = 1; i <= runs; i++) {
      yield { done: done++, of: runs * (1 + failures.length) };
      measured.push(measure(prepare(scenario, { seed: `${seed}-${i}`, catalogue })));
    }
    return measured;
  }
  const steady = yield* runAll(steadyScenario(advice, setup));
  const results: FailureResult[] = [];
  for (const { scenario, trial } of failures) {
    const { input, times } = faultyScenario(advice, setup, trial);
    const measured = yield* runAll(input);
    results.push({
      scenario,
      promise: trial.promise,
      ...recoveryOf(measured, trial, times),
      ...figuresOf(measured),
      consistency: consistencyOf(measured, setup),
      sample: {
        measured: measured[0] as Measured,
        times: trial.faults.length === 0 ? null : times,
      },
    });
  }
  return {
    protocol: setup.protocol,
    nodes: participants.nodes,
    isExact,
    remarks: [
      ...remarks,
      ...(participants.partitionProbability > 0 ? [partitionsRemark(steady)] : []),
      ...(mutants.length === 0 ? [] : [`injected bugs: ${mutants.join(', ')}`]),
    ],
    limits,
    runs,
    seed,
    steady: {
      ...figuresOf(steady),
      consistency: consistencyOf(steady, setup),
      sample: { measured: steady[0] as Measured },
    },
    failures: results,
  };
}

/** With fewer partitions, the runs may have missed the kinds that stop the service. */
const ENOUGH_PARTITIONS = 24;

function partitionsRemark(steady: readonly Measured[]): string {
  const total = steady.reduce((sum, { partitions }) => sum + partitions, 0);
  const doubt =
    total < ENOUGH_PARTITIONS ? ', too few to trust its availability: raise --runs' : '';
  return `normal operation had ${total} random partition${total === 1 ? '' : 's'}${doubt}`;
}

/**
 * `passed`: every guarantee held. `failed`: one was violated. `inconclusive`: a fault had no
 * target, an invariant was not exercised, or the configuration had to be scaled down.
 */
export function verdictOf(simulation: AdviceSimulation): 'passed' | 'failed' | 'inconclusive' {
  const { steady, failures, isExact } = simulation;
  const held = [steady, ...failures].map(({ consistency }) => consistency.held);
  const recovered = failures.map((failure) => failure.recovered);
  const isServed = steady.operations > 0;
  if (!isServed || held.includes(false) || recovered.includes(false)) return 'failed';
  const isTested = isExact && !held.includes(null) && !recovered.includes(null);
  return isTested ? 'passed' : 'inconclusive';
}

/** How to get a verdict in place of `inconclusive`. Null if there is one. */
export function remedyOf(simulation: AdviceSimulation): string | null {
  if (verdictOf(simulation) !== 'inconclusive') return null;
  const { isExact, limits = [] } = simulation;
  if (isExact) return 'the runs of this seed left a fault or a check out; try another --seed';
  const values = limits.map(({ key, value }) => `${key}: ${value}`).join(' and ');
  return `the configuration was scaled down; to simulate one at full scale, set ${values}`;
}

/** Loads a generated scenario. A problem in it is an internal error. */
function opened(input: ScenarioInput): Scenario {
  const loaded = load(input);
  const problems = loaded.ok ? '' : loaded.problems.map(({ message }) => message).join('; ');
  assert(loaded.ok, `the generated scenario is valid ${problems}`);
  return loaded.scenario;
}

function load(input: ScenarioInput) {
  return checkSource(Draft.of(input).source('simulation'), { file: 'simulation', catalogue });
}
