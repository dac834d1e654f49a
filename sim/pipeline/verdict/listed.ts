/** Only an invariant that a test lists can fail it. */
import { assert, handlersDoNotThrow, WARNING_GROUP } from '../../engine/index.ts';
import type { Violation, WorldConfig } from '../../engine/index.ts';
import { IDLE_PROGRESS, isClusterCheck, isMemberCheck, PROGRESS } from '../../progress/index.ts';
import type { Tolerance } from '../../faults/index.ts';
import type { Subject } from '../../load/run/index.ts';
import {
  checksOnlyListed,
  chosenIds,
  factsOf,
  knowsPuts,
  nodeKindOf,
  promisesOf,
  type Scenario,
} from '../../scenario/index.ts';
import { defaultPortfolio, stalls, type Portfolio, type Scope } from '../../search/index.ts';

/** Whether the scenario, its protocol's defaults or the chosen strategy list `PROGRESS`. */
export function listsProgress({ scenario, catalogue }: Subject, portfolio: Portfolio): boolean {
  const { skip = [], protocol } = scenario;
  if (skip.includes(PROGRESS)) return false;
  if (scenario.extra_faults?.includes('lasting-cut') === true) return true;
  const entry = catalogue.protocols.get(protocol);
  const ids = entry === undefined ? [] : chosenIds(scenario, entry, catalogue);
  const isChosen = portfolio.name !== defaultPortfolio.name;
  // The user who selects that strategy asks for a check of progress. A class has one of its own.
  const asksForOne = isChosen && portfolio.shares.some(({ strategy }) => strategy === stalls);
  if (asksForOne && !ids.some(isMemberCheck)) return true;
  if (entry === undefined) return false;
  if (entry.promisesProgress === true && !checksOnlyListed(scenario)) return true;
  return ids.includes(PROGRESS);
}

/** What checks of progress demand beyond the test's own invariants. See `Scope`. */
export function demandsOf(
  subject: Subject,
): Pick<Scope, 'asksFurther' | 'warnsOfIdleLag' | 'tolerates'> {
  const { scenario, catalogue } = subject;
  const { protocol, options, mutants, skip = [], expect } = scenario;
  const entry = catalogue.protocols.get(protocol);
  if (entry === undefined || nodeKindOf(subject).runsPrograms === true) return {};
  const isPromised = promisesOf(entry, options, factsOf(scenario), mutants).progress;
  const barred = [...(isPromised ? [] : OF_PROGRESS), ...unexpectedBy(scenario)];
  const tolerates = (entry.tolerates ?? []).filter((one) => !barred.includes(one));
  if (tolerates.includes('extra-requests')) return { tolerates, asksFurther: true };
  if (expect !== 'holds' || !isPromised) return { tolerates };
  // A replica of PBFT may wait, and so may the nodes of the other protocols without a leader.
  const mayWait =
    chosenIds(scenario, entry, catalogue).some(isClusterCheck) ||
    (entry.promises !== undefined && entry.promisesProgress !== true);
  return {
    tolerates,
    asksFurther: knowsPuts(scenario),
    warnsOfIdleLag: !mayWait && !skip.includes(IDLE_PROGRESS),
  };
}

/** These make sense only where the options promise progress. */
const OF_PROGRESS: readonly Tolerance[] = ['early-timers', 'extra-requests', 'any-quorum'];

/** A protocol cannot speak for a state machine or a rule that the scenario adds to it. */
function unexpectedBy({ state_machine: machine, always, eventually }: Scenario): Tolerance[] {
  if (eventually !== undefined) return [...OF_PROGRESS, 'wrong-clocks'];
  return (machine ?? always) === undefined ? [] : ['extra-requests'];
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
