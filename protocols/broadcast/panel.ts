/** The broadcast viewer panel: each node's posts in delivery order. */
import type { Panel, PanelCell } from '../../sim/engine/index.ts';
import type { Post } from './messages.ts';

export const broadcastPanel: Panel = {
  columns: 'delivery order',
  legend: 'The posts that each node has delivered, in its own order.',
  leadFields: [],
  lead: () => ({ role: '', epoch: -1, leads: false }),
  epochText: () => '',
  row(state) {
    const { delivered } = state as { readonly delivered: readonly Post[] };
    const cells = delivered.map(({ text }, i): PanelCell => ({
      at: i + 1,
      text,
      stage: 'decided',
      content: '',
    }));
    return { cells };
  },
};

export const panels = { broadcast: broadcastPanel };
