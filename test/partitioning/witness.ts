/** Runs scenarios, and the scripts of mutants without their mutant. */
import { expect } from 'vitest';
import type { RangeState } from '../../protocols/partitioning/ranges/state.ts';
import type { World } from '../../sim/engine/index.ts';
import { mutants } from '../../sim/load/registry/catalogue.ts';
import { scriptScenario } from '../../sim/load/registry/mutant-scenarios.ts';
import type { MutantEntry, ScenarioInput } from '../../sim/scenario/index.ts';
import { writeYaml } from '../../sim/scenario/write/yaml.ts';
import { runText } from '../helpers/scenario-run.ts';

export function played(scenario: object, look?: (world: World) => void) {
  const world = runText(writeYaml(scenario), '1', look);
  world.finish();
  return world;
}

export const rangeState = (world: World, node: number) => world.nodes[node]?.state as RangeState;

/** The mutant's script as a scenario that goes on afterwards, with all default invariants. */
export function witness(id: string) {
  const mutant = mutants().find((one) => one.id === id) as MutantEntry;
  const script = scriptScenario(mutant) as ScenarioInput;
  const { invariants: _invariants, after_schedule: _after, mutants: _mutants, ...rest } = script;
  return { ...rest, duration: '4s', expect: 'holds' };
}

/** The answer to the scenario's first scan, in a run that has no violation. */
export function scanAnswer(scenario: object) {
  let answer: unknown;
  const world = played(scenario, ({ nodes }) => {
    answer ??= nodes
      .flatMap(({ scriptAnswers = [] }) => scriptAnswers)
      .map(({ response }) => 'value' in response && response.value)
      .find(Array.isArray);
  });
  expect(world.violation).toBeNull();
  return answer;
}
