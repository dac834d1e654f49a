/** Only an invariant that a test lists can fail it. */
import { assert, handlersDoNotThrow, WARNING_GROUP } from '../../engine/index.ts';
import type { Violation, WorldConfig } from '../../engine/index.ts';
import { IDLE_PROGRESS, isClusterCheck, PROGRESS } from '../../progress/index.ts';
import type { Subject } from '../../load/run/index.ts';
import { catalogue as builtIns } from '../../load/registry/index.ts';
import {
  checksOnlyListed,
  chosenIds,
  factsOf,
  knowsPuts,
  nodeKindOf,
  promisesOf,
  RULE_KINDS,
} from '../../scenario/index.ts';
import { defaultPortfolio, type Portfolio, type Scope } from '../../search/index.ts';

/** The user who selects one of these strategies asks for their check of progress. */
const ASK_FOR_PROGRESS = new Set(['stalls', 'liveness', 'phases-liveness']);

/** Whether the scenario, its protocol's defaults or the chosen strategy list `PROGRESS`. */
export function listsProgress({ scenario, catalogue }: Subject, portfolio: Portfolio): boolean {
  const { skip = [], protocol } = scenario;
  if (skip.includes(PROGRESS)) return false;
  if (scenario.extra_faults?.includes('lasting-cut') === true) return true;
  const isChosen = portfolio.name !== defaultPortfolio.name;
  if (isChosen && portfolio.arms.some(({ arm }) => ASK_FOR_PROGRESS.has(arm.name))) return true;
  const entry = catalogue.protocols.get(protocol);
  if (entry === undefined) return false;
  if (entry.promisesProgress === true && !checksOnlyListed(scenario)) return true;
  return chosenIds(scenario, entry, catalogue).includes(PROGRESS);
}

/** What checks of progress demand beyond the test's own invariants. See `Scope`. */
export function demandsOf(
  subject: Subject,
): Pick<Scope, 'furtherDemands' | 'warnsOfIdleLag' | 'isBuiltIn'> {
  const { scenario, catalogue } = subject;
  const { protocol, options, mutants, skip = [], expect } = scenario;
  const entry = catalogue.protocols.get(protocol);
  if (entry === undefined || nodeKindOf(subject).runsPrograms === true) return {};
  // State machines are users' code too, and so are the rules that a run can violate.
  const hasUsersCode =
    entry.create !== builtIns.protocols.get(protocol)?.create ||
    scenario.state_machine !== undefined ||
    RULE_KINDS.some((kind) => kind !== 'sometimes' && scenario[kind] !== undefined);
  const isPromised = promisesOf(entry, options, factsOf(scenario), mutants).progress;
  if (!hasUsersCode) return { isBuiltIn: true, ...(isPromised && { furtherDemands: 'all' }) };
  if (expect !== 'holds' || !isPromised) return {};
  // A replica of PBFT may wait, and so may the nodes of the other protocols without a leader.
  const mayWait =
    chosenIds(scenario, entry, catalogue).some(isClusterCheck) ||
    (entry.promises !== undefined && entry.promisesProgress !== true);
  return {
    ...(knowsPuts(scenario) && { furtherDemands: 'requests' }),
    warnsOfIdleLag: !mayWait && !skip.includes(IDLE_PROGRESS),
  };
}

/** Any other violation would accuse code of breaking a promise that it has not made. */
export function assertListed(
  violation: Violation | null,
  { invariants, stopsAtWarning }: WorldConfig,
  checksProgress = false,
): void {
  if (violation === null) return;
  const { invariant } = violation;
  const isListed =
    invariants.some(({ id }) => id === invariant) ||
    invariant === handlersDoNotThrow.id ||
    invariant.startsWith(WARNING_GROUP) ||
    (invariant === IDLE_PROGRESS && stopsAtWarning !== undefined) ||
    (invariant === PROGRESS && checksProgress);
  assert(isListed, `only a listed invariant fails a test, and ${invariant} is not listed`);
}
