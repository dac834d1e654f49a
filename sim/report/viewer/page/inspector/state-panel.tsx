/** One node's in-memory state as a tree, with the step's changes marked. */
import { pathText } from '../../../../trace/index.ts';
import { valueAt } from '../../model/projection.ts';
import { between, changesOf, treeOf } from '../../model/state-diff.ts';
import { node, panes } from '../app-state.ts';
import { disksOf } from '../replayed.ts';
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
      {disk !== undefined && disk !== null && (
        <ul class="tree">
          {treeOf(disk, new Set()).map(({ path, depth, name: field, value }) => (
            <li key={pathText(path)} style={{ paddingLeft: `${depth * 14}px` }}>
              <span class="quiet">{field}</span> <code>{value}</code>
            </li>
          ))}
        </ul>
      )}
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
  const changed = new Set(
    changes.filter((one) => one.node === name).map(({ path }) => pathText(path)),
  );
  return (
    <div>
      <RunDifferences pane={pane} />
      <div class="buttons" role="group" aria-label="node">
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
        <ul class="tree">
          {treeOf(valueAt(shown, ['state']), changed).map((line) => (
            <li
              key={pathText(line.path)}
              class={line.isChanged ? 'changed' : ''}
              style={{ paddingLeft: `${line.depth * 14}px` }}
            >
              <button
                type="button"
                class="field"
                title="last write of this field"
                onClick={() => toWrite(pane, -1, number, line.path)}
              >
                {line.name}
              </button>{' '}
              <code>{line.value.length > 120 ? `${line.value.slice(0, 119)}…` : line.value}</code>
              {line.isChanged && <span class="mark"> ◂ changed</span>}
            </li>
          ))}
        </ul>
      )}
    </div>
  );
}
