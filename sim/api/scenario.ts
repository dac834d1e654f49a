/** The public names of `schism/scenario`. */
export { editScenario } from '../scenario/index.ts';
export type {
  ClusterFacts,
  Edit,
  MutantEntry,
  ProtocolEntry,
  Scenario,
  ScenarioInput,
  ScriptCommand,
} from '../scenario/index.ts';
export { parseDuration } from '../support/values/index.ts';
export type { ClassRules, NodeRules, WithKeysAndTime } from '../rules/index.ts';
