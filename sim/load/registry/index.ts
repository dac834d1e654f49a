/** Resolves what scenarios name: the protocols in `protocols/`, and users' own modules. */

export { catalogue, invariants, mutants } from './catalogue.ts';
export { faults } from './faults.ts';
export { mutantScenario, scriptScenario, withheldFaults } from './mutant-scenarios.ts';
export { loadModule } from './load-module.ts';
export { lacksOf, TUNED_NEEDS } from './needs.ts';
export { scenarioFiles } from './scenarios.ts';
export { commandFilesIn, withServices } from './compose.ts';
export { isClassFile, isClassModule } from './class-module.ts';
export { classEntry, entryOf } from './module-entry.ts';
export { catalogueFor, withCluster, withEntry } from './user-modules.ts';
export { withNodeRulesNow } from './rule-modules.ts';
export { movedDraft, movedText } from './user-modules.ts';
export { codeNamedIn, foreignCode, isForeignFile } from './named-code.ts';
export { hasRunHere, outsideProject, rememberChosen, rememberRun } from './named-code.ts';
export { withStateMachine } from './state-machine/entry.ts';
export { RAFT_EARLY_WARNINGS } from './own-raft.ts';
export { hasReferences, learnStated, replacedInDraft, WITH_TEXT } from './stated-secrets.ts';
export { isScenarioFile, referrerOfAll, referrerToTest, sourcesOf } from './secret-sources.ts';
export {
  sourcesInFiles,
  testFileOf,
  valuesInFile,
  valuesOfTest,
  type ValueOf,
} from './secret-sources.ts';
export { learnSecretsOf, mayStateSecrets, valuesFor } from './scenario-secrets.ts';
export { withKnownSecrets, withoutSecrets, withSecrets } from './scenario-secrets.ts';
export { limitCalls } from './time-limit.ts';
