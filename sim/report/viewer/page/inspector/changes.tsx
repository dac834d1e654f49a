/** The fields that a step changed, with links to the previous and next write of each. */
import { fieldText, pathText } from '../../../../trace/index.ts';
import { changesOf, type FieldChange } from '../../model/state-diff.ts';
import { writeOf } from '../../model/writes.ts';
import { go, showNotice } from '../app-state.ts';
import type { TracePane } from '../pane.ts';

const SIGNS = { added: '+', removed: '−', replaced: '±' } as const;

export function Changes({ pane }: { pane: TracePane }) {
  const changes = changesOf(pane.store, pane.states, pane.step.value);
  if (changes.length === 0) return <p class="quiet">It changed no node's state.</p>;
  return <Fields pane={pane} changes={changes} />;
}

/** Lists fields with their old and new values. */
export function Fields({ pane, changes }: { pane: TracePane; changes: readonly FieldChange[] }) {
  const { store } = pane;
  return (
    <ul class="changes">
      {changes.map(({ node, path, text, kind, before, after }) => (
        <li key={`${node} ${text}`} class={kind}>
          <span class="sign">{SIGNS[kind]}</span>
          <code>
            <b>{node}</b> {text}
          </code>
          <Writes pane={pane} number={store.header.nodes.indexOf(node)} path={path} />
          <span class="values">
            {kind !== 'added' && <del>{fieldText(store.header.protocol, path, before, 90)}</del>}
            {kind !== 'removed' && <ins>{fieldText(store.header.protocol, path, after, 90)}</ins>}
          </span>
        </li>
      ))}
    </ul>
  );
}

type Path = readonly (string | number)[];

function Writes({ pane, number, path }: { pane: TracePane; number: number; path: Path }) {
  return (
    <span class="writes">
      <button
        type="button"
        title="last write of this field"
        aria-label={`last write of ${pathText(path)}`}
        onClick={() => toWrite(pane, -1, number, path)}
      >
        ←
      </button>
      <button
        type="button"
        title="next write of this field"
        aria-label={`next write of ${pathText(path)}`}
        onClick={() => toWrite(pane, 1, number, path)}
      >
        →
      </button>
    </span>
  );
}

/** Goes to the nearest event that wrote a field, before (-1) or after (1) the cursor. */
export function toWrite(pane: TracePane, direction: -1 | 1, number: number, path: Path): void {
  const find = (stored: Path) => writeOf(pane.store, pane.step.value, direction, number, stored);
  // The `disk` of a class is stored as `$disk`.
  const found = find(path) ?? (path[1] === 'disk' ? find(path.with(1, '$disk')) : null);
  const where = direction < 0 ? 'before' : 'after';
  if (found === null) showNotice(`${pathText(path)} is not written ${where} this step`);
  else go(found);
}
