/** Operations end while a quorum runs, whichever other nodes are down: ABD 1995, §3. */
import { noStall, type Wait } from '../../../invariants/index.ts';
import type { Invariant, NodeView, WorldView } from '../../../sim/engine/index.ts';
import type { RegisterOptions } from '../options.ts';
import type { RegisterState } from '../state.ts';

export const progress: Invariant = noStall<RegisterOptions>(
  {
    id: 'quorum-register/progress',
    title: 'without faults, a coordinator finishes its operations while a quorum of nodes runs',
    source: 'Attiya, Bar-Noy and Dolev 1995, §3',
  },
  {
    attemptMs: ({ resendMs }) => resendMs,
    attempts: 20,
    isServed,
    waits: ({ nodes }) => nodes.flatMap(waitsOf),
    judgesIdleCluster: false,
  },
);

function isServed({ nodes, options }: WorldView): boolean {
  const majority = Math.floor(nodes.length / 2) + 1;
  const { readQuorum, writeQuorum } = options as RegisterOptions;
  const running = nodes.filter(({ status }) => status === 'up').length;
  return running >= Math.max(readQuorum ?? majority, writeQuorum ?? majority);
}

function waitsOf({ id, status, state }: NodeView): Wait[] {
  if (status !== 'up') return [];
  const { operations, options } = state as RegisterState;
  return operations.map(({ type, client, sequence, ticks }) => ({
    node: id,
    subject: `the quorum of a ${type}`,
    step: `${client}/${sequence}`,
    isLastTry: ticks > options.resends,
  }));
}
