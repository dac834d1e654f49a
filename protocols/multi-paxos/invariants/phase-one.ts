/** When a proposer asks for promises, and what it concludes: Paxos Made Simple §2 and §3. */
import { syncedBy, warning } from '../../../invariants/index.ts';
import type { Invariant, World } from '../../../sim/engine/index.ts';
import type { MultiPaxosState } from '../state.ts';
import { ballotText } from './cluster.ts';
import { paxosInvariant, type Change, type Checker } from './watch.ts';

export const promiseOnDisk: Invariant = paxosInvariant(
  {
    id: 'multi-paxos/promise-on-disk',
    title: "a proposer counts another node's promise once, and only if that node has stored it",
    source: 'Paxos Made Simple, §2.2 and §2.5',
    isEarlyWarning: true,
  },
  () => atEachPromise(promiseProblem),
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

function promiseProblem({ world, node, state: { promises, ballot } }: Change): string | null {
  const acceptor = promises.at(-1);
  if (acceptor === undefined || acceptor === world.nodeIds[node]) return null;
  if (promises.indexOf(acceptor) < promises.length - 1) {
    return `counts the promise of ${acceptor} for ballot ${ballotText(ballot)} twice`;
  }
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

export const campaignsAgain: Invariant = paxosInvariant(
  {
    id: 'multi-paxos/campaigns-again',
    title: 'a leader that steps down keeps a timer running, because its successor may fail',
    source: 'Paxos Made Simple, §2.4',
    isEarlyWarning: true,
  },
  () => timerChecker,
);

const timerChecker: Checker = {
  onStepDown({ world, node }) {
    const timers = (world as World).nodes[node]?.timers.values() ?? [];
    if ([...timers].some(({ armed }) => armed)) return null;
    return warning(world, node, 'steps down without a timer, so it would never campaign by itself');
  },
  fork: () => timerChecker,
};
