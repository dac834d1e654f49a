/** Puts a recommendation to the test in the simulator, and each of its failure scenarios. */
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

/** What became of one failure scenario. */
interface Rehearsed extends Figures, Recovery {
  readonly scenario: string;
  readonly promise: Trial['promise'];
  readonly consistency: Consistency;
  /** For pictures: of the first run; `times` null: it takes no fault. */
  readonly sample: { readonly measured: Measured; readonly times: Times | null };
}

export interface Rehearsal {
  /** Its name in the registry. */
  readonly protocol: string;
  /** How many nodes took part: of a large cluster a smaller one is rehearsed. */
  readonly nodes: number;
  /** Whether they had the configuration that is recommended, all of its numbers. */
  readonly isExact: boolean;
  /** In what the rehearsal is simpler than the advice, as sentences. */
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
  /** Runs of each scenario: seeds are `<seed>-1`, `<seed>-2`, … */
  readonly runs: number;
  /** Documented errors that the protocol is given: what would an implementation with them do? */
  readonly mutants?: readonly string[];
}

/** How many runs are over. */
export interface RehearsalProgress {
  readonly done: number;
  readonly of: number;
}

/** Why the protocol cannot be given these errors here, as sentences; none: it can. */
export function mutantProblems(asked: Advice, mutants: readonly string[]): readonly string[] {
  const { advice } = rehearsable(asked);
  const loaded = load({
    ...steadyScenario(advice, ownStage(advice)),
    mutants: [...mutants],
  });
  return loaded.ok ? [] : loaded.problems.map(({ message }) => message);
}

/** Runs to the end; the same advice and options give the same result. */
export function rehearse(advice: Advice, options: RehearsalOptions): Rehearsal {
  const runs = rehearsing(advice, options);
  let step = runs.next();
  while (step.done !== true) step = runs.next();
  return step.value;
}

/** The same, with a pause before each run. */
export function* rehearsing(
  asked: Advice,
  { runs, seed, mutants = [] }: RehearsalOptions,
): Generator<RehearsalProgress, Rehearsal> {
  const { advice, isExact, remarks } = rehearsable(asked);
  const { failures, acting } = advice;
  const own = ownStage(advice);
  // Where the loss of nodes is tried among replicated groups, operations are measured there, too.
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
      ...(mutants.length === 0 ? [] : [`the protocol has the errors ${mutants.join(', ')}`]),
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
 * `passed`: every promise was kept. `failed`: one was not. `inconclusive`: a fault found nobody, an
 * invariant was not put to the test, or the recommended configuration was too large for it.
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

/** A scenario that we made ourselves has to be right. */
function opened(input: ScenarioInput): Scenario {
  const loaded = load(input);
  const problems = loaded.ok ? '' : loaded.problems.map(({ message }) => message).join('; ');
  assert(loaded.ok, `the scenario of a rehearsal can be used ${problems}`);
  return loaded.scenario;
}

function load(input: ScenarioInput) {
  return loadScenario(JSON.stringify(input), { file: 'rehearsal', catalogue });
}

function inTwoParts(own: Stage, usual: Stage): string {
  return (
    `the routing is that of ${own.protocol}, with each range on one node; the replicated ranges ` +
    `are those of ${usual.protocol}, with fixed routes`
  );
}
