/** Only an invariant that a test lists can fail it. */
import { assert, handlersDoNotThrow, WARNING_GROUP } from '../../engine/index.ts';
import type { Violation, WorldConfig } from '../../engine/index.ts';
import { PROGRESS } from '../../faults/index.ts';
import type { Subject } from '../../load/run/index.ts';
import { defaultPortfolio, type Portfolio } from '../../search/index.ts';

/** The user who selects one of these strategies asks for their check of progress. */
const ASK_FOR_PROGRESS = new Set(['liveness', 'phases-liveness']);

/** Whether the scenario, its protocol's defaults or the chosen strategy list `PROGRESS`. */
export function listsProgress({ scenario, catalogue }: Subject, portfolio: Portfolio): boolean {
  const { invariants, skip = [], protocol } = scenario;
  if (skip.includes(PROGRESS)) return false;
  const isChosen = portfolio.name !== defaultPortfolio.name;
  if (isChosen && portfolio.arms.some(({ arm }) => ASK_FOR_PROGRESS.has(arm.name))) return true;
  const entry = catalogue.protocols.get(protocol);
  if (invariants !== undefined) return invariants.includes(PROGRESS);
  return entry?.promisesProgress === true || !!entry?.invariants.some(({ id }) => id === PROGRESS);
}

/** Any other violation would accuse code of breaking a promise that it has not made. */
export function assertListed(
  violation: Violation | null,
  { invariants }: WorldConfig,
  checksProgress = false,
): void {
  if (violation === null) return;
  const { invariant } = violation;
  const isListed =
    invariants.some(({ id }) => id === invariant) ||
    invariant === handlersDoNotThrow.id ||
    invariant.startsWith(WARNING_GROUP) ||
    (invariant === PROGRESS && checksProgress);
  assert(isListed, `only a listed invariant fails a test, and ${invariant} is not listed`);
}
