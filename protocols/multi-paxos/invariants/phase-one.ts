/** What a proposer may conclude from promises: Paxos Made Simple §2.5 and §3. */
import { syncedBy, warning } from '../../../invariants/index.ts';
import type { Invariant } from '../../../sim/engine/index.ts';
import type { MultiPaxosState } from '../state.ts';
import { ballotText } from './cluster.ts';
import { paxosInvariant, type Change, type Checker } from './watch.ts';

export const promiseOnDisk: Invariant = paxosInvariant(
  {
    id: 'multi-paxos/promise-on-disk',
    title: "a proposer counts another node's promise only if that node has stored it",
    source: 'Paxos Made Simple, §2.5',
    isEarlyWarning: true,
  },
  () => atEachPromise(unstoredProblem),
);

export const recoveryComplete: Invariant = paxosInvariant(
  {
    id: 'multi-paxos/recovery-complete',
    title: 'a leader recovers every slot that any of its promises has reported',
    source: 'Paxos Made Simple, §3',
    isEarlyWarning: true,
  },
  () => atEachPromise(recoveryProblem),
);

function atEachPromise(problemOf: (change: Change) => string | null): Checker {
  const checker: Checker = {
    onCounted: (change) => warning(change.world, change.node, problemOf(change)),
    fork: () => checker,
  };
  return checker;
}

function unstoredProblem({ world, node, state: { promises, ballot } }: Change): string | null {
  const acceptor = promises.at(-1);
  if (acceptor === undefined || acceptor === world.nodeIds[node]) return null;
  const disk = syncedBy<MultiPaxosState>(world, acceptor);
  if (disk === null || (disk.promised ?? 0) >= ballot) return null;
  return `counts a promise for ballot ${ballotText(ballot)} that ${acceptor} has not stored`;
}

function recoveryProblem({ state, before }: Change): string | null {
  if (state.role !== 'leader') return null;
  // Compacted slots are reported too, but are not among the adopted ones.
  let reported = before.leads === state.ballot ? before.recoversUpTo : 0;
  for (const slot of Object.keys(state.adopted)) reported = Math.max(reported, Number(slot));
  const last = Math.max(state.decided, state.recoversUpTo);
  if (last >= reported) return null;
  return `ends its recovery at slot ${last}, but a promise has reported slot ${reported}`;
}
