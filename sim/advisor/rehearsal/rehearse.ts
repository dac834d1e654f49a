/** Simulates a recommendation, in normal operation and in each of its failure scenarios. */
import { catalogue } from '../../registry/index.ts';
import { assert } from '../../engine/index.ts';
import { loadScenario, prepare, type Scenario, type ScenarioInput } from '../../scenario/index.ts';
import type { Advice } from '../advise.ts';
import type { Trial } from '../trial.ts';
import { measure, type Measured } from './measure.ts';
import { rehearsable } from './smaller.ts';
import { faultyScenario, steadyScenario, type Times } from './stage.ts';
import { ownStage, stageOf, type Stage } from './stages.ts';
import { consistencyOf, figuresOf, recoveryOf } from './summary.ts';
import type { Consistency, Figures, Recovery } from './summary.ts';

/** The result of one failure scenario. */
interface Rehearsed extends Figures, Recovery {
  readonly scenario: string;
  readonly promise: Trial['promise'];
  readonly consistency: Consistency;
  /** The first run, for charts. `times` is null if the scenario injects no fault. */
  readonly sample: { readonly measured: Measured; readonly times: Times | null };
}

export interface Rehearsal {
  /** The protocol's name in the registry. */
  readonly protocol: string;
  /** The number of simulated nodes. A large cluster is scaled down. */
  readonly nodes: number;
  /** Whether the simulation used exactly the recommended configuration. */
  readonly isExact: boolean;
  /** The ways in which the simulation differs from the advice. */
  readonly remarks: readonly string[];
  readonly runs: number;
  readonly seed: string;
  readonly steady: Figures & {
    readonly consistency: Consistency;
    readonly sample: { readonly measured: Measured };
  };
  readonly failures: readonly Rehearsed[];
}

export interface RehearsalOptions {
  readonly seed: string;
  /** The number of runs per scenario. Their seeds are `<seed>-1`, `<seed>-2`, … */
  readonly runs: number;
  /** Known bugs to inject into the protocol. */
  readonly mutants?: readonly string[];
}

/** The number of finished runs, and the total. */
export interface RehearsalProgress {
  readonly done: number;
  readonly of: number;
}

/** Returns the reasons why these mutants cannot be injected, if any. */
export function mutantProblems(asked: Advice, mutants: readonly string[]): readonly string[] {
  const { advice } = rehearsable(asked);
  const loaded = load({
    ...steadyScenario(advice, ownStage(advice)),
    mutants: [...mutants],
  });
  return loaded.ok ? [] : loaded.problems.map(({ message }) => message);
}

/** Runs the whole simulation. The same advice and options give the same result. */
export function rehearse(advice: Advice, options: RehearsalOptions): Rehearsal {
  const runs = rehearsing(advice, options);
  let step = runs.next();
  while (step.done !== true) step = runs.next();
  return step.value;
}

/** Yields before each run, so that the caller can show progress or stop. */
export function* rehearsing(
  asked: Advice,
  { runs, seed, mutants = [] }: RehearsalOptions,
): Generator<RehearsalProgress, Rehearsal> {
  const { advice, isExact, remarks } = rehearsable(asked);
  const { failures, acting } = advice;
  const own = ownStage(advice);
  // If failures are simulated with replicated groups, normal operation is measured with them too.
  const usual = stageOf(own, failures.find(({ trial }) => trial.where !== undefined)?.trial ?? {});
  let done = 0;
  function* play(stage: Stage, input: ScenarioInput): Generator<RehearsalProgress, Measured[]> {
    const scenario = opened({ ...input, mutants: stage === own ? [...mutants] : [] });
    const measured: Measured[] = [];
    for (let i = 1; i <= runs; i++) {
      yield { done: done++, of: runs * (1 + failures.length) };
      measured.push(measure(prepare(scenario, { seed: `${seed}-${i}`, catalogue })));
    }
    return measured;
  }
  const steady = yield* play(usual, steadyScenario(advice, usual));
  const rehearsed: Rehearsed[] = [];
  for (const { scenario, trial } of failures) {
    const stage = stageOf(own, trial);
    const { input, times } = faultyScenario(advice, stage, trial);
    const measured = yield* play(stage, input);
    rehearsed.push({
      scenario,
      promise: trial.promise,
      ...recoveryOf(measured, trial, times),
      ...figuresOf(measured, advice),
      consistency: consistencyOf(measured, stage),
      sample: {
        measured: measured[0] as Measured,
        times: trial.faults.length === 0 ? null : times,
      },
    });
  }
  return {
    protocol: own.protocol,
    nodes: acting.nodes,
    isExact,
    remarks: [
      ...remarks,
      ...(usual === own ? [] : [inTwoParts(own, usual)]),
      ...(mutants.length === 0 ? [] : [`injected bugs: ${mutants.join(', ')}`]),
    ],
    runs,
    seed,
    steady: {
      ...figuresOf(steady, advice),
      consistency: consistencyOf(steady, usual),
      sample: { measured: steady[0] as Measured },
    },
    failures: rehearsed,
  };
}

/**
 * `passed`: every guarantee held. `failed`: one was violated. `inconclusive`: a fault had no
 * target, an invariant was not exercised, or the configuration had to be scaled down.
 */
export function verdictOf(rehearsal: Rehearsal): 'passed' | 'failed' | 'inconclusive' {
  const { steady, failures, isExact } = rehearsal;
  const held = [steady, ...failures].map(({ consistency }) => consistency.held);
  const recovered = failures.map((failure) => failure.recovered);
  const isServed = steady.operations > 0;
  if (!isServed || held.includes(false) || recovered.includes(false)) return 'failed';
  const isTested = isExact && !held.includes(null) && !recovered.includes(null);
  return isTested ? 'passed' : 'inconclusive';
}

/** Loads a generated scenario. A problem in it is an internal error. */
function opened(input: ScenarioInput): Scenario {
  const loaded = load(input);
  const problems = loaded.ok ? '' : loaded.problems.map(({ message }) => message).join('; ');
  assert(loaded.ok, `the generated scenario is valid ${problems}`);
  return loaded.scenario;
}

function load(input: ScenarioInput) {
  return loadScenario(JSON.stringify(input), { file: 'rehearsal', catalogue });
}

function inTwoParts(own: Stage, usual: Stage): string {
  return (
    `routing is simulated with ${own.protocol}, with each range on one node; replicated ranges ` +
    `are simulated with ${usual.protocol}, with fixed routes`
  );
}
