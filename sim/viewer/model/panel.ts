/** The panel of a protocol: that of the user's own module, or the one that comes with Schism. */
import type { Panel } from '../../engine/index.ts';
import { panelOf } from './panels.ts';
import { ownModuleOf } from './own-module.ts';

export function panelFor(protocol: string): Panel {
  const panel = ownModuleOf(protocol)?.exported['panel'];
  return panel === undefined ? panelOf(protocol) : (panel as Panel);
}
