/** The fields that a step changed, with links to the previous and next write of each. */
import { pathText, valueText } from '../../../trace/index.ts';
import { changesOf, type FieldChange } from '../../model/state-diff.ts';
import { writeOf } from '../../model/writes.ts';
import { go, say } from '../app-state.ts';
import type { Side } from '../side.ts';

const SIGNS = { added: '+', removed: '−', replaced: '±' } as const;

export function Changes({ side }: { side: Side }) {
  const changes = changesOf(side.store, side.states, side.step.value);
  if (changes.length === 0) return <p class="quiet">It changed no node's state.</p>;
  return <Fields side={side} changes={changes} />;
}

/** Lists fields with their old and new values. */
export function Fields({ side, changes }: { side: Side; changes: readonly FieldChange[] }) {
  const { store } = side;
  return (
    <ul class="changes">
      {changes.map(({ node, path, text, kind, before, after }) => (
        <li key={`${node} ${text}`} class={kind}>
          <span class="sign">{SIGNS[kind]}</span>
          <code>
            <b>{node}</b> {text}
          </code>
          <Writes side={side} number={store.header.nodes.indexOf(node)} path={path} />
          <span class="values">
            {kind !== 'added' && <del>{valueText(before, 90)}</del>}
            {kind !== 'removed' && <ins>{valueText(after, 90)}</ins>}
          </span>
        </li>
      ))}
    </ul>
  );
}

type Path = readonly (string | number)[];

function Writes({ side, number, path }: { side: Side; number: number; path: Path }) {
  return (
    <span class="writes">
      <button
        type="button"
        title="last write of this field"
        aria-label={`last write of ${pathText(path)}`}
        onClick={() => toWrite(side, -1, number, path)}
      >
        ←
      </button>
      <button
        type="button"
        title="next write of this field"
        aria-label={`next write of ${pathText(path)}`}
        onClick={() => toWrite(side, 1, number, path)}
      >
        →
      </button>
    </span>
  );
}

/** Goes to the nearest event that wrote a field, before (-1) or after (1) the cursor. */
export function toWrite(side: Side, direction: -1 | 1, number: number, path: Path): void {
  const found = writeOf(side.store, side.step.value, direction, number, path);
  const where = direction < 0 ? 'before' : 'after';
  if (found === null) say(`${pathText(path)} is not written ${where} this step`);
  else go(found);
}
