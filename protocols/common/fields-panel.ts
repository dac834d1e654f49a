/** The viewer panel for small protocols: one column for each scalar field of a node's state. */
import type { Panel, PanelCell } from '../../sim/engine/index.ts';

export const fieldsPanel: Panel = {
  columns: 'field',
  legend: "The scalar fields of each node. To see lists, open the node's state.",
  leadFields: [],
  lead: () => ({ role: '', epoch: -1, leads: false }),
  epochText: () => '',
  row(state) {
    const fields = Object.entries(state as Readonly<Record<string, unknown>>);
    const cells = fields
      .filter(([name, value]) => name !== 'self' && (value === null || typeof value !== 'object'))
      .map(([at, value]): PanelCell => {
        const text =
          value === null ? '–' : typeof value === 'string' ? value : JSON.stringify(value);
        return { at, text, stage: 'decided', content: '' };
      });
    return { cells };
  },
};
