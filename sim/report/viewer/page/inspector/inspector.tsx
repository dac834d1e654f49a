/** The side panel: a table of all nodes' states, and tabs with details of the step. */
import type { JSX } from 'preact';
import { pane, tab, tabs, type Tab } from '../app-state.ts';
import { ClientsPanel } from './clients-panel.tsx';
import { ForkPanel } from './fork-panel.tsx';
import { canFork } from '../fork-state.ts';
import { NodeTable } from './node-table.tsx';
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

export function Inspector() {
  const current = pane.value;
  if (current === null) return null;
  return (
    <aside class="inspector" aria-label="inspector">
      <NodeTable pane={current} />
      {isNarrating.value ? (
        <details class="closer">
          <summary>show details</summary>
          <Tabs pane={current} among={['step', 'state']} />
        </details>
      ) : (
        <Tabs pane={current} among={tabs.filter((name) => name !== 'fork' || canFork(current))} />
      )}
    </aside>
  );
}

function Tabs({ pane: current, among }: { pane: TracePane; among: readonly Tab[] }) {
  const shown = among.includes(tab.value) ? tab.value : 'step';
  const Panel = panels[shown];
  const onArrow = (event: KeyboardEvent) => {
    const by = event.key === 'ArrowRight' ? 1 : event.key === 'ArrowLeft' ? -1 : 0;
    if (by === 0) return;
    tab.value = among[(among.indexOf(shown) + by + among.length) % among.length] as Tab;
    document.getElementById(`tab-${tab.value}`)?.focus();
  };
  return (
    <>
      <div role="tablist" aria-label="inspector tabs" onKeyDown={onArrow}>
        {among.map((name) => (
          <button
            key={name}
            type="button"
            role="tab"
            id={`tab-${name}`}
            aria-selected={shown === name}
            aria-controls="panel"
            tabIndex={shown === name ? 0 : -1}
            onClick={() => (tab.value = name)}
          >
            {name}
          </button>
        ))}
      </div>
      <div id="panel" role="tabpanel" aria-labelledby={`tab-${shown}`} tabIndex={0}>
        <Panel pane={current} />
      </div>
    </>
  );
}
