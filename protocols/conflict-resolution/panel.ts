/** The viewer panel: what a client would read for each key at each replica. */
import type { Panel, PanelCell, Plain } from '../../sim/engine/index.ts';
import { replicatedTypes, type TypeName } from './types/index.ts';

interface Traced {
  readonly items: Readonly<Record<string, { readonly state: Plain }>>;
  readonly options: { readonly type: TypeName };
}

export const replicaPanel: Panel = {
  columns: 'key',
  legend: 'What a client would read at each replica; several values are siblings.',
  leadFields: [],
  lead: () => ({ role: '', epoch: -1, leads: false }),
  epochText: () => '',
  row(state) {
    const { items, options } = state as Traced;
    const type = replicatedTypes[options.type];
    const cells = Object.entries(items).map(([at, item]): PanelCell => {
      const read = type.value(item.state);
      const content = JSON.stringify(item.state);
      return { at, text: JSON.stringify(read), stage: 'held', content };
    });
    return { cells };
  },
};

export const panels = { 'conflict-resolution': replicaPanel };
