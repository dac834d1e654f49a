/** The panel of a protocol: that of the user's own module, or the one that comes with Schism. */
import type { Panel } from '../../../engine/index.ts';
import { panelOf } from './panels.ts';
import { ownModuleOf } from './own-module.ts';
import { valueAt } from './projection.ts';
import { raftPanel } from './raft-panel.ts';

export function panelFor(protocol: string): Panel {
  if (protocol === 'programs') return raftPanel((state) => valueAt(state, ['shown']), ['shown']);
  const { panel, protocol: own } = ownModuleOf(protocol)?.exported ?? {};
  if (panel !== undefined) return panel as Panel;
  const observe = valueAt(own, ['observe']);
  if (typeof observe !== 'function') return panelOf(protocol);
  return raftPanel((state) => {
    try {
      return observe.call(own, state) as unknown;
    } catch {
      // A trace has plain data where the state had an object with methods, such as a `Log`.
      return null;
    }
  });
}
