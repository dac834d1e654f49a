/** The viewer panel: each node's state in each transaction, including which are in doubt. */
import type { Panel, PanelCell } from '../../../sim/engine/index.ts';
import type { CommitState, Fate, Transaction, Workspace } from './state.ts';

type Traced = Omit<CommitState, 'outcomes'> & {
  readonly outcomes: Readonly<Record<string, Fate>>;
};

export const commitPanel: Panel = {
  columns: 'transaction',
  legend:
    "Dotted: active, and free to abort. Dashed: prepared, and bound by the coordinator's " +
    'decision. Solid: committed or aborted.',
  leadFields: [],
  lead: () => ({ role: '', epoch: -1, leads: false }),
  epochText: () => '',
  row(state) {
    const { transactions, decisions, workspaces, prepared, outcomes } = state as Traced;
    const cells = new Map<string, PanelCell>();
    for (const one of workspaces) cells.set(one.id, participant(one));
    for (const { id, standing, writes } of prepared) {
      const text = `${standing} ${writes.map(([key]) => key).join(' ')}`;
      cells.set(id, { at: id, text, stage: 'held', content: '' });
    }
    for (const one of transactions) cells.set(one.id, coordinator(one));
    for (const [id, outcome] of Object.entries(outcomes)) cells.set(id, decided(id, outcome));
    for (const { id, acknowledged, participants } of decisions) {
      const counts = [`acknowledged ${acknowledged.length}/${participants.length}`];
      cells.set(id, { ...decided(id, 'committed'), counts });
    }
    return { cells: [...cells.values()] };
  },
};

function coordinator({ id, phase, answered, participants, shards }: Transaction): PanelCell {
  const asked = phase === 'executing' ? shards : participants;
  const counts = ['coordinator', `answered ${answered.length}/${asked.length}`];
  return { at: id, text: phase, stage: 'open', content: '', counts };
}

function participant({ id, phase, waits, writes }: Workspace): PanelCell {
  const keys = writes.map(([key]) => key).join(' ');
  const text = `${waits ? 'waits for a lock' : phase} ${keys}`.trim();
  return { at: id, text, stage: phase === 'active' ? 'open' : 'held', content: '' };
}

function decided(id: string, outcome: Fate): PanelCell {
  return { at: id, text: outcome, stage: 'decided', content: outcome };
}

export const panels = { 'two-phase-commit': commitPanel, 'three-phase-commit': commitPanel };
