/** One node's in-memory state as a tree, with the step's changes marked. */
import { signal } from '@preact/signals';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { pathText } from '../../../../trace/index.ts';
import { valueAt } from '../../model/projection.ts';
import { between, changesOf } from '../../model/state-diff.ts';
import { treeOf, type TreeLine } from '../../model/state-tree.ts';
import { node, panes } from '../app-state.ts';
import { disksOf } from '../replayed.ts';
import { reveal } from '../reveal.ts';
import { Fields, toWrite } from './changes.tsx';
import type { TracePane } from '../pane.ts';

/** The maximum number of listed fields. */
const LISTED = 60;

/** When two runs are shown: how their node states differ. */
function RunDifferences({ pane }: { pane: TracePane }) {
  const other = panes.value.find((one) => one !== pane);
  if (other === undefined) return null;
  const changes = between(pane.store.header.nodes, other.cluster.value, pane.cluster.value);
  return (
    <>
      <h3>
        Differences from {other.name} at step {other.step.value}
      </h3>
      {changes.length === 0 && <p class="quiet">All nodes have the same state in both runs.</p>}
      <Fields pane={pane} changes={changes.slice(0, LISTED)} />
      {changes.length > LISTED && <p class="quiet">… and {changes.length - LISTED} more</p>}
      <h3>One node</h3>
    </>
  );
}

/** What a crashed node will read when it restarts. `disk` is undefined when it is not known. */
function Disk({ name, disk }: { name: string; disk: unknown }) {
  const stored = disk === undefined ? '' : disk === null ? ' Its disk is empty.' : ' On its disk:';
  return (
    <>
      <p class="quiet">
        {name} is down and has no state in memory.{stored}
      </p>
      {disk !== undefined && disk !== null && <Tree state={disk} changed={[]} />}
    </>
  );
}

export function StatePanel({ pane }: { pane: TracePane }) {
  const { store, states } = pane;
  const { nodes } = store.header;
  const index = pane.step.value;
  const own = store.columns.actor[index] ?? 0;
  const changes = changesOf(store, states, index);
  const changedNode = changes[0]?.node;
  const fallback = own >= 0 && own < nodes.length ? nodes[own] : (changedNode ?? nodes[0]);
  const name = nodes.includes(node.value) ? node.value : (fallback ?? '');
  const number = nodes.indexOf(name);
  const shown = pane.cluster.value[number];
  const changed = changes.filter((one) => one.node === name).map(({ path }) => path);
  const box = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const frame = box.current?.parentElement;
    if (frame && panes.value.length === 1) reveal(frame, '.tree .changed');
  }, [index, name]);
  return (
    <div ref={box}>
      <RunDifferences pane={pane} />
      <div class="buttons nodes" role="group" aria-label="node">
        {nodes.map((one) => (
          <button
            key={one}
            type="button"
            aria-pressed={one === name}
            onClick={() => (node.value = one === node.value ? '' : one)}
          >
            {one}
          </button>
        ))}
        <span class="quiet">{node.value === '' ? 'follows the event' : 'pinned'}</span>
      </div>
      {shown?.state === null ? (
        <Disk name={name} disk={disksOf(pane)[number]} />
      ) : (
        <Tree
          state={valueAt(shown, ['state'])}
          changed={changed}
          follow={(path) => toWrite(pane, -1, number, path)}
        />
      )}
    </div>
  );
}

/** The paths that the reader has opened or closed. They stay so at other steps and nodes. */
const opened = signal<ReadonlyMap<string, boolean>>(new Map());

interface TreeProps {
  readonly state: unknown;
  readonly changed: readonly TreeLine['path'][];
  /** What a click on a name does. */
  readonly follow?: (path: TreeLine['path']) => void;
}

function Tree({ state, changed, follow }: TreeProps) {
  return (
    <ul class="tree">
      {treeOf(state, changed, opened.value).map((line) => (
        <li
          key={pathText(line.path)}
          class={line.isChanged ? 'changed' : ''}
          style={{ paddingLeft: `${line.depth * 14 + 24}px` }}
        >
          {line.fold !== null && <FoldButton {...line} />}
          {follow === undefined ? (
            <span class="quiet">{line.name}</span>
          ) : (
            <button
              type="button"
              class="field"
              title="last write of this field"
              onClick={() => follow(line.path)}
            >
              {line.name}
            </button>
          )}{' '}
          <code>{line.value.length > 120 ? `${line.value.slice(0, 119)}…` : line.value}</code>
          {line.isChanged && <span class="mark"> ◂ changed</span>}
        </li>
      ))}
    </ul>
  );
}

function FoldButton({ path, fold }: TreeLine) {
  const isOpen = fold === 'open';
  return (
    <button
      type="button"
      class="field fold"
      aria-label={`expand ${pathText(path.slice(1))}`}
      aria-expanded={isOpen}
      onClick={() => (opened.value = new Map(opened.value).set(pathText(path), !isOpen))}
    >
      {isOpen ? '▾' : '▸'}
    </button>
  );
}
