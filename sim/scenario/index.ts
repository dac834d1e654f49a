/** Scenarios: load, check, prepare, write. */
export type {
  Catalogue,
  ClusterFacts,
  ModelChecking,
  InitialAcceptor,
  InitialBallot,
  InitialNode,
  InitialProblem,
  MutantEntry,
  OptionProblem,
  ProtocolEntry,
  ScriptCommand,
  StatedPromises,
  Timeout,
} from './catalogue.ts';
export { coerceSpelling } from './check/coerce.ts';
export { brokenRules } from './check/cluster-rules.ts';
export { shapeProblems, type Located } from './check/issues.ts';
export { formatProblems, sortProblems, type Problem } from './check/problems.ts';
export { LONGEST_TEXT, readSource, type Source } from './check/source.ts';
export { resolveFaults, statedFaults, type StatedFaults } from './fault-model.ts';
export { hasRandomByzantineFaults, liarsIn, mayLie } from './byzantine.ts';
export {
  checkSource,
  filesNamedIn,
  loadScenario,
  moduleNamedIn,
  pathAt,
  ruleModulesOf,
  stateMachineIn,
  type LoadOptions,
} from './load.ts';
export { initialNode } from './prepare/initial.ts';
export { showsOf, type Sequence } from './prepare/shows.ts';
export { promisesOf, untoleratedFaults, type Promises } from './promises.ts';
export { RULE_KINDS, plainIds, withRuleIds, type PlainIds, type RuleKind } from './rules.ts';
export { unusedKeys, type KindOfNodes, type UnusedKey } from './key-uses.ts';
export { classKind, entryIn, nodeKindOf } from './node-kind.ts';
export type {
  CachedResult,
  ClientCall,
  NodeKind,
  PlannedRequests,
  WithNodes,
} from './node-kind.ts';
export { topologyOf } from './prepare/topology.ts';
export { drawMachine } from './prepare/machine.ts';
export { factsOf, USUAL_FACTS } from './prepare/facts.ts';
export { expectationOf, prepare } from './prepare/prepare.ts';
export type { Expectation, Prepared } from './prepare/prepare.ts';
export { scriptSteps } from './prepare/script.ts';
export { hasPlannedFaults, randomFaultsEnd } from './prepare/timeline.ts';
export { directorOf, drawnTimeline, faultModelOf, faultOf } from './prepare/timeline.ts';
export {
  chosenIds,
  checksOnlyListed,
  knowsPuts,
  showingOnly,
  earlyWarningsOf,
  knownInvariants,
  requiredId,
  countsEffects,
} from './requirements.ts';
export { inFull, operationKinds, workloadConfig } from './schema/clients.ts';
export {
  checkedLevel,
  clusterConfig,
  consistencyRequirement,
  diskConfig,
  networkAssumptions,
  problemType,
} from './schema/cluster.ts';
export { parseCondition } from './schema/condition.ts';
export { timelineEntry } from './schema/faults.ts';
export { jsonSchema } from './schema/json-schema.ts';
export {
  behaviourNames,
  machineBehaviours,
  restartBehaviours,
  machineConfig,
  machineNames,
} from './schema/machine.ts';
export type { MachineBehaviour, MachineConfig, MachineName } from './schema/machine.ts';
export type { MachinePlan, RareBehaviour } from './schema/machine.ts';
export { milliseconds } from './schema/options.ts';
export { composeConfig, isCommand, isFilePath, isJavaScript, isServer } from './schema/programs.ts';
export { supervisorOf } from './schema/restart.ts';
export { hostNames, programConfig, programs } from './schema/programs.ts';
export type { ComposeConfig, ProgramConfig, ProgramsConfig } from './schema/programs.ts';
export { scenarioSchema, type Scenario, type ScenarioInput } from './schema/scenario.ts';
export { parseStep, type ScriptStep } from './schema/script-grammar.ts';
export { isWrittenServer, takesBin } from './schema/programs.ts';
export type { StartConfig } from './schema/start.ts';
export { serverProblems } from './check/servers.ts';
export { hint, nearest } from './suggest.ts';
export { fillArguments, fillText } from './template.ts';
export {
  composeIn,
  PROGRAMS,
  programsIn,
  programsOf,
  type ProgramsSection,
} from './with-programs.ts';
export { editScenario, isWritten, removing, setting, type Edit } from './write/edit.ts';
export { Draft } from './draft.ts';
export { impliedSections, smallerClusters } from './maelstrom.ts';
export { writeEntry } from './write/entry.ts';
export { writeYaml, writeInline } from './write/yaml.ts';
export { CLIENT_TIMEOUT_US, drawNemesis, RECOVERY_US, serversOf } from './maelstrom.ts';
export { maelstromConfig, maelstromServices } from './schema/maelstrom.ts';
export type { MaelstromConfig, MaelstromOperation } from './schema/maelstrom.ts';
export { REPLICATING } from './check/state-machine.ts';
export { awaitedBy, CLIENT, hasPhases, phaseProblems, withClients } from './phases.ts';
export { USUAL_FAULTS, usualFaultsOf, usualKindsOf } from './usual-faults.ts';
export { searchedModelOf } from './prepare/timeline.ts';
export { clientCount, setupCommand } from './schema/programs.ts';
export { SERVICE_CHECKS, serviceChecks, type ServiceCheck } from './schema/programs.ts';
export { schemaPathOf, setupProgram, type SetupProgram } from './phases.ts';
export type { Mapping } from './check/unwrap.ts';
export { impliedEdits, SLOWEST_MS, type Advised } from './implied.ts';
export { hasOnlyOutages, outageMs, removingOutages, type Outages } from './outages.ts';
export { ALL_THREADS, EVERY_VISIT } from './schema/machine.ts';
export { boundNames, largestBound, statedBounds } from './schema/bounds.ts';
export { HALF_OPEN, NEWCOMER, REPLICA } from './adapter.ts';
export { databaseOf, plannedRequests, withAdapterClients } from './adapter.ts';
export { adapterWorkload, hasReplicas } from './schema/adapter.ts';
export type { AdapterRequest, AdapterWorkload } from './schema/adapter.ts';
export { isWideEntry, mayBeEntryFor } from './wide-entry.ts';
export { knownEntriesOf } from './known.ts';
export { knownFailures } from './schema/known.ts';
export { cutTextWarnings } from './check/cut-texts.ts';
export {
  attemptTimeoutMs,
  dedupWindowSeconds,
  defaultAttemptMs,
  longestRetrySeconds,
} from './prepare/clients.ts';
export { DEFAULT_CLIENTS, LATENCIES_PER_OPERATION } from './plain-run.ts';
export { RunLog } from './run-log.ts';
export { strictValue } from './schema/strict.ts';
export { migrated, migratedChanges, RETIRED_STRATEGIES, todaysStrategy } from './retired.ts';
export { fixedSettings } from './schema/machine.ts';
export { namedKindsOf } from './fault-model.ts';
export { faultSubjectOf } from './key-uses.ts';
export { hasCommonClient } from './requirements.ts';
export { scheduledFaults } from './prepare/prepare.ts';
export { toleratedExtraFaults } from './promises.ts';
export type { ObservedChecks, Wanted } from './catalogue.ts';
export { knownFacts } from './prepare/facts.ts';
