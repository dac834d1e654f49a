/** One picture of the selected step. The first is the one that suits the violation. */
import { signal } from '@preact/signals';
import { useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import { drawnSteps } from '../../model/drawn-steps.ts';
import { gridOf } from '../../model/grid.ts';
import { membersOf } from '../../model/lanes.ts';
import { reportSequence, type Emphasis } from '../../model/sequence.ts';
import { withNodes } from '../../model/trace-scene.ts';
import { focused, isNarrating } from '../lesson-state.ts';
import type { TracePane } from '../pane.ts';
import { stillScene } from '../replayed.ts';
import { reveal } from '../reveal.ts';
import { explanation } from '../stage/legend.tsx';
import { Logs } from '../stage/logs.tsx';
import { openStage } from '../stage/playhead.ts';
import { SequenceDiagram } from '../stage/sequence-diagram.tsx';
import { ConflictText } from '../stage/stage.tsx';
import { symbolsOf } from '../stage/symbols.ts';
import { currentRow, isStoryShown, linesOf } from '../story-state.ts';
import { Tabs } from '../tabs.tsx';
import { OperationBars } from './operation-bars.tsx';
import { SqlLanes } from './sql-lanes.tsx';

const pictures = {
  operations: OperationBars,
  SQL: SqlLanes,
  logs: Table,
  messages: Messages,
  nodes: Table,
};
type Name = keyof typeof pictures;

/** The table draws these marks itself. A user's panel may have others. */
const DRAWN_MARKS = new Set(['commit', 'decided', 'applied', 'executed']);

const chosen = signal<Name | null>(null);

function namesFor({ store, states }: TracePane): Name[] {
  const { panel, header, violation, summary } = store;
  const start = gridOf(panel, header.nodes, states.at(store.first - 1));
  const end = gridOf(panel, header.nodes, states.at(store.count - 1));
  const hasLogs = typeof end === 'object' && typeof end?.columns[0] === 'number';
  const offered: Record<Name, boolean> = {
    operations: Boolean(violation?.operations?.length) && !isNarrating.value,
    SQL: summary.sql.rows.length > 0,
    logs: hasLogs,
    messages: true,
    nodes: !hasLogs && (start ?? end) !== null,
  };
  return (Object.keys(pictures) as Name[]).filter((name) => offered[name]);
}

export function Picture({ pane }: { pane: TracePane }) {
  const names = useMemo(() => namesFor(pane), [pane, pane.isScanned.value, isNarrating.value]);
  const shown = names.find((name) => name === chosen.value) ?? names[0] ?? 'messages';
  const Shown = pictures[shown];
  const figure = useRef<HTMLDivElement>(null);
  const actor = pane.store.header.nodes[pane.event?.actor ?? -1] ?? '';
  useLayoutEffect(() => {
    if (figure.current !== null) reveal(figure.current, `[data-row="${CSS.escape(actor)}"]`);
  }, [pane.step.value, shown]);
  return (
    <div class="pictures">
      <div class="strip">
        <Tabs label="picture" names={names} shown={shown} choose={(to) => (chosen.value = to)} />
        <button type="button" id="stage" onClick={openStage}>
          animate
        </button>
      </div>
      <div ref={figure} class="figure" role="tabpanel" aria-label={shown} tabIndex={0}>
        <Shown pane={pane} />
      </div>
    </div>
  );
}

function Table({ pane }: { pane: TracePane }) {
  const grid = gridOf(pane.store.panel, pane.store.header.nodes, pane.cluster.value);
  if (typeof grid === 'string') return <p class="quiet">{grid}</p>;
  const scene = withNodes(stillScene(pane, pane.step.value), membersOf(pane.store));
  const marks = (grid?.rows ?? []).flatMap(({ node, own }) =>
    Object.entries(own.marks ?? {})
      .filter(([word]) => !DRAWN_MARKS.has(word))
      .map(([word, at]) => `${node} ${word} ${at}`),
  );
  // Only the ring draws votes as dots.
  const symbols = symbolsOf(scene).filter(([symbol]) => symbol !== '●○');
  return (
    <>
      <Logs scene={scene} focus={focused.value} isAlone />
      <p>{marks.join(' · ')}</p>
      <p class="bad">
        <ConflictText scene={scene} />
      </p>
      <p class="new-symbols">
        {symbols.map(([symbol, meaning]) => explanation({ symbol, meaning }))}
      </p>
    </>
  );
}

function Messages({ pane }: { pane: TracePane }) {
  const step = pane.step.value;
  const scene = stillScene(pane, step);
  const { store } = pane;
  // The story of a run without a violation is only an overview, and a lesson has its own words.
  const isTold = pane.isScanned.value && store.violation !== null && !isNarrating.value;
  const lines = (isTold ? linesOf(pane) : null) ?? [];
  const marked = lines.flatMap(({ mark, events = [] }) => (mark === undefined ? [] : events));
  const selected = [step, ...((isStoryShown.value && currentRow.value?.events) || [])];
  const emphasisOf = (arrival: number): Emphasis | undefined => {
    if (marked.includes(arrival)) return 'marked';
    return selected.includes(arrival) ? 'selected' : undefined;
  };
  const drawn = drawnSteps(store, lines, step);
  const sequence = reportSequence(pane, drawn, step, !isNarrating.value, emphasisOf);
  return <SequenceDiagram scene={scene} sequence={sequence} panel={pane.store.panel} isAlone />;
}
