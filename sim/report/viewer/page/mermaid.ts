/** Exports the rows around the cursor as a Mermaid sequence diagram. */
import { resolvedLabel } from '../../../trace/index.ts';
import { pane } from './app-state.ts';
import { copy } from './actions.ts';
import type { TracePane } from './pane.ts';

/** Rows that go into one diagram. */
const ROWS = 60;

function mermaidOf(pane: TracePane): string {
  const { store } = pane;
  const { header } = store;
  const row = pane.rowOf(pane.step.value);
  const from = Math.max(0, Math.min(row - ROWS / 2, pane.rowCount.value - ROWS));
  const to = Math.min(pane.rowCount.value, from + ROWS);
  const lines = ['sequenceDiagram', ...header.nodes.map((name) => `  participant ${name}`)];
  for (let at = from; at < to; at++) {
    const event = store.event(pane.eventOf(at));
    const to = pane.nameOf(event.actor);
    const words = resolvedLabel(event).replace(/^\S+ /, '').replaceAll(/[;#]/g, ',');
    if (event.kind === 'fault') {
      lines.push(`  note over ${header.nodes[0]},${header.nodes.at(-1)}: ${words}`);
    } else if (event.from !== undefined) {
      lines.push(`  ${pane.nameOf(event.from)}->>${to}: ${event.index} ${words}`);
    } else if (event.kind !== 'disk') lines.push(`  note over ${to}: ${event.index} ${words}`);
    if (event.violation !== undefined) {
      lines.push(`  note over ${to}: VIOLATION ${event.violation.invariant}`);
    }
  }
  return `${lines.join('\n')}\n`;
}

export function copyMermaid(): void {
  const current = pane.value;
  if (current !== null)
    void copy(mermaidOf(current), 'a Mermaid diagram of the rows around this step');
}
