/** The details of the selected step, in tabs. A second click closes a tab. */
import type { JSX } from 'preact';
import { tab, tabs, type Tab } from '../app-state.ts';
import { ClientsPanel } from './clients-panel.tsx';
import { ForkPanel } from './fork-panel.tsx';
import { canFork } from '../fork-state.ts';
import { Tabs } from '../tabs.tsx';
import { isNarrating } from '../lesson-state.ts';
import { PendingPanel } from './pending-panel.tsx';
import { ScenarioPanel } from './scenario-panel.tsx';
import type { TracePane } from '../pane.ts';
import { StatePanel } from './state-panel.tsx';
import { StepPanel } from './step-panel.tsx';
import { WhyPanel } from './why-panel.tsx';

const panels: Readonly<Record<Tab, (given: { pane: TracePane }) => JSX.Element | null>> = {
  step: StepPanel,
  state: StatePanel,
  why: WhyPanel,
  pending: PendingPanel,
  clients: ClientsPanel,
  fork: ForkPanel,
  scenario: ScenarioPanel,
};

export function Inspector({ pane }: { pane: TracePane }) {
  const names: readonly Tab[] = isNarrating.value
    ? ['step', 'state']
    : tabs.filter((name) => name !== 'fork' || canFork(pane));
  const shown = names.find((name) => name === tab.value);
  const Panel = shown && panels[shown];
  const toggle = (name: Tab) => (tab.value = name === shown ? null : name);
  return (
    <>
      <div class="strip details">
        <Tabs label="details" names={names} shown={shown} choose={toggle} />
      </div>
      {Panel && (
        <div id="panel" role="tabpanel" aria-label={shown} tabIndex={0}>
          <Panel pane={pane} />
        </div>
      )}
    </>
  );
}
