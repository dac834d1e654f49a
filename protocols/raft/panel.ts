/** Raft's viewer panel: each server's log, and the leader's progress table. */
import type { Panel } from '../../sim/engine/index.ts';
import { logPanel } from '../common/index.ts';

interface Traced {
  readonly role: string;
  readonly votesGranted: readonly string[];
  /** A leader's nextIndex and matchIndex for each server (Figure 2). */
  readonly progress: Readonly<Record<string, { matchIndex: number; nextIndex: number }>>;
}

export const raftPanel: Panel = {
  ...logPanel,
  row(state) {
    const { role, progress, votesGranted } = state as Traced;
    const row = logPanel.row(state);
    if (row !== null && role === 'candidate')
      return { ...row, support: { word: 'votes', from: votesGranted } };
    if (row === null || role !== 'leader') return row;
    const others = Object.entries(progress).map(
      ([node, { matchIndex: match, nextIndex: next }]) => [node, { match, next }] as const,
    );
    return { ...row, others: Object.fromEntries(others) };
  },
};

export const panels = { raft: raftPanel };
