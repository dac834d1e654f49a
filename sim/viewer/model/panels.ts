/** How the protocols are shown, by their names: apart from them, so that a page stays small. */
import { logPanel } from '../../../protocols/common/index.ts';
import type { Panel } from '../../engine/index.ts';
import { panelModules } from '../../../protocols/panels.generated.ts';

const panels = new Map(panelModules.flatMap((module) => Object.entries<Panel>(module.panels)));

/** Of a protocol without one: that of the shared log, which shows nothing where there is none. */
export function panelOf(protocol: string): Panel {
  return panels.get(protocol) ?? logPanel;
}
