/** Only an invariant that a test lists can fail it. */
import { assert, handlersDoNotThrow, STALLED, WARNING_GROUP } from '../../engine/index.ts';
import type { Violation, WorldConfig } from '../../engine/index.ts';
import { isMemberCheck, MEMBER_PROGRESS, PROGRESS } from '../../faults/index.ts';
import type { Subject } from '../../load/run/index.ts';
import { inFull } from '../../scenario/index.ts';
import { defaultPortfolio, type Portfolio, type Scope } from '../../search/index.ts';

const RAFT_LIVENESS = 'raft/liveness';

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

/** What a stall of this class does. Undefined if its progress is not checked. */
export function memberCheckOf({ scenario, catalogue }: Subject): Scope['memberCheck'] {
  const { invariants = [], skip = [], protocol, workload, expect, known = [] } = scenario;
  const offered = catalogue.protocols.get(protocol)?.unpromised ?? [];
  if (!offered.some(({ id }) => id === MEMBER_PROGRESS)) return undefined;
  if (invariants.some((id) => isMemberCheck(id) && !skip.includes(id))) return 'fails';
  if (skip.some(isMemberCheck)) return undefined;
  // A class with another workload need not know `put`.
  const takesPuts = !workload || ['map', 'register'].includes(inFull(workload.operations).kind);
  if (!takesPuts || expect !== 'holds') return undefined;
  const isRaftLive = invariants.includes(RAFT_LIVENESS) && !skip.includes(RAFT_LIVENESS);
  // A known bug may well leave a follower behind.
  return isRaftLive && known.length === 0 ? 'fails-on-logs' : 'warns';
}

/** Any other violation would accuse code of breaking a promise that it has not made. */
export function assertListed(
  violation: Violation | null,
  { invariants, stopsAtWarning }: WorldConfig,
  checksProgress = false,
): void {
  if (violation === null) return;
  const { invariant } = violation;
  const mayStall = stopsAtWarning === STALLED || invariants.some(({ id }) => id === RAFT_LIVENESS);
  const isListed =
    invariants.some(({ id }) => id === invariant) ||
    invariant === handlersDoNotThrow.id ||
    invariant.startsWith(WARNING_GROUP) ||
    (invariant === MEMBER_PROGRESS && mayStall) ||
    (invariant === PROGRESS && checksProgress);
  assert(isListed, `only a listed invariant fails a test, and ${invariant} is not listed`);
}
