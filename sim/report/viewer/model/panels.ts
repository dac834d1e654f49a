/** The panels by protocol name. They are separate from the protocols to keep the page small. */
import { logPanel } from '../../../../protocols/common/index.ts';
import type { Panel } from '../../../engine/index.ts';
import { panelModules } from '../../../../protocols/panels.generated.ts';

const panels = new Map(panelModules.flatMap((module) => Object.entries<Panel>(module.panels)));

/** Falls back to the log panel, which shows nothing for a state without a log. */
export function panelOf(protocol: string): Panel {
  return panels.get(protocol) ?? logPanel;
}
